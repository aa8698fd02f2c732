import { describe, expect, it } from 'vitest'
import { settle, settleEpochs } from '../../../../src-main/trib/operation/settle.ts'

/** Two primaries that tell of epochs and slots, one answer after the other; the last one stays. */
function nodesTelling(answers: Readonly<Record<'a' | 'b', readonly (readonly [epoch: number, lastSlot: number])[]>>) {
  const asked = { a: 0, b: 0 }
  const get = async (nodeId: 'a' | 'b') => ({
    async view() {
      const [epoch, lastSlot] = answers[nodeId][Math.min(asked[nodeId]++, answers[nodeId].length - 1)]!
      const lines = [
        { nodeId: 'a', role: 'primary', slotRanges: [[0, lastSlot]], migrating: [], importing: [], flags: new Set() },
        {
          nodeId: 'b',
          role: 'primary',
          slotRanges: [[lastSlot + 1, 16383]],
          migrating: [],
          importing: [],
          flags: new Set(),
        },
      ]
      return {
        myself: lines.find((line) => line.nodeId === nodeId),
        lines,
        info: new Map([['cluster_current_epoch', String(epoch)]]),
      }
    },
  })
  const members = (['a', 'b'] as const).map((nodeId) => ({ nodeId }))
  return {
    asked,
    context: {
      nodes: { get, members, primaryIds: ['a', 'b'] },
      onEvent: () => undefined,
      signal: undefined,
    } as unknown as Parameters<typeof settleEpochs>[0],
  }
}

describe('before and after slots move', () => {
  it('all primaries must know the same epoch before a new owner takes the next one', async () => {
    const { asked, context } = nodesTelling({
      a: [[5, 10]],
      b: [
        [3, 10],
        [4, 10],
        [5, 10],
      ],
    })
    await settleEpochs(context)
    expect(asked.b).toBe(3)
  })

  it('all must tell the same of the slots before anybody looks again', async () => {
    const { asked, context } = nodesTelling({
      a: [[5, 11]],
      b: [
        [5, 10],
        [5, 10],
        [5, 11],
      ],
    })
    await settle(context)
    expect(asked.b).toBe(3)
  })

  it('who cancels does not wait', async () => {
    const { asked, context } = nodesTelling({ a: [[5, 10]], b: [[3, 10]] })
    await settleEpochs({ ...context, signal: AbortSignal.abort() })
    expect(asked.b).toBe(0)
  })
})
