import { describe, expect, it, vi } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed } from './model/reply.ts'

const SLOTS = [1, 2, 3]
/** Of the source, and not moved: a node without slots would become a replica. */
const REST = 100

const start = (): ModelCluster => ModelCluster.start([...SLOTS, REST])

/** Each key once, at the new owner, whom everybody knows, and nothing open. */
function expectMoved(cluster: ModelCluster, keys: ReadonlyMap<string, string>, database = 0): void {
  const { source, target, servers } = cluster
  expect(source.keys(database)).toEqual(new Map())
  expect(target.keys(database)).toEqual(keys)
  for (const { port, slots } of servers) {
    expect({ port, owners: SLOTS.map((slot) => slots.owners.get(slot)) }).toEqual({
      port,
      owners: SLOTS.map(() => target.nodeId),
    })
    expect([...slots.migrating, ...slots.importing]).toEqual([])
  }
}

describe.each([
  ['copied', {}],
  ['by MIGRATE', { batchKeys: 7 }],
] as const)('slots that go %s', (_, settings) => {
  it('bring all their keys to the new owner, of whom all nodes are told', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    await cluster.move(SLOTS, settings)
    expectMoved(cluster, keys)
    expect(cluster.said).toEqual([])
  })

  it('are reported one by one, with their keys', async () => {
    const cluster = start()
    cluster.fill([1, 3])
    const count = cluster.source.keysIn(1).length
    await cluster.move([...SLOTS, 1], settings)
    const ends = { kind: 'slot-moved', source: '127.0.0.1:7000', target: '127.0.0.1:7001' }
    expect(cluster.events.filter(({ kind }) => kind === 'slot-moved')).toEqual([
      { ...ends, slot: 1, keyCount: count },
      { ...ends, slot: 2, keyCount: 0 },
      { ...ends, slot: 3, keyCount: count },
    ])
    expect(cluster.meter.progress()).toMatchObject({
      slotsDone: 3,
      slotCount: 3,
      keysDone: 2 * count,
      keyCount: 2 * count,
    })
  })

  it('are noted in the journal before anything changes, and the node that may have copies of them before it gets any', async () => {
    const cluster = start()
    cluster.fill([2])
    const noted: unknown[] = []
    for (const command of [/IMPORTING/, /RESTORE/])
      cluster.target.when(command, () => void noted.push(structuredClone(cluster.touched)))
    await cluster.move(SLOTS, settings)
    expect(noted).toEqual([
      [{ slots: SLOTS }],
      [
        { slots: SLOTS },
        {
          slots: SLOTS,
          copies: {
            copiesAt: cluster.target.nodeId,
            ownerRun: '1',
            ownerEpoch: expect.stringMatching(/^\d+$/) as string,
          },
        },
      ],
    ])
  })

  it('are open at the target before the source sends clients there, and its own before the source gives them up', async () => {
    const cluster = start()
    const { source, target } = cluster
    cluster.fill([1])
    const seen: unknown[] = []
    source.when(/SETSLOT 3 MIGRATING/, () => void seen.push(target.slots.importing.get(3)))
    source.when(/SETSLOT 3 NODE/, () => void seen.push(target.slots.owns(3)))
    await cluster.move(SLOTS, settings)
    expect(seen).toEqual([source.nodeId, true])
  })
})

describe('a slot', () => {
  it('takes along the keys that clients make while it moves', async () => {
    const cluster = start()
    const keys = cluster.fill([1])
    const late = `{${tagOfSlot(1)}}:late`
    cluster.source.when(/SETSLOT 1 MIGRATING/, () => void cluster.source.keys().set(late, 'new'))
    await cluster.move(SLOTS, { batchKeys: 500 })
    expectMoved(cluster, keys.set(late, 'new'))
  })

  it('goes as a whole when it has more keys than are asked for at once', async () => {
    const cluster = start()
    for (let i = 0; i < 4100; i++) cluster.source.keys().set(`{${tagOfSlot(2)}}:${i}`, String(i))
    const keys = new Map(cluster.source.keys())
    await cluster.move(SLOTS, { batchKeys: 4000 })
    // Only its very first key has the short timeout.
    expect(cluster.source.heardOf(/ 1500 KEYS/)).toHaveLength(1)
    expectMoved(cluster, keys)
  })

  it('keeps each of its keys in the database that it is in', async () => {
    const cluster = start()
    for (const { settings } of cluster.servers) settings.set('cluster-databases', '16')
    const [first, other] = [cluster.fill([1, 2]), cluster.fill([2, 3], 5)]
    await cluster.move(SLOTS)
    expectMoved(cluster, first)
    expectMoved(cluster, other, 5)
    expect(cluster.source.heardOf(/GETKEYSINSLOT \d (?!1$)/).map((command) => command.split(' ')[2])).toEqual([
      '1',
      '2',
      '2',
      '3',
    ])
  })

  it('goes by MIGRATE when its values are too large to be held in memory, and no longer when they are not', async () => {
    const cluster = start()
    const { source } = cluster
    const keys = cluster.fill([1, 3])
    source.settings.set('cluster-node-timeout', '1000')
    const sizeOf = (slot: number, size: number): unknown => source.sizes.set(source.keysIn(slot)[0]!, size)
    sizeOf(1, 4_000_001)
    for (const key of source.keysIn(3)) source.sizes.set(key, 0)
    sizeOf(3, 4_000_000)
    source.sizes.set('of another slot', 10_000_000)
    await cluster.move(SLOTS)
    expectMoved(cluster, keys)
    expect(
      source
        .heardOf(/^CLUSTER GETKEYSINSLOT/)
        .map((command) => command.split(' ')[2])
        .filter((slot) => slot !== '1' && slot !== '3'),
    ).toEqual([])
    const migrated = source.heard.filter((command) => command.startsWith('MIGRATE'))
    expect(migrated.some((command) => command.includes(`{${tagOfSlot(1)}}`))).toBe(true)
    expect(migrated.some((command) => command.includes(`{${tagOfSlot(3)}}`))).toBe(false)
  })
})

describe('slots that change together', () => {
  it('are fewer where that keeps the nodes busy, however long their keys take', async () => {
    const slots = Array.from({ length: 150 }, (_, slot) => slot)
    const cluster = ModelCluster.start([...slots, 1000])
    const { source, target } = cluster
    vi.advanceTimersByTime(60_000)
    const take = (ms: number) => (): undefined => void vi.advanceTimersByTime(ms)
    target.when(/SETSLOT 0 IMPORTING/, take(100))
    source.when(/SETSLOT 0 MIGRATING/, take(200))
    source.when(/COUNTKEYSINSLOT 0$/, take(0))
    source.when(/COUNTKEYSINSLOT 0$/, take(5000))
    target.when(/SETSLOT 0 NODE/, take(700))
    await cluster.move(slots, { batchKeys: 10 })
    expect(
      cluster.touched
        .filter(({ copies }) => copies === undefined)
        .map((one) => one.slots.length)
        .slice(0, 3),
    ).toEqual([64, 64, 8])
  })
})

describe('a move that was cut off, when it is gone on with', () => {
  it('takes half-moved slots as they are: what the target has of them may be the only one', async () => {
    const cluster = start()
    const { source, target } = cluster
    const keys = cluster.fill(SLOTS)
    const [moved] = source.keysIn(2)
    cluster.open([2])
    target.keys().set(moved!, keys.get(moved!)!)
    source.keys().delete(moved!)
    await cluster.move(SLOTS)
    expectMoved(cluster, keys)
    expect(cluster.touched).toEqual([
      { slots: SLOTS },
      {
        slots: [1, 3],
        copies: { copiesAt: target.nodeId, ownerRun: '1', ownerEpoch: expect.stringMatching(/^\d+$/) as string },
      },
    ])
  })

  it.each(['is open, though no key has gone yet', 'is closed, but the target has a key of it'])(
    'never notes copies for a slot that %s',
    async (state) => {
      const cluster = start()
      const keys = cluster.fill([2])
      const [key] = cluster.source.keysIn(2)
      if (state.startsWith('is open')) cluster.open([2])
      else cluster.target.keys().set(key!, keys.get(key!)!)
      await cluster.move([2])
      expect([cluster.touched, cluster.target.keys()]).toEqual([[{ slots: [2] }], keys])
      expect(cluster.source.heardOf(/^EVAL/)).toEqual([])
    },
  )

  it('tells all who do not know yet of slots that have been handed over', async () => {
    const cluster = start()
    const { source, target } = cluster
    const keys = cluster.fill([1])
    target.slots.owners.set(2, target.nodeId)
    source.slots.migrating.set(2, target.nodeId)
    await cluster.move(SLOTS)
    expectMoved(cluster, keys)
  })
})

describe('a move', () => {
  const slotsIn = (commands: readonly string[]): number[] => commands.map((command) => Number(command.split(' ')[2]))

  it('repeats nothing for slots that were copied, or that the target owns already', async () => {
    const cluster = start()
    const { source, target } = cluster
    cluster.fill([1, 2])
    target.slots.owners.set(2, target.nodeId)
    await cluster.move(SLOTS)
    expect(
      [
        source.heardOf(/^CLUSTER SETSLOT \d MIGRATING/),
        target.heardOf(/SETSLOT \d NODE/),
        source.heardOf(/^CLUSTER GETKEYSINSLOT/),
      ].map(slotsIn),
    ).toEqual([[3], [1, 3], [1, 2]])
    expect(source.heardOf(/^EVAL/)).toHaveLength(1)
  })

  it('knows how many keys it has before the first one goes', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    let atFirst: unknown
    cluster.target.when(/IMPORTING/, () => void (atFirst = cluster.meter.progress()))
    await cluster.move(SLOTS)
    expect(atFirst).toMatchObject({ keysDone: 0, keyCount: keys.size })
  })

  it('copies nothing where clocks cannot be compared, for keys would end at another time', async () => {
    const cluster = start()
    const keys = cluster.fill(SLOTS)
    cluster.target.when(/^TIME/, () => failed('NOPERM'))
    await cluster.move(SLOTS)
    expectMoved(cluster, keys)
    expect(cluster.source.heardOf(/^EVAL/)).toEqual([])
  })

  it.each([
    [false, 1],
    [true, 0],
  ])(
    'tries the target with a key of the first slot that has any, unless they have gone since (%s)',
    async (areGone, tries) => {
      const cluster = start()
      cluster.fill([2])
      if (areGone) cluster.source.when(/GETKEYSINSLOT/, () => void cluster.source.keys().clear())
      await cluster.move(SLOTS, { batchKeys: 7 })
      expect(cluster.source.heardOf(/^DUMP/)).toHaveLength(tries)
    },
  )

  it('lists no keys in a database that has none of its slots', async () => {
    const cluster = start()
    for (const { settings } of cluster.servers) settings.set('cluster-databases', '16')
    cluster.fill([1])
    cluster.fill([REST], 5)
    await cluster.move(SLOTS)
    expect(slotsIn(cluster.source.heardOf(/GETKEYSINSLOT \d (?!1$)/))).toEqual([1])
  })
})
