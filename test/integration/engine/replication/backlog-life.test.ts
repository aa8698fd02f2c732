import { describe, expect, it } from 'vitest'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { follow, pairInSync } from './in-memory/pair.ts'
import { Talker } from './in-memory/talker.ts'

describe('the backlog of a node', () => {
  it('is there from the first replica on, and goes some time after the last, and with it the history', () => {
    const { network, primary, replica } = pairInSync({ primary: { 'repl-backlog-ttl': '20' } })
    replica.replication.becomePrimary()
    network.time.settle()
    const { id } = primary.replication.history
    network.time.pass(20_000)
    expect([primary.replication.backlogState.isActive, primary.replication.history.id]).toEqual([true, id])
    network.time.pass(2000)
    expect([primary.replication.backlogState, primary.replication.history.id === id]).toEqual([
      { isActive: false, sizeBytes: 1_048_576, firstOffset: 0n, keptBytes: 0, memoryBytes: 0 },
      false,
    ])
    expect(primary.log.at(-1)).toBe('Replication backlog freed after 20 seconds without connected replicas.')
    const { offset } = primary.replication
    primary.run('SET', 'counted', 'by nobody')
    expect([primary.replication.offset, primary.replication.savedPosition]).toEqual([offset, undefined])
  })

  it('stays with repl-backlog-ttl 0, with a replica, and on a replica', () => {
    const { network, primary, replica } = pairInSync({
      primary: { 'repl-backlog-ttl': '5' },
      replica: { 'repl-backlog-ttl': '5' },
    })
    network.time.pass(30_000)
    expect([primary, replica].map(({ replication }) => replication.backlogState.isActive)).toEqual([true, true])
    primary.config.set([['repl-backlog-ttl', '0']])
    replica.replication.close()
    network.time.pass(30_000)
    expect([primary.replication.replicaCount, primary.replication.backlogState.isActive]).toEqual([0, true])
  })

  it('is as large as configured, 16 KB at least', () => {
    const { network, primary } = pairInSync()
    for (let index = 0; index < 50; index++) primary.run('SET', 'a', 'x'.repeat(1000))
    network.time.settle()
    expect(primary.replication.backlogState.keptBytes).toBeGreaterThan(50_000)
    primary.config.set([['repl-backlog-size', '1000']])
    expect([primary.config.get('repl-backlog-size'), primary.replication.backlogState.sizeBytes]).toEqual([
      '16384',
      16_384,
    ])
    expect(primary.replication.backlogState.keptBytes).toBeLessThan(16_384 + 66_000)
  })
})

describe("the connections of replication among a node's clients", () => {
  it('are the one to the primary, and those from replicas, and can be closed', () => {
    const { network, primary, replica } = pairInSync()
    follow(network.node(7002), replica)
    network.time.pass(3000)
    const common = { ip: '127.0.0.1', localIp: '127.0.0.1', name: '', outputBufferBytes: 0 }
    expect(replica.replication.peers).toMatchObject([
      {
        ...common,
        type: 'master',
        port: 7000,
        localPort: 17_001,
        userName: undefined,
        connectedAtMs: network.time.nowMs() - 3000,
        lastActiveAtMs: network.time.nowMs() - 3000,
        lastCommand: 'NULL',
      },
      {
        ...common,
        type: 'slave',
        port: 17_003,
        localPort: 7001,
        userName: 'default',
        connectedAtMs: network.time.nowMs() - 3000,
        lastActiveAtMs: network.time.nowMs(),
        lastCommand: 'replconf',
      },
    ])
    replica.replication.peers[0]!.close()
    expect(replica.replication.peers.map(({ type }) => type)).toEqual(['slave'])
    network.time.settle()
    expect([replica.replication.linkStatus, primary.replication.counters.partialAccepted]).toEqual(['up', 1])
    replica.replication.peers[1]!.close()
    expect(replica.replication.replicaCount).toBe(0)
  })
})

describe('a saved snapshot for replicas', () => {
  function waiting(settings: Readonly<Record<string, string>>): {
    network: MemoryNetwork
    node: MemoryNode
    replica: Talker
  } {
    const network = new MemoryNetwork()
    const node = network.node(7000, { 'repl-diskless-sync': 'no', ...settings })
    node.run('SET', 'a', '1')
    const replica = Talker.to(network, 7000)
    replica.say('REPLCONF', 'listening-port', '7009')
    return { network, node, replica }
  }

  it.each([
    ['writing', 'SYNC failed. BGSAVE child returned an error: ENOSPC'],
    ['opening', 'SYNC failed. BGSAVE child returned an error: it could not begin'],
    ['reading', 'Read error sending DB to replica: ENOSPC'],
  ])('that fails at %s is told of, and its replica comes again', (when, reason) => {
    const { node, replica } = waiting({})
    node.disk.failure = { [when]: 'ENOSPC' }
    replica.say('PSYNC', '?', '-1')
    expect([node.log.includes(reason), replica.isClosed]).toEqual([true, true])
  })

  it('is given up with its last replica, unless files are kept anyway', () => {
    for (const save of ['', '900 1']) {
      const { network, node, replica } = waiting({ save, 'rdb-key-save-delay': '1000000' })
      replica.say('PSYNC', '?', '-1')
      expect(node.snapshots.isAnyRunning).toBe(true)
      replica.socket.destroy()
      network.time.settle()
      expect(node.snapshots.isAnyRunning).toBe(save !== '')
    }
  })

  it('leaves no file where nothing is kept and rdb-del-sync-files is on', () => {
    const { network, node, replica } = waiting({ 'rdb-del-sync-files': 'yes' })
    replica.say('PSYNC', '?', '-1')
    expect(node.disk.files.has('dump.rdb')).toBe(true)
    network.time.pass(1000)
    expect([node.disk.files.has('dump.rdb'), node.log.at(-1)]).toEqual([
      false,
      'Removing the RDB file used to feed replicas in a persistence-less instance',
    ])
  })

  it('of data that are flushed meanwhile is made anew', () => {
    const { node, replica } = waiting({ 'rdb-key-save-delay': '1000000' })
    replica.say('PSYNC', '?', '-1')
    node.run('FLUSHALL')
    node.replication.abandonSnapshot()
    expect([
      node.log.includes('SYNC failed for replica 127.0.0.1:7009: the dataset was flushed while its snapshot was made'),
      node.replication.replicaCount,
    ]).toEqual([true, 0])
  })
})
