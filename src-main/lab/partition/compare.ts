import { typedFromKey } from '../../shared/quoting/typed-key.ts'
import type { Comparison, SchemeName, SchemeResult, Spread, WeightedNode } from './partition-data.ts'
import { type Placement, SCHEMES, type Situation } from './schemes.ts'

/** What the last change of the nodes does to the same keys under each scheme. There must be at least one key. */
export function compareSchemes(situation: Situation): Comparison {
  const {
    keySet: { keys },
    history,
  } = situation
  const [now, before = now] = [history.at(-1)!, history.at(-2)]
  const gained = now.reduce((sum, { id }) => sum + Math.max(0, fairShare(id, now) - fairShare(id, before)), 0)
  const schemes = (Object.keys(SCHEMES) as SchemeName[]).map((scheme) => resultOf(scheme, situation))
  return {
    keyCount: keys.length,
    exampleKey: typedFromKey(keys[0]!.slice(0, 64)),
    leastMovedCount: Math.round(gained * keys.length),
    schemes,
  }
}

/**
 * With the first four schemes the client alone decides where a key is, and nobody carries it to its new node: each key that has moved is a
 * miss. Slots are moved with their keys, and a client with an old table is redirected once for each slot.
 */
function resultOf(scheme: SchemeName, situation: Situation): SchemeResult {
  const { history } = situation
  const after = SCHEMES[scheme](situation)
  const before = history.length > 1 ? SCHEMES[scheme]({ ...situation, history: history.slice(0, -1) }) : undefined
  const moved = after.positions.filter(
    (position) => before !== undefined && before.ownerAt(position) !== after.ownerAt(position),
  )
  const position = after.positions[0]!
  return {
    scheme,
    before: before && spreadOf(before, history.at(-2)!),
    after: spreadOf(after, history.at(-1)!),
    movedCount: moved.length,
    missCount: scheme === 'slots' ? 0 : moved.length,
    redirectCount: scheme === 'slots' ? new Set(moved).size : 0,
    example: { position, nodeId: after.ownerAt(position) },
  }
}

function spreadOf({ positions, ownerAt, stretches }: Placement, nodes: readonly WeightedNode[]): Spread {
  const counts = new Map(nodes.map(({ id }) => [id, 0]))
  for (const position of positions) {
    const owner = ownerAt(position)
    counts.set(owner, counts.get(owner)! + 1)
  }
  const keyCounts = nodes.map(({ id }) => ({
    nodeId: id,
    count: counts.get(id)!,
    fairCount: fairShare(id, nodes) * positions.length,
  }))
  return {
    stretches,
    keyCounts,
    imbalance: keyCounts.reduce((most, { count, fairCount }) => Math.max(most, count / fairCount), 0),
  }
}

function fairShare(nodeId: number, nodes: readonly WeightedNode[]): number {
  return (nodes.find(({ id }) => id === nodeId)?.weight ?? 0) / nodes.reduce((sum, { weight }) => sum + weight, 0)
}
