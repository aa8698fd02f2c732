import type { Bytes } from '../../../../shared/bytes.ts'
import { SortedSetValue } from '../../../keyspace/types/sorted-set-value.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readFloat } from '../../arguments/float.ts'
import type { CommandContext } from '../../context.ts'
import { existingSortedSet } from './sorted-set-key.ts'

export interface AddRules {
  /** Only add new members. */
  nx: boolean
  /** Only update existing members. */
  xx: boolean
  /** Only update if the new score is greater (`gt`) or less (`lt`). */
  gt: boolean
  lt: boolean
  /** Add the given scores to the existing ones. */
  incr: boolean
  /** Include updated members in the reply's count. */
  ch: boolean
}

export const PLAIN_ADD: Readonly<AddRules> = { nx: false, xx: false, gt: false, lt: false, incr: false, ch: false }

/** The result for one member. `score` is undefined if a rule prevented the change. */
interface AddOutcome {
  readonly score: number | undefined
  readonly isNew: boolean
  readonly isUpdated: boolean
}

export interface AddSummary {
  readonly added: number
  readonly updated: number
  /** The score of the last member; undefined if a rule prevented its change. */
  readonly score: number | undefined
}

/**
 * Adds pairs of score and member from argument `start` on. If one of the scores is no number, none are added (zaddGenericCommand).
 * @throws ReplyError for a key of another type, an invalid score, or a sum that is NaN
 */
export function addMembers(
  ctx: CommandContext,
  args: readonly Bytes[],
  start: number,
  rules: Readonly<AddRules>,
): AddSummary {
  const { db } = ctx
  const key = args[1]!
  const scores: number[] = []
  for (let at = start; at < args.length; at += 2) scores.push(readFloat(args[at]!))
  const existing = existingSortedSet(db, key)
  if (existing === undefined && rules.xx) return { added: 0, updated: 0, score: undefined }
  const set = existing ?? new SortedSetValue([], db.encodingLimits)
  if (existing !== undefined) db.beforeChange(key)
  let added = 0
  let updated = 0
  let score: number | undefined
  for (let index = 0; index < scores.length; index++) {
    const outcome = addOne(set, args[start + index * 2 + 1]!, scores[index]!, rules)
    if (outcome.isNew) added++
    if (outcome.isUpdated) updated++
    score = outcome.score
  }
  if (existing === undefined) db.set(key, set)
  else if (added + updated > 0) db.touched(key)
  if (added + updated > 0) db.notify('sortedset', rules.incr ? 'zincr' : 'zadd', key)
  return { added, updated, score }
}

function addOne(set: SortedSetValue, member: Bytes, given: number, rules: Readonly<AddRules>): AddOutcome {
  const current = set.score(member)
  if (current === undefined) {
    if (rules.xx) return { score: undefined, isNew: false, isUpdated: false }
    set.add(member, given)
    return { score: given, isNew: true, isUpdated: false }
  }
  const score = rules.incr ? current + given : given
  if (Number.isNaN(score)) throw new ReplyError('ERR resulting score is not a number (NaN)')
  if (rules.nx || (rules.lt && score >= current) || (rules.gt && score <= current))
    return { score: undefined, isNew: false, isUpdated: false }
  if (score !== current) set.add(member, score, current)
  return { score, isNew: false, isUpdated: score !== current }
}
