import { describe, expect, it } from 'vitest'
import { replicationInfo } from '../../../../src-main/engine/replication/info.ts'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { FOLLOWED_VERSION } from '../../../../src-main/engine/version.ts'
import { MemoryNetwork } from '../../../unit/engine/replication/in-memory/memory-network.ts'
import type { MemoryNode } from '../../../unit/engine/replication/in-memory/memory-node.ts'
import { Talker } from './in-memory/talker.ts'

const ID = 'a'.repeat(40)
/** RDB file with the key `held` in database 0. */
const FILE = `REDIS0010\xfe\0\0\x04held\x04data\xff${'\0'.repeat(8)}`
const SNAPSHOT = `+FULLRESYNC ${ID} 100\r\n$${FILE.length}\r\n${FILE}`

interface Scene {
  readonly network: MemoryNetwork
  readonly node: MemoryNode
  /** The primary's end of each connection. */
  readonly links: readonly Talker[]
}

/** A replica whose primary says what the test has it say. */
function begin(settings?: Readonly<Record<string, string>>): Scene {
  const network = new MemoryNetwork()
  const links = Talker.at(network, 7000)
  const node = network.node(7001, settings)
  node.replication.becomeReplicaOf('127.0.0.1', 7000)
  network.time.settle()
  return { network, node, links }
}

/** Goes with the latest connection as far as PSYNC, and gives what was asked then. */
function shakeHands({ links }: Scene): string {
  const link = links.at(-1)!
  link.write('+PONG\r\n')
  return link.write('+OK\r\n'.repeat(3))
}

function synced(settings?: Readonly<Record<string, string>>): Scene & { readonly link: Talker } {
  const scene = begin(settings)
  shakeHands(scene)
  const link = scene.links.at(-1)!
  link.write(SNAPSHOT)
  expect(scene.node.replication.linkStatus).toBe('up')
  return { ...scene, link }
}

describe('a replica says to its primary', () => {
  it('who it is, one thing after the other, as it is configured', () => {
    const scene = begin({
      masteruser: 'copy',
      masterauth: 'secret',
      'replica-announce-ip': '10.0.0.9',
      'replica-announce-port': '7777',
    })
    const [link] = scene.links as [Talker]
    expect(link.take()).toBe(requestBytes(['PING']))
    expect(link.write('-NOAUTH Authentication required.\r\n')).toBe(
      [
        ['AUTH', 'copy', 'secret'],
        ['REPLCONF', 'listening-port', '7777'],
        ['REPLCONF', 'ip-address', '10.0.0.9'],
        ['REPLCONF', 'capa', 'eof', 'capa', 'psync2', 'capa', 'slotscope-field-expiries'],
        ['REPLCONF', 'version', FOLLOWED_VERSION],
      ]
        .map((words) => requestBytes(words))
        .join(''),
    )
  })

  it('where it stands, and how far it is once it follows', () => {
    const { node, network, link } = synced()
    expect(link.take()).toBe('')
    expect(node.replication.savedPosition).toEqual({ id: ID, offset: 100n, selectedDb: 0 })
    expect(node.run('GET', 'held')).toBe('$4\r\ndata\r\n')
    link.write(requestBytes(['SET', 'held', 'more']))
    network.time.pass(1000)
    expect(link.take()).toBe(
      requestBytes(['REPLCONF', 'ACK', String(100 + requestBytes(['SET', 'held', 'more']).length)]),
    )
    expect(link.write(requestBytes(['REPLCONF', 'GETACK', '*']))).toBe(requestBytes(['REPLCONF', 'ACK', '133']))
  })
})

describe('a replica that cannot reach its primary', () => {
  it('tries again each second', () => {
    const network = new MemoryNetwork()
    const node = network.node(7001)
    node.replication.becomeReplicaOf('127.0.0.1', 7000)
    network.time.pass(3000)
    expect(network.dialled).toHaveLength(4)
    expect(node.log.slice(1, 3)).toEqual(
      Array.from({ length: 2 }, () => 'Error condition on socket for SYNC: connect ECONNREFUSED 127.0.0.1:7000'),
    )
    expect(node.replication.syncRefusal).toBe("NOMASTERLINK Can't SYNC while not connected with my master")
    node.replication.becomePrimary()
    network.time.pass(3000)
    expect([network.dialled.length, node.replication.syncRefusal]).toEqual([4, undefined])
  })

  it.each([
    ['that says nothing', 0, 'Timeout connecting to the MASTER...'],
    [
      'that stops in the midst of its data',
      1,
      "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value.",
    ],
    ['that it followed', 2, 'MASTER timeout: no data nor PING received...'],
  ])('gives one up %s for repl-timeout', (_, stage, words) => {
    const scene = begin({ 'repl-timeout': '30' })
    if (stage > 0) {
      shakeHands(scene)
      scene.links[0]!.write(stage === 1 ? SNAPSHOT.slice(0, 80) : SNAPSHOT)
    }
    scene.network.time.pass(30_000)
    expect([scene.node.log.includes(words), scene.links]).toEqual([false, [scene.links[0]]])
    scene.network.time.pass(1000)
    expect([scene.node.log.includes(words), scene.links[0]!.isClosed]).toEqual([true, true])
    scene.network.time.pass(1000)
    expect(scene.links).toHaveLength(2)
  })

  it.each([
    [['-ERR no\r\n'], "Error reply to PING from master: '-ERR no'"],
    [
      ['+PONG\r\n', '+OK\r\n'.repeat(3), '-LOADING wait\r\n'],
      'Master is currently unable to PSYNC but should be in the future: -LOADING wait',
    ],
    [['+PONG\r\n', '+OK\r\n'.repeat(3), '+HELLO\r\n'], 'Unexpected reply to PSYNC from master: +HELLO'],
    [['x'.repeat(4097)], 'Line too long from primary.'],
  ])('says why, and tries again in a second: %j', (lines, reason) => {
    const { network, node, links } = begin()
    for (const line of lines) links[0]!.write(line)
    expect(node.log.at(-1)).toBe(reason)
    network.time.pass(999)
    expect(links).toHaveLength(1)
    network.time.pass(1)
    expect(links).toHaveLength(2)
  })
})

describe('a replica that has to copy everything again', () => {
  it('tells its cluster the offset of its old data until it begins to load the new', () => {
    const scene = synced()
    const { network, node, link, links } = scene
    link.socket.destroy()
    network.time.pass(1000)
    shakeHands(scene)
    links.at(-1)!.write(`+FULLRESYNC ${ID} 900\r\n`)
    expect(replicationInfo(node.replication, { clock: network.time, config: node.config })).toContain(
      'master_sync_in_progress:1',
    )
    expect(node.replication.dataOffset).toBe(100n)
    links.at(-1)!.write(`$${FILE.length}\r\n${FILE}`)
    expect(node.replication.dataOffset).toBe(900n)
  })
})

describe('a replica that cannot follow what it is sent', () => {
  it.each([
    [[['SET', 'k']], "The primary's command 'SET' cannot be followed: ERR wrong number of arguments for 'set' command"],
    [
      [
        ['SELECT', '9'],
        ['SET', 'k', 'v'],
      ],
      'The primary writes to database 9, of 2 here',
    ],
  ])('asks for everything again, and is no primary to be until then: %j', (commands, reason) => {
    const scene = synced()
    const { network, node, link, links } = scene
    const before = requestBytes(['APPEND', 'held', '!'])
    link.write(before + commands.map((words) => requestBytes(words)).join(''))
    expect(node.log.slice(-2)).toEqual([
      'This replica lacks data of its master. It will not take its place before a full synchronization has succeeded.',
      `${reason}. Trying again in 1 s.`,
    ])
    expect([node.replication.dataFlaw, node.replication.dataOffset, node.replication.savedPosition]).toEqual([
      expect.stringContaining(reason),
      0n,
      undefined,
    ])
    expect(replicationInfo(node.replication, { clock: network.time, config: node.config })).toContain(
      'slave_priority:0',
    )
    network.time.pass(1000)
    expect(shakeHands(scene)).toBe(requestBytes(['PSYNC', '?', '-1']))
    links.at(-1)!.write(SNAPSHOT)
    expect([node.replication.dataFlaw, node.replication.dataOffset]).toEqual([undefined, 100n])
  })

  it('waits twice as long each time, a minute at most, and a second again after it has held', () => {
    const scene = begin()
    const { network, node, links } = scene
    const waits: string[] = []
    for (let round = 0; round < 8; round++) {
      shakeHands(scene)
      links.at(-1)!.write(`+FULLRESYNC ${ID} 0\r\n+nonsense\r\n`)
      waits.push(/again in (\d+) s/.exec(node.log.at(-1)!)![1]!)
      network.time.pass(Number(waits.at(-1)) * 1000)
    }
    expect(waits).toEqual(['1', '2', '4', '8', '16', '32', '60', '60'])
    shakeHands(scene)
    links.at(-1)!.write(SNAPSHOT)
    for (let minute = 0; minute < 2; minute++) {
      network.time.pass(50_000)
      links.at(-1)!.write(requestBytes(['PING']))
    }
    links.at(-1)!.write(requestBytes(['FROBNICATE']))
    expect(node.log.at(-1)).toMatch(/Trying again in 1 s\.$/)
  })

  it('lacks a key whose type it does not know, and says which', () => {
    const scene = begin()
    shakeHands(scene)
    const file = `REDIS0010\xfe\0\0\x04held\x04data\x07\x07vectors\x01\0\xff${'\0'.repeat(8)}`
    scene.links[0]!.write(`+FULLRESYNC ${ID} 0\r\n$${file.length}\r\n${file}`)
    expect(scene.node.replication.dataFlaw).toBe(
      '1 keys of the primary are missing here, because their types or databases are not supported; the first: vectors (a value of the module type AAAAAAAAA is not supported)',
    )
    expect(scene.node.run('GET', 'held')).toBe('$4\r\ndata\r\n')
  })
})

describe('while a script keeps others from being served', () => {
  it('nothing of the primary is applied, and nothing is lost', () => {
    const { network, node, link } = synced()
    node.putOff = []
    link.write(requestBytes(['SET', 'held', 'later']))
    link.write(requestBytes(['APPEND', 'held', '!']))
    expect(node.run('GET', 'held')).toBe('$4\r\ndata\r\n')
    const putOff = node.putOff
    node.putOff = undefined
    for (const run of putOff) run()
    network.time.settle()
    expect(node.run('GET', 'held')).toBe('$6\r\nlater!\r\n')
  })
})
