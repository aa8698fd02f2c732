import { beforeEach, describe, expect, it } from 'vitest'
import { mixedCluster, trib } from '../command-line/paper-trib.ts'
import type { PaperCluster } from '../steps/paper/paper-cluster.ts'
import type { PaperNode } from '../steps/paper/paper-node.ts'

const SEED = '127.0.0.1:7001'

let cluster: PaperCluster
let first: PaperNode
let second: PaperNode
beforeEach(() => {
  cluster = mixedCluster()
  ;[first, second] = cluster.nodes as [PaperNode, PaperNode]
})

describe('trib call', () => {
  it.each([
    ['', ['7001', '7002', '7003', '7004']],
    ['--only-masters ', ['7001', '7002', '7003']],
    ['--cluster-only-replicas ', ['7004']],
  ])('asks each node%s', async (option, ports) => {
    const { exitCode, lines } = await trib(cluster, `call ${option}${SEED} PING`)
    expect([exitCode, lines]).toEqual([0, ['>>> Calling PING', ...ports.map((port) => `127.0.0.1:${port}: OK`)]])
  })

  it('prints each reply as redis-cli does, and leaves options to the command', async () => {
    first.next(/^SORT \xc3\xa9 --by x$/, ['a', ['b', 7], null])
    second.next(/^SORT/, new Error('ERR no'))
    const { exitCode, lines } = await trib(cluster, `call --only-masters ${SEED} SORT é --by x`)
    expect([exitCode, lines.slice(0, 3)]).toEqual([
      0,
      ['>>> Calling SORT é --by x', '127.0.0.1:7001: a\nb\n7\n', '127.0.0.1:7002: ERR no\n'],
    ])
  })

  it('says so when a node goes away instead of answering', async () => {
    expect(await trib(cluster, `call --only-replicas ${SEED} SHUTDOWN`)).toMatchObject({
      exitCode: 1,
      problems: ["[ERR] Sorry, can't connect to node 127.0.0.1:7004", expect.any(String)],
    })
  })
})

describe('trib check', () => {
  it('ends with 1 if anything is wrong, so that scripts can tell', async () => {
    expect(await trib(cluster, `check ${SEED}`)).toMatchObject({ exitCode: 0, problems: [] })
    second.slots.delete(5)
    const { exitCode, lines } = await trib(cluster, `check ${SEED}`)
    expect([exitCode, lines.at(-1)]).toEqual([1, '   Without an owner: 5 (1 slot)'])
  })

  it('looks for several owners where that is wanted', async () => {
    expect((await trib(cluster, `check --cluster-search-multiple-owners ${SEED}`)).lines.slice(-2)).toEqual([
      '>>> Check for multiple slot owners...',
      '[OK] No multiple owners found.',
    ])
  })
})

describe('trib set-timeout', () => {
  beforeEach(() => {
    for (const node of cluster.nodes)
      node.next(/^CONFIG REWRITE/, new Error('ERR The server is running without a config file'), Infinity)
  })

  it('sets it at every node', async () => {
    const { exitCode, lines } = await trib(cluster, `set-timeout ${SEED} 100`)
    expect([exitCode, lines]).toEqual([
      0,
      [
        '>>> Reconfiguring node timeout in every cluster node...',
        ...[7001, 7002, 7003, 7004].map((port) => `*** New timeout set for 127.0.0.1:${port}`),
        '>>> New node timeout set. 4 OK, 0 ERR.',
      ],
    ])
    expect(cluster.nodes.map(({ config }) => config.get('cluster-node-timeout'))).toEqual([
      '100',
      '100',
      '100',
      '100',
      undefined,
    ])
  })

  it('says where it did not', async () => {
    second.next(/^CONFIG SET/, new Error('NOPERM no'))
    cluster.nodes[2]!.isDown = true
    const { exitCode, lines } = await trib(cluster, `set-timeout ${SEED} 5000`)
    expect([exitCode, lines.slice(1)]).toEqual([
      1,
      [
        'ERR setting node-timeout for 127.0.0.1:7003: not reachable',
        '*** New timeout set for 127.0.0.1:7001',
        'ERR setting node-timeout for 127.0.0.1:7002: NOPERM no',
        '*** New timeout set for 127.0.0.1:7004',
        '>>> New node timeout set. 2 OK, 2 ERR.',
      ],
    ])
  })

  it('refuses one that makes nodes fail by the way', async () => {
    expect(await trib(cluster, `set-timeout ${SEED} 99`)).toMatchObject({
      exitCode: 1,
      lines: [],
      problems: ['Setting a node timeout of less than 100 milliseconds is a bad idea.'],
    })
  })
})

describe('trib info', () => {
  it('counts keys, slots and replicas', async () => {
    for (let i = 0; i < 164; i++) first.keysIn().set(`key:${i}`, 'value')
    const short = first.nodeId.slice(0, 8)
    expect(await trib(cluster, `info ${SEED}`)).toMatchObject({
      exitCode: 0,
      lines: [
        `127.0.0.1:7001 (${short}...) -> 164 keys | 4 slots | 1 slaves.`,
        `127.0.0.1:7002 (${short}...) -> 0 keys | 8190 slots | 0 slaves.`,
        `127.0.0.1:7003 (${short}...) -> 0 keys | 8190 slots | 0 slaves.`,
        '[OK] 164 keys in 3 masters.',
        '0.01 keys per slot on average.',
      ],
    })
  })

  it('names a node that is gone', async () => {
    cluster.nodes[2]!.isDown = true
    const { exitCode, lines } = await trib(cluster, `info ${SEED}`)
    expect([exitCode, lines[0], lines.at(-2)]).toEqual([
      1,
      "[ERR] Sorry, can't connect to node 127.0.0.1:7003",
      '[OK] 0 keys in 2 masters.',
    ])
  })

  it("passes on a server's own words", async () => {
    cluster.nodes[1]!.next(/^INFO keyspace/, new Error('NOPERM no info'))
    cluster.nodes[1]!.next(/^DBSIZE/, new Error('NOPERM no size'))
    const { exitCode, problems } = await trib(cluster, `info ${SEED}`)
    expect([exitCode, problems]).toEqual([
      1,
      ['[ERR] Node 127.0.0.1:7002 does not say how many keys it has. It replied to DBSIZE: NOPERM no size'],
    ])
  })
})
