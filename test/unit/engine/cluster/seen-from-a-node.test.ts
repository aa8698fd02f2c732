import { describe, expect, it } from 'vitest'
import { clusterInfoText } from '../../../../src-main/engine/cluster/cluster-info.ts'
import { foundedCluster, idOf } from './founded-cluster.ts'
import type { VirtualCluster } from './virtual-cluster.ts'

const infoOf = (cluster: VirtualCluster, port: number): Record<string, string> =>
  Object.fromEntries(
    clusterInfoText(cluster.at(port).core.view)
      .trim()
      .split('\r\n')
      .map((line) => line.split(':') as [string, string]),
  )

describe('CLUSTER NODES', () => {
  it('has a line for each node, and the slots on their way at the own one', () => {
    const cluster = foundedCluster(1)
    const id = (port: number): string => idOf(cluster, port)
    for (const slot of [9, 100]) cluster.admin(7000, { kind: 'set-slot-migrating', slot, nodeId: id(7001) })
    cluster.admin(7000, { kind: 'set-slot-importing', slot: 16000, nodeId: id(7002) })
    const lines = cluster
      .at(7000)
      .core.describeNodes()
      .trim()
      .split('\n')
      .map((line) => line.replace(/ \d+ \d+ (\d) /, ' $1 '))
      .sort()
    expect(lines).toEqual(
      [
        `${id(7000)} 127.0.0.1:7000@17000 myself,master - 1 connected 0-5460 [9->-${id(7001)}] [100->-${id(7001)}] [16000-<-${id(7002)}]`,
        `${id(7001)} 127.0.0.1:7001@17001 master - 2 connected 5461-10922`,
        `${id(7002)} 127.0.0.1:7002@17002 master - 3 connected 10923-16383`,
        `${id(7003)} 127.0.0.1:7003@17003 slave ${id(7000)} 1 connected`,
      ].sort(),
    )
  })
})

describe('CLUSTER INFO', () => {
  it('counts slots by how their owners are', () => {
    const cluster = foundedCluster(1)
    expect(infoOf(cluster, 7003)).toMatchObject({
      cluster_state: 'ok',
      cluster_slots_assigned: '16384',
      cluster_slots_ok: '16384',
      cluster_slots_pfail: '0',
      cluster_slots_fail: '0',
      cluster_known_nodes: '4',
      cluster_size: '3',
      cluster_current_epoch: '3',
      cluster_my_epoch: '1',
    })
    cluster.kill(7001)
    cluster.run(4000)
    expect(infoOf(cluster, 7000)).toMatchObject({
      cluster_state: 'fail',
      cluster_slots_ok: '10922',
      cluster_slots_pfail: '0',
      cluster_slots_fail: '5462',
    })
    cluster.cut([7000], [7002])
    cluster.run(3000)
    expect(infoOf(cluster, 7000)).toMatchObject({
      cluster_slots_ok: '5461',
      cluster_slots_pfail: '5461',
      cluster_slots_fail: '5462',
    })
  })

  it('counts messages by kind, and together', () => {
    const info = infoOf(foundedCluster(0), 7000)
    for (const direction of ['sent', 'received']) {
      const [ping, pong, total] = ['_ping', '_pong', ''].map((type) =>
        Number(info[`cluster_stats_messages${type}_${direction}`]),
      ) as [number, number, number]
      expect(Math.min(ping, pong)).toBeGreaterThan(0)
      expect(total).toBe(ping + pong)
    }
  })
})

describe('heartbeats', () => {
  it('reach every peer within little more than half the node timeout, and not much more often', () => {
    const cluster = foundedCluster(0, { nodeTimeoutMs: 2000 })
    const { core } = cluster.at(7000)
    const before = core.view.pingsSent
    for (let ticks = 0; ticks < 50; ticks++) {
      cluster.run(100)
      for (const node of core.nodes)
        if (node !== core.myself) expect(cluster.nowMs - node.pongReceivedMs).toBeLessThanOrEqual(1300)
    }
    expect(Number(infoOf(cluster, 7000)['cluster_stats_messages_ping_sent'])).toBeLessThan(30)
    expect(core.view.pingsSent).toBeGreaterThan(before)
  })

  it('go over a new connection when nothing comes back on the old one', () => {
    const cluster = foundedCluster(0)
    const linkTo = (port: number): number | undefined => cluster.at(7000).core.node(idOf(cluster, port))!.link?.id
    const before = [linkTo(7001), linkTo(7002)]
    cluster.cut([7000], [7001])
    cluster.run(1400)
    cluster.heal()
    cluster.run(300)
    expect([linkTo(7001) === before[0], linkTo(7001) === undefined, linkTo(7002)]).toEqual([false, false, before[1]])
  })
})
