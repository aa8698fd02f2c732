import { formatCount } from '../../shared/format.ts'
import { ask } from '../bulk/ask.ts'
import { compareMessages } from '../messages/compare.ts'
import { sum } from '../sizes/joined-tallies.ts'
import { unservedSlotCount } from '../walk/key-walk.ts'
import type { Finding } from './compare-data.ts'
import type { LiveKeys } from './live-keys.ts'
import { NameSet } from './name-set.ts'
import type { RunContext } from './run-context.ts'
import { scanNames } from './scan-names.ts'

/** By DBSIZE where that tells it, and else by a scan. @throws the signal's reason */
export async function liveKeyCount(side: LiveKeys | undefined, context: RunContext): Promise<number> {
  if (side === undefined) return 0
  const told = context.choices.pattern === '' ? await toldKeyCount(side) : NaN
  if (!Number.isNaN(told)) return told
  const seen = new NameSet()
  await scanNames(side, { seen, onNames: async () => [], onProgress: () => undefined }, context)
  return seen.size
}

export function countDifference(source: number, target: number): Finding | undefined {
  if (source === target) return undefined
  return { kind: 'count', detail: compareMessages.countsDiffer(formatCount(source), formatCount(target)) }
}

export function noteCounts(db: number, outcome: Finding | 'equal', keyCount: number, { tally }: RunContext): void {
  if (outcome === 'equal') tally.equalKeyCount += keyCount
  else tally.add({ of: 'database', db, name: '', ...outcome })
}

/** NaN unless every slot has a primary, and each of them says. */
async function toldKeyCount({ cluster }: LiveKeys): Promise<number> {
  const { service, primaries } = cluster
  if (primaries.length === 0 || service?.hasStaleKeyCounts || (service?.layout ?? 'nodes') !== 'nodes') return NaN
  if (unservedSlotCount(cluster.topology, { pattern: '' }) > 0) return NaN
  const replies = await Promise.all(primaries.map((node) => ask(cluster, node, [['DBSIZE']])))
  return sum(replies.map(([size]) => (size?.type === 'integer' ? Number(size.value) : NaN)))
}
