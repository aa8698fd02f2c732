import { generalNumberText } from '../../scripting/number-text.ts'
import type { SortedSetValue } from '../../keyspace/types/sorted-set-value.ts'
import { formatDouble } from '../../../resp/double.ts'
import { replyScan } from '../arguments/member-scan.ts'
import { readScanCursor } from '../arguments/scan-options.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import { existingSortedSet } from './helpers/sorted-set-key.ts'

export const zscan: CommandSpec = {
  name: 'zscan',
  arity: -3,
  flags: ['readonly'],
  acl: ['sortedset'],
  tips: ['nondeterministic_output'],
  keys: firstKey('RO', 'access'),
  doc: {
    summary: 'Walks over the members of a sorted set with their scores, a few per call.',
    since: '2.8.0',
    group: 'sorted-set',
    complexity: 'O(1) per call, O(N) for the whole walk',
    syntax: 'key cursor [MATCH pattern] [COUNT count] [NOSCORES]',
  },
  run(ctx, args) {
    const cursor = readScanCursor(args[2]!)
    const set = existingSortedSet(ctx.db, args[1]!)
    replyScan(ctx, 'ZSCAN', args, cursor, set, (member) => scoreText(set!, set!.score(member)!))
  },
}

/** A listpack's scores are shown as they are stored, a skiplist's with 17 digits (scanCallback). */
function scoreText(set: SortedSetValue, score: number): string {
  return set.encoding() === 'listpack' ? formatDouble(score) : generalNumberText(score, 17)
}
