import type { Bytes } from '../../../../shared/bytes.ts'
import type { EntryRange } from '../../arguments/range-bound.ts'
import type { CommandContext } from '../../context.ts'
import { existingSortedSet, ranksWithin } from './sorted-set-key.ts'

/** Replies with the number of members in a range. */
export function replyCount(ctx: CommandContext, key: Bytes, range: EntryRange): void {
  const set = existingSortedSet(ctx.db, key)
  const ranks = set && ranksWithin(set, range)
  ctx.reply.integer(ranks === undefined ? 0 : ranks.stop - ranks.start + 1)
}
