import { describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { pairInSync } from './in-memory/pair.ts'
import { Talker } from './in-memory/talker.ts'

const GETACK = requestBytes(['REPLCONF', 'GETACK', '*'])

/** A node with two replicas that acknowledge when the test says so. */
function begin(settings?: Readonly<Record<string, string>>): {
  network: MemoryNetwork
  node: MemoryNode
  replicas: [Talker, Talker]
} {
  const network = new MemoryNetwork()
  const node = network.node(7000, settings)
  const replicas = [7001, 7002].map((port) => {
    const replica = Talker.to(network, 7000)
    replica.say('REPLCONF', 'listening-port', String(port), 'capa', 'eof')
    replica.say('PSYNC', '?', '-1')
    replica.say('REPLCONF', 'ACK', '0')
    return replica
  }) as [Talker, Talker]
  return { network, node, replicas }
}

describe('who waits for replicas (WAIT)', () => {
  it('hears of each acknowledgement, until it stops listening', () => {
    const {
      network,
      node,
      replicas: [one, two],
    } = begin()
    node.run('SET', 'a', '1')
    const heard: number[] = []
    const { offset } = node.replication
    const stop = node.replication.watchAcknowledgements(() => heard.push(node.replication.countAcknowledged(offset)))
    network.time.settle()
    expect(one.take().endsWith(GETACK)).toBe(true)
    one.say('REPLCONF', 'ACK', String(offset))
    two.say('REPLCONF', 'ACK', String(offset - 1n))
    two.say('REPLCONF', 'ACK', String(offset))
    stop()
    one.say('REPLCONF', 'ACK', String(offset))
    expect(heard).toEqual([1, 1, 2])
  })
})

describe('an acknowledgement', () => {
  it('counts for the disk only as far as it says so (WAITAOF), and never goes back', () => {
    const {
      node,
      replicas: [one, two],
    } = begin()
    one.say('replconf', 'ack', '100', 'fack', '40')
    two.say('REPLCONF', 'ACK', '50')
    one.say('REPLCONF', 'ACK', '70', 'FACK', '30')
    expect([100n, 101n, 50n, 51n].map((offset) => node.replication.countAcknowledged(offset))).toEqual([1, 0, 2, 1])
    expect([40n, 41n, 0n].map((offset) => node.replication.countSynced(offset))).toEqual([1, 0, 2])
  })

  it.each([
    ['REPLCONF', 'ACK', 'x'],
    ['REPLCONF', 'ACK', '-5'],
    ['REPLCONF', 'ACK'],
    ['REPLCONF', 'COLOUR', '100'],
    ['REPLCONF', 'ACK', '1'.repeat(20)],
  ])('that is none changes nothing: %s %s %s', (...words) => {
    const {
      network,
      node,
      replicas: [one],
    } = begin()
    network.time.pass(5000)
    one.say(...words)
    expect([node.replication.countAcknowledged(1n), node.replication.replicas[0]!.lagSeconds]).toEqual([0, 5])
    expect(one.isClosed).toBe(false)
  })

  it('comes from our own replicas each second, with what is on their disks where they keep an append-only file', () => {
    const { network, primary, replica } = pairInSync()
    primary.run('SET', 'a', '2')
    network.time.settle()
    const { offset } = primary.replication
    expect(primary.replication.countAcknowledged(offset)).toBe(0)
    network.time.pass(1000)
    expect([primary.replication.countAcknowledged(offset), primary.replication.countSynced(1n)]).toEqual([1, 0])
    let isOnDisk = false
    replica.syncMark = () => isOnDisk
    network.time.pass(1000)
    expect(primary.replication.countSynced(offset)).toBe(0)
    isOnDisk = true
    network.time.pass(1000)
    expect(primary.replication.countSynced(offset)).toBe(1)
  })

  it('is asked for and given at once', () => {
    const { network, primary, replica } = pairInSync()
    primary.run('SET', 'a', '2')
    const { offset } = primary.replication
    primary.replication.requestAcknowledgement()
    replica.replication.requestAcknowledgement()
    network.time.settle()
    expect(primary.replication.countAcknowledged(offset)).toBe(1)
    expect(replica.replication.offset).toBe(primary.replication.offset)
  })
})

describe('min-replicas-to-write', () => {
  it('lets nobody write while fewer have been heard of within min-replicas-max-lag', () => {
    const {
      network,
      node,
      replicas: [one, two],
    } = begin({ 'min-replicas-to-write': '2', 'min-replicas-max-lag': '10' })
    expect([node.replication.goodReplicaCount, node.replication.lacksGoodReplicas]).toEqual([2, false])
    network.time.pass(5000)
    one.say('REPLCONF', 'ACK', '0')
    network.time.pass(5999)
    expect(node.replication.goodReplicaCount).toBe(2)
    network.time.pass(1)
    expect([node.replication.goodReplicaCount, node.replication.lacksGoodReplicas]).toEqual([1, true])
    two.say('REPLCONF', 'ACK', '0')
    expect(node.replication.lacksGoodReplicas).toBe(false)
  })

  it.each<Readonly<Record<string, string>>>([
    { 'min-replicas-to-write': '0' },
    { 'min-replicas-to-write': '3', 'min-replicas-max-lag': '0' },
  ])('is off with %o', (settings) => {
    expect(begin(settings).node.replication.lacksGoodReplicas).toBe(false)
  })
})
