import { describe, expect, it } from 'vitest'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'
import { failed, OK, type Reply } from './model/reply.ts'

const SLOTS = [1, 2]
const REST = 100

describe('a node that gives its last slot away', () => {
  const stray = (i: number): string => `{${tagOfSlot(500)}}:${i}`

  it('is stopped before it loses keys of slots that it does not serve', async () => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.fill(SLOTS)
    for (const i of [1, 2]) cluster.source.keys().set(stray(i), 'value')
    expect(await cluster.refusal([REST, ...SLOTS])).toMatchObject({
      code: 'NEEDS_FIX',
      lines: [
        '[ERR] Node 127.0.0.1:7000 has 2 key(s) of slots that it does not serve. It would lose them with its last slot.',
        '      slotscope trib fix brings them to their owners first.',
      ],
    })
    expect(cluster.touched).toEqual([])
  })

  it('may keep them while it has other slots', async () => {
    const cluster = ModelCluster.start([...SLOTS, REST])
    cluster.source.keys().set(stray(1), 'value')
    await cluster.move(SLOTS)
    expect([...cluster.source.keys().keys()]).toEqual([stray(1)])
  })

  it.each([
    ['made', /DBSIZE/, (keys: Map<string, string>, i: number) => keys.set(`{${tagOfSlot(1)}}:new:${i}`, '')],
    ['deleted', /COUNTKEYSINSLOT 1$/, (keys: Map<string, string>) => keys.delete([...keys.keys()][0] ?? '')],
  ] as const)(
    'is not stopped by keys that clients have just %s, where transactions are forbidden',
    async (_, moment, change) => {
      const cluster = ModelCluster.start(SLOTS)
      cluster.fill([1])
      cluster.source.when(
        /^MULTI/,
        () => failed('NOPERM this user has no permissions to run the multi command'),
        Infinity,
      )
      let i = 0
      cluster.source.when(moment, () => void change(cluster.source.keys(), i++), 12)
      await cluster.move(SLOTS)
      expect(cluster.target.slots.owns(2)).toBe(true)
    },
  )

  it.each([
    [4, true],
    [5, false],
  ])('is looked at several times: %i wrong pictures', async (times, mayGo) => {
    const cluster = ModelCluster.start(SLOTS)
    cluster.source.when(
      /^MULTI/,
      () => failed('NOPERM this user has no permissions to run the multi command'),
      Infinity,
    )
    // Five totals are read on the way, and two for each count of all slots.
    cluster.source.when(/DBSIZE/, () => 7, 5 + 2 * times)
    const outcome = await cluster.move(SLOTS).then(
      () => 'moved',
      () => 'refused',
    )
    expect(outcome).toBe(mayGo ? 'moved' : 'refused')
  })
})

describe('slots that are to go as a whole', () => {
  /** Both ends know Valkey's commands; the source obeys as the test says. */
  function start(obey: (cluster: ModelCluster) => Reply): ModelCluster {
    const cluster = ModelCluster.start([...SLOTS, REST])
    for (const server of [cluster.source, cluster.target])
      server.when(/COMMAND INFO/, () => [['cluster|migrateslots'], null])
    cluster.source.when(/CLUSTER MIGRATESLOTS/, () => obey(cluster))
    return cluster
  }

  const giveAll = ({ source, target }: ModelCluster): Reply => {
    const keys = SLOTS.flatMap((slot) => source.keysIn(slot))
    for (const key of keys) target.keys().set(key, source.keys().get(key)!)
    for (const key of keys) source.keys().delete(key)
    for (const server of [source, target]) for (const slot of SLOTS) server.slots.owners.set(slot, target.nodeId)
    source.when(
      /GETSLOTMIGRATIONS/,
      () => [
        ['operation', 'EXPORT', 'name', 'one', 'slot_ranges', '1-2', 'state', 'success', 'target_node', target.nodeId],
      ],
      Infinity,
    )
    return OK
  }

  it('go so, and nobody is told anything more', async () => {
    const cluster = start(giveAll)
    const keys = cluster.fill(SLOTS)
    await cluster.move(SLOTS)
    expect(cluster.target.keys()).toEqual(keys)
    expect(cluster.target.heard.filter((command) => command.includes('SETSLOT'))).toEqual([])
  })

  it('go key by key where the servers fail, and the user is told why', async () => {
    const cluster = start(() => failed('ERR no primaryauth'))
    const keys = cluster.fill(SLOTS)
    await cluster.move(SLOTS)
    expect(cluster.target.keys()).toEqual(keys)
    expect(cluster.events[0]!.kind).toBe('warning')
    expect(cluster.said).toEqual([
      'Moving slots from 127.0.0.1:7000 to 127.0.0.1:7001 key by key, because they cannot be moved as a whole: ERR no primaryauth',
    ])
  })

  it('stay where that alone was asked for', async () => {
    const cluster = start(() => failed('ERR no primaryauth'))
    expect(await cluster.refusal(SLOTS, { migration: 'atomic' })).toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] The slots cannot be moved as a whole: ERR no primaryauth'],
    })
    const open = start(() => OK)
    open.source.slots.migrating.set(REST, open.third.nodeId)
    expect(await open.refusal(SLOTS, { migration: 'atomic' })).toMatchObject({
      code: 'MOVE_FAILED',
      lines: ['[ERR] The slots cannot be moved as a whole: A slot is open at one of the nodes.'],
    })
    expect(
      [cluster, open].flatMap(({ target }) => target.heard.filter((command) => command.includes('SETSLOT'))),
    ).toEqual([])
  })
})

it('a move of no slots asks nobody', async () => {
  const cluster = ModelCluster.start(SLOTS)
  await cluster.move([])
  expect([cluster.source.heard, cluster.target.heard]).toEqual([[], []])
})

it.each([
  ['once where there are none', SLOTS, 1],
  ['not at all where the last slot has gone already', [], 0],
])('stray keys are counted %s', async (_, owned, looks) => {
  const cluster = ModelCluster.start(owned)
  if (owned.length === 0) for (const slot of SLOTS) cluster.target.slots.owners.set(slot, cluster.target.nodeId)
  await cluster.move(SLOTS)
  expect(cluster.source.heardOf(/DBSIZE/)).toHaveLength(looks)
})
