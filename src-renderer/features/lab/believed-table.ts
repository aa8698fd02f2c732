import type { BelievedTable, Topology } from '../../../src-main/contract/model.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { SLOT_COUNT } from '../../../src-main/shared/key-slot.ts'
import { type SlotRange, uncoveredRanges } from '../../../src-main/shared/slots.ts'

/** How many slots of a client's slot table are wrong. This changes even if the table does not, because slots move in the cluster. */
export function wrongSlotCount(
  ranges: BelievedTable['ranges'],
  { shards, nodes }: Pick<Topology, 'shards' | 'nodes'>,
): number {
  const owned = shards.flatMap(({ primaryId, slotRanges }) => {
    const primary = nodes.find(({ nodeId }) => nodeId === primaryId)
    return slotRanges.map((range) => ({ range, owner: primary && displayAddress(primary) }))
  })
  const unowned = uncoveredRanges(owned.map(({ range }) => range)).map((range) => ({ range, owner: undefined }))
  const truth = [...owned, ...unowned]
  const right = ranges.flatMap(({ first, last, node }) =>
    truth
      .filter(({ owner }) => owner === (node && displayAddress(node)))
      .map(({ range }) => overlap([first, last], range)),
  )
  return SLOT_COUNT - right.reduce((sum, count) => sum + count, 0)
}

function overlap([first, last]: SlotRange, [otherFirst, otherLast]: SlotRange): number {
  return Math.max(0, Math.min(last, otherLast) - Math.max(first, otherFirst) + 1)
}
