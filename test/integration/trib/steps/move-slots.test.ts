import { beforeEach, describe, expect, it } from 'vitest'
import { keySlot } from '../../../../src-main/shared/key-slot.ts'
import type { MoveSlotsStep } from '../../../../src-main/trib/plan/step.ts'
import { lackOfStep, performStep, settleStep, undoStep } from '../../../../src-main/trib/steps/step-specs.ts'
import { Seeded } from '../../../tools/fuzz/seeded.ts'
import { drawPeopleKeys } from '../../../tools/support/people-data/people-keys.ts'
import { PaperCluster } from '../../../unit/trib/steps/paper/paper-cluster.ts'
import type { PaperNode } from '../../../unit/trib/steps/paper/paper-node.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

beforeEach(() => useStillTime({ ageMs: 1_000_000 }))

const NAMES = drawPeopleKeys(new Seeded(6), {
  slots: [0, 1, 2],
  databases: 1,
  hasFieldExpiry: false,
  nowMs: 0,
  keyCount: 90,
})
  .map(({ name }) => name.toString('latin1'))
  .filter((name) => keySlot(name) < 3)
const VALUES = new Map(NAMES.map((name) => [name, `value of ${name}`]))

let cluster: PaperCluster
let source: PaperNode
let target: PaperNode
let third: PaperNode
let step: MoveSlotsStep

/** The source serves 0-2 with all the keys, and the step gives 0 and 1 to the target, which serves 3-5. */
beforeEach(() => {
  cluster = new PaperCluster(3)
  ;[source, target, third] = cluster.nodes as [PaperNode, PaperNode, PaperNode]
  for (const [name, value] of VALUES) source.keysIn().set(name, value)
  step = { do: 'move-slots', sourceId: source.nodeId, targetId: target.nodeId, ranges: [[0, 1]] }
})

/** What clients find at both nodes, of which each key must be at one. */
function values(): Map<string, string> {
  const found = [source, target].flatMap((node) => [...node.keysIn()])
  expect(found.length).toBe(new Set(found.map(([name]) => name)).size)
  return new Map(found)
}
const slots = (): number[][] => [source, target].map((node) => [...node.slots].sort((a, b) => a - b))
const openSlots = (): number[] =>
  [source, target].flatMap((node) => [...node.migrating.keys(), ...node.importing.keys()])
/** The journal says that an earlier process had come to these slots. */
const again = () => cluster.context({ touched: [[0, 1]] })

/** The slot is open, and some of its keys are at the target. */
function openHalfWay(slot: number): void {
  source.migrating.set(slot, target.nodeId)
  target.importing.set(slot, source.nodeId)
  for (const name of NAMES.filter((one) => keySlot(one) === slot).slice(0, 5)) {
    target.keysIn().set(name, VALUES.get(name)!)
    source.keysIn().delete(name)
  }
}

describe('slots that are moved', () => {
  it('are at their new owner with all keys, and others know it', async () => {
    const context = cluster.context()
    expect(await lackOfStep(step, context)).toBe('127.0.0.1:7002 does not serve slot 0.')
    await performStep(step, context)
    expect([slots(), openSlots()]).toEqual([[[2], [0, 1, 3, 4, 5]], []])
    expect(values().size).toBe(VALUES.size)
    expect(target.allKeys.every((name) => keySlot(name) < 2)).toBe(true)
    expect([0, 1].map((slot) => third.beliefs.get(slot))).toEqual([target.nodeId, target.nodeId])
    expect(await lackOfStep(step, context)).toBeUndefined()
  })

  it('have gone already where the source is a replica of the target by now', async () => {
    source.slots.clear()
    source.primaryId = target.nodeId
    await performStep(step, cluster.context())
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })
})

describe('a half-moved slot beside others that are taken back', () => {
  it('is moved on first: its new owner may lose all it has with its last slot', async () => {
    openHalfWay(1)
    expect(await settleStep(step, again())).toBe(true)
    expect([slots(), openSlots(), values()]).toEqual([
      [
        [0, 2],
        [1, 3, 4, 5],
      ],
      [],
      VALUES,
    ])
  })

  it.each<[string, () => void, boolean]>([
    ['none was begun', () => openHalfWay(1), false],
    ['none is open', () => undefined, true],
    [
      'the open one is its new owner’s already',
      () => void (target.slots.add(1), source.migrating.set(1, target.nodeId)),
      true,
    ],
    [
      'both ends are one by now',
      () => void ((source.primaryId = target.nodeId), target.importing.set(1, third.nodeId)),
      true,
    ],
  ])('is nothing to settle where %s', async (_, arrange, isBegun) => {
    arrange()
    expect(await settleStep(step, isBegun ? again() : cluster.context())).toBe(false)
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })
})

describe('slots that are taken back', () => {
  it('are at their old owner again, each key once with its value', async () => {
    await performStep(step, cluster.context())
    await undoStep(step, again())
    expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      [],
      VALUES,
      [],
    ])
  })

  it.each([[0], [1], [0, 1]])('are whole again where they were half moved: %j %j', async (...halfMoved) => {
    for (const slot of halfMoved) if (slot !== undefined) openHalfWay(slot)
    await undoStep(step, again())
    expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      [],
      VALUES,
      [],
    ])
  })

  it('stay where they are if only the target had opened them, or nobody', async () => {
    target.importing.set(1, source.nodeId)
    await undoStep(step, again())
    expect([slots(), openSlots(), values()]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      [],
      VALUES,
    ])
    expect([source.heard, target.heard]).toEqual([[], ['SETSLOT 1 STABLE']])
  })

  it.each([true, false])(
    'are moved on first where a client may have written at the target: the source had opened them: %s',
    async (isOpen) => {
      openHalfWay(1)
      if (isOpen) for (const name of target.allKeys) source.keysIn().set(name, VALUES.get(name)!)
      if (isOpen) target.empty()
      else source.migrating.clear()
      await undoStep(step, again())
      expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
        [
          [0, 1, 2],
          [3, 4, 5],
        ],
        [],
        VALUES,
        [],
      ])
      expect(target.heard).toContain(`SETSLOT 1 NODE ${target.nodeId}`)
    },
  )

  it('go to the replica that has taken the place of their old owner', async () => {
    await performStep(step, cluster.context())
    const context = again()
    source.slots.clear()
    source.primaryId = third.nodeId
    await undoStep(step, context)
    expect([...third.slots].sort()).toEqual([0, 1, 6, 7, 8])
  })

  it('leave a node alone that is a replica of the target for another reason', async () => {
    const context = again()
    source.slots.clear()
    source.primaryId = target.nodeId
    await undoStep(step, context)
    expect(source.primaryId).toBe(target.nodeId)
  })

  it('are none where the step had not begun', async () => {
    openHalfWay(1)
    await undoStep(step, cluster.context())
    expect(cluster.nodes.flatMap(({ heard }) => heard)).toEqual([])
  })

  it('go back in their order', async () => {
    await performStep({ ...step, ranges: [[1, 1]] }, cluster.context())
    openHalfWay(0)
    await undoStep(step, again())
    expect(target.heard.filter((text) => text.endsWith(`MIGRATING ${source.nodeId}`))).toEqual(
      [0, 1].map((slot) => `SETSLOT ${slot} MIGRATING ${source.nodeId}`),
    )
  })

  it('make a source that had given its last one away a primary again', async () => {
    source.config.set('cluster-allow-replica-migration', 'yes')
    const all = { ...step, ranges: [[0, 2]] } as const
    await performStep(all, cluster.context())
    expect(source.primaryId).toBe(target.nodeId)
    const context = cluster.context({ touched: [[0, 2]] })
    await undoStep(all, context)
    expect([source.primaryId, slots(), values(), target.allKeys]).toEqual([
      undefined,
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      VALUES,
      [],
    ])
  })
})

describe('a half-moved slot whose target takes no more keys', () => {
  beforeEach(() => {
    openHalfWay(1)
    target.isFull = true
  })

  it("is made the target's, and gives its keys back from there", async () => {
    await undoStep(step, again())
    expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      [],
      VALUES,
      [],
    ])
  })

  it.each(['some', 'no'])(
    'goes back from where an earlier process had come with that, with %s keys at the target',
    async (count) => {
      source.slots.delete(1)
      source.migrating.delete(1)
      source.beliefs.set(1, '')
      if (count === 'no') for (const name of target.allKeys) source.keysIn().set(name, VALUES.get(name)!)
      if (count === 'no') target.empty()
      await undoStep(step, again())
      expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
        [
          [0, 1, 2],
          [3, 4, 5],
        ],
        [],
        VALUES,
        [],
      ])
      expect(target.heard).not.toContain(`SETSLOT 1 IMPORTING ${source.nodeId}`)
    },
  )

  it.each([
    ['is lost', () => void (source.next(/MIGRATE .* KEYS/, new Error('ERR no'), Infinity), (target.isFull = false))],
    ['was cancelled', () => undefined],
  ])('stays as it is when its move %s', async (how, arrange) => {
    arrange()
    const signal = how === 'was cancelled' ? AbortSignal.abort() : undefined
    await expect(undoStep(step, { ...again(), signal })).rejects.toMatchObject({
      code: how === 'is lost' ? 'MOVE_FAILED' : 'CANCELLED',
    })
    expect([slots(), values()]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      VALUES,
    ])
  })
})

describe('a source that has not heard yet that its slots have gone', () => {
  beforeEach(async () => {
    await performStep(step, cluster.context())
    source.slots.add(0)
  })

  it('is told before it gets them back', async () => {
    await undoStep(step, again())
    expect([slots(), openSlots(), values(), target.allKeys]).toEqual([
      [
        [0, 1, 2],
        [3, 4, 5],
      ],
      [],
      VALUES,
      [],
    ])
  })

  it('says why it does not believe it', async () => {
    source.next(/SETSLOT 1 NODE/, new Error('ERR no'))
    await expect(undoStep(step, again())).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] Node 127.0.0.1:7001 replied to CLUSTER SETSLOT: ERR no'],
    })
  })

  it('needs no telling where it is a replica by now', async () => {
    source.next(/SETSLOT 0 NODE/, new Error('ERR Please use SETSLOT only with masters.'))
    source.slots.delete(0)
    await undoStep(step, again())
    expect(slots()).toEqual([
      [0, 1, 2],
      [3, 4, 5],
    ])
  })
})

describe('slots that servers move as a whole', () => {
  /** Valkey's word for a migration, one after the other; the last stays. */
  function telling(from: PaperNode, to: PaperNode, ...states: readonly string[]): void {
    let said = 0
    for (const node of [source, target]) {
      node.commands.add('cluster|migrateslots')
      if (node !== from) node.next(/GETSLOTMIGRATIONS/, () => [], Infinity)
    }
    from.next(
      /GETSLOTMIGRATIONS/,
      () => [
        [
          'name',
          'm',
          'operation',
          'EXPORT',
          'slot_ranges',
          '0-1',
          'target_node',
          to.nodeId,
          'state',
          states[Math.min(said++, states.length - 1)]!,
          'message',
          '',
        ],
      ],
      Infinity,
    )
    from.next(
      /CANCELSLOTMIGRATIONS/,
      () => {
        from.heard.push('cancelled')
        said = states.length
        return 'OK'
      },
      Infinity,
    )
  }
  const byKeys = () => ({ ...again(), settings: { ...again().settings, migration: 'keys' as const } })

  it('arrive though the process is gone that began it: the next one cancels its migration first', async () => {
    telling(source, target, 'snapshotting', 'snapshotting', 'cancelled')
    await performStep(step, byKeys())
    expect(source.heard[0]).toBe('cancelled')
    expect(slots()).toEqual([[2], [0, 1, 3, 4, 5]])
  })

  it.each(['on', 'back'])('are not waited for when they are to go back: those that go %s', async (way) => {
    const [from, to] = way === 'on' ? [source, target] : [target, source]
    telling(from, to, 'snapshotting', 'snapshotting', 'cancelled')
    await undoStep(step, byKeys())
    expect(from.heard).toEqual(['cancelled'])
    expect(slots()).toEqual([
      [0, 1, 2],
      [3, 4, 5],
    ])
  })
})
