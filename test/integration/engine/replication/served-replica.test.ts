import { describe, expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { Talker } from './in-memory/talker.ts'

interface Scene {
  readonly network: MemoryNetwork
  readonly node: MemoryNode
  readonly replica: Talker
}

function begin(settings?: Readonly<Record<string, string>>): Scene {
  const network = new MemoryNetwork()
  const node = network.node(7000, settings)
  node.run('SET', 'a', '1')
  return { network, node, replica: Talker.to(network, 7000) }
}

/** A replica that has its snapshot, and has said so; the last acknowledgement is its own to give. */
function online(settings?: Readonly<Record<string, string>>): Scene {
  const scene = begin(settings)
  scene.replica.say('REPLCONF', 'listening-port', '7009', 'capa', 'eof', 'capa', 'psync2')
  scene.replica.say('PSYNC', '?', '-1')
  scene.replica.say('REPLCONF', 'ACK', '0')
  return scene
}

const SELECT = requestBytes(['SELECT', '0'])

describe('a replica that asks for a snapshot', () => {
  it('is sent nothing after the end mark until it acknowledges, and then all it missed', () => {
    const { network, node, replica } = begin()
    expect(replica.say('REPLCONF', 'capa', 'eof', 'capa', 'psync2')).toBe('+OK\r\n')
    const answer = replica.say('PSYNC', '?', '-1')
    const [, id, mark, file] = /^\+FULLRESYNC ([0-9a-f]{40}) 0\r\n\$EOF:([0-9a-f]{40})\r\n(REDIS0010.*)$/s.exec(answer)!
    expect(id).toBe(node.replication.history.id)
    expect(file!.endsWith(mark!)).toBe(true)
    node.run('SET', 'written', 'meanwhile')
    network.time.settle()
    expect(replica.take()).toBe('')
    expect(replica.say('REPLCONF', 'ACK', '0')).toBe(SELECT + requestBytes(['SET', 'written', 'meanwhile']))
    expect(node.log).toContain('Full resync requested by replica 127.0.0.1:<unknown-replica-port>')
  })

  it('is sent its length, and the stream at once, when it knows no end mark', () => {
    const { network, node, replica } = begin()
    const answer = replica.say('SYNC')
    const [head, length] = /^\$(\d+)\r\n/.exec(answer)!
    expect(answer.length).toBe(head.length + Number(length))
    node.run('SET', 'written', 'later')
    network.time.settle()
    expect(replica.take()).toBe(SELECT + requestBytes(['SET', 'written', 'later']))
    // It never acknowledges, and is not dropped for that.
    network.time.pass(100_000)
    expect(replica.isClosed).toBe(false)
  })

  it.each(['yes', 'no'])('and nothing else is let go after it (repl-diskless-sync %s)', (diskless) => {
    const { network, node, replica } = begin({ 'repl-diskless-sync': diskless })
    replica.say('REPLCONF', 'rdb-only', '1', 'capa', 'eof')
    expect(replica.say('PSYNC', '?', '-1')).toMatch(/^\+FULLRESYNC .*REDIS0010/s)
    network.time.settle()
    expect([replica.isClosed, node.replication.replicaCount]).toEqual([true, 0])
  })

  it('and nothing else has not dropped out when it is let go: the log says that the transfer is done', () => {
    const { node, replica } = begin()
    replica.say('REPLCONF', 'rdb-only', '1', 'capa', 'eof')
    replica.say('PSYNC', '?', '-1')
    expect(node.log.slice(-2)).toEqual([
      'Diskless rdb transfer, done reading from pipe, 1 replicas still up.',
      'Connection with replica 127.0.0.1:<unknown-replica-port> lost.',
    ])
  })

  it('without keys is sent the functions alone, though others are saved to a file', () => {
    const { node, replica } = begin({ 'repl-diskless-sync': 'no', rdbcompression: 'no' })
    node.functions = ['#!lua name=lib']
    replica.say('REPLCONF', 'capa', 'eof', 'rdb-only', '1', 'rdb-filter-only', 'functions')
    const file = replica.say('PSYNC', '?', '-1')
    expect(file).toContain('\xf5\x0e#!lua name=lib')
    expect(file).not.toContain('\x01a\xc0\x01')
    expect(node.disk.files.size).toBe(0)
  })

  it('hears a newline each second while it waits for others', () => {
    const { network, replica } = begin({ 'repl-diskless-sync-delay': '3' })
    replica.say('REPLCONF', 'capa', 'eof')
    expect(replica.say('PSYNC', '?', '-1')).toBe('')
    network.time.pass(2000)
    expect(replica.take()).toBe('\n\n')
    network.time.pass(1000)
    expect(replica.take()).toMatch(/^\n\+FULLRESYNC/)
  })

  it('does not wait longer once there are as many as repl-diskless-sync-max-replicas says', () => {
    const { network, replica } = begin({ 'repl-diskless-sync-delay': '100', 'repl-diskless-sync-max-replicas': '2' })
    const second = Talker.to(network, 7000)
    for (const one of [replica, second]) one.say('REPLCONF', 'capa', 'eof')
    expect(replica.say('PSYNC', '?', '-1')).toBe('')
    expect(second.say('PSYNC', '?', '-1')).toMatch(/^\+FULLRESYNC/)
    expect(replica.take()).toMatch(/^\+FULLRESYNC/)
  })
})

describe('a replica online', () => {
  it('is continued byte for byte from the offset it names', () => {
    const { network, node, replica } = online()
    node.run('SET', 'a', 'b')
    network.time.settle()
    const sent = replica.take()
    const again = Talker.to(network, 7000)
    again.say('REPLCONF', 'capa', 'psync2')
    const { id } = node.replication.history
    expect(again.say('PSYNC', id.toUpperCase(), String(sent.length - 9))).toBe(`+CONTINUE ${id}\r\n${sent.slice(-10)}`)
    const old = Talker.to(network, 7000)
    expect(old.say('PSYNC', id, String(sent.length + 1))).toBe('+CONTINUE\r\n')
    expect(Talker.to(network, 7000).say('PSYNC', id, String(sent.length + 2))).toMatch(/^\+FULLRESYNC|^$/)
  })

  it('hears a PING every repl-ping-replica-period, except while a failover waits for offsets to meet', () => {
    const { network, node, replica } = online({ 'repl-ping-replica-period': '10' })
    network.time.pass(9000)
    expect(replica.take()).toBe('')
    network.time.pass(1000)
    expect(replica.take()).toBe(requestBytes(['PING']))
    node.replication.isPaused = true
    network.time.pass(10_000)
    expect(replica.take()).toBe('')
  })

  it('is dropped when it has not acknowledged for repl-timeout', () => {
    const { network, node, replica } = online({ 'repl-timeout': '60' })
    network.time.pass(60_000)
    expect(replica.isClosed).toBe(false)
    network.time.pass(1000)
    expect(replica.isClosed).toBe(true)
    expect(node.log.slice(-2)).toEqual([
      'Disconnecting timedout replica (streaming sync): 127.0.0.1:7009',
      'Connection with replica 127.0.0.1:7009 lost.',
    ])
  })

  it.each([
    [
      'GET',
      [
        "== CRITICAL == This master is sending an error to its replica: '-ERR Replica can't interact with the keyspace' after processing the command 'get'",
        "Replica generated a reply to command 'get', disconnecting it: -ERR Replica can't interact with the keyspace",
      ],
    ],
    ['CLIENT', ["Replica generated a reply to command 'client', disconnecting it: a reply"]],
  ])('is dropped when it asks something (%s), as an answer would look like a part of its stream', (name, lines) => {
    const { node, replica } = online()
    expect(replica.say(name, 'a')).toBe('')
    expect(replica.isClosed).toBe(true)
    expect(node.log.slice(-1 - lines.length)).toEqual([...lines, 'Connection with replica 127.0.0.1:7009 lost.'])
  })

  it('is dropped for what is no request', () => {
    const { replica } = online()
    replica.write('*1\r\n$x\r\n')
    expect(replica.isClosed).toBe(true)
  })

  it('is dropped once more waits for it than client-output-buffer-limit lets, which is more than the backlog', () => {
    const { network, node, replica } = online({
      'repl-backlog-size': '16384',
      'client-output-buffer-limit': 'replica 100kb 0 0',
    })
    replica.socket.pause()
    for (let index = 0; index < 9; index++) node.run('SET', 'large', 'x'.repeat(10_000))
    network.time.settle()
    expect(node.replication.replicaCount).toBe(1)
    for (let index = 0; index < 3; index++) node.run('SET', 'large', 'x'.repeat(10_000))
    network.time.settle()
    expect(node.replication.replicaCount).toBe(0)
    expect(node.log).toContain(
      'Client 127.0.0.1:7009 scheduled to be closed ASAP for overcoming of output buffer limits.',
    )
  })

  it('gets all of what piled up while it did not read', () => {
    const { network, node, replica } = online()
    replica.socket.pause()
    const writes = Array.from({ length: 60 }, (_, index) => ['SET', `key:${index}`, 'x'.repeat(5000)])
    for (const write of writes) node.run(...write)
    network.time.settle()
    expect(replica.take()).toBe('')
    replica.socket.resume()
    network.time.settle()
    expect(replica.take()).toBe(SELECT + writes.map((words) => requestBytes(words)).join(''))
  })
})
