import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { ShardLetters } from '../shard-letters.ts'
import type { SentinelGroup } from '../sentinel/sentinel-data.ts'
import type { Shard } from '../topology.ts'

/**
 * Forms the shards of servers without cluster mode: a primary with everyone who copies it, directly or not. Where sentinels watch, the
 * shard is what they watch under one name. It keeps its letter through a failover, and also has the old primary, which may still
 * believe that it is one.
 */
export class PlainShards {
  /** The first known primary of each name. The letter stays with it, whoever is the primary now. */
  readonly #firstPrimaryIds = new Map<string, string>()

  /** @param toldSources whom each server copies according to the sentinels, by node id */
  shardsOf(
    lines: readonly ClusterNodeLine[],
    toldSources: ReadonlyMap<string, string>,
    groups: readonly SentinelGroup[],
    letters: ShardLetters,
  ): Shard[] {
    const sources = new Map(
      lines.flatMap(({ nodeId, primaryId = toldSources.get(nodeId) }) =>
        primaryId === undefined ? [] : [[nodeId, primaryId] as const],
      ),
    )
    const swap = this.#swapIds(groups)
    const named = letters.shardsOf(
      lines.map((line) => {
        const topId = topOf(line.nodeId, sources)
        return {
          ...line,
          nodeId: swap(line.nodeId),
          role: topId === line.nodeId ? 'primary' : 'replica',
          primaryId: topId === undefined || topId === line.nodeId ? undefined : swap(topId),
        }
      }),
    )
    return named.map((shard) => ({
      ...shard,
      primaryId: swap(shard.primaryId),
      replicaIds: shard.replicaIds.map(swap).sort(),
    }))
  }

  /** A function that exchanges the ids of each group's first and present primary, so that letters see no failover. */
  #swapIds(groups: readonly SentinelGroup[]): (nodeId: string) => string {
    const swapped = new Map<string, string>()
    for (const { name, primaryId } of groups) {
      const firstId = this.#firstPrimaryIds.get(name) ?? primaryId
      this.#firstPrimaryIds.set(name, firstId)
      swapped.set(primaryId, firstId)
      swapped.set(firstId, primaryId)
    }
    return (nodeId) => swapped.get(nodeId) ?? nodeId
  }
}

/** The primary at the top of a chain; undefined for replicas that copy each other in a circle. */
function topOf(nodeId: string, sources: ReadonlyMap<string, string>): string | undefined {
  const passed = new Set<string>()
  let at = nodeId
  for (let source = sources.get(at); source !== undefined; source = sources.get(at)) {
    if (passed.has(source)) return undefined
    passed.add(source)
    at = source
  }
  return at
}
