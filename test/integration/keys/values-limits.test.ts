import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { Edit, EditOutcome, Place, TypedValue } from '../../../src-main/contract/values.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import {
  ALL_REAL_KINDS,
  expiresFields,
  isKindMissing,
  KIND_NAMES,
  type RealKind,
} from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

const KINDS = variants(ALL_REAL_KINDS, 'redis-6.2', 'redis-8.8')
/** What any user needs to connect to a cluster. */
const LOOKING = ['+cluster', '+info', '+ping']
const READ_WRITE = ['~*', '-@all', '+@read', '+@write', ...LOOKING]
const text = (typed: string): TypedValue => ({ text: typed, as: 'text' })
const item = (index: number): Place => ({ type: 'list', index })

let lab: WorkbenchLab
let userCount = 0
beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'limits', replicas: 0 })
}, 120_000)
afterAll(() => lab?.close())

async function connectAs(nodes: readonly TestNode[], rules: readonly string[]) {
  const username = `user${++userCount}`
  for (const node of nodes) await node.call('ACL', 'SETUSER', username, 'on', '>secret', ...rules)
  const { connectionId } = await lab.page.value('connection.open', {
    host: '127.0.0.1',
    port: nodes[0]!.port,
    username,
    password: 'secret',
  })
  onTestFinished(async () => void (await lab.page.value('connection.close', { connectionId })))
  const edit = (key: string, wanted: Edit): Promise<EditOutcome> =>
    lab.page.value('values.edit', { connectionId, key, edit: wanted })
  const open = async (key: string, place: Place) => (await lab.page.value('values.open', { connectionId, key, place }))!
  return {
    edit,
    open,
    change: async (key: string, place: Place, to: string) =>
      edit(key, { kind: 'change', place, version: (await open(key, place)).version, value: text(to) }),
    remove: async (key: string, place: Place) =>
      edit(key, { kind: 'remove', place, version: (await open(key, place)).version }),
    rename: (key: string, to: string) => edit(key, { kind: 'rename', to }),
  }
}

async function oneServer(kind: RealKind, ...extra: string[]): Promise<TestNode> {
  const nodes = await startNodes(kind, 1, ['--save', '', ...extra])
  onTestFinished(() => stopNodes(nodes))
  return nodes[0]!
}

/** The nodes that have the keys tagged `{b}` and `{a}`. */
function ends({ nodes }: TribCluster): [TestNode, TestNode] {
  expect([keySlot('b') < 5461, keySlot('a') > 10_922]).toEqual([true, true])
  return [nodes[0]!, nodes[2]!]
}

describe.each(KINDS)('edits within limits: %s', { timeout: 120_000 }, (kind) => {
  describe.skipIf(isKindMissing(kind, 'edits within limits'))(KIND_NAMES[kind], () => {
    let cluster: TribCluster
    let source: TestNode
    let target: TestNode
    beforeAll(async () => {
      cluster = await TribCluster.start(kind, { primaries: 3, extra: ['--cluster-node-timeout', '30000'] })
      ;[source, target] = ends(cluster)
    }, 120_000)
    afterAll(() => cluster?.stop())

    async function as(...rules: string[]): ReturnType<typeof connectAs> {
      for (const node of cluster.nodes) await node.call('FLUSHALL')
      return connectAs(cluster.nodes, rules)
    }

    it('a user without scripts and transactions makes every edit', async () => {
      const { edit, change, remove } = await as(...READ_WRITE)
      const field = { type: 'hash', name: 'f' } as const
      for (const member of [
        { type: 'string', value: text('a') },
        { ...field, value: text('a') },
        { type: 'set', value: text('a') },
        { type: 'zset', score: '1', value: text('a') },
      ] as const) {
        expect([
          await edit(`{b}${member.type}`, { kind: 'create', member, ttlMs: 600_000 }),
          await edit(`{b}${member.type}`, { kind: 'create', member }),
        ]).toEqual(['done', 'exists'])
      }
      if (expiresFields(kind)) await source.call('HPEXPIREAT', '{b}hash', 4e12, 'FIELDS', 1, 'f')
      expect([
        await change('{b}string', { type: 'string' }, 'b'),
        await change('{b}hash', field, 'b'),
        await change('{b}set', { type: 'set', name: 'a' }, 'b'),
        await change('{b}zset', { type: 'zset', name: 'a' }, 'b'),
      ]).toEqual(Array(4).fill('done'))
      expect([
        await source.call('GET', '{b}string'),
        await source.call('HGET', '{b}hash', 'f'),
        await source.call('SMEMBERS', '{b}set'),
        await source.call('ZRANGE', '{b}zset', 0, -1),
      ]).toEqual(['b', 'b', ['b'], ['b']])
      for (const type of ['string', 'hash', 'set', 'zset'])
        expect(await source.call('TTL', `{b}${type}`)).toBeGreaterThan(0)
      if (expiresFields(kind)) expect(await source.call('HPEXPIRETIME', '{b}hash', 'FIELDS', 1, 'f')).toEqual([4e12])
      expect(await edit('{b}hash', { kind: 'change', place: field, version: '1:outdated', value: text('c') })).toBe(
        'changed',
      )

      await source.call('RPUSH', '{b}list', 'a', 'b', 'a', 'a', 'c', 'a', 'd', 'a')
      await expect(remove('{b}list', item(5))).rejects.toThrow('several items with this value')
      await expect(change('{b}list', item(2), 'x')).rejects.toThrow('several items with this value')
      expect([
        await remove('{b}list', item(7)),
        await change('{b}list', item(1), 'B'),
        await remove('{b}list', item(0)),
        await remove('{b}list', item(2)),
      ]).toEqual(Array(4).fill('done'))
      expect(await source.call('LRANGE', '{b}list', 0, -1)).toEqual(['B', 'a', 'c', 'a', 'd'])
    })

    it('without transactions, no other item of a busy list is removed', async () => {
      const { open, edit, remove } = await as(...READ_WRITE)
      await source.call('RPUSH', '{b}queue', ...Array.from({ length: 60 }, (_, at) => `job${at}`))
      let [isOver, pushedCount] = [false, 0]
      const pushing = (async () => {
        for (; !isOver; pushedCount++)
          await (pushedCount % 8 < 4
            ? source.call('LPUSH', '{b}queue', `new${pushedCount}`)
            : source.call('LPOP', '{b}queue'))
      })()
      onTestFinished(() => ((isOver = true), pushing))
      const removed: string[] = []
      for (let turn = 0; turn < 40; turn++) {
        const seen = await open('{b}queue', item(10))
        if ((await edit('{b}queue', { kind: 'remove', place: item(10), version: seen.version })) === 'done')
          removed.push(seen.text)
      }
      isOver = true
      await pushing
      const left = ((await source.call('LRANGE', '{b}queue', 0, -1)) as string[]).filter((each) =>
        each.startsWith('job'),
      )
      expect([...left, ...removed].sort()).toEqual(Array.from({ length: 60 }, (_, at) => `job${at}`).sort())
      expect(await remove('{b}queue', item(10))).toBe('done')
    })

    it('without transactions, an edit or a rename that says done has lost no write', async () => {
      const { open, edit, rename } = await as(...READ_WRITE)
      const lengthAt = async (node: TestNode, key: string): Promise<number> => Number(await node.call('STRLEN', key))
      for (let turn = 0; turn < 60; turn++) {
        const [key, to] = [`{b}${turn}`, `{a}${turn}`]
        await source.call('SET', key, 'a')
        const { version } = await open(key, { type: 'string' })
        const editing =
          turn % 2 === 0
            ? edit(key, { kind: 'change', place: { type: 'string' }, version, value: text('b') })
            : rename(key, to)
        // Each turn writes at another step of the edit.
        for (let pause = 0; pause < turn; pause++) await source.call('PING')
        await source.call('APPEND', key, 'x')
        const outcome = await editing
        expect(outcome).toMatch(/^(done|changed|both|raced)$/)
        if (outcome === 'done') expect((await lengthAt(source, key)) + (await lengthAt(target, to))).toBe(2)
      }
    })

    it('a rename into another slot keeps the key if the copy would expire later', async () => {
      const { rename } = await as('~*', '+@all')
      await source.call('SET', '{b}late', 'v', 'EX', 600)
      await target.call('CLIENT', 'PAUSE', 4500, 'WRITE')
      expect([await rename('{b}late', '{a}late'), await source.call('GET', '{b}late')]).toEqual(['both', 'v'])
    })

    it.each([
      ['without scripts and transactions', READ_WRITE],
      ['without RESTORE', ['~*', '+@all', '-@dangerous', ...LOOKING]],
      ['without UNLINK', ['~*', '+@all', '-unlink']],
    ])('a user %s renames every type into another slot', async (_, rules) => {
      const { rename } = await as(...rules)
      const fills = {
        string: ['SET', 'v'.repeat(300_000)],
        hash: ['HSET', 'f', 'v', 'g', 'w'],
        list: ['RPUSH', 'a', 'b', 'a'],
        set: ['SADD', 'a'],
        zset: ['ZADD', '0.1', 'a'],
        stream: ['XADD', '1-1', 'f', 'v'],
      }
      const reads = {
        string: ['GET'],
        hash: ['HMGET', 'f', 'g'],
        list: ['LRANGE', 0, -1],
        set: ['SMEMBERS'],
        zset: ['ZRANGE', 0, -1, 'WITHSCORES'],
        stream: ['XPENDING', 'group'],
      } as const
      for (const [type, [name, ...args]] of Object.entries(fills)) await source.call(name!, `{b}${type}`, ...args)
      await source.call('XGROUP', 'CREATE', '{b}stream', 'group', 0)
      await source.call('XREADGROUP', 'GROUP', 'group', 'worker', 'STREAMS', '{b}stream', '>')
      if (expiresFields(kind)) await source.call('HEXPIRE', '{b}hash', 600, 'FIELDS', 1, 'f')
      for (const [type, [name, ...args]] of Object.entries(reads)) {
        await source.call('EXPIRE', `{b}${type}`, 900)
        const before = await source.call(name, `{b}${type}`, ...args)
        expect([
          type,
          await rename(`{b}${type}`, `{a}${type}`),
          await target.call(name, `{a}${type}`, ...args),
        ]).toEqual([type, 'done', before])
        expect(await target.call('TTL', `{a}${type}`)).toBeGreaterThan(800)
      }
      if (expiresFields(kind))
        expect(await target.call('HTTL', '{a}hash', 'FIELDS', 2, 'f', 'g')).toEqual([
          expect.toSatisfy((seconds: number) => seconds > 500),
          -1,
        ])
      expect([await source.call('DBSIZE'), await target.call('DBSIZE')]).toEqual([0, 6])
    })

    it('a user with a key pattern and without RESTORE renames hashes whose tables are growing', async () => {
      const { rename } = await as('~{b}*', '~{a}*', '+@all', '-restore')
      for (const count of [513, 900, 1025, 1800, 2049]) {
        await Promise.all(
          Array.from({ length: count }, (_, at) => source.call('HSET', `{b}${count}`, at, 'v'.repeat(70))),
        )
        expect([count, await rename(`{b}${count}`, `{a}${count}`), await target.call('HLEN', `{a}${count}`)]).toEqual([
          count,
          'done',
          count,
        ])
      }
    })

    it.runIf(kind === 'redis-8.8')(
      'a rename without RESTORE leaves a stream that knows its producers’ ids',
      async () => {
        const { rename } = await as('~*', '+@all', '-restore')
        await source.call('XADD', '{b}x', 'IDMP', 'producer', 'first', '*', 'f', 'v')
        await expect(rename('{b}x', '{a}x')).rejects.toThrow('IDMP')
        expect([await source.call('XLEN', '{b}x'), await target.call('DBSIZE')]).toEqual([1, 0])
      },
    )

    it.runIf(kind === 'redis-8.8')('renames a vector set and an array into another slot', async () => {
      const { rename } = await as('~*', '+@all')
      for (let at = 1; at < 50; at++) await source.call('VADD', '{b}vectors', 'VALUES', 2, at, 1, `v${at}`)
      await source.call('ARSET', '{b}array', 5, 'v')
      expect([await rename('{b}vectors', '{a}vectors'), await rename('{b}array', '{a}array')]).toEqual(['done', 'done'])
      expect([
        await target.call('VCARD', '{a}vectors'),
        await target.call('ARGET', '{a}array', 5),
        await source.call('DBSIZE'),
      ]).toEqual([49, 'v', 0])
    })

    it('a rename without RESTORE leaves a stream whose pending entries it can’t copy', async () => {
      const { rename } = await as('~*', '+@all', '-restore')
      for (const id of ['1-1', '2-1']) await source.call('XADD', '{b}x', id, 'f', 'v')
      await source.call('XGROUP', 'CREATE', '{b}x', 'group', 0)
      await source.call('XREADGROUP', 'GROUP', 'group', 'worker', 'STREAMS', '{b}x', '>')
      await source.call('XDEL', '{b}x', '1-1')
      await expect(rename('{b}x', '{a}x')).rejects.toThrow('pending entries')
      expect([await source.call('XPENDING', '{b}x', 'group'), await target.call('DBSIZE')]).toEqual([
        [2, '1-1', '2-1', [['worker', '2']]],
        0,
      ])
    })

    it.each([
      ['may not delete', ['~*', '+@all', '-unlink', '-del']],
      ['may not use the new name', ['~{b}*', '+@all']],
      ...(kind === 'redis-6.2'
        ? []
        : [['may only read the old name', ['%R~{b}*', '~{a}*', '+@all']] as [string, string[]]]),
    ])('nothing is copied for a user who %s', async (_, rules) => {
      const { rename } = await as(...rules)
      await source.call('SET', '{b}k', 'v')
      await expect(rename('{b}k', '{a}k')).rejects.toThrow('NOPERM')
      expect([await source.call('GET', '{b}k'), await target.call('DBSIZE')]).toEqual(['v', 0])
    })

    it('a user who has just the two names renames', async () => {
      const { rename } = await as('~{b}k', '~{a}k', '+@all')
      await source.call('SET', '{b}k', 'v')
      expect([await rename('{b}k', '{a}k'), await source.call('DBSIZE'), await target.call('GET', '{a}k')]).toEqual([
        'done',
        0,
        'v',
      ])
    })

    it.each(['PERSIST {b}k', 'EXPIRE {b}k 9000', 'EXPIRE {b}k 100'])(
      'a key that gets %s while it is copied stays',
      async (command) => {
        const { rename } = await as('~*', '+@all')
        await source.call('SET', '{b}k', 'v', 'EX', 600)
        await target.call('CLIENT', 'PAUSE', 60_000, 'WRITE')
        const renaming = rename('{b}k', '{a}k')
        await until('the copy waits', async () => (await target.text('INFO', 'clients')).includes('blocked_clients:1'))
        await source.call(...command.split(' '))
        await target.call('CLIENT', 'UNPAUSE')
        expect([await renaming, await source.call('GET', '{b}k')]).toEqual(['both', 'v'])
      },
    )

    it('no edit is done by half for a user who may not run its second command', async () => {
      const { edit, change, remove } = await as('~*', '+@all', '-lrem', '-srem', '-zrem', '-pexpire')
      await Promise.all([
        source.call('RPUSH', '{b}l', 'a'),
        source.call('SADD', '{b}s', 'a'),
        source.call('ZADD', '{b}z', 1, 'a'),
      ])
      await expect(remove('{b}l', item(0))).rejects.toThrow(/NOPERM.*lrem/)
      await expect(change('{b}s', { type: 'set', name: 'a' }, 'b')).rejects.toThrow(/NOPERM.*srem/)
      await expect(change('{b}z', { type: 'zset', name: 'a' }, 'b')).rejects.toThrow(/NOPERM.*zrem/)
      await expect(
        edit('{b}new', { kind: 'create', member: { type: 'set', value: text('a') }, ttlMs: 1000 }),
      ).rejects.toThrow(/NOPERM.*pexpire/)
      expect([
        await source.call('LRANGE', '{b}l', 0, -1),
        await source.call('SMEMBERS', '{b}s'),
        await source.call('ZRANGE', '{b}z', 0, -1),
        await source.call('DBSIZE'),
      ]).toEqual([['a'], ['a'], ['a'], 3])
      expect([
        await edit('{b}l', { kind: 'expire', ttlMs: 600_000 }),
        Number(await source.call('TTL', '{b}l')) > 0,
      ]).toEqual(['done', true])
    })

    it('deletes and removes where UNLINK and LSET are renamed', async () => {
      const server = await oneServer(kind, '--rename-command', 'UNLINK', 'other1', '--rename-command', 'LSET', 'other2')
      const { edit, remove } = await connectAs([server], ['~*', '+@all'])
      await server.call('RPUSH', 'l', 'a')
      expect([await edit('l', { kind: 'delete' }), await server.call('DBSIZE')]).toEqual(['done', 0])
      await server.call('RPUSH', 'l', 'a', 'b', 'a')
      expect([await remove('l', item(2)), await server.call('LRANGE', 'l', 0, -1)]).toEqual(['done', ['a', 'b']])
    })

    it.each([
      ['scripts', ['~*', '+@all']],
      ['transactions', ['~*', '+@all', '-@scripting']],
      ['neither', READ_WRITE],
    ])('a full server lets a user with %s remove, and loses nothing to a refused change', async (has, rules) => {
      const server = await oneServer(kind)
      const { change, remove } = await connectAs([server], rules)
      await Promise.all([
        server.call('RPUSH', 'l', 'a', 'a', 'a', 'b', 'a', 'c', 'a', 'd'),
        server.call('HSET', 'h', 'f', 'v', 'g', 'w'),
        server.call('SADD', 's', 'a'),
      ])
      await server.call('CONFIG', 'SET', 'maxmemory', 1)
      await expect(change('l', item(3), 'x')).rejects.toThrow('OOM')
      await expect(change('s', { type: 'set', name: 'a' }, 'x')).rejects.toThrow('OOM')
      expect([
        await remove('l', item(7)),
        await remove('l', item(1)),
        await remove('h', { type: 'hash', name: 'f' }),
      ]).toEqual(['done', 'done', 'done'])
      expect([
        await server.call('LRANGE', 'l', 0, -1),
        await server.call('HKEYS', 'h'),
        await server.call('SMEMBERS', 's'),
      ]).toEqual([['a', 'a', 'b', 'a', 'c', 'a'], ['g'], ['a']])
      if (has === 'scripts')
        expect([await remove('l', item(3)), await server.call('LRANGE', 'l', 0, -1)]).toEqual([
          'done',
          ['a', 'a', 'b', 'c', 'a'],
        ])
    })

    it('a large value is not saved where other keys would be evicted for it', async () => {
      const { change, edit } = await as('~*', '+@all')
      await target.call('MSET', '{a}k', 'old', '{a}other', 'kept')
      onTestFinished(async () => void (await target.call('CONFIG', 'SET', 'maxmemory', 0)))
      const usedBytes = Number(/used_memory:(\d+)/.exec(await target.text('INFO', 'memory'))![1])
      await target.call('CONFIG', 'SET', 'maxmemory', usedBytes + 1_000_000)
      await target.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
      await expect(change('{a}k', { type: 'string' }, 'v'.repeat(500_000))).rejects.toThrow('might evict other keys')
      const member = { type: 'list', end: 'head', value: text('v'.repeat(500_000)) }
      for (const kind of ['create', 'add'])
        await expect(edit('{a}new', { kind, member })).rejects.toThrow('might evict other keys')
      expect(await target.call('MGET', '{a}k', '{a}other')).toEqual(['old', 'kept'])
    })

    it('a large string opens on a nearly full node without evicting a key', async () => {
      const { open } = await as('~*', '+@all')
      await open('{a}k', { type: 'string' })
      await target.call('MSET', '{a}k', 'v'.repeat(1_500_000), '{a}other', 'kept')
      onTestFinished(async () => void (await target.call('CONFIG', 'SET', 'maxmemory', 0)))
      const usedBytes = Number(/used_memory:(\d+)/.exec(await target.text('INFO', 'memory'))![1])
      await target.call('CONFIG', 'SET', 'maxmemory', usedBytes + 300_000)
      await target.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
      expect(await open('{a}k', { type: 'string' })).toMatchObject({ sizeBytes: 1_500_000 })
      expect(await target.call('EXISTS', '{a}k', '{a}other')).toBe(2)
    })

    it('a user without MEMORY USAGE renames a large key into a node that evicts but has room', async () => {
      const { rename } = await as('~*', '+@all', '-memory')
      const value = Array.from({ length: 10_000 }, (_, at) => Math.sin(at)).join()
      await source.call('SET', '{b}k', value)
      onTestFinished(async () => void (await target.call('CONFIG', 'SET', 'maxmemory', 0)))
      await target.call('CONFIG', 'SET', 'maxmemory', '200mb')
      await target.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
      expect(await rename('{b}k', '{a}k')).toBe('done')
      expect([await source.call('DBSIZE'), await target.call('GET', '{a}k')]).toEqual([0, value])
    })

    it('a rename to a full node leaves the key as it is, and evicts no other', async () => {
      const { rename } = await as('~*', '+@all')
      await source.call('SET', '{b}k', 'v'.repeat(3_000_000), 'EX', 600)
      onTestFinished(async () => void (await target.call('CONFIG', 'SET', 'maxmemory', 0)))
      await target.call(
        'CONFIG',
        'SET',
        'maxmemory',
        Number(/used_memory:(\d+)/.exec(await target.text('INFO', 'memory'))![1]) + 1_000_000,
      )
      await target.call('CONFIG', 'SET', 'maxmemory-policy', 'allkeys-lru')
      await target.call('SET', '{a}other', 'kept')
      await expect(rename('{b}k', '{a}k')).rejects.toThrow('might evict other keys')
      expect([await source.call('STRLEN', '{b}k'), await target.call('KEYS', '*')]).toEqual([3_000_000, ['{a}other']])
    })
  })
})

it.skipIf(
  isKindMissing('redis-6.2', 'renames between versions') || isKindMissing('redis-7.4', 'renames between versions'),
)('renames from a newer node to an older one, unless a field would lose its expiry', { timeout: 120_000 }, async () => {
  const cluster = await TribCluster.start(['redis-7.4', 'redis-7.4', 'redis-6.2'], { primaries: 3 })
  onTestFinished(() => cluster.stop())
  const [source, target] = ends(cluster)
  const { rename } = await connectAs(cluster.nodes, ['~*', '+@all'])
  for (const key of ['{b}plain', '{b}expiring']) await source.call('HSET', key, 'f', 'v')
  await source.call('HEXPIRE', '{b}expiring', 600, 'FIELDS', 1, 'f')
  expect([await rename('{b}plain', '{a}plain'), await target.call('HGET', '{a}plain', 'f')]).toEqual(['done', 'v'])
  await expect(rename('{b}expiring', '{a}expiring')).rejects.toThrow('element by element')
  expect([await source.call('KEYS', '*'), await target.call('KEYS', '*')]).toEqual([['{b}expiring'], ['{a}plain']])
})
