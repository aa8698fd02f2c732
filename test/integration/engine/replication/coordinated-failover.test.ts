import { describe, expect, it } from 'vitest'
import { contentOf } from '../../../unit/engine/replication/in-memory/content.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { follow, pairInSync } from './in-memory/pair.ts'
import { Talker } from './in-memory/talker.ts'

const ANYBODY = { target: undefined, timeoutMs: 0, isForced: false }

function silentReplica(settings?: Readonly<Record<string, string>>): {
  network: MemoryNetwork
  node: MemoryNode
  replica: Talker
} {
  const network = new MemoryNetwork()
  const node = network.node(7000, settings)
  const replica = Talker.to(network, 7000)
  replica.say('REPLCONF', 'listening-port', '7009', 'capa', 'eof')
  replica.say('PSYNC', '?', '-1')
  replica.say('REPLCONF', 'ACK', '0')
  node.run('SET', 'a', '1')
  network.time.settle()
  node.log.length = 0
  return { network, node, replica }
}

describe('FAILOVER', () => {
  it('changes places with a replica that has every write, and lets nobody write until then', () => {
    const { network, primary, replica } = pairInSync()
    primary.run('SET', 'last', 'write')
    primary.log.length = 0
    primary.events.length = 0
    primary.replication.failover.begin(ANYBODY)
    expect([primary.replication.failover.state, primary.replication.isPaused, primary.events]).toEqual([
      'waiting-for-sync',
      true,
      ['writes held'],
    ])
    network.time.pass(3000)
    expect([primary.replication.role, replica.replication.role]).toEqual(['replica', 'primary'])
    expect(contentOf(primary)).toEqual(contentOf(replica))
    expect(replica.run('GET', 'last')).toBe('$5\r\nwrite\r\n')
    expect([primary.replication.linkStatus, primary.replication.failover.state, primary.replication.isPaused]).toEqual([
      'up',
      'no-failover',
      false,
    ])
    expect(primary.events).toEqual(['writes held', 'is a replica', 'writes go on', 'link up'])
    expect(replica.replication.counters).toEqual({ full: 0, partialAccepted: 1, partialRefused: 0 })
    expect(primary.log.slice(0, 3)).toEqual([
      'FAILOVER requested to any replica.',
      'Failover target 127.0.0.1:7001 is synced, failing over.',
      'Connecting to MASTER 127.0.0.1:7001',
    ])
    expect(replica.log.some((line) => line.startsWith('MASTER MODE enabled (failover request from'))).toBe(true)
  })

  it('waits for the replica named, though another is in sync', () => {
    const { network, primary, replica: other } = pairInSync()
    const chosen = network.node(7002)
    follow(chosen, primary)
    primary.replication.failover.begin({ target: { host: '127.0.0.1', port: 7002 }, timeoutMs: 0, isForced: false })
    network.time.pass(3000)
    expect([primary, other, chosen].map(({ replication }) => replication.role)).toEqual([
      'replica',
      'replica',
      'primary',
    ])
  })

  it('gives up when the replica does not catch up in time', () => {
    const { network, node } = silentReplica()
    node.replication.failover.begin({ target: undefined, timeoutMs: 1000, isForced: true })
    network.time.pass(999)
    expect([node.replication.failover.state, node.replication.syncRefusal]).toEqual([
      'waiting-for-sync',
      "NOMASTERLINK Can't SYNC while failing over",
    ])
    network.time.pass(1)
    expect([node.replication.failover.isUnderWay, node.replication.role]).toEqual([false, 'primary'])
    expect(node.log).toEqual([
      'FAILOVER requested to any replica.',
      'FAILOVER to any replica aborted: Replica never caught up before timeout',
    ])
    expect(node.events).toEqual(['writes held', 'writes go on'])
    expect(network.time.timerCount).toBe(1)
  })

  it('goes ahead when the time is up and it is forced; aborted then, it takes its place back', () => {
    const { network, node } = silentReplica()
    Talker.at(network, 7009)
    node.replication.failover.begin({ target: { host: '127.0.0.1', port: 7009 }, timeoutMs: 200, isForced: true })
    network.time.pass(200)
    expect([node.replication.failover.state, node.replication.role]).toEqual(['failover-in-progress', 'replica'])
    expect(node.log.slice(0, 2)).toEqual([
      'FAILOVER requested to 127.0.0.1:7009.',
      'FAILOVER to 127.0.0.1:7009 time out exceeded, failing over.',
    ])
    node.replication.failover.abort('Failover aborted')
    expect([node.replication.failover.state, node.replication.role, node.replication.isPaused]).toEqual([
      'no-failover',
      'primary',
      false,
    ])
    expect(node.log).toContain('FAILOVER to 127.0.0.1:7009 aborted: Failover aborted')
    expect(node.events).toEqual(['writes held', 'is a replica', 'is a primary', 'writes go on'])
  })

  it('is taken back when the target will not have it', () => {
    const { network, primary, replica } = pairInSync()
    primary.replication.changeId()
    primary.replication.failover.begin(ANYBODY)
    network.time.pass(3000)
    expect([primary.replication.role, primary.replication.isPaused, replica.replication.role]).toEqual([
      'primary',
      false,
      'replica',
    ])
    expect(primary.log).toContain('FAILOVER to 127.0.0.1:7001 aborted: Failover target rejected psync request')
  })

  it('finds replicas by address, whatever the case of their names', () => {
    const { node, replica } = silentReplica()
    expect(node.replication.failover.candidates(undefined)).toHaveLength(1)
    expect(
      [
        ['127.0.0.1', 7009],
        ['127.0.0.1', 7000],
        ['10.0.0.1', 7009],
      ].map(([host, port]) => node.replication.failover.candidates({ host: String(host), port: Number(port) }).length),
    ).toEqual([1, 0, 0])
    replica.socket.destroy()
    node.replication.failover.abort('nothing is under way')
    expect(node.log).toEqual([])
  })
})
