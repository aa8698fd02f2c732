import { asciiLower } from '../../shared/ascii.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { hasExpiringFieldsIn, parseInfoFields } from '../../client/replies/info.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { ReplicationFacts } from '../../topology/replication/replication-data.ts'
import { replicationFactsIn } from '../../topology/replication/replication-info.ts'
import { ask, wholeIn } from './ask.ts'

/** Commands that take all keys of a database or a slot away at once. */
const WIPING = ['FLUSHALL', 'FLUSHDB', 'SWAPDB', 'SFLUSH', 'CLUSTER|FLUSHSLOT']
const CALLS = 'cmdstat_'

/** What a node says of the ways in which it loses keys. What it doesn't say is undefined. */
export interface SourceState {
  readonly node: NodeLabel
  readonly keyCount: number | undefined
  readonly evictedCount: number | undefined
  readonly expiredCount: number | undefined
  /** Keys that were handed to the background to be freed. */
  readonly freedCount: number | undefined
  /** How often each command has run, by its name in INFO. */
  readonly callCounts: ReadonlyMap<string, number> | undefined
  readonly replication: ReplicationFacts | undefined
  /** Whether it has hashes whose fields expire. */
  readonly hasExpiringFields: boolean
}

/** The commands that have emptied or exchanged the database. */
export function wipesBetween(before: SourceState, now: SourceState): string[] {
  const hasRun = (name: string): boolean =>
    before.callCounts !== undefined &&
    (now.callCounts?.get(asciiLower(name)) ?? 0) > (before.callCounts.get(asciiLower(name)) ?? 0)
  // A primary also gets a new replication id when its first replica comes, so the id alone says nothing.
  const wasReplicaMeanwhile =
    before.replication?.link === undefined &&
    now.replication?.link === undefined &&
    (hasRun('REPLICAOF') || hasRun('SLAVEOF'))
  return [
    ...WIPING.filter(hasRun).map((name) => name.replace('|', ' ')),
    ...(wasReplicaMeanwhile && hasOtherHistory(before, now) ? ['REPLICAOF'] : []),
  ]
}

export function hasOtherHistory({ replication: before }: SourceState, { replication: now }: SourceState): boolean {
  return (
    before !== undefined && now !== undefined && ![now.historyId, now.earlier?.historyId].includes(before.historyId)
  )
}

/** By CONFIG RESETSTAT or a restart. Then no counter tells what has happened in between. */
export function wereReset(before: SourceState['callCounts'], now: SourceState['callCounts']): boolean {
  return before !== undefined && now !== undefined && [...before].some(([name, count]) => (now.get(name) ?? 0) < count)
}

/** @returns undefined if the node doesn't answer */
export async function stateAt(cluster: ClusterConnections, node: NodeLabel): Promise<SourceState | undefined> {
  const [size, ...sections] = await ask(cluster, node, [
    ['DBSIZE'],
    ['INFO', 'stats'],
    ['INFO', 'replication'],
    ['INFO', 'keyspace'],
    ['INFO', 'memory'],
    ['INFO', 'commandstats'],
  ])
  if (size === undefined) return undefined
  const info = parseInfoFields(sections.map((section) => replyBytes(section) ?? '').join('\r\n'))
  const calls = [...info]
    .filter(([name]) => name.startsWith(CALLS))
    .map(([name, text]) => [name.slice(CALLS.length), Number(/^calls=(\d+)/.exec(text)?.[1] ?? 0)] as const)
  const replication = replicationFactsIn(info)
  const freedCount = wholeIn(info.get('lazyfreed_objects'))
  return {
    node,
    replication,
    keyCount: cluster.service?.hasStaleKeyCounts ? undefined : wholeIn(replyBytes(size)),
    // Kvrocks keeps its keys on disk, and evicts none.
    evictedCount: cluster.service?.id === 'kvrocks' ? 0 : wholeIn(info.get('evicted_keys')),
    expiredCount: wholeIn(info.get('expired_keys')),
    freedCount:
      freedCount === undefined ? undefined : freedCount + (wholeIn(info.get('lazyfree_pending_objects')) ?? 0),
    hasExpiringFields: hasExpiringFieldsIn(info.get(`db${cluster.keyspace.db}`)),
    callCounts: sections.at(-1)!.type === 'error' ? undefined : new Map(calls),
  }
}
