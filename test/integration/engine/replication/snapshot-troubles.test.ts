import { describe, expect, it } from 'vitest'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { pairInSync } from './in-memory/pair.ts'
import { Talker } from './in-memory/talker.ts'

const ID = 'a'.repeat(40)
const MARK = 'e'.repeat(40)
const file = (body: string): string => `REDIS0010${body}\xff${'\0'.repeat(8)}`
const HELD = '\xfe\0\0\x04held\x04data'

/** A replica with a key of its own, to which a primary says it will send everything. */
function begin(
  load: string,
  settings: Readonly<Record<string, string>> = {},
): { network: MemoryNetwork; node: MemoryNode; link: Talker } {
  const network = new MemoryNetwork()
  const links = Talker.at(network, 7000)
  const node = network.node(7001, { 'repl-diskless-load': load, ...settings })
  if (load !== 'on-empty-db') node.run('SET', 'own', 'data')
  node.replication.becomeReplicaOf('127.0.0.1', 7000)
  network.time.settle()
  const link = links[0]!
  link.write('+PONG\r\n')
  link.write('+OK\r\n'.repeat(3))
  link.write(`+FULLRESYNC ${ID} 7\r\n`)
  node.log.length = 0
  return { network, node, link }
}

const OWN = '$4\r\ndata\r\n'
const NONE = '$-1\r\n'

describe('a snapshot that breaks off', () => {
  it.each([
    ['disabled', OWN, false, []],
    ['swapdb', OWN, true, ['MASTER <-> REPLICA sync: Discarding temporary DB in background']],
    ['on-empty-db', NONE, true, []],
  ])('leaves what there was (repl-diskless-load %s)', (load, own, isLoading, lines) => {
    const { network, node, link } = begin(load)
    const id = node.replication.history.id
    link.write(`$EOF:${MARK}\r\n${file(HELD).slice(0, 25)}`)
    expect(node.replication.isLoading).toBe(isLoading)
    link.socket.destroy()
    network.time.turn()
    network.time.turn()
    expect([node.run('GET', 'own'), node.run('GET', 'held'), node.replication.isLoading]).toEqual([own, NONE, false])
    for (const line of lines) expect(node.log).toContain(line)
    expect(node.log).toContain('Connection with master lost.')
    expect(node.log).toContain('Reconnecting to MASTER 127.0.0.1:7000 after failure')
    expect(node.replication.history.id === id).toBe(load !== 'on-empty-db')
    expect([...node.disk.files.keys()]).toEqual([])
  })
})

describe('a snapshot that is not what it should be', () => {
  const failuresOf = (node: MemoryNode): string[] => node.log.filter((line) => /^Internal error|^Failed/.test(line))

  it.each([
    ['on-empty-db', 'REDIS0099', 'socket', 'cannot read RDB version 99'],
    ['swapdb', 'nonsense!', 'socket', 'wrong signature'],
    ['disabled', 'nonsense!', 'disk', 'wrong signature'],
  ])('is refused, with the reason (repl-diskless-load %s)', (load, bytes, source, reason) => {
    const { node, link } = begin(load)
    link.write(`$20\r\n${bytes.padEnd(20)}`)
    expect(failuresOf(node)).toEqual([
      expect.stringMatching(
        new RegExp(`^Internal error in RDB reading offset \\d+, function at rdb-reader -> ${reason}$`),
      ),
      `Failed trying to load the MASTER synchronization DB from ${source}: ${reason}. Trying again in 1 s.`,
    ])
    expect([node.replication.linkStatus, node.replication.isLoading]).toEqual(['down', false])
  })

  it('is refused when more follows the file than its end mark', () => {
    const { node, link } = begin('on-empty-db')
    link.write(`$EOF:${MARK}\r\n${file(HELD)}${'?'.repeat(60)}`)
    expect(failuresOf(node).at(-1)).toBe(
      'Failed trying to load the MASTER synchronization DB from socket: Replication stream EOF marker is broken. Trying again in 1 s.',
    )
  })

  it('is refused when its functions cannot be loaded', () => {
    const { node, link } = begin('swapdb')
    const body = file(`\xf5\x06broken${HELD}`)
    link.write(`$${body.length}\r\n${body}`)
    expect(failuresOf(node).at(-1)).toBe(
      'Failed trying to load the MASTER synchronization DB from socket: the library cannot be loaded: ERR it is broken. Trying again in 1 s.',
    )
    expect(node.run('GET', 'own')).toBe(OWN)
  })

  it('brings its functions, in place of those there were', () => {
    const { node, link } = begin('disabled')
    node.functions = ['old']
    const body = file(`\xf5\x03new${HELD}`)
    link.write(`$${body.length}\r\n${body}`)
    expect([node.functions, node.run('GET', 'held'), node.run('GET', 'own')]).toEqual([['new'], OWN, NONE])
  })
})

describe('a primary that holds a string longer than this node can', () => {
  const HALF_GIGABYTE = '\x80\x20\0\0\0'

  it.each([
    ['swapdb', 'alone', `\0\x04long${HALF_GIGABYTE}`],
    ['on-empty-db', 'alone', `\0\x04long${HALF_GIGABYTE}`],
    ['swapdb', 'in a small hash', `\x04\x04long\x01\x05field${HALF_GIGABYTE}`],
    ['swapdb', 'in a large list', `\x01\x04long\x41\0${HALF_GIGABYTE}`],
  ])('is told so before the string has come, and the key is named (repl-diskless-load %s, %s)', (load, _, entry) => {
    const { node, link } = begin(load)
    link.write(`$EOF:${MARK}\r\nREDIS0010${HELD}${entry}${'x'.repeat(100)}`)
    expect(node.log).toContain(
      "Failed trying to load the MASTER synchronization DB from socket: a string of 536870912 bytes exceeds the 536870888 that this node can hold as one, key 'long'. Trying again in 1 s.",
    )
    expect([node.replication.linkStatus, node.replication.isLoading, link.isClosed]).toEqual(['down', false, true])
  })
})

describe('a disk that fails a replica', () => {
  it.each([
    ['opening', 'EACCES', 'Opening the temp file needed for MASTER <-> REPLICA synchronization: EACCES'],
    [
      'writing',
      'ENOSPC',
      'Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: ENOSPC',
    ],
    ['syncing', 'EIO', 'Failed trying to rename the temp DB in MASTER <-> REPLICA synchronization: EIO'],
    ['renaming', 'EXDEV', 'Failed trying to rename the temp DB in MASTER <-> REPLICA synchronization: EXDEV'],
  ])('while %s leaves it its own data, and says why', (when, failure, words) => {
    const { node, link } = begin('disabled')
    node.disk.failure = { [when]: failure }
    link.write(`$${file(HELD).length}\r\n${file(HELD)}`)
    expect([node.log.at(-1), node.run('GET', 'own')]).toEqual([`${words}. Trying again in 1 s.`, OWN])
    expect(node.disk.files.has('dump.rdb')).toBe(false)
  })
})

describe('a replica that keeps nothing on disk', () => {
  it.each<[Readonly<Record<string, string>>, string[]]>([
    [{ 'rdb-del-sync-files': 'yes' }, []],
    [{ 'rdb-del-sync-files': 'yes', save: '900 1' }, ['dump.rdb']],
    [{ 'rdb-del-sync-files': 'no' }, ['dump.rdb']],
  ])("keeps its primary's file neither, if it is told so: %o", (settings, files) => {
    const { replica } = pairInSync({ replica: settings })
    expect([...replica.disk.files.keys()]).toEqual(files)
    expect(
      replica.log.includes('Removing the RDB file obtained from the master. This replica has persistence disabled'),
    ).toBe(files.length === 0)
  })
})

describe('a replica that loads slowly', () => {
  it('makes its primary wait instead of piling up what comes, and has all of it in the end', () => {
    const network = new MemoryNetwork()
    const primary = network.node(7000, { rdbcompression: 'no' })
    const replica = network.node(7001, { 'repl-diskless-load': 'on-empty-db', 'key-load-delay': '10000' })
    for (let index = 0; index < 300; index++) primary.run('SET', `key:${index}`, 'x'.repeat(20_000))
    replica.replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.pass(100)
    expect(replica.replication.isLoading).toBe(true)
    expect(replica.replication.link!.transfer.receivedBytes).toBeLessThan(4_000_000)
    network.time.pass(10_000)
    expect([replica.replication.linkStatus, replica.databases[0]!.size]).toEqual(['up', 300])
  })
})
