import { describe, expect, it } from 'vitest'
import type { AdminCommand } from '../../../../src-main/engine/cluster/admin/command.ts'
import { routeBlocked } from '../../../../src-main/engine/cluster/route.ts'
import { foundedCluster, idOf, toldBy } from './founded-cluster.ts'
import { VirtualCluster } from './virtual-cluster.ts'

describe('an operator is refused, in the words of Redis', () => {
  const cluster = foundedCluster()
  const id = (port: number): string => idOf(cluster, port)
  const onlyPrimaries = 'Please use SETSLOT only with masters.'
  const noPrimary = 'Target node is not a master'

  it.each<[string, number, AdminCommand]>([
    [onlyPrimaries, 7003, { kind: 'set-slot-stable', slot: 0 }],
    [onlyPrimaries, 7003, { kind: 'set-slot-node', slot: 0, nodeId: id(7000) }],
    [onlyPrimaries, 7003, { kind: 'set-slot-importing', slot: 0, nodeId: id(7000) }],
    [onlyPrimaries, 7003, { kind: 'set-slot-migrating', slot: 0, nodeId: id(7000) }],
    [noPrimary, 7000, { kind: 'set-slot-node', slot: 0, nodeId: id(7004) }],
    [noPrimary, 7000, { kind: 'set-slot-migrating', slot: 0, nodeId: id(7004) }],
    [noPrimary, 7000, { kind: 'set-slot-importing', slot: 16383, nodeId: id(7004) }],
    ["Can't forget my master!", 7003, { kind: 'forget', nodeId: id(7000) }],
    ['I can only replicate a master, not a replica.', 7003, { kind: 'replicate', nodeId: id(7004) }],
    [`Unknown node ${'f'.repeat(40)}`, 7003, { kind: 'replicate', nodeId: 'f'.repeat(40) }],
    [
      'Slot migration can only be used on primary nodes.',
      7003,
      { kind: 'take-over-slots', slots: [0], sourceId: id(7000) },
    ],
    [
      'Slots are no longer owned by source node',
      7001,
      { kind: 'take-over-slots', slots: [5460, 5461], sourceId: id(7000) },
    ],
    ['Invalid config epoch specified: -1', 7000, { kind: 'set-config-epoch', epoch: -1n }],
    ['Slot 0 is already busy', 7000, { kind: 'add-slots', slots: [0], problem: 'Invalid or out of range slot' }],
    ['Invalid or out of range slot', 7000, { kind: 'del-slots', slots: [0], problem: 'Invalid or out of range slot' }],
  ])('%s', (error, port, command) => {
    const before = cluster.at(port).core.nodesConf()
    expect(cluster.admin(port, command)).toEqual({ ok: false, error: `ERR ${error}` })
    expect(cluster.at(port).core.nodesConf()).toBe(before)
  })

  it('a second configEpoch', () => {
    const single = new VirtualCluster(1)
    single.add(7000)
    expect(single.admin(7000, { kind: 'set-config-epoch', epoch: 7n })).toMatchObject({ ok: true })
    expect([single.at(7000).core.myself.configEpoch, single.at(7000).core.view.currentEpoch]).toEqual([7n, 7n])
    expect(single.admin(7000, { kind: 'set-config-epoch', epoch: 8n })).toEqual({
      ok: false,
      error: 'ERR Node config epoch is already non-zero',
    })
  })
})

describe('slots that change hands', () => {
  it('as a whole belong to their new owner for everybody at once, and are on the disk before anybody hears of it', () => {
    const cluster = foundedCluster()
    expect(cluster.admin(7001, { kind: 'take-over-slots', slots: [0, 5460], sourceId: idOf(cluster, 7000) })).toEqual({
      ok: true,
      status: 'OK',
    })
    const { effects } = cluster.at(7001)
    expect(effects.find(({ kind }) => kind === 'persist' || kind === 'send')).toMatchObject({
      kind: 'persist',
      fsync: true,
      conf: expect.stringContaining('connected 0 5460-10922') as string,
    })
    cluster.run(10)
    for (const port of cluster.nodes.keys())
      expect([0, 1, 5460].map((slot) => cluster.at(port).core.slotOwner(slot)?.port)).toEqual([7001, 7000, 7001])
    expect(toldBy(cluster, 7002).events).toEqual(['slots-moved nodeId=7001 slotCount=2 configEpoch=4'])
  })

  it('are all a primary had: it follows the new owner, unless replicas may not move', () => {
    for (const allowReplicaMigration of [true, false]) {
      const cluster = new VirtualCluster(1, { allowReplicaMigration })
      cluster.create([7000, 7001], 2)
      const [first, second] = [7000, 7001].map((port) => idOf(cluster, port)) as [string, string]
      for (let slot = 1; slot < 8192; slot++) cluster.at(7000).core.view.slotOwners[slot] = undefined
      cluster.at(7000).core.myself.slotCount = 1
      cluster.admin(7001, { kind: 'set-slot-importing', slot: 0, nodeId: first })
      cluster.admin(7000, { kind: 'set-slot-node', slot: 0, nodeId: second })
      expect(cluster.at(7000).core.myself.replicaOf?.port).toBe(allowReplicaMigration ? 7001 : undefined)
    }
  })

  it('send clients away that wait for a key in them', () => {
    const cluster = foundedCluster()
    const reader = { isReadonlyClient: true, isWrite: false }
    const writer = { isReadonlyClient: true, isWrite: true }
    const routes = (port: number, slot: number): unknown[] =>
      [reader, writer].map((client) => routeBlocked(cluster.at(port).core, slot, client)?.kind)
    expect([routes(7003, 0), routes(7003, 16383), routes(7000, 0)]).toEqual([
      [undefined, 'moved'],
      ['moved', 'moved'],
      [undefined, undefined],
    ])
    cluster.admin(7000, { kind: 'set-slot-importing', slot: 16383, nodeId: idOf(cluster, 7002) })
    expect(routes(7000, 16383)).toEqual([undefined, undefined])
    cluster.admin(7000, { kind: 'del-slots', slots: [0] })
    expect(routeBlocked(cluster.at(7000).core, 0, writer)).toEqual({ kind: 'clusterdown', why: 'state' })
  })
})

describe('a message that is published', () => {
  it.each([
    [false, [7001, 7002, 7003, 7004, 7005]],
    [true, [7003]],
  ])('reaches everybody, or with SPUBLISH the own shard (%s)', (sharded, ports) => {
    const cluster = foundedCluster()
    cluster.step(7000, { kind: 'publish', channel: 'news', message: 'Orà', sharded })
    cluster.run(10)
    const heard = [...cluster.nodes.keys()].filter((port) =>
      cluster.at(port).effects.some((effect) => effect.kind === 'publish'),
    )
    expect(heard).toEqual(ports)
    expect(cluster.at(7003).effects).toContainEqual({ kind: 'publish', channel: 'news', message: 'Orà', sharded })
  })
})

describe('a cluster without some of its slots', () => {
  it.each([
    [true, 'fail'],
    [false, 'ok'],
  ])('with cluster-require-full-coverage %s is: %s', (requireFullCoverage, state) => {
    const cluster = foundedCluster(0, { requireFullCoverage })
    cluster.kill(7000)
    cluster.run(4000)
    expect(cluster.at(7001).core.state).toBe(state)
  })
})
