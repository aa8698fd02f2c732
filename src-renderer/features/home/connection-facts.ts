import type { Topology, TopologyNode } from '../../../src-main/contract/model.ts'
import { isWell } from '../actions/action.ts'

export interface NodeCount {
  readonly all: number
  readonly well: number
}

export interface ConnectionFacts {
  /** Without those that have failed and were replaced. */
  readonly primaries: NodeCount
  readonly replicas: NodeCount
  /** The sum over the primaries that told theirs; undefined if none did. */
  readonly keyCount: number | undefined
  readonly areAllKeysCounted: boolean
}

export function factsOf({ shards, nodes }: Topology): ConnectionFacts {
  const primaryIds = new Set(shards.map(({ primaryId }) => primaryId))
  const primaries = nodes.filter(({ nodeId }) => primaryIds.has(nodeId))
  const counts = primaries.flatMap(({ keyCount }) => keyCount ?? [])
  return {
    primaries: countOf(primaries),
    replicas: countOf(nodes.filter(({ role }) => role === 'replica')),
    keyCount: counts.length === 0 ? undefined : counts.reduce((sum, count) => sum + count, 0),
    areAllKeysCounted: counts.length === shards.length,
  }
}

function countOf(nodes: readonly TopologyNode[]): NodeCount {
  return { all: nodes.length, well: nodes.filter(isWell).length }
}
