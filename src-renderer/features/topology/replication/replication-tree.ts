import type { TopologyNode } from '../../../../src-main/contract/model.ts'
import type { Box } from '../../../ui/geometry.ts'
import type { ShardGroup } from '../shard-groups.ts'

/** One server of a replication tree. */
export interface TreeCard extends Box {
  readonly node: TopologyNode
  /** The number of a replica in its shard, from 1 on. The ring of the backlog uses the same numbers. 0 for the primary. */
  readonly number: number
}

/** The line from a replica to the server it copies. */
export interface TreeEdge {
  readonly replicaId: string
  readonly path: string
}

export interface ReplicationTree {
  readonly width: number
  readonly height: number
  readonly cards: readonly TreeCard[]
  readonly edges: readonly TreeEdge[]
}

const CARD = { least: 120, most: 248, height: 68 }
const COLUMN_GAP = 30
const ROW_GAP = 12

/** Lays out a shard from left to right: the primary, who copies it, who copies those, and so on. May be wider than `width`. */
export function replicationTree({ primary, replicas }: ShardGroup, width: number): ReplicationTree {
  const members = primary === undefined ? [...replicas] : [primary, ...replicas]
  const ids = new Set(members.map(({ nodeId }) => nodeId))
  const children = Map.groupBy(
    members.filter(
      ({ nodeId, primaryId }) => nodeId !== primary?.nodeId && primaryId !== undefined && ids.has(primaryId),
    ),
    ({ primaryId }) => primaryId,
  )
  const places = new Map<string, { readonly depth: number; readonly row: number }>()
  let nextRow = 0
  const place = (node: TopologyNode, depth: number): number => {
    if (places.has(node.nodeId)) return places.get(node.nodeId)!.row
    places.set(node.nodeId, { depth, row: 0 })
    const rows = (children.get(node.nodeId) ?? [])
      .filter(({ nodeId }) => !places.has(nodeId))
      .map((child) => place(child, depth + 1))
    // A server stands at the height of the first that copies it, so that chains are straight lines.
    const row = rows[0] ?? nextRow++
    places.set(node.nodeId, { depth, row })
    return row
  }
  for (const node of members)
    if (node.nodeId === primary?.nodeId || node.primaryId === undefined || !ids.has(node.primaryId)) place(node, 0)
  // What is left copies each other in a circle.
  for (const node of members) place(node, 0)
  const columns = Math.max(0, ...[...places.values()].map(({ depth }) => depth)) + 1
  const cardWidth = Math.min(
    CARD.most,
    Math.max(CARD.least, Math.floor((width - (columns - 1) * COLUMN_GAP) / columns)),
  )
  const fromTop = members
    .toSorted((a, b) => rankOf(places.get(a.nodeId)!) - rankOf(places.get(b.nodeId)!))
    .filter(({ nodeId, role }) => nodeId !== primary?.nodeId || (role === 'replica' && replicas.length === 0))
  const cards = members.map((node): TreeCard => {
    const { depth, row } = places.get(node.nodeId)!
    return {
      node,
      number: fromTop.indexOf(node) + 1,
      x: depth * (cardWidth + COLUMN_GAP),
      y: row * (CARD.height + ROW_GAP),
      width: cardWidth,
      height: CARD.height,
    }
  })
  return {
    width: columns * (cardWidth + COLUMN_GAP) - COLUMN_GAP,
    height: nextRow * (CARD.height + ROW_GAP) - ROW_GAP,
    cards,
    edges: edgesOf(cards),
  }
}

/** Sorts places row by row, from left to right. */
function rankOf({ depth, row }: { readonly depth: number; readonly row: number }): number {
  return row * 1000 + depth
}

function edgesOf(cards: readonly TreeCard[]): TreeEdge[] {
  const byId = new Map(cards.map((card) => [card.node.nodeId, card]))
  return cards.flatMap((card) => {
    const source = card.node.primaryId === undefined ? undefined : byId.get(card.node.primaryId)
    if (source === undefined || source.x >= card.x) return []
    const [from, to] = [
      { x: source.x + source.width, y: source.y + source.height / 2 },
      { x: card.x, y: card.y + card.height / 2 },
    ]
    const middle = (from.x + to.x) / 2
    return [
      {
        replicaId: card.node.nodeId,
        path: `M${from.x} ${from.y} C${middle} ${from.y} ${middle} ${to.y} ${to.x - 5} ${to.y}`,
      },
    ]
  })
}
