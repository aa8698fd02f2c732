import type { EntryCursor } from '../../../keyspace/types/stream/entry-cursor.ts'
import { idText, type StreamId } from '../../../keyspace/types/stream/stream-id.ts'
import type { StreamValue } from '../../../keyspace/types/stream-value.ts'
import { ReplyWriter } from '../../../../resp/reply-writer.ts'
import type { CommandContext } from '../../context.ts'

/** Replies with an entry: its id, and its fields and values. */
export function replyEntry(reply: ReplyWriter, entry: EntryCursor): void {
  reply.array(2)
  reply.bulk(idText(entry.id))
  reply.bulks(entry.pairs())
}

/** Replies with the entry of an id. If it doesn't exist, writes nothing and returns false. */
export function replyEntryOf(reply: ReplyWriter, stream: StreamValue, id: StreamId): boolean {
  let isThere = false
  stream.visit(id, id, (entry) => {
    isThere = true
    replyEntry(reply, entry)
    return false
  })
  return isThere
}

/** Replies with the entries from `start` to `end`, at most `count` (0 means all), in descending order if `isReverse` is set. */
export function replyRange(
  ctx: CommandContext,
  stream: StreamValue,
  range: { start: StreamId; end: StreamId; count: number; isReverse?: boolean },
): void {
  replyCounted(ctx, (entries, said) => {
    const visitor = (entry: EntryCursor): boolean => {
      replyEntry(entries, entry)
      return said() !== range.count
    }
    if (range.isReverse === true) stream.visitReverse(range.start, range.end, visitor)
    else stream.visit(range.start, range.end, visitor)
  })
}

/** Replies with an array whose length is known only at the end. `write` must call `said` after each element; it returns the number so far. */
export function replyCounted(ctx: CommandContext, write: (elements: ReplyWriter, said: () => number) => void): void {
  const elements = new ReplyWriter()
  elements.protocol = ctx.reply.protocol
  let count = 0
  write(elements, () => ++count)
  ctx.reply.array(count)
  ctx.reply.raw(elements.take())
}
