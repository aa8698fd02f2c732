import type { Bytes } from '../../../../shared/bytes.ts'
import type { Consumer, ConsumerGroup } from '../../../keyspace/types/stream/consumer-group.ts'
import { advanceGroup } from '../../../keyspace/types/stream/read-progress.ts'
import { compareIds, GREATEST_ID, idText, type StreamId } from '../../../keyspace/types/stream/stream-id.ts'
import type { StreamValue } from '../../../keyspace/types/stream-value.ts'
import { addUint64 } from '../../../keyspace/wide-integer.ts'
import type { CommandContext } from '../../context.ts'
import { claimAsReplicated, groupPositionAsReplicated } from './replicated-form.ts'
import { replyCounted, replyEntry, replyEntryOf } from './replying.ts'

/** A consumer that reads a stream as a member of a group. */
export interface Reader {
  readonly stream: StreamValue
  readonly group: ConsumerGroup
  readonly key: Bytes
  readonly consumer: Consumer
  /** Entries count as acknowledged as soon as they are read. */
  readonly isNoAck: boolean
}

/**
 * Delivers entries that no consumer of the group has received yet, at most `count` (0 means all). Replicas get them as XCLAIM (streamReplyWithRange).
 */
export function deliverNew(ctx: CommandContext, reader: Reader, start: StreamId, count: number): void {
  const { stream, group, key, consumer, isNoAck } = reader
  const propagated = (ctx.propagateAs ??= [])
  let hasMoved = false
  replyCounted(ctx, (entries, said) => {
    stream.visit(start, GREATEST_ID, (entry) => {
      const { id } = entry
      if (compareIds(id, group.lastId) > 0) {
        advanceGroup(stream, group, id)
        hasMoved = true
      }
      replyEntry(entries, entry)
      if (!isNoAck) propagated.push(claimAsReplicated(key, group, group.deliver(id, consumer, ctx.nowMs)))
      return said() !== count
    })
  })
  if (hasMoved) propagated.push(groupPositionAsReplicated(key, group))
}

/**
 * Delivers a consumer's pending entries once more, at most `count` (0 means all). If an entry no longer exists, only its id is sent
 * (streamReplyWithRangeFromConsumerPEL).
 */
export function deliverHistory(
  ctx: CommandContext,
  { stream, consumer }: Reader,
  start: StreamId,
  count: number,
): void {
  replyCounted(ctx, (entries, said) => {
    for (const pending of consumer.pending.from(start)) {
      if (replyEntryOf(entries, stream, pending.id)) {
        pending.deliveredAtMs = ctx.nowMs
        pending.deliveryCount = addUint64(pending.deliveryCount, 1)
      } else {
        entries.array(2)
        entries.bulk(idText(pending.id))
        entries.nilArray()
      }
      if (said() === count) return
    }
  })
}
