import { describe, expect, it } from 'vitest'
import { contentOf } from '../../../unit/engine/replication/in-memory/content.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { follow, pairInSync, readable } from './in-memory/pair.ts'

const NO_ID = '0'.repeat(40)

function logsOf(load: string, diskless: string): { primary: string[]; replica: string[]; events: string[] } {
  const network = new MemoryNetwork()
  const primary = network.node(7000, { 'repl-diskless-sync': diskless })
  const replica = network.node(7001, { 'repl-diskless-load': load })
  primary.run('SET', 'a', '1')
  const own = replica.replication.history.id
  const before = primary.replication.history.id
  follow(replica, primary)
  const names = {
    'THE ID': primary.replication.history.id,
    "THE REPLICA'S": own,
    'THE FORMER ID': before,
    'NO ID': NO_ID,
    PID: String(process.pid),
  }
  return { primary: readable(primary.log, names), replica: readable(replica.log, names), events: replica.events }
}

describe('a full synchronization tells', () => {
  const ASKED = [
    'Replica 127.0.0.1:7001 asks for synchronization',
    "Partial resynchronization not accepted: Replication ID mismatch (Replica asked for 'THE REPLICA'S', my replication IDs are 'THE FORMER ID' and 'NO ID')",
    "Replication backlog created, my new replication IDs are 'THE ID' and 'NO ID'",
  ]
  const BEGUN = ['Connecting to MASTER 127.0.0.1:7000', 'Full resync from master: THE ID:0']
  const LOADED = [
    'MASTER <-> REPLICA sync: Flushing old data',
    'MASTER <-> REPLICA sync: Loading DB in memory',
    'MASTER <-> REPLICA sync: Finished with success',
  ]

  it('what a primary does that streams', () => {
    const { primary, replica, events } = logsOf('on-empty-db', 'yes')
    expect(primary).toEqual([
      ...ASKED,
      'Starting BGSAVE for SYNC with target: replicas sockets',
      'Background RDB transfer started by pid PID',
      'Diskless rdb transfer, done reading from pipe, 1 replicas still up.',
      'Streamed RDB transfer with replica 127.0.0.1:7001 succeeded (socket). Waiting for REPLCONF ACK from replica to enable streaming',
    ])
    expect(replica).toEqual([
      ...BEGUN,
      'MASTER <-> REPLICA sync: receiving streamed RDB from master with EOF to parser',
      ...LOADED,
    ])
    expect(events).toEqual(['is a replica', 'dataset replaced', 'link up'])
  })

  it('what a primary does that saves first, and a replica that does', () => {
    const { primary, replica } = logsOf('disabled', 'no')
    expect(primary).toEqual([
      ...ASKED,
      'Starting BGSAVE for SYNC with target: disk',
      'Synchronization with replica 127.0.0.1:7001 succeeded',
    ])
    expect(replica).toEqual([
      ...BEGUN,
      expect.stringMatching(/^MASTER <-> REPLICA sync: receiving \d\d+ bytes from master to disk$/),
      ...LOADED,
    ])
  })

  it('that data was loaded beside, and took the place of what was there', () => {
    expect(logsOf('swapdb', 'yes').replica).toEqual([
      ...BEGUN,
      'MASTER <-> REPLICA sync: receiving streamed RDB from master with EOF to parser',
      'MASTER <-> REPLICA sync: Loading DB in memory',
      'MASTER <-> REPLICA sync: Swapping active DB with loaded DB',
      'MASTER <-> REPLICA sync: Discarding old DB in background',
      'MASTER <-> REPLICA sync: Finished with success',
    ])
  })
})

describe('several replicas', () => {
  function threeNodes(diskless: string): {
    network: MemoryNetwork
    primary: MemoryNode
    replicas: [MemoryNode, MemoryNode]
  } {
    const network = new MemoryNetwork()
    const primary = network.node(7000, { 'repl-diskless-sync': diskless })
    for (let index = 0; index < 300; index++) primary.run('SET', `key:${index}`, 'v'.repeat(2000 + index))
    return { network, primary, replicas: [network.node(7001), network.node(7002)] }
  }

  it.each(['yes', 'no'])('that come together share one snapshot (repl-diskless-sync %s)', (diskless) => {
    const { network, primary, replicas } = threeNodes(diskless)
    for (const replica of replicas) replica.replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.settle()
    for (const replica of replicas) expect(contentOf(replica)).toEqual(contentOf(primary))
    expect(primary.log.filter((line) => line.startsWith('Starting BGSAVE'))).toHaveLength(1)
    expect(primary.replication.counters).toEqual({ full: 2, partialAccepted: 0, partialRefused: 2 })
  })

  it.each([
    ['yes', 2],
    ['no', 1],
  ])('get what they can still have of a snapshot under way (repl-diskless-sync %s)', (diskless, snapshots) => {
    const {
      network,
      primary,
      replicas: [first, second],
    } = threeNodes(diskless)
    primary.config.set([['rdb-key-save-delay', '1000']])
    first.replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.pass(100)
    expect(primary.replication.isSendingSnapshot).toBe(true)
    second.replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.pass(100)
    primary.run('SET', 'written', 'while both wait')
    network.time.pass(3000)
    for (const replica of [first, second]) expect(contentOf(replica)).toEqual(contentOf(primary))
    expect(primary.log.filter((line) => line.startsWith('Starting BGSAVE'))).toHaveLength(snapshots)
    expect(primary.log.includes('Waiting for end of BGSAVE for SYNC')).toBe(snapshots === 1)
  })
})

describe('what is written after a full synchronization', () => {
  it("reaches the replica, each database's keys their own", () => {
    const { network, primary, replica } = pairInSync()
    primary.runIn(1, ['APPEND', 'elsewhere', '!'])
    primary.run('APPEND', 'first', '!')
    primary.run('APPEND', 'first', '?')
    network.time.settle()
    expect([replica.run('GET', 'first'), replica.runIn(1, ['GET', 'elsewhere'])]).toEqual([
      '$3\r\n1!?\r\n',
      '$2\r\n2!\r\n',
    ])
    expect(replica.replication.offset).toBe(primary.replication.offset)
    expect(contentOf(replica)).toEqual(contentOf(primary))
  })

  it('reaches replicas of the replica, under the same offsets', () => {
    const { network, primary, replica } = pairInSync()
    const last = network.node(7002)
    follow(last, replica)
    primary.runIn(1, ['SET', 'passed', 'on'])
    network.time.pass(1000)
    expect(contentOf(last)).toEqual(contentOf(primary))
    expect([last.replication.offset, last.replication.history.id]).toEqual([
      primary.replication.offset,
      primary.replication.history.id,
    ])
  })
})
