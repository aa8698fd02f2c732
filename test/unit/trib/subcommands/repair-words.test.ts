import { describe, expect, it } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import type { Step } from '../../../../src-main/trib/plan/step.ts'
import { announceRepair } from '../../../../src-main/trib/subcommands/repair-words.ts'
import { inEnglish } from '../../../tools/support/in-english.ts'

const REPAIR = { slots: [5], lines: ['>>> Found', 'Somewhere'], why: 'It broke.', risk: 'None.' }

/** What is said before a repair with these steps. */
function saidOf(steps: readonly Step[]): string[] {
  const events: TribEvent[] = []
  announceRepair(
    { ...REPAIR, steps },
    { loaded: [], missing: [], close: () => undefined },
    (event) => void events.push(event),
  )
  expect(events.filter(({ kind }) => kind === 'repair')).toEqual([
    { kind: 'repair', why: REPAIR.why, risk: REPAIR.risk },
  ])
  return events
    .filter(({ kind }) => kind !== 'repair')
    .map((event) => ('text' in event ? `${event.kind}: ${inEnglish(event.text)}` : event.kind))
}

describe('a repair', () => {
  it.each<[Step, string]>([
    [
      {
        do: 'move-slots',
        sourceId: 'a',
        targetId: 'b',
        ranges: [
          [1, 2],
          [4, 4],
        ],
      },
      'CLUSTER SETSLOT IMPORTING at b, MIGRATING at a, MIGRATE, SETSLOT NODE everywhere: 1-2,4',
    ],
    [{ do: 'gather-keys', slot: 5, sourceId: 'a', targetId: 'b' }, 'MIGRATE the keys of slot 5 at a to the node at b'],
    [{ do: 'set-owner', nodeId: 'a', ranges: [[1, 2]] }, 'CLUSTER ADDSLOTS 1-2 and BUMPEPOCH at a'],
    [{ do: 'tell-owner', nodeId: 'a', ownerId: 'b', ranges: [[1, 2]] }, 'CLUSTER SETSLOT 1-2 NODE b at a'],
    [{ do: 'open-slot', slot: 5, nodeId: 'a', state: 'importing', peerId: 'b' }, 'CLUSTER SETSLOT 5 IMPORTING b at a'],
    [{ do: 'close-slot', slot: 5, nodeId: 'a' }, 'CLUSTER SETSLOT 5 STABLE at a'],
    [{ do: 'forget', nodeId: 'a' }, 'forget'],
  ])('says what it finds, why it matters, what it sends and what may go wrong: %j', (step, command) => {
    expect(saidOf([step])).toEqual([
      'step: Found',
      'note: Somewhere',
      'note:     Why: It broke.',
      `note:     Command: ${command}`,
      'note:     Risk: None.',
    ])
  })

  it.each([
    [12, []],
    [13, ['note:     and 1 more']],
  ])('lists twelve of %d commands', (count, more) => {
    const said = saidOf(Array.from({ length: count }, (_, slot): Step => ({ do: 'close-slot', slot, nodeId: 'a' })))
    expect([said.filter((line) => line.includes('Command: ')).length, said.slice(15, -1)]).toEqual([12, more])
  })
})
