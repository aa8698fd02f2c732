import { describe, expect, it } from 'vitest'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../../../../src-main/trib/mover/move-settings.ts'
import { chooseWay, type ChosenWay } from '../../../../src-main/trib/mover/move-way.ts'
import { tagOfSlot } from '../../../tools/support/people-data/slot-tags.ts'
import { ModelCluster } from './model/model-cluster.ts'

const SLOTS = [1, 2]

/** Both nodes offer Valkey's commands, unless the test says otherwise. */
async function choose(
  settings: Partial<MoveSettings>,
  arrange: (cluster: ModelCluster) => unknown = () => undefined,
): Promise<ChosenWay> {
  const cluster = ModelCluster.start([...SLOTS, 100])
  for (const server of cluster.servers) server.settings.set('cluster-databases', '16')
  arrange(cluster)
  for (const server of [cluster.source, cluster.target])
    server.when(/COMMAND INFO/, () => [['cluster|migrateslots'], null])
  const { source, target } = cluster
  return chooseWay(
    { sourceId: source.nodeId, targetId: target.nodeId, slots: SLOTS },
    await cluster.node(source),
    await cluster.node(target),
    { ...DEFAULT_MOVE_SETTINGS, ...settings },
  )
}

describe('slots go as a whole', () => {
  it.each<[string, (cluster: ModelCluster) => unknown]>([
    ['where both nodes offer it', () => undefined],
    ['with their keys', (cluster) => cluster.fill(SLOTS)],
    ['though the target has keys of other slots', ({ target }) => target.keys().set(`{${tagOfSlot(16000)}}`, '')],
    [
      'though the target has keys of those it owns already',
      ({ target }) => {
        target.slots.owners.set(2, target.nodeId)
        target.keys().set(`{${tagOfSlot(2)}}`, '')
      },
    ],
  ])('%s', async (_, arrange) => expect(await choose({}, arrange)).toEqual({ way: 'valkey', why: '' }))
})

describe('slots go key by key', () => {
  it.each<[Partial<MoveSettings>, string]>([
    [{ migration: 'keys' }, 'Moving key by key was asked for (--migration keys).'],
    [{ batchKeys: 10 }, 'Limits for single keys were asked for (--throttle, --pipeline).'],
    [{ keysPerSecond: 10 }, 'Limits for single keys were asked for (--throttle, --pipeline).'],
  ])('where %o says so', async (settings, why) => expect(await choose(settings)).toEqual({ way: 'keys', why }))

  it.each<[string, (cluster: ModelCluster) => unknown]>([
    [
      'The nodes do not both offer atomic slot migration (Valkey 9, Redis 8.4).',
      ({ target }) => target.when(/COMMAND INFO/, () => [null, null]),
    ],
    [
      '127.0.0.1:7000 has keys in several databases, and servers mix up writes to them when slots move as a whole.',
      (cluster) => cluster.fill([100], 3),
    ],
    ['A slot is open at one of the nodes.', ({ source, third }) => source.slots.migrating.set(100, third.nodeId)],
    ['A slot is open at one of the nodes.', ({ source, third }) => source.slots.importing.set(16001, third.nodeId)],
    ['A slot is open at one of the nodes.', ({ target, third }) => target.slots.importing.set(16001, third.nodeId)],
    ['127.0.0.1:7001 has keys of these slots already.', ({ target }) => target.keys().set(`{${tagOfSlot(2)}}`, '')],
  ])('because %s', async (why, arrange) => expect(await choose({}, arrange)).toEqual({ way: 'keys', why }))

  it('not at all, where the target lacks a database that has some', async () => {
    const missing = choose({ migration: 'keys' }, (cluster) => {
      cluster.fill([1], 3)
      cluster.target.settings.set('cluster-databases', '2')
    })
    await expect(missing).rejects.toMatchObject({
      code: 'MOVE_FAILED',
      lines: [
        '[ERR] Node 127.0.0.1:7000 has keys in database 3, and node 127.0.0.1:7001 has no such database. Start it with more cluster-databases.',
      ],
    })
  })
})
