import type { BelievedTable, Topology } from '../../src-main/contract/model.ts'
import { formatAddress } from './shard-groups.ts'
import { SLOT_COUNT, type SlotRange, uncoveredRanges } from './slot-ranges.ts'

/** How many slots of a client's slot table are wrong. This changes even if the table does not, because slots move in the cluster. */
export function wrongSlotCount(
  ranges: BelievedTable['ranges'],
  { shards, nodes }: Pick<Topology, 'shards' | 'nodes'>,
): number {
  const owned = shards.flatMap(({ primaryId, slotRanges }) => {
    const primary = nodes.find(({ nodeId }) => nodeId === primaryId)
    return slotRanges.map((range) => ({ range, owner: primary && formatAddress(primary) }))
  })
  const unowned = uncoveredRanges(owned.map(({ range }) => range)).map((range) => ({ range, owner: undefined }))
  const truth = [...owned, ...unowned]
  const right = ranges.flatMap(({ first, last, node }) =>
    truth
      .filter(({ owner }) => owner === (node && formatAddress(node)))
      .map(({ range }) => overlap([first, last], range)),
  )
  return SLOT_COUNT - right.reduce((sum, count) => sum + count, 0)
}

function overlap([first, last]: SlotRange, [otherFirst, otherLast]: SlotRange): number {
  return Math.max(0, Math.min(last, otherLast) - Math.max(first, otherFirst) + 1)
}
