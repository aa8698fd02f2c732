import { asciiLower } from '../../engine/ascii.ts'
import { replyBytes } from '../../engine/resp/reply-value.ts'
import { parseInfoFields } from '../../explorer/cluster-nodes-text.ts'
import type { Reach } from '../../explorer/reach/reach.ts'
import type { NodeLabel } from '../../explorer/reach/reach-data.ts'
import type { ReplicationFacts } from '../../explorer/replication/replication-data.ts'
import { replicationFactsIn } from '../../explorer/replication/replication-info.ts'
import { ask, wholeIn } from './evictions.ts'

/** Commands that take all keys of a database away at once. */
const WIPING = ['FLUSHALL', 'FLUSHDB', 'SWAPDB']

/** What a node says of the ways in which it loses keys. What it doesn't say is undefined. */
export interface SourceState {
  readonly node: NodeLabel
  readonly keyCount: number | undefined
  readonly evictedCount: number | undefined
  /** How often each of those commands has run. */
  readonly wipeCounts: ReadonlyMap<string, number> | undefined
  readonly replication: ReplicationFacts | undefined
  /** Whether it has hashes whose fields expire. */
  readonly hasExpiringFields: boolean
}

export function wipesBetween(before: SourceState, now: SourceState): string[] {
  return [...(now.wipeCounts ?? [])].filter(([name, count]) => count > (before.wipeCounts?.get(name) ?? Infinity)).map(([name]) => name)
}

/** @returns undefined if the node doesn't answer */
export async function stateAt(reach: Reach, node: NodeLabel): Promise<SourceState | undefined> {
  const [size, ...sections] = await ask(reach, node, [['DBSIZE'], ['INFO', 'stats'], ['INFO', 'replication'], ['INFO', 'keyspace'], ['INFO', 'commandstats']])
  if (size === undefined) return undefined
  const info = parseInfoFields(sections.map((section) => replyBytes(section) ?? '').join('\r\n'))
  const callsOf = (name: string): number => Number(/^calls=(\d+)/.exec(info.get(`cmdstat_${asciiLower(name)}`) ?? '')?.[1] ?? 0)
  const replication = replicationFactsIn(info)
  return {
    node, replication, keyCount: wholeIn(replyBytes(size)), evictedCount: wholeIn(info.get('evicted_keys')),
    hasExpiringFields: /\b(subexpiry|keys_with_volatile_items)=[1-9]/.test(info.get(`db${reach.keyspace.db}`) ?? ''),
    wipeCounts: sections.at(-1)!.type === 'error' ? undefined : new Map(WIPING.map((name) => [name, callsOf(name)])),
  }
}
