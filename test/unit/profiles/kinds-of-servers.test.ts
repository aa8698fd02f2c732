import { afterEach, describe, expect, it } from 'vitest'
import { testConnection } from '../../../src-main/profiles/connection-test.ts'
import { idOfAddress } from '../../../src-main/topology/replication/plain-line.ts'
import type { Topology } from '../../../src-main/topology/topology.ts'
import { until } from '../../tools/support/until.ts'
import { memberId } from '../client/cluster-nodes-sample.ts'
import { MemoryNodes, nodeAt, type Said } from '../client/memory-nodes.ts'
import { stopWatches, watchedNodes, watchOf } from '../topology/watched-nodes.ts'

afterEach(stopWatches)
const HOST = nodeAt(1).host

/** Servers without cluster mode, each with its INFO. */
function plainServers(
  info: Readonly<Record<number, string>>,
  sentinel: (words: readonly string[]) => Said = () => [],
): MemoryNodes {
  return new MemoryNodes((words, port) => {
    if (words[0] === 'CLUSTER') return { error: 'ERR This instance has cluster support disabled' }
    if (words[0] === 'SENTINEL') return sentinel(words)
    return words[0] === 'DBSIZE' ? port : (info[port] ?? { error: 'NOPERM' })
  })
}
const primary = `role:master\r\nconnected_slaves:2\r\nslave0:ip=${HOST},port=2,state=online,offset=5\r\nslave1:ip=${HOST},port=3,state=wait_bgsave,offset=0\r\nslave2:ip=,port=4\r\nslave3:ip=x,port=0\r\nmaster_repl_offset:5\r\n`
const replica = `role:slave\r\nmaster_host:${HOST}\r\nmaster_port:1\r\nmaster_link_status:up\r\nslave_repl_offset:5\r\n`

async function seen(nodes: MemoryNodes, port: number): Promise<Topology> {
  return watchOf(nodes, { seed: nodeAt(port), allowStandalone: true }).refresh()
}
const rows = ({ nodes }: Topology): unknown[] =>
  nodes.map(({ port, role, health, linkState }) => [port, role, health, linkState])

describe('a server without cluster mode', () => {
  it('is alone', async () => {
    const topology = await seen(plainServers({ 1: 'role:master\r\n' }), 1)
    expect(topology).toMatchObject({
      kind: 'standalone',
      state: 'ok',
      shards: [{ letter: 'A', primaryId: idOfAddress(nodeAt(1)), slotCount: 0 }],
    })
    expect(topology.nodes).toMatchObject([
      { nodeId: idOfAddress(nodeAt(1)), keyCount: 1, busPort: 0, configEpoch: '0' },
    ])
  })

  it.each([1, 2])('is seen with its primary and all replicas, from whichever one looks (%d)', async (port) => {
    const topology = await seen(plainServers({ 1: primary, 2: replica, 3: replica }), port)
    expect(topology).toMatchObject({
      kind: 'replication',
      state: 'ok',
      viewOf: `${HOST}:${port}`,
      shards: [{ primaryId: idOfAddress(nodeAt(1)), replicaIds: [2, 3].map((one) => idOfAddress(nodeAt(one))).sort() }],
    })
    expect(rows(topology)).toEqual([
      [1, 'primary', 'ok', 'connected'],
      [2, 'replica', 'ok', 'connected'],
      [3, 'replica', 'ok', 'disconnected'],
    ])
  })

  it('stays a replica where its primary is gone', async () => {
    const nodes = plainServers({ 2: replica })
    nodes.down.add(1)
    const topology = await seen(nodes, 2)
    expect([topology.kind, topology.state, rows(topology)]).toEqual([
      'replication',
      'unknown',
      [
        [1, 'primary', 'unreachable', 'disconnected'],
        [2, 'replica', 'ok', 'connected'],
      ],
    ])
  })

  it('is refused where a cluster is wanted', async () => {
    await expect(watchOf(plainServers({ 1: primary })).refresh()).rejects.toMatchObject({ reason: 'not-a-cluster' })
  })
})

describe('a sentinel', () => {
  const watched = (flags: string): MemoryNodes =>
    plainServers({ 1: primary, 2: replica, 3: replica, 9: 'redis_mode:sentinel\r\n' }, ([, what, name]) => {
      if (what === 'MASTERS')
        return [
          ['name', 'orders', 'ip', HOST, 'port', '1', 'flags', flags],
          ['name', 'nowhere', 'ip', '', 'port', '5'],
          ['ip', HOST, 'port', '6'],
        ]
      return name === 'orders'
        ? [
            ['ip', HOST, 'port', '2', 'flags', 'slave'],
            ['ip', HOST, 'port', '3', 'flags', 's_down,slave,disconnected'],
            'odd',
          ]
        : { error: 'ERR No such master with that name' }
    })

  it('is seen with the servers it watches', async () => {
    const topology = await seen(watched('master'), 9)
    expect([topology.kind, topology.state, rows(topology)]).toEqual([
      'sentinel',
      'ok',
      [
        [1, 'primary', 'ok', 'connected'],
        [2, 'replica', 'ok', 'connected'],
        [3, 'replica', 'pfail', 'disconnected'],
      ],
    ])
    expect(topology.shards).toMatchObject([{ replicaIds: [2, 3].map((port) => idOfAddress(nodeAt(port))).sort() }])
  })

  it('says that a primary is down once enough sentinels do', async () => {
    expect(await seen(watched('master,o_down,s_down'), 9)).toMatchObject({
      state: 'fail',
      nodes: [{ health: 'fail' }, {}, {}],
    })
    expect(await seen(watched('master,s_down'), 9)).toMatchObject({ state: 'ok', nodes: [{ health: 'pfail' }, {}, {}] })
  })

  it('that watches nothing has nothing to say', async () => {
    expect(await seen(plainServers({ 9: 'redis_mode:sentinel\r\n' }), 9)).toMatchObject({
      kind: 'sentinel',
      state: 'unknown',
      nodes: [],
    })
  })
})

describe('trying a connection', () => {
  const test = (nodes: MemoryNodes, ...ports: number[]) =>
    testConnection({ seeds: ports.map(nodeAt), credentials: undefined, path: nodes.path() })

  it('says of each address and each node whether it answers', async () => {
    const nodes = watchedNodes(4)
    nodes.down.add(2)
    const report = await test(nodes, 2, 1)
    expect(report).toMatchObject({ kind: 'cluster', state: 'ok', strangers: [], hostKey: undefined })
    expect(report.seeds).toEqual([
      {
        address: nodeAt(2),
        durationMs: expect.any(Number),
        failure: { reason: 'unreachable', message: expect.stringContaining('No server answers at 224.0.0.7:2') },
      },
      { address: nodeAt(1), durationMs: expect.any(Number), failure: undefined },
    ])
    expect(report.seeds.every(({ durationMs }) => durationMs >= 0 && durationMs < 60_000)).toBe(true)
    expect(
      report.nodes.map(({ nodeId, address, role, health, answers }) => [nodeId, address, role, health, answers]),
    ).toEqual([
      [memberId(0), nodeAt(1), 'primary', 'ok', true],
      [memberId(1), nodeAt(2), 'primary', 'unreachable', false],
      [memberId(2), nodeAt(3), 'replica', 'ok', true],
      [memberId(3), nodeAt(4), 'replica', 'ok', true],
    ])
    await until('all connections are closed', () => nodes.openCount === 0)
  })

  it('finds an address that belongs to another cluster', async () => {
    const other = `${'f'.repeat(40)} ${HOST}:9@10009 myself,master - 0 0 1 connected 0-16383\n`
    const nodes = watchedNodes(2, (command, port) => (command === 'CLUSTER NODES' && port === 9 ? other : undefined))
    expect((await test(nodes, 1, 2, 9)).strangers).toEqual([nodeAt(9)])
  })

  it('has nothing to tell of nodes where nobody answers', async () => {
    const nodes = watchedNodes(2)
    nodes.down.add(1)
    expect(await test(nodes, 1)).toMatchObject({ kind: undefined, state: 'unknown', nodes: [], strangers: [] })
  })
})
