import type { Bytes } from '../../../../shared/bytes.ts'
import type { CommandContext } from '../../context.ts'
import { readRangeQuery, type RangeForm } from './range-query.ts'
import { existingSortedSet } from './sorted-set-key.ts'

/** Replies with a range of the sorted set in the first argument: members, with scores if requested (zrangeGenericCommand). */
export function replyRange(ctx: CommandContext, args: readonly Bytes[], form: RangeForm): void {
  const query = readRangeQuery(args, 2, form)
  const set = existingSortedSet(ctx.db, args[1]!)
  const range = set && query.ranksIn(set)
  if (range === undefined) {
    ctx.reply.array(0)
    return
  }
  const { reply } = ctx
  replyEntryCount(ctx, range.stop - range.start + 1, query.withScores)
  const nested = query.withScores && reply.protocol === 3
  set!.visit(range.start, range.stop, query.reverse, (member, score) => {
    if (nested) reply.array(2)
    reply.bulk(member)
    if (query.withScores) reply.double(score)
  })
}

/** Starts an array of entries. With scores, RESP3 has an array of pairs, and RESP2 a flat array. */
export function replyEntryCount({ reply }: CommandContext, count: number, withScores: boolean): void {
  reply.array(withScores && reply.protocol === 2 ? count * 2 : count)
}
