import { expect, it } from 'vitest'
import type { TribEvent } from '../../../src-main/trib/event.ts'
import type { MoveEstimate } from '../../../src-main/trib/operation/move-survey.ts'
import { announceEstimates } from '../../../src-main/trib/preview.ts'
import { linesOf } from '../../../src-main/trib/transcript/lines.ts'

/** What a survey finds for some slots. */
function estimate(targetId: string, slots: readonly number[], found: Partial<MoveEstimate> = {}): MoveEstimate {
  const keyCount = slots.length * 10
  const sizeBytes = keyCount * 1000
  return {
    move: { sourceId: 'a', targetId, slots },
    sourceName: '127.0.0.1:7001',
    keyCount,
    sizeBytes,
    estimatedMs: 1500,
    load: { slotCount: slots.length, keyCount, sizeBytes },
    keyPace: 'copied',
    bigKeys: [],
    isSearchComplete: true,
    ...found,
  }
}

it('before slots move, it is told which, what they hold, how long it takes and what may go wrong', () => {
  const events: TribEvent[] = []
  const big = { key: 'größer', slot: 9, sizeBytes: 400_000_000, stopMs: 8000 }
  announceEstimates(
    [estimate('b', [9, 3, 4]), estimate('c', [12], { bigKeys: [big], isSearchComplete: false })],
    (nodeId) => nodeId.toUpperCase(),
    (event) => void events.push(event),
  )
  expect(events.flatMap(linesOf)).toEqual([
    '  Slot map changes:',
    '    A -> B: 3-4,9 (3 slots, 30 keys, about 30.0 kB)',
    '    A -> C: 12 (1 slot, 10 keys, about 10.0 kB)',
    '  To move: 4 slots, 40 keys, about 40.0 kB, in about 3.0 s.',
    '[WARNING] Key "größer" (slot 9, at 127.0.0.1:7001) takes 400 MB: moving it will stop both nodes for about 8.0 s, longer than a quarter of the node timeout.',
    '[WARNING] The plan has not measured every key of 127.0.0.1:7001. Big ones will be found before their slot is opened.',
  ])
})
