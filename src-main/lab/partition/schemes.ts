import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { hash32, type KeySet } from './key-set.ts'
import type { SchemeName, Stretch, WeightedNode } from './partition-data.ts'

const HASH_SPACE = 2 ** 32
/** The picture of modulo shows the first hashes only: the pattern repeats. */
const HASHES_SHOWN = 60

/** How one scheme maps keys to one set of nodes. */
export interface Placement {
  /** For each key, the number that the scheme goes by. */
  readonly positions: Uint32Array
  ownerAt(position: number): number
  readonly stretches: readonly Stretch[]
}

export interface Situation {
  readonly keySet: KeySet
  /** The nodes at the start and after each change. Only slots remember what was before. */
  readonly history: readonly (readonly WeightedNode[])[]
  readonly virtualNodes: number
}

export const SCHEMES: Readonly<Record<SchemeName, (situation: Situation) => Placement>> = {
  range: ({ keySet, history }) => byTable(keySet.ranks, dealtInOrder(keySet.keys.length, history.at(-1)!)),
  modulo: ({ keySet, history }) => byModulo(keySet, history.at(-1)!),
  ring: ({ keySet, history }) => byRing(keySet, history.at(-1)!, 1),
  'virtual-ring': ({ keySet, history, virtualNodes }) => byRing(keySet, history.at(-1)!, virtualNodes),
  slots: ({ keySet, history }) =>
    byTable(keySet.slots, history.slice(1).reduce(rebalanced, dealtInOrder(SLOT_COUNT, history[0]!))),
}

/** How many of `total` each node gets. The counts add up to it exactly. */
function sharesOf(total: number, nodes: readonly WeightedNode[]): number[] {
  const allWeight = nodes.reduce((sum, { weight }) => sum + weight, 0)
  let weightSoFar = 0
  return nodes.map(
    ({ weight }) =>
      -Math.round((total * weightSoFar) / allWeight) + Math.round((total * (weightSoFar += weight)) / allWeight),
  )
}

function dealtInOrder(total: number, nodes: readonly WeightedNode[]): number[] {
  return sharesOf(total, nodes).flatMap((count, at) => new Array<number>(count).fill(nodes[at]!.id))
}

/** As `rebalance` does it: nodes with too many slots give their lowest to those with too few, and all others stay. */
function rebalanced(owners: readonly number[], nodes: readonly WeightedNode[]): number[] {
  const surplus = new Map(sharesOf(SLOT_COUNT, nodes).map((count, at) => [nodes[at]!.id, -count]))
  for (const id of owners) surplus.set(id, (surplus.get(id) ?? 0) + 1)
  const takers = [...surplus].flatMap(([id, count]) => new Array<number>(Math.max(0, -count)).fill(id)).reverse()
  return owners.map((id) => {
    if (surplus.get(id)! <= 0) return id
    surplus.set(id, surplus.get(id)! - 1)
    return takers.pop()!
  })
}

function byTable(positions: Uint32Array, owners: readonly number[]): Placement {
  return {
    positions,
    ownerAt: (position) => owners[position]!,
    stretches: joined(owners.map((nodeId, at) => ({ start: at / owners.length, nodeId }))),
  }
}

/** A node counts as often as its weight. */
function byModulo({ hashes }: KeySet, nodes: readonly WeightedNode[]): Placement {
  const buckets = nodes.flatMap(({ id, weight }) => new Array<number>(weight).fill(id))
  const ownerAt = (hash: number): number => buckets[hash % buckets.length]!
  return {
    positions: hashes,
    ownerAt,
    stretches: joined(
      Array.from({ length: HASHES_SHOWN }, (_, hash) => ({ start: hash / HASHES_SHOWN, nodeId: ownerAt(hash) })),
    ),
  }
}

/** A key belongs to the node of the next point on the ring. */
function byRing({ hashes }: KeySet, nodes: readonly WeightedNode[], pointsPerWeight: number): Placement {
  const points = nodes
    .flatMap(({ id, weight }) =>
      Array.from({ length: weight * pointsPerWeight }, (_, at) => ({ hash: hash32(`node-${id}#${at}`), nodeId: id })),
    )
    .sort((a, b) => a.hash - b.hash)
  const ownerAt = (hash: number): number => {
    let [low, high] = [0, points.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (points[middle]!.hash < hash) low = middle + 1
      else high = middle
    }
    return points[low % points.length]!.nodeId
  }
  const stretches = [
    { start: 0, nodeId: points[0]!.nodeId },
    ...points.map(({ hash }, at) => ({ start: hash / HASH_SPACE, nodeId: points[(at + 1) % points.length]!.nodeId })),
  ]
  return { positions: hashes, ownerAt, stretches: joined(stretches) }
}

function joined(stretches: readonly Stretch[]): Stretch[] {
  return stretches.filter(({ nodeId }, at) => nodeId !== stretches[at - 1]?.nodeId)
}
