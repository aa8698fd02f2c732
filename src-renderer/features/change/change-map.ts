import type { Topology } from '../../../src-main/contract/model.ts'
import type { ChangePreview } from '../../../src-main/contract/trib.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { slotOwners } from '../slots/slot-colors.ts'
import { countSlots } from '../../../src-main/shared/slots.ts'
import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'

/** A primary before and after a change. */
export interface Holder {
  readonly nodeId: string
  readonly address: string
  /** undefined for a newcomer, which gets its letter when it has joined. */
  readonly letter: string | undefined
  readonly colorIndex: number
  readonly before: number
  readonly after: number
}

export interface ChangeMap {
  readonly holders: readonly Holder[]
  /** For each slot, the index of its holder; -1 for nobody. */
  readonly before: Int32Array
  readonly after: Int32Array
}

/** Who has which slots before and after a plan. */
export function changeMap(
  { shards, nodes }: Pick<Topology, 'shards' | 'nodes'>,
  { moves, nodes: planned }: Pick<ChangePreview, 'moves' | 'nodes'>,
): ChangeMap {
  const before = slotOwners({ shards })
  const after = before.slice()
  const indexes = new Map(shards.map(({ primaryId }, index) => [primaryId, index]))
  for (const { targetId, ranges } of moves) {
    if (!indexes.has(targetId)) indexes.set(targetId, indexes.size)
    for (const [first, last] of ranges) after.fill(indexes.get(targetId)!, first, last + 1)
  }
  const addresses = new Map([
    ...planned.map(({ nodeId, address }) => [nodeId, address] as const),
    ...nodes.map((node) => [node.nodeId, displayAddress(node)] as const),
  ])
  const nextColor = shards.reduce((most, { colorIndex }) => Math.max(most, colorIndex), -1) + 1
  const [counts, countsAfter] = [before, after].map((owners) => countsOf(owners, indexes.size)) as [number[], number[]]
  const holders = [...indexes].map(([nodeId, index]): Holder => {
    const shard = shards[index]
    return {
      nodeId,
      address: addresses.get(nodeId) ?? nodeId,
      letter: shard?.letter,
      colorIndex: shard?.colorIndex ?? nextColor + index - shards.length,
      before: counts[index]!,
      after: countsAfter[index]!,
    }
  })
  return { holders, before, after }
}

function countsOf(owners: Int32Array, holderCount: number): number[] {
  const counts = new Array<number>(holderCount).fill(0)
  for (const owner of owners) if (owner >= 0) counts[owner]! += 1
  return counts
}

export interface SlotRun {
  readonly first: number
  readonly last: number
  readonly holder: number
  readonly isMoved: boolean
}

/** Neighbouring slots with the same holder, apart by whether they change hands. */
export function slotRuns(shown: Int32Array, other: Int32Array): SlotRun[] {
  const runs: SlotRun[] = []
  for (let first = 0, slot = 1; slot <= SLOT_COUNT; slot++) {
    const isMoved = shown[first] !== other[first]
    if (slot < SLOT_COUNT && shown[slot] === shown[first] && (shown[slot] !== other[slot]) === isMoved) continue
    runs.push({ first, last: slot - 1, holder: shown[first]!, isMoved })
    first = slot
  }
  return runs
}

/** What goes from one primary to another. */
export interface MoveRow {
  readonly source: Holder | undefined
  readonly target: Holder | undefined
  readonly slotCount: number
  readonly cost: ChangePreview['moves'][number]['cost']
}

/** The largest first. */
export function moveRows(moves: ChangePreview['moves'], holders: readonly Holder[]): MoveRow[] {
  const byId = new Map(holders.map((holder) => [holder.nodeId, holder]))
  return moves
    .map(({ sourceId, targetId, ranges, cost }) => ({
      source: byId.get(sourceId),
      target: byId.get(targetId),
      slotCount: countSlots(ranges),
      cost,
    }))
    .sort((a, b) => b.slotCount - a.slotCount)
}
