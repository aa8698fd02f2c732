import { afterEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import { type ServerKind, startNode, startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { ALL_REAL_KINDS, expiresFields, isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { ALONE, ask, untilInSync } from './mixed-pairs.ts'

const LONG = 'x'.repeat(200)

/** Sent before the replica comes (it must read the snapshot) and again, with other keys, while it follows the stream. */
const WRITES: Readonly<Partial<Record<ServerKind, readonly string[]>>> = {
  'redis-8': [
    'HSETEX h EX 1000 FIELDS 2 a 1 b 2',
    'HSETEX h FNX FIELDS 1 c 3',
    'HGETEX h EX 2000 FIELDS 1 b',
    'HGETEX h PERSIST FIELDS 1 a',
    'HGETDEL h FIELDS 1 c',
    `HSETEX long PX 9000000 FIELDS 2 a ${LONG} b 1`,
    'HSET both a 1 b 2',
    'HPEXPIRE both 9000000 FIELDS 1 a',
  ],
  'valkey-9': [
    'HSETEX h EX 1000 FIELDS 2 a 1 b 2',
    'HSETEX h KEEPTTL FIELDS 1 a 5',
    'HINCRBYFLOAT h a 1.5',
    'HINCRBY h b 1',
    'HSETEX h NX FIELDS 1 c 3',
    'HGETEX h EX 2000 FIELDS 1 b',
    `HSETEX long PX 9000000 FIELDS 2 a ${LONG} b 1`,
    'HSETEX far PXAT 99999999999999999 FIELDS 1 a 1',
    'HSET both a 1 b 2',
    'HPEXPIRE both 9000000 FIELDS 1 a',
    'HGETDEL both FIELDS 1 b',
    'MSETEX 2 m1 v m2 w EX 1000',
    'MSETEX 1 m1 x XX KEEPTTL',
    'SET s v1',
    'SET s v2 IFEQ v1',
    'SET gone v',
    'DELIFEQ gone v',
    'RPUSH list a b c',
    'GEOADD {g}1 1 1 in 50 50 out',
    'GEOSEARCHSTORE {g}2 {g}1 BYPOLYGON 3 0 0 0 5 5 0',
    'XADD stream 1-1 f v',
  ],
}

/** As Redis 8.6 and 8.8 send them on, these have options that 8.0 doesn't know. */
const AFTER_8_0 = [
  ...WRITES['redis-8']!,
  'HSETEX h FIELDS 1 c 4 EX 3000',
  'HINCRBYFLOAT h c 1.5',
  'MSETEX 2 m1 v m2 w EX 1000',
  'SET s v1',
  'SET s v2 IFNE other',
  'SET gone v',
  'DELEX gone IFEQ v',
  'XADD stream 1-1 f v',
  'XADD stream KEEPREF MAXLEN 5 2-1 f v',
  'XADD stream 3-1 f v',
  'XGROUP CREATE stream g 0',
  'XREADGROUP GROUP g ann COUNT 2 STREAMS stream >',
  'XDELEX stream IDS 1 1-1',
  'XADD stream NOMKSTREAM MAXLEN ~ 50 KEEPREF 4-1 f keepref',
  'XADD stream 5-1 keepref v',
  'XDELEX stream IDS 1 3-1 KEEPREF',
  'SET gone v',
  'DELEX gone',
]

/** What both must answer alike. */
const QUESTIONS = [
  'HGETALL h',
  'HPEXPIRETIME h FIELDS 3 a b c',
  'HGETALL long',
  'HPEXPIRETIME long FIELDS 2 a b',
  'HGETALL both',
  'HPEXPIRETIME both FIELDS 2 a b',
  'HGETALL far',
  'GET m1',
  'PEXPIRETIME m1',
  'PEXPIRETIME m2',
  'GET s',
  'EXISTS gone',
  'LRANGE list 0 -1',
  'XRANGE stream - +',
  'XLEN stream',
  'ZRANGE {g}2 0 -1 WITHSCORES',
  'DBSIZE',
]

describe.each(['redis-8', 'redis-8.6', 'redis-8.8', 'valkey-9'] as const)('an embedded replica of %s', (kind) => {
  const writes = WRITES[kind] ?? AFTER_8_0
  let nodes: TestNode[] = []
  afterEach(async () => {
    await stopNodes(nodes)
    nodes = []
  })

  it.skipIf(isKindMissing(kind, 'an embedded replica of it'))(
    `has all that ${KIND_NAMES[kind]} has, from the snapshot, the stream and payloads`,
    async () => {
      nodes = [...(await startNodes(kind, 1, ALONE)), ...(await startNodes('slotscope', 1, ALONE))]
      const [primary, replica] = nodes as [TestNode, TestNode]
      for (const line of writes) await ask(primary, line)
      await replica.call('replicaof', '127.0.0.1', primary.port)
      await untilInSync(primary, replica)
      const equal = async (): Promise<void> => {
        for (const line of QUESTIONS.filter((each) => !each.includes('far FIELDS')))
          expect([line, await ask(replica, line)]).toEqual([line, await ask(primary, line)])
      }
      await equal()
      await ask(primary, 'FLUSHALL')
      for (const line of writes) await ask(primary, line)
      await untilInSync(primary, replica)
      await equal()
      expect(await replica.text('info', 'stats')).toContain('unexpected_error_replies:0')

      // What MIGRATE sends.
      await replica.call('replicaof', 'no', 'one')
      await replica.call('flushall')
      await primary.call('migrate', '127.0.0.1', replica.port, '', 0, 5000, 'COPY', 'KEYS', 'h', 'long', 'both')
      for (const line of QUESTIONS.slice(0, 6))
        expect([line, await ask(replica, line)]).toEqual([line, await ask(primary, line)])
    },
    60_000,
  )
})

describe.skipIf(isKindMissing('redis-8.8', 'an embedded replica of it'))('what only Redis 8.8 can do', () => {
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.each([
    ['an array', ['ARSET k 0 a']],
    ['a value of the module type vectorset', ['VADD k VALUES 2 1 1 a']],
    ['a stream with ids of idempotent producers (XADD IDMP)', ['XADD k IDMP p 1 * f v']],
    [
      'a stream with released entries (XNACK)',
      ['XADD k 1-1 f v', 'XGROUP CREATE k g 0', 'XREADGROUP GROUP g c STREAMS k >', 'XNACK k g FAIL IDS 1 1-1'],
    ],
  ])('%s is refused by name, in a payload and in a snapshot', async (name, lines) => {
    nodes = [...(await startNodes('redis-8.8', 1, ALONE)), ...(await startNodes('slotscope', 1, ALONE))]
    const [primary, replica] = nodes as [TestNode, TestNode]
    for (const line of lines) await ask(primary, line)
    await expect(ask(primary, `MIGRATE 127.0.0.1 ${replica.port} k 0 5000`)).rejects.toThrow(`${name} is not supported`)
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await until('the replica names the key', () => replica.process.output().includes(`k (${name} is not supported)`))
    expect(await replica.text('info', 'replication')).toContain('master_link_status:down')
  })

  it.each([
    ['XADD k IDMP p 1 * f v', 'XADD'],
    ['BITOP ONE k a', 'BITOP'],
    ['ZREMRANGEBYSCORE z 0x1 0x2', 'ZREMRANGEBYSCORE'],
    ['XADD k MAXLEN 5 DELREF 1-1 f v', 'XADD'],
    ['XADD k MAXLEN 5 KEEPREF 1-1 f v', undefined],
  ])('an append-only file with %s is loaded whole or not at all', async (line, refused) => {
    const settings = [...ALONE, '--appendonly', 'yes', '--appendfsync', 'always']
    const [real] = (nodes = await startNodes('redis-8.8', 1, settings)) as [TestNode]
    for (const each of ['SET a 1', 'ZADD z 1 a', line]) await ask(real, each)
    await real.crash()
    if (refused === undefined) {
      nodes.push(await startNode('slotscope', real.port, settings, real.folder))
      return expect(await nodes[1]!.call('dbsize')).toBe(3)
    }
    const { code, stdout, stderr } = await slotscope([
      'node',
      '--port',
      String(real.port),
      '--dir',
      real.folder,
      ...settings,
    ])
    expect([code, stdout + stderr]).toEqual([1, expect.stringContaining(`'${refused}' reading the append only file`)])
  })

  it('a replica that lacks a key may not be promoted after a restart either, until it has a whole copy', async () => {
    const [primary] = (nodes = await startNodes('redis-8.8', 1, ALONE)) as [TestNode]
    const settings = [...ALONE, '--appendonly', 'yes', '--replicaof', '127.0.0.1', String(primary.port)]
    let [replica] = (await startNodes('slotscope', 1, settings)) as [TestNode]
    nodes.push(replica)
    const restart = async () => {
      await replica.crash()
      nodes.push((replica = await startNode('slotscope', replica.port, settings, replica.folder)))
    }
    const priority = async () => /slave_priority:(\d+)/.exec(await replica.text('info', 'replication'))![1]
    await untilInSync(primary, replica)
    await ask(primary, 'ARSET k 0 a')
    await until('the replica lacks the key', async () => (await priority()) === '0')
    primary.process.child.kill('SIGSTOP')
    await restart()
    const whileAlone = await priority()
    primary.process.child.kill('SIGCONT')
    await ask(primary, 'DEL k')
    await untilInSync(primary, replica)
    await restart()
    expect([whileAlone, await priority(), replica.process.output().includes('still lacks')]).toEqual([
      '0',
      '100',
      false,
    ])
  }, 60_000)

  it('a replica that lacks a key is promoted by no sentinel, and after a promotion by hand lets nobody continue from its history', async () => {
    nodes = [...(await startNodes('redis-8.8', 1, ALONE)), ...(await startNodes('slotscope', 1, ALONE))]
    const [primary, replica] = nodes as [TestNode, TestNode]
    await ask(primary, 'ARSET k 0 a')
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await until('the replica lacks the key', () => replica.process.output().includes('lacks data'))
    await replica.call('client', 'setname', 'sentinel-0123abcd-cmd')
    await expect(replica.call('slaveof', 'no', 'one')).rejects.toThrow('cannot take its place')
    await replica.call('client', 'setname', 'operator')
    await replica.call('replicaof', 'no', 'one')
    expect(await replica.text('info', 'replication')).toContain('second_repl_offset:-1')
  })

  it('a writable replica does not take a write that it fails to understand for a sign of its own writes', async () => {
    nodes = [
      ...(await startNodes('redis-8.8', 1, ALONE)),
      ...(await startNodes('slotscope', 1, [...ALONE, '--replica-read-only', 'no'])),
    ]
    const [primary, replica] = nodes as [TestNode, TestNode]
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    await ask(primary, 'XADD s MAXLEN 100 ACKED 1-1 f v')
    await until('the replica has the entry', async () => (await replica.call('xlen', 's')) === 1, 20_000)
    expect(replica.process.output()).toContain('cannot be followed')
  })

  it('a write that fails here inside a transaction is not lost: the replica copies everything again', async () => {
    nodes = [...(await startNodes('redis-8.8', 1, ALONE)), ...(await startNodes('slotscope', 1, ALONE))]
    const [primary, replica] = nodes as [TestNode, TestNode]
    await replica.call('replicaof', '127.0.0.1', primary.port)
    await untilInSync(primary, replica)
    await primary.call('eval', "redis.call('set', 'a', 'x') redis.call('bitop', 'one', 'b', 'a')", 0)
    await until('the replica has the result', async () => (await replica.call('get', 'b')) === 'x', 20_000)
    expect(replica.process.output()).toContain('cannot be followed')
  })
})

describe.each([
  ['redis-7.2', '1'],
  ['redis-8.8', '0'],
] as const)('an embedded node that follows its promoted replica of %s', (kind, fullSyncs) => {
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.skipIf(isKindMissing(kind, 'a promoted replica'))('has the same expiries of fields', async () => {
    nodes = [...(await startNodes('slotscope', 1, ALONE)), ...(await startNodes(kind, 1, ALONE))]
    const [ours, real] = nodes as [TestNode, TestNode]
    await real.call('replicaof', '127.0.0.1', ours.port)
    await untilInSync(ours, real)
    for (const line of ['HSET h a 1', 'HPEXPIREAT h 9999999999999 FIELDS 1 a']) await ask(ours, line)
    await untilInSync(ours, real)
    await real.call('replicaof', 'no', 'one')
    await ours.call('replicaof', '127.0.0.1', real.port)
    await untilInSync(real, ours)
    expect(await ask(ours, 'HPEXPIRETIME h FIELDS 1 a')).toEqual([fullSyncs === '1' ? -1 : 9999999999999])
    expect(await real.text('info', 'stats')).toContain(`sync_full:${fullSyncs}`)
  })
})

describe.each(ALL_REAL_KINDS.filter((kind) => kind !== 'redis-6.2'))('%s beside an embedded primary', (kind) => {
  let nodes: TestNode[] = []
  afterEach(() => stopNodes(nodes))

  it.skipIf(isKindMissing(kind, 'a replica of an embedded node'))(
    'takes its keys, and gets expiries of fields in a full sync if it knows them',
    async () => {
      nodes = [...(await startNodes('slotscope', 1, ALONE)), ...(await startNodes(kind, 1, ALONE))]
      const [primary, replica] = nodes as [TestNode, TestNode]
      for (const line of [
        'SADD set a b',
        'RPUSH list a b',
        'ZADD z 19.99 a',
        'XADD stream 1-1 f v',
        'XGROUP CREATE stream g 0',
      ])
        await ask(primary, line)
      await primary.call(
        'migrate',
        '127.0.0.1',
        replica.port,
        '',
        0,
        5000,
        'COPY',
        'KEYS',
        'set',
        'list',
        'z',
        'stream',
      )
      expect(await replica.call('dbsize')).toBe(4)

      for (const line of WRITES['redis-8']!) await ask(primary, line)
      await replica.call('replicaof', '127.0.0.1', primary.port)
      await untilInSync(primary, replica)
      await ask(primary, 'XREADGROUP GROUP g ann STREAMS stream >')
      await untilInSync(primary, replica)
      const questions = [...QUESTIONS, 'XPENDING stream g'].filter(
        (line) => expiresFields(kind) || !line.includes('FIELDS'),
      )
      for (const line of questions) expect([line, await ask(replica, line)]).toEqual([line, await ask(primary, line)])
    },
  )
})
