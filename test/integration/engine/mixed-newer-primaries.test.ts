import { afterEach, describe, expect, it } from 'vitest'
import { slotscope } from '../../tools/support/program.ts'
import {
  type ServerKind,
  startNodes,
  stopNodes,
  type TestNode,
  untilClusterOk,
} from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'

const ALONE = ['--save', '', '--repl-diskless-sync-delay', '0']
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
  'ZRANGE {g}2 0 -1 WITHSCORES',
  'DBSIZE',
]

/** Redis keeps the fields that run out first in front, others as they were set. */
const ask = async (node: TestNode, line: string): Promise<unknown> => {
  const reply = await node.call(...line.split(' '))
  return line.startsWith('HGETALL')
    ? (reply as string[]).map((text, at, all) => (at % 2 === 1 ? `${all[at - 1]}=${text}` : '')).sort()
    : reply
}

async function untilInSync(primary: TestNode, replica: TestNode): Promise<void> {
  const offset = async (node: TestNode): Promise<string | undefined> =>
    /^master_repl_offset:(\d+)/m.exec(await node.text('info', 'replication'))?.[1]
  await until(
    'the link is up',
    async () => (await replica.text('info', 'replication')).includes('master_link_status:up'),
    20_000,
  )
  await until('offsets meet', async () => (await offset(primary)) === (await offset(replica)), 20_000)
}

describe.each(['redis-8', 'valkey-9'] as const)('an embedded replica of a newer server (%s)', (kind) => {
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
      for (const line of WRITES[kind]!) await ask(primary, line)
      await replica.call('replicaof', '127.0.0.1', primary.port)
      await untilInSync(primary, replica)
      const equal = async (): Promise<void> => {
        for (const line of QUESTIONS.filter((each) => !each.includes('far FIELDS')))
          expect([line, await ask(replica, line)]).toEqual([line, await ask(primary, line)])
      }
      await equal()
      await ask(primary, 'FLUSHALL')
      for (const line of WRITES[kind]!) await ask(primary, line)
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

describe.skipIf(isKindMissing('valkey-9', 'an embedded replica in its cluster'))(
  'an embedded replica in a cluster of Valkey 9.1',
  () => {
    let nodes: TestNode[] = []
    afterEach(() => stopNodes(nodes))

    it('follows its primary while that gets slots, whole or key by key, and takes its place', async () => {
      const settings = ['--cluster-enabled', 'yes', '--cluster-node-timeout', '2000', ...ALONE]
      nodes = [...(await startNodes('valkey-9', 3, settings)), ...(await startNodes('slotscope', 1, settings))]
      const [source, target, , replica] = nodes as [TestNode, TestNode, TestNode, TestNode]
      const created = await slotscope([
        'trib',
        'create',
        '--yes',
        ...nodes.slice(0, 3).map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(created.stderr).toBe('')
      await untilClusterOk(nodes.slice(0, 3))
      const targetId = await target.text('cluster', 'myid')
      await replica.call('cluster', 'meet', '127.0.0.1', target.port)
      await until('the replica may follow', async () => (await replica.call('cluster', 'replicate', targetId)) === 'OK')
      await untilInSync(target, replica)
      const syncs = async (): Promise<string | undefined> =>
        /^sync_full:(\d+)/m.exec(await target.text('info', 'stats'))?.[1]
      const before = await syncs()

      const keys = await keysServedBy(source, 40)
      for (const key of keys) await source.call('hsetex', key, 'ex', 10_000, 'fields', 1, 'a', key)
      const slots = await Promise.all(keys.map((key) => source.call('cluster', 'keyslot', key)))
      await source.call('cluster', 'migrateslots', 'slotsrange', String(slots[0]), String(slots[0]), 'node', targetId)
      await until('the slot has moved', async () => (await target.call('exists', keys[0]!).catch(() => 0)) === 1)
      const moved = await slotscope([
        'trib',
        'reshard',
        `127.0.0.1:${source.port}`,
        '--from',
        await source.text('cluster', 'myid'),
        '--to',
        targetId,
        '--slots',
        '5',
        '--migration',
        'keys',
        '--yes',
      ])
      expect(moved.code).toBe(0)
      await target.call('cluster', 'flushslot', String(slots[1]))
      await untilInSync(target, replica)
      expect(replica.process.output()).not.toContain('cannot be followed')
      expect(await syncs()).toBe(before)
      await replica.call('readonly')
      expect(await replica.call('hget', keys[0]!, 'a')).toBe(keys[0])
      expect(await replica.call('dbsize')).toBe(await target.call('dbsize'))

      await target.crash()
      await until('the replica takes over', async () => (await replica.text('role')).startsWith('master'), 20_000)
      expect(await replica.call('hget', keys[0]!, 'a')).toBe(keys[0])
    }, 120_000)
  },
)

describe.skipIf(isKindMissing('redis-8', 'an embedded replica in its cluster'))(
  'an embedded replica in a cluster of Redis 8.0',
  () => {
    let nodes: TestNode[] = []
    afterEach(() => stopNodes(nodes))

    it('does not take the place of a primary that holds a vector set, which it has no type for', async () => {
      const settings = [
        '--cluster-enabled',
        'yes',
        '--cluster-node-timeout',
        '1000',
        '--cluster-replica-validity-factor',
        '0',
        ...ALONE,
      ]
      nodes = [...(await startNodes('redis-8', 3, settings)), ...(await startNodes('slotscope', 1, settings))]
      const [primary, , , replica] = nodes as [TestNode, TestNode, TestNode, TestNode]
      const created = await slotscope([
        'trib',
        'create',
        '--yes',
        ...nodes.slice(0, 3).map((node) => `127.0.0.1:${node.port}`),
      ])
      expect(created.stderr).toBe('')
      await untilClusterOk(nodes.slice(0, 3))
      const [vectors, plain] = (await keysServedBy(primary, 2)) as [string, string]
      await primary.call('vadd', vectors, 'values', 2, 1, 2, 'element')
      await primary.call('set', plain, 'value')
      await replica.call('cluster', 'meet', '127.0.0.1', primary.port)
      const primaryId = await primary.text('cluster', 'myid')
      await until(
        'the replica may follow',
        async () => (await replica.call('cluster', 'replicate', primaryId)) === 'OK',
      )
      await until('it says what it lacks', () => replica.process.output().includes(`the first: ${vectors}`))
      await expect(replica.call('cluster', 'failover', 'takeover')).rejects.toThrow('lacks data of its master')
      await primary.crash()
      await until('the others have given the primary up', async () =>
        (await nodes[1]!.text('cluster', 'info')).includes('cluster_state:fail'),
      )
      await until(
        'it says why it does nothing',
        () => replica.process.output().includes('Currently unable to failover: This replica lacks data'),
        20_000,
      )
      expect(await replica.text('role')).toMatch(/^slave/)
    }, 60_000)
  },
)

async function keysServedBy(node: TestNode, count: number): Promise<string[]> {
  const keys: string[] = []
  for (let at = 0; keys.length < count; at++) {
    const key = `key:${at}`
    if (
      await node.call('exists', key).then(
        () => true,
        () => false,
      )
    )
      keys.push(key)
  }
  return keys
}
