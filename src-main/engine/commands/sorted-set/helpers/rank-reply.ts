import type { Bytes } from '../../../../shared/bytes.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import type { CommandContext } from '../../context.ts'
import { syntaxError, wrongArity } from '../../reply-errors.ts'
import { existingSortedSet } from './sorted-set-key.ts'

/** Runs ZRANK or ZREVRANK. `counted` converts the ascending rank into the requested one (zrankGenericCommand). */
export function replyRank(
  { db, reply }: CommandContext,
  args: readonly Bytes[],
  name: string,
  counted: (rank: number, size: number) => number,
): void {
  if (args.length > 4) throw wrongArity(name)
  const isWithScore = args.length === 4
  if (isWithScore && !isKeyword(args[3], 'withscore')) throw syntaxError()
  const set = existingSortedSet(db, args[1]!)
  const rank = set?.rank(args[2]!)
  if (set === undefined || rank === undefined) return isWithScore ? reply.nilArray() : reply.nil()
  if (isWithScore) reply.array(2)
  reply.integer(counted(rank, set.size))
  if (isWithScore) reply.double(set.score(args[2]!)!)
}
