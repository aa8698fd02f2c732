import { mayBlock } from '../../../blocking/may-block.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import {
  compareIds,
  GREATEST_ID,
  idAfter,
  idBefore,
  idText,
  MIN_ID,
  type StreamId,
} from '../../../keyspace/types/stream/stream-id.ts'
import type { StreamValue } from '../../../keyspace/types/stream-value.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { CommandContext } from '../../context.ts'
import { consumerSeen, createConsumer } from './consumers.ts'
import { deliverHistory, deliverNew } from './delivering.ts'
import { readId } from './id-argument.ts'
import { type ReadOptions, readReadOptions } from './read-options.ts'
import { replyRange } from './replying.ts'
import { existingStream } from './stream-key.ts'

/** Stands for `>`: entries that no consumer of the group has received yet. */
const NEW_ENTRIES = GREATEST_ID

/** Runs XREAD or XREADGROUP: replies with the streams that have entries, or waits until one gets some (xreadCommand). */
export function readStreams(ctx: CommandContext, args: readonly Bytes[], isGroup: boolean): void {
  const options = readReadOptions(args, isGroup, ctx.nowMs)
  const positions = options.keys.map((key, index) => readPosition(ctx, options, key, options.positions[index]!))
  ctx.propagateAs = []
  if (options.group !== undefined) for (const key of options.keys) noteReader(ctx, options.group, key)
  if (serveAll(ctx, options, positions)) return
  if (options.blockMs !== undefined && mayBlock(ctx.client)) waitForEntries(ctx, args, options, positions)
  else ctx.reply.nilArray()
}

/** The id after which to read a stream. @throws ReplyError WRONGTYPE, NOGROUP, or if the position is invalid */
function readPosition(ctx: CommandContext, { group }: ReadOptions, key: Bytes, text: Bytes): StreamId {
  const stream = existingStream(ctx.db, key)
  if (group !== undefined && stream?.groups.get(group.name) === undefined) {
    throw new ReplyError(
      `NOGROUP No such key '${key}' or consumer group '${group.name}' in XREADGROUP with GROUP option`,
    )
  }
  if (group !== undefined && (text === '$' || text === '+'))
    throw new ReplyError(
      `ERR The ${text} ID is meaningless in the context of XREADGROUP: you want to read the history of this consumer by specifying a proper ID, or use the > ID to get new messages. The ${text} ID would just return an empty result set.`,
    )
  if (text === '$') return stream?.lastId ?? MIN_ID
  if (text === '+') return stream === undefined || stream.length === 0 ? MIN_ID : idBefore(stream.lastEntryId())!
  if (text !== '>') return readId(text)
  if (group === undefined)
    throw new ReplyError(
      'ERR The > ID can be specified only when calling XREADGROUP using the GROUP <group> <consumer> option.',
    )
  return NEW_ENTRIES
}

/** Replies with all entries that are available now; false if there are none. */
function serveAll(ctx: CommandContext, options: ReadOptions, positions: readonly StreamId[]): boolean {
  if (options.group !== undefined && new Set(options.keys).size < options.keys.length)
    return serveOneAfterTheOther(ctx, options, positions)
  const served = options.keys
    .map((key, index) => ({ key, after: positions[index]! }))
    .filter(({ key, after }) => hasEntries(ctx, options, key, after))
  if (served.length === 0) return false
  replyStreamCount(ctx, served.length)
  for (const { key, after } of served) serveStream(ctx, options, key, after, options.count)
  return true
}

/**
 * For groups with a stream that is named twice. The first read may leave nothing for the second, so the number of streams is known only at the end.
 */
function serveOneAfterTheOther(ctx: CommandContext, options: ReadOptions, positions: readonly StreamId[]): boolean {
  const { reply } = ctx
  const start = reply.length
  let count = 0
  for (const [index, key] of options.keys.entries()) {
    if (!hasEntries(ctx, options, key, positions[index]!)) continue
    serveStream(ctx, options, key, positions[index]!, options.count)
    count++
  }
  const served = reply.since(start)
  reply.truncate(start)
  if (count === 0) return false
  replyStreamCount(ctx, count)
  reply.raw(served)
  return true
}

/** Whether to reply for this stream now. A consumer's own history always gets a reply, even an empty one. */
function hasEntries(ctx: CommandContext, { group }: ReadOptions, key: Bytes, after: StreamId): boolean {
  const stream = existingStream(ctx.db, key)
  if (stream === undefined) return false
  if (group === undefined) return hasEntryAfter(stream, after)
  return !isForNew(after) || hasEntryAfter(stream, stream.groups.get(group.name)!.lastId)
}

function hasEntryAfter(stream: StreamValue, id: StreamId): boolean {
  return stream.length > 0 && compareIds(stream.lastId, id) > 0 && compareIds(stream.lastEntryId(), id) > 0
}

function isForNew(after: StreamId): boolean {
  return compareIds(after, NEW_ENTRIES) === 0
}

/** RESP3 has a map from stream names to entries, RESP2 an array of pairs. */
function replyStreamCount(ctx: CommandContext, count: number): void {
  if (ctx.reply.protocol === 3) ctx.reply.map(count)
  else ctx.reply.array(count)
}

function serveStream(ctx: CommandContext, options: ReadOptions, key: Bytes, after: StreamId, count: number): void {
  // `peek`, because hasEntries has already looked up the key and counted that.
  const stream = ctx.db.peek(key) as StreamValue
  if (ctx.reply.protocol === 2) ctx.reply.array(2)
  ctx.reply.bulk(key)
  if (options.group === undefined) return replyRange(ctx, stream, { start: startAfter(after), end: GREATEST_ID, count })
  const group = stream.groups.get(options.group.name)!
  const reader = {
    stream,
    group,
    key,
    consumer: group.consumers.get(options.group.consumer)!,
    isNoAck: options.group.isNoAck,
  }
  if (isForNew(after)) deliverNew(ctx, reader, startAfter(group.lastId), count)
  else deliverHistory(ctx, reader, startAfter(after), count)
  if (ctx.propagateAs!.length > 0) ctx.db.noted()
}

function startAfter(id: StreamId): StreamId {
  return idAfter(id) ?? MIN_ID
}

/** Marks the consumer as seen, or creates it, even if it gets no entry. With NOACK, replicas are told of it here, because they won't get an XCLAIM. */
function noteReader(
  ctx: CommandContext,
  { name, consumer, isNoAck }: NonNullable<ReadOptions['group']>,
  key: Bytes,
): void {
  const group = (ctx.db.peek(key) as StreamValue).groups.get(name)!
  ctx.db.beforeChange(key)
  if (consumerSeen(ctx, group, consumer) !== undefined) return
  if (isNoAck) ctx.propagateAs!.push(['XGROUP', 'CREATECONSUMER', key, name, consumer])
  createConsumer(ctx, key, group, consumer)
}

/** When the command runs again, `$` must still stand for the id that was the last one at the start. */
function waitForEntries(
  ctx: CommandContext,
  args: readonly Bytes[],
  { keys, group, blockMs, positions: texts }: ReadOptions,
  positions: readonly StreamId[],
): void {
  const fixed = texts.map((text, index) => (text === '$' ? idText(positions[index]!) : text))
  ctx.node.blockedClients.block(ctx.client, {
    type: 'stream',
    keys,
    timeoutMs: blockMs!,
    retryWith: [...args.slice(0, -keys.length), ...fixed],
    endsWhenGone: group !== undefined,
  })
}
