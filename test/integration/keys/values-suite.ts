import { Cluster, Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type {
  CollectionType,
  Edit,
  EditOutcome,
  MemberRow,
  OpenedValue,
  Place,
  TypedValue,
} from '../../../src-main/contract/values.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { exactText } from '../../../src-main/shared/quoting/exact-text.ts'
import type { BridgePage } from '../services/bridge-page.ts'
import { until } from '../../tools/support/until.ts'

export interface ValueGround {
  readonly page: BridgePage
  /** Of three primaries. */
  readonly ports: readonly number[]
}

const STRING = { type: 'string' } as const
const USERS = { scripts: ['+@all'], plain: ['+@all', '-@scripting'] }
const text = (typed: string): TypedValue => ({ text: typed, as: 'text' })

/** What holds on every kind of server, for a user who may run scripts and for one who may not. */
export function describeValues(ground: () => ValueGround, hasFieldExpiry: boolean): void {
  let client: Cluster
  let nodes: Redis[]
  beforeAll(async () => {
    nodes = ground().ports.map((port) => new Redis({ port, host: '127.0.0.1' }))
    client = new Cluster([{ host: '127.0.0.1', port: ground().ports[0]! }], { slotsRefreshTimeout: 20_000 })
    for (const node of nodes)
      for (const [name, rules] of Object.entries(USERS))
        await node.call('ACL', 'SETUSER', name, 'on', '>secret', '~*', '&*', ...rules)
  })
  afterAll(() => [client, ...nodes].forEach((each) => each.disconnect()))

  describe.each(Object.keys(USERS))('as the user %s', { timeout: 120_000 }, (username) => {
    let connectionId: string
    const connect = () =>
      ground().page.value('connection.open', {
        host: '127.0.0.1',
        port: ground().ports[0]!,
        username,
        password: 'secret',
      })
    beforeAll(async () => {
      await Promise.all(nodes.map((node) => node.flushall()))
      connectionId = (await connect()).connectionId
    }, 60_000)
    afterAll(() => ground().page.value('connection.close', { connectionId }))

    const head = (key: string) => ground().page.value('values.head', { connectionId, key })
    const edit = (key: string, wanted: Edit): Promise<EditOutcome> =>
      ground().page.value('values.edit', { connectionId, key, edit: wanted })
    const open = async (key: string, place: Place): Promise<OpenedValue> =>
      (await ground().page.value('values.open', { connectionId, key, place }))!
    const change = async (
      key: string,
      place: Place,
      to: string,
      meanwhile: () => unknown = () => undefined,
    ): Promise<EditOutcome> => {
      const { version } = await open(key, place)
      await meanwhile()
      return edit(key, { kind: 'change', place, version, value: text(to) })
    }
    const remove = async (key: string, place: Place): Promise<EditOutcome> =>
      edit(key, { kind: 'remove', place, version: (await open(key, place)).version })
    const ownerOf = async (key: string): Promise<Redis> => nodes[ground().ports.indexOf((await head(key)).node.port)]!

    async function allRows(
      key: string,
      type: CollectionType,
      more: { pattern?: string; isReversed?: boolean } = {},
    ): Promise<MemberRow[]> {
      const rows: MemberRow[] = []
      let cursor: string | undefined
      do {
        const page = await ground().page.value('values.members', {
          connectionId,
          key,
          type,
          cursor,
          speed: 'fast',
          ...more,
        })
        expect(page.rows.length).toBeLessThan(200)
        rows.push(...page.rows)
        cursor = page.next
      } while (cursor !== undefined)
      return rows
    }

    it('creates a key of each type, but never over another', async () => {
      const value = text('值')
      const members = [
        { type: 'string', value },
        { type: 'hash', name: 'f', value },
        { type: 'list', end: 'tail', value },
        { type: 'set', value },
        { type: 'zset', score: '-1.5', value },
        { type: 'stream', id: '*', fields: [{ name: 'f', value }] },
      ] as const
      for (const each of members) {
        const member = each.type === 'stream' ? { ...each, fields: [...each.fields] } : each
        const key = `new:${member.type}`
        expect(await edit(key, { kind: 'add', member })).toBe('gone')
        expect(await edit(key, { kind: 'create', member, ttlMs: 600_000 })).toBe('done')
        expect(await edit(key, { kind: 'create', member: members[0] })).toBe('exists')
        expect(await head(key)).toMatchObject({
          type: member.type,
          length: member.type === 'string' ? 3 : 1,
          slot: keySlot(key),
          ttlMs: expect.toSatisfy((ms: number) => ms > 0),
        })
        expect([
          await edit(key, { kind: 'expire' }),
          await edit(key, { kind: 'expire' }),
          await client.pttl(key),
        ]).toEqual(['done', 'done', -1])
        expect([
          await edit(key, { kind: 'delete' }),
          await edit(key, { kind: 'delete' }),
          await edit(key, { kind: 'expire' }),
          (await head(key)).type,
        ]).toEqual(['done', 'gone', 'gone', 'none'])
      }
    })

    it('changes a string only if it is as it was seen, and keeps its expiry', async () => {
      await client.set('s', 'one', 'EX', 600)
      expect(await change('s', STRING, 'mine', () => client.set('s', 'two', 'KEEPTTL'))).toBe('changed')
      expect(await client.get('s')).toBe('two')
      expect(await change('s', STRING, '')).toBe('done')
      expect([await client.get('s'), (await client.ttl('s')) > 0]).toEqual(['', true])
      expect(await change('s', STRING, 'mine', () => client.del('s'))).toBe('gone')
      expect([await client.exists('s'), await open('s', STRING)]).toEqual([0, null])
    })

    it('reaches keys, fields and values of any bytes', async () => {
      const bytes = Buffer.from(Array.from({ length: 256 }, (_, byte) => byte))
      const key = exactText(bytes.toString('latin1'))
      await (await ownerOf(key)).hset(bytes, bytes, bytes)
      const place = (await allRows(key, 'hash'))[0]!.place!
      const { version, editable } = await open(key, place)
      expect(
        await edit(key, {
          kind: 'change',
          place,
          version,
          value: { ...editable!, text: editable!.text.replace('ABC', 'abc') },
        }),
      ).toBe('done')
      expect((await (await ownerOf(key)).hgetBuffer(bytes, bytes))!.toString('latin1')).toBe(
        bytes.toString('latin1').replace('ABC', 'abc'),
      )
    })

    it('changes a field while others are written, and keeps its expiry', async () => {
      const place = { type: 'hash', name: 'f' } as const
      await client.hset('h', 'f', 'one')
      expect((await open('h', place)).ttlMs).toBe(hasFieldExpiry ? -1 : undefined)
      if (hasFieldExpiry) expect(await edit('h', { kind: 'expire', field: 'f', ttlMs: 600_000 })).toBe('done')
      expect(await change('h', place, 'mine', () => client.hset('h', 'other', 1))).toBe('done')
      if (hasFieldExpiry) expect((await allRows('h', 'hash', { pattern: 'f' }))[0]!.ttlMs).toBeGreaterThan(0)
      expect(await change('h', place, 'late', () => client.hset('h', 'f', 'them'))).toBe('changed')
      expect(await edit('h', { kind: 'add', member: { ...place, value: text('again') } })).toBe('exists')
      expect(await client.hget('h', 'f')).toBe('them')
      expect([await remove('h', place), await client.hkeys('h')]).toEqual(['done', ['other']])
    })

    it('never loses the write of a client that appends all the time', async () => {
      await client.set('busy', '')
      let isOver = false
      let count = 0
      const writing = (async () => {
        for (; !isOver; count++) await client.append('busy', 'x')
      })()
      let doneCount = 0
      for (let turn = 0; turn < 30; turn++) {
        const { version, text: seen } = await open('busy', STRING)
        if ((await edit('busy', { kind: 'change', place: STRING, version, value: text(`${seen}e`) })) === 'done')
          doneCount++
      }
      isOver = true
      await writing
      expect(await client.strlen('busy')).toBe(count + doneCount)
    })

    it('changes lists, sets and sorted sets', async () => {
      await client.rpush('l', 'a', 'b', 'a')
      expect([await remove('l', { type: 'list', index: 2 }), await client.lrange('l', 0, -1)]).toEqual([
        'done',
        ['a', 'b'],
      ])
      expect(await change('l', { type: 'list', index: 1 }, 'B', () => client.lpush('l', 'new'))).toBe('changed')
      expect([await change('l', { type: 'list', index: 2 }, 'B'), await client.lrange('l', 0, -1)]).toEqual([
        'done',
        ['new', 'a', 'B'],
      ])

      await client.sadd('set', 'a')
      await client.expire('set', 600)
      expect([
        await change('set', { type: 'set', name: 'a' }, 'b'),
        await client.smembers('set'),
        (await client.ttl('set')) > 0,
      ]).toEqual(['done', ['b'], true])

      await client.zadd('z', 0.1, 'a', 2, 'b')
      expect([
        await change('z', { type: 'zset', name: 'a' }, 'b'),
        await change('z', { type: 'zset', name: 'a' }, 'c'),
        Number(await client.zscore('z', 'c')),
      ]).toEqual(['exists', 'done', 0.1])
      expect([
        await edit('z', { kind: 'score', name: 'b', seenScore: '1', score: '5' }),
        await edit('z', { kind: 'score', name: 'b', seenScore: '2', score: '-inf' }),
      ]).toEqual(['changed', 'done'])
      await expect(edit('z', { kind: 'score', name: 'b', seenScore: '-inf', score: '1,5' })).rejects.toThrow(
        'A score is a number',
      )
      expect([
        await edit('z', { kind: 'remove', place: { type: 'zset', name: 'a' }, version: '' }),
        await remove('z', { type: 'zset', name: 'c' }),
      ]).toEqual(['gone', 'done'])
      expect(await client.zrange('z', '0', '-1', 'WITHSCORES')).toEqual(['b', '-inf'])
    })

    it.each([120, 700])('pages through %i members, each once', async (count) => {
      const names = Array.from({ length: count }, (_, at) => `m${at}`)
      const key = (type: string): string => `{page}${type}${count}`
      await Promise.all(
        names.flatMap((name, at) => [
          client.hset(key('hash'), name, at),
          client.sadd(key('set'), name),
          client.zadd(key('zset'), at, name),
          client.rpush(key('list'), name),
          client.xadd(key('stream'), `${at + 1}-0`, 'n', name),
        ]),
      )
      for (const type of ['hash', 'set', 'zset'] as const) {
        expect((await allRows(key(type), type)).map(({ label }) => label).sort()).toEqual(names.toSorted())
        expect((await allRows(key(type), type, { pattern: '119' })).map(({ label }) => label)).toEqual(['m119'])
      }
      for (const isReversed of [false, true]) {
        const wanted = isReversed ? names.toReversed() : names
        expect((await allRows(key('zset'), 'zset', { isReversed })).map(({ label }) => label)).toEqual(wanted)
        expect((await allRows(key('list'), 'list', { isReversed })).map(({ preview }) => preview)).toEqual(wanted)
        expect((await allRows(key('stream'), 'stream', { isReversed })).map(({ preview }) => preview)).toEqual(
          wanted.map((name) => `n: ${name}`),
        )
      }
    })

    it('shows a stream’s groups, consumers and pending entries', async () => {
      for (const id of ['1-1', '2-1', '3-1']) await client.xadd('x', id, 'a', '1', 'b', `{"id":"${id}"}`)
      await client.xgroup('CREATE', 'x', '组', '0')
      await client.xreadgroup('GROUP', '组', 'worker', 'COUNT', 2, 'STREAMS', 'x', '>')
      expect((await ground().page.value('values.groups', { connectionId, key: 'x' })).groups).toEqual([
        { name: '组', consumerCount: 1, pendingCount: 2, lastDeliveredId: '2-1', lag: 1 },
      ])
      expect([
        await edit('x', { kind: 'acknowledge', group: '组', id: '1-1' }),
        await edit('x', { kind: 'acknowledge', group: '组', id: '1-1' }),
      ]).toEqual(['done', 'gone'])
      expect(await ground().page.value('values.group', { connectionId, key: 'x', group: '组' })).toMatchObject({
        consumers: [{ name: 'worker', pendingCount: 1 }],
        pending: [{ id: '2-1', consumer: 'worker', deliveryCount: 1 }],
      })
      expect(await open('x', { type: 'stream', id: '2-1', fieldIndex: 1 })).toMatchObject({
        formats: ['json'],
        fieldNames: ['a', 'b'],
        text: '{\n  "id": "2-1"\n}',
      })
      await expect(
        edit('x', { kind: 'add', member: { type: 'stream', id: '1-0', fields: [{ name: 'a', value: text('') }] } }),
      ).rejects.toThrow(/equal or smaller than the target stream top item$/)
      expect([await remove('x', { type: 'stream', id: '3-1', fieldIndex: 0 }), await client.xlen('x')]).toEqual([
        'done',
        2,
      ])
    })

    it('caps long strings and members', async () => {
      const long = `${'键'.repeat(3_000_000)}end`
      await Promise.all([
        client.set('long', long),
        client.hset('wide', 'long', long, 'short', 'x'),
        client.sadd('names', long),
        client.xadd('log', '1-1', 'a', long, 'b', 'x'),
      ])
      expect(
        (await allRows('wide', 'hash')).map(({ sizeBytes, preview }) => [sizeBytes, preview.length]).sort(),
      ).toEqual([
        [1, 1],
        [9_000_003, 67],
      ])
      expect((await allRows('names', 'set')).map(({ place }) => place)).toEqual([undefined])
      expect((await open('log', { type: 'stream', id: '1-1', fieldIndex: 1 })).text).toBe('x')
      for (const [key, place] of [
        ['long', STRING],
        ['wide', { type: 'hash', name: 'long' }],
      ] as const) {
        const first = await open(key, place)
        expect([first.sizeBytes, first.partCount, first.text.length, first.editable]).toEqual([
          9_000_003,
          69,
          43_691,
          undefined,
        ])
        const last = (await ground().page.value('values.open', {
          connectionId,
          key,
          place,
          format: 'text',
          part: 1000,
        }))!
        expect([last.part, /^键+end$/.test(last.text)]).toEqual([68, true])
        await expect(edit(key, { kind: 'change', place, version: first.version, value: text('') })).rejects.toThrow(
          'read whole',
        )
      }
      expect(
        await ground().page.value('values.piece', { connectionId, key: 'long', place: STRING, startByte: 9_000_000 }),
      ).toMatchObject({ base64: btoa('end'), sizeBytes: 9_000_003 })
      expect(await remove('wide', { type: 'hash', name: 'long' })).toBe('done')
    })

    it('renames within a slot and across slots, and overwrites nothing', async () => {
      await Promise.all([
        client.hset('{a}1', 'f', 'v'),
        client.expire('{a}1', 600),
        client.set('{a}taken', 'mine'),
        client.set('{b}taken', 'mine'),
      ])
      for (const to of ['{a}taken', '{b}taken'])
        expect([await edit('{a}1', { kind: 'rename', to }), await client.get(to)]).toEqual(['exists', 'mine'])
      expect([
        await edit('{a}1', { kind: 'rename', to: '{a}2' }),
        await edit('{a}2', { kind: 'rename', to: '{b}3' }),
      ]).toEqual(['done', 'done'])
      expect([
        await client.exists('{a}1', '{a}2'),
        await client.hgetall('{b}3'),
        (await client.ttl('{b}3')) > 0,
      ]).toEqual([0, { f: 'v' }, true])
      expect([
        await edit('{a}1', { kind: 'rename', to: '{a}4' }),
        await edit('{a}1', { kind: 'rename', to: '{b}4' }),
      ]).toEqual(['gone', 'gone'])
    })

    it('keeps a key that changes while it is copied to another slot', async () => {
      await client.set('{a}moving', 'old')
      const target = await ownerOf('{b}moved')
      await target.call('CLIENT', 'PAUSE', '60000', 'WRITE')
      const renaming = edit('{a}moving', { kind: 'rename', to: '{b}moved' })
      await until('the copy waits', async () => /blocked_clients:1/.test(await target.info('clients')))
      await client.set('{a}moving', 'new')
      await target.call('CLIENT', 'UNPAUSE')
      expect([await renaming, await client.get('{a}moving'), await client.get('{b}moved')]).toEqual([
        'both',
        'new',
        'old',
      ])
    })

    it('edits a key that has gone ahead while its slot is moving', async () => {
      const key = `ahead:${username}`
      await client.set(key, 'one')
      const source = await ownerOf(key)
      const target = nodes.find((node) => node !== source)!
      await target.call('CLUSTER', 'SETSLOT', keySlot(key), 'IMPORTING', await source.cluster('MYID'))
      await source.call('CLUSTER', 'SETSLOT', keySlot(key), 'MIGRATING', await target.cluster('MYID'))
      expect(
        await change(key, STRING, 'two', () =>
          source.call('MIGRATE', '127.0.0.1', target.options.port!, key, 0, 20_000),
        ),
      ).toBe('done')
      expect([
        (await open(key, STRING)).text,
        (await head(key)).node.port,
        await edit(key, { kind: 'delete' }),
      ]).toEqual(['two', target.options.port, 'done'])
      for (const node of [source, target]) await node.call('CLUSTER', 'SETSLOT', keySlot(key), 'STABLE')
    })

    it('writes nothing if the user may not run all of an edit', async () => {
      await client.rpush('guarded', 'a')
      const owner = await ownerOf('guarded')
      await owner.call('ACL', 'SETUSER', username, '-lrem')
      await expect(remove('guarded', { type: 'list', index: 0 })).rejects.toThrow('NOPERM')
      expect(await client.lrange('guarded', 0, -1)).toEqual(['a'])
    })

    it('reads, but refuses edits, on a read-only connection', async () => {
      await client.hset('looked', 'f', 'v')
      await ground().page.value('connection.update', { connectionId, readOnly: true })
      expect((await allRows('looked', 'hash'))[0]!.preview).toBe('v')
      await expect(edit('looked', { kind: 'delete' })).rejects.toThrow('READ_ONLY')
      await ground().page.value('connection.update', { connectionId, readOnly: false })
    })

    it('says that the outcome is unknown if the connection is lost', async () => {
      const owner = await ownerOf('lost')
      await owner.call('CLIENT', 'PAUSE', '60000', 'WRITE')
      const deleting = edit('lost', { kind: 'delete' })
      await until('the command waits', async () => /blocked_clients:1/.test(await owner.info('clients')))
      await owner.call('CLIENT', 'KILL', 'USER', username)
      await owner.call('CLIENT', 'UNPAUSE')
      expect(await deleting).toBe('unknown')
    })
  })
}
