import { describe, expect, it } from 'vitest'
import { wrongSlotCount } from '../../../../src-renderer/features/lab/believed-table.ts'
import { sampleTopology } from '../topology-samples.ts'

const topology = sampleTopology(3)
const believed = topology.shards.flatMap(({ primaryId, slotRanges }) => {
  const { host, port } = topology.nodes.find(({ nodeId }) => nodeId === primaryId)!
  return slotRanges.map(([first, last]) => ({ first, last, node: { host, port }, rightCount: last - first + 1 }))
})

describe('what a client believes of slots', () => {
  it('is right while nothing moves', () => expect(wrongSlotCount(believed, topology)).toBe(0))

  it('becomes wrong with the slots that move, though the client has heard nothing', () => {
    const [first, second, ...others] = topology.shards
    const [, last] = first!.slotRanges[0]!
    const moved = {
      ...topology,
      shards: [
        { ...first!, slotRanges: [[0, last - 10]] as const },
        { ...second!, slotRanges: [[last - 9, last] as const, ...second!.slotRanges] },
        ...others,
      ],
    }
    expect(wrongSlotCount(believed, moved)).toBe(10)
  })

  it('knows a slot without an owner for what it is', () => {
    const [first, ...others] = topology.shards
    const lost = { ...topology, shards: [{ ...first!, slotRanges: [] }, ...others] }
    expect(wrongSlotCount(believed, lost)).toBe(first!.slotCount)
    expect(
      wrongSlotCount(
        believed.map((range) => (range.first === 0 ? { ...range, node: undefined } : range)),
        lost,
      ),
    ).toBe(0)
  })
})
