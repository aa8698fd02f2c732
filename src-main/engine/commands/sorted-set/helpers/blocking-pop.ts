import { mayBlock } from '../../../blocking/may-block.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import { readBlockingTimeoutMs } from '../../arguments/blocking-timeout.ts'
import type { CommandContext } from '../../context.ts'
import { replyEntries, takeEntries, type ScoreEnd } from './popping.ts'
import { existingSortedSet } from './sorted-set-key.ts'

/** Runs BZPOPMIN or BZPOPMAX. The last argument is the timeout (blockingGenericZpopCommand). */
export function blockingPopEntry(ctx: CommandContext, args: readonly Bytes[], end: ScoreEnd): void {
  const timeoutMs = readBlockingTimeoutMs(args.at(-1)!, ctx.nowMs)
  popOrWait(ctx, args.slice(1, -1), timeoutMs, (key) => popOne(ctx, key, end))
}

/** Pops from the first sorted set that exists, or waits for one. If the client may not block, replies as if the timeout had passed. */
export function popOrWait(
  ctx: CommandContext,
  keys: readonly Bytes[],
  timeoutMs: number,
  popKey: (key: Bytes) => void,
): void {
  const key = keys.find((candidate) => existingSortedSet(ctx.db, candidate) !== undefined)
  if (key !== undefined) popKey(key)
  else if (mayBlock(ctx.client)) ctx.node.blockedClients.block(ctx.client, { type: 'sorted-set', keys, timeoutMs })
  else ctx.reply.nilArray()
}

/** Pops up to `count` entries from an existing sorted set, and replies with the set's name and the entries as pairs. */
export function popSeveralWithKey(ctx: CommandContext, key: Bytes, end: ScoreEnd, count: number): void {
  const popped = takeEntries(ctx, key, existingSortedSet(ctx.db, key)!, count, end)
  ctx.reply.array(2)
  ctx.reply.bulk(key)
  ctx.reply.array(popped.length)
  replyEntries(ctx, popped, true)
  ctx.propagateAs = [[end === 'min' ? 'ZPOPMIN' : 'ZPOPMAX', key, String(popped.length)]]
}

function popOne(ctx: CommandContext, key: Bytes, end: ScoreEnd): void {
  const popped = takeEntries(ctx, key, existingSortedSet(ctx.db, key)!, 1, end)
  ctx.reply.array(3)
  ctx.reply.bulk(key)
  replyEntries(ctx, popped, false)
  ctx.propagateAs = [[end === 'min' ? 'ZPOPMIN' : 'ZPOPMAX', key]]
}
