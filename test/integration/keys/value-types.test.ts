import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES } from '../../tools/support/server-kinds.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { expectJsonEditing } from './json-documents.ts'

/** The path of valkey-json or RedisJSON, of which no package can be installed. */
const JSON_MODULE = process.env.SLOTSCOPE_JSON_MODULE
const STRING = { type: 'string' }

let lab: WorkbenchLab
beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'types', replicas: 0 })
}, 120_000)
afterAll(() => lab?.close())

async function serve(kind, rules: string[] = [], extra: string[] = []) {
  const [node] = (await startNodes(kind, 1, ['--save', '', ...extra])) as [TestNode]
  onTestFinished(() => stopNodes([node]))
  await node.call('acl', 'setuser', 'some', 'on', '>pw', '~*', '+@all', ...rules)
  const { connectionId } = await lab.page.value('connection.open', {
    host: '127.0.0.1',
    port: node.port,
    username: 'some',
    password: 'pw',
  })
  const ask = (call, key?: string, more = {}) => lab.page.value(call, { connectionId, key, ...more })
  return { node, ask, connectionId }
}

async function allRows(ask, key: string, order: object) {
  const rows = []
  let cursor
  do {
    const page = await ask('values.members', key, { ...order, cursor })
    rows.push(...page.rows)
    cursor = page.next
  } while (cursor !== undefined)
  return rows
}

describe.skipIf(isKindMissing('redis-8.8', 'newer types'))('on Redis 8.8', { timeout: 60_000 }, () => {
  it('an array comes in pages, with indexes beyond 2^53', async () => {
    const { node, ask } = await serve('redis-8.8')
    const indexes = [
      ...Array.from({ length: 250 }, (_, at) => String(3 * at)),
      '9007199254740993',
      '18446744073709551614',
    ]
    await node.call('armset', 'a', ...indexes.flatMap((index) => [index, `v${index}`]))
    expect(await ask('values.head', 'a')).toMatchObject({ type: 'array', length: 252 })
    expect((await allRows(ask, 'a', { type: 'array' })).map(({ preview }) => preview)).toEqual(
      indexes.map((index) => `v${index}`),
    )
    expect((await allRows(ask, 'a', { type: 'array', isReversed: true })).map(({ label }) => label)).toEqual(
      indexes.toReversed(),
    )
    expect(await ask('values.open', 'a', { place: { type: 'array', index: indexes[250] } })).toMatchObject({
      text: 'v9007199254740993',
      canBeEdited: false,
    })
    expect(await ask('values.edit', 'a', { edit: { kind: 'duplicate', to: 'b' } })).toBe('done')
    expect(await node.call('arcount', 'b')).toBe(252)
  })

  it.each([[[]], [['-vrange']]])(
    'a vector set has its elements, attributes and neighbours (rules %j)',
    async (rules) => {
      const { node, ask } = await serve('redis-8.8', rules)
      const names = Array.from({ length: 150 }, (_, at) => `e ${at}`)
      for (const [at, name] of names.entries())
        await node.call(
          'vadd',
          'v',
          'values',
          2,
          Math.cos(at / 50),
          Math.sin(at / 50),
          name,
          'noquant',
          'setattr',
          `{"n":${at}}`,
        )
      expect(await ask('values.head', 'v')).toMatchObject({
        length: 150,
        vectors: { dimensionCount: 2, quantization: 'f32' },
      })
      const labels = (await allRows(ask, 'v', { type: 'vectorset' })).map(({ label }) => label)
      const { isSample = false } = await ask('values.members', 'v', { type: 'vectorset' })
      expect([isSample, new Set(labels).size]).toEqual(rules.length > 0 ? [true, 100] : [false, 150])
      expect((await ask('values.members', 'v', { type: 'vectorset', cursor: '>e 7' })).rows[0].preview).toBe('{"n":7}')
      const { components, neighbours } = await ask('values.vector', 'v', { name: 'e 0' })
      expect([components, neighbours[0].name, neighbours.length]).toEqual([['1', '0'], 'e 1', 10])
      expect(await ask('values.vector', 'v', { name: 'absent' })).toBeNull()
    },
  )

  it('the servers count sizes and hot keys without a scan', async () => {
    const { node, ask } = await serve('redis-8.8')
    await node.call('mset', 'a', '', 'b', 'x'.repeat(3000), 'c', 'x'.repeat(2048))
    await node.call('hset', 'h', 'a', 1, 'b', 2, 'c', 3)
    await node.call('eval', "redis.call('select', 10) redis.call('set', 'elsewhere', 1)", 0)
    expect(await ask('sizes.histograms')).toEqual({
      types: [
        {
          type: 'string',
          buckets: [
            { least: 0, keyCount: 1 },
            { least: 2048, keyCount: 2 },
          ],
        },
        { type: 'hash', buckets: [{ least: 2, keyCount: 1 }] },
      ],
      gaps: [],
    })
    expect(await ask('sizes.hotKeys')).toEqual({ state: 'ended', canStart: true, isSampled: false, keys: [], gaps: [] })
    expect([await ask('sizes.trackHotKeys'), await ask('sizes.trackHotKeys')]).toEqual([[], []])
    await Promise.all(Array.from({ length: 500 }, () => node.call('get', 'b')))
    expect(await ask('sizes.hotKeys')).toMatchObject({
      state: 'running',
      keys: [{ name: 'b', netBytes: expect.toSatisfy((bytes) => bytes > 1_500_000) }],
    })
    expect(await node.text('info', 'commandstats')).not.toContain('cmdstat_scan')
    await node.call('hotkeys', 'stop')
    await node.call('hotkeys', 'start', 'metrics', 1, 'net', 'sample', 10)
    expect(await ask('sizes.hotKeys')).toMatchObject({ isSampled: true })
  })
})

for (const kind of ['redis-6.2', 'valkey-9'] as const)
  describe.skipIf(isKindMissing(kind, 'types'))(`on ${KIND_NAMES[kind]}`, { timeout: 60_000 }, () => {
    it('strings show as bitmaps and HyperLogLogs, and looking writes nothing', async () => {
      const { node, ask } = await serve(kind)
      for (const bit of [7, 100, 101, 102, 200_000]) await node.call('setbit', 'bits', bit, 1)
      await node.call('pfadd', 'sparse', 'a', 'b', 'c')
      await node.call('pfadd', 'dense', ...Array.from({ length: 20_000 }, (_, at) => at))
      const stored = await node.call('dump', 'dense')
      expect(await ask('values.open', 'bits', { place: STRING })).toMatchObject({
        formats: ['bits'],
        text: '7, 100-102',
        bits: { setCount: 4, totalCount: 5 },
      })
      expect((await ask('values.open', 'bits', { place: STRING, format: 'bits', part: 1 })).text).toBe('200000')
      const shown = [
        await ask('values.open', 'sparse', { place: STRING }),
        await ask('values.open', 'dense', { place: STRING }),
      ]
      expect(await node.call('dump', 'dense')).toBe(stored)
      expect(shown).toMatchObject([
        { formats: ['hll'], text: '3' },
        { formats: ['hll'], text: String(await node.call('pfcount', 'dense')) },
      ])
      expect([await ask('sizes.histograms'), await ask('sizes.hotKeys')]).toEqual([null, null])
    })

    it('a sorted set has a range by score, and positions where its scores may be some', async () => {
      const { node, ask } = await serve(kind)
      await node.call('zadd', 'z', ...Array.from({ length: 300 }, (_, at) => [at, `m${at}`]).flat())
      const order = { type: 'zset', scores: { min: '(10', max: '250' } }
      const scores = Array.from({ length: 240 }, (_, at) => String(11 + at))
      expect((await allRows(ask, 'z', order)).map(({ preview, position }) => position ?? preview)).toEqual(scores)
      expect((await allRows(ask, 'z', { ...order, isReversed: true })).map(({ preview }) => preview)).toEqual(
        scores.toReversed(),
      )
      await node.call('geoadd', 'g', 13.361389, 38.115556, 'Palermo')
      expect((await allRows(ask, 'g', { type: 'zset' }))[0].position).toEqual({
        longitude: expect.closeTo(13.361389, 5),
        latitude: expect.closeTo(38.115556, 5),
      })
    })

    it('a member is not removed with another score than the one that was seen', async () => {
      const { node, ask } = await serve(kind, [])
      await node.call('zadd', 'z', 999, 'job')
      const remove = (seenScore: string) =>
        ask('values.edit', 'z', {
          edit: { kind: 'remove', place: { type: 'zset', name: 'job' }, version: '', seenScore },
        })
      expect([await remove('1'), await remove('999')]).toEqual(['changed', 'done'])
    })

    it('a trim deletes no more than was counted, while entries arrive', async () => {
      const { node, ask } = await serve(kind, [])
      let addedCount = 0
      const add = () => node.call('xadd', 's', `${++addedCount}-0`, 'f', 1)
      while (addedCount < 100) await add()
      let isOver = false
      const trimming = ask('values.edit', 's', {
        edit: { kind: 'trim', by: 'MAXLEN', threshold: '90', seenLength: 100 },
      }).finally(() => (isOver = true))
      while (!isOver) await add()
      expect([await trimming, await node.call('xlen', 's')]).toEqual(['done', addedCount - 10])
    })

    it.each([[[]], [['-@scripting']], [['-@scripting', '-@transaction']]])(
      'groups are managed without losing a pending entry (rules %j)',
      async (rules) => {
        const { node, ask } = await serve(kind, rules)
        const edit = (wanted) => ask('values.edit', 's', { edit: { group: 'g', ...wanted } })
        const pending = async () =>
          (await node.call('xpending', 's', 'g', '-', '+', 9)).map(([id, consumer]) => `${id} ${consumer}`)
        for (let at = 1; at <= 5; at++) await node.call('xadd', 's', `${at}-0`, 'f', at)
        expect([await edit({ kind: 'createGroup', id: '0' }), await edit({ kind: 'createGroup', id: '$' })]).toEqual([
          'done',
          'exists',
        ])
        await node.call('xreadgroup', 'group', 'g', 'one', 'count', 2, 'streams', 's', '>')
        await node.call('xgroup', 'createconsumer', 's', 'g', 'idle')
        await node.call('xdel', 's', '2-0')
        await expect(edit({ kind: 'claim', id: '2-0', consumer: 'two', seenIdleMs: 0 })).rejects.toThrow(/was deleted/)
        expect([
          await edit({ kind: 'removeConsumer', consumer: 'one' }),
          await edit({ kind: 'removeConsumer', consumer: 'idle' }),
          await edit({ kind: 'claim', id: '1-0', consumer: 'two', seenIdleMs: 3_600_000 }),
          await edit({ kind: 'claim', id: '9-0', consumer: 'two', seenIdleMs: 0 }),
          await edit({ kind: 'claim', id: '1-0', consumer: 'two', seenIdleMs: 0 }),
          await pending(),
        ]).toEqual(['changed', 'done', 'changed', 'gone', 'done', ['1-0 two', '2-0 one']])
        expect(await edit({ kind: 'acknowledge', id: '1-0', seenConsumer: 'one' })).toBe('changed')
        const claim = { kind: 'claim', id: '1-0', consumer: 'three', seenIdleMs: 0, seenConsumer: 'one' }
        expect(await edit(claim)).toBe('changed')
        expect(await edit({ kind: 'destroyGroup', seenPendingCount: 1 })).toBe('changed')
        expect(await edit({ kind: 'moveGroup', id: '1', seenId: '0-0' })).toBe('changed')
        await expect(edit({ kind: 'moveGroup', id: '99', seenId: '2-0' })).rejects.toThrow('skip future ones')
        await edit({ kind: 'moveGroup', id: '4', seenId: '0-0' })
        expect((await ask('values.groups', 's')).groups).toMatchObject([{ lastDeliveredId: '4-0', consumerCount: 2 }])
        await expect(edit({ kind: 'trim', by: 'MINID', threshold: '30' })).rejects.toThrow('all would be deleted')
        await edit({ kind: 'trim', by: 'MINID', threshold: '3' })
        expect(await node.call('xlen', 's')).toBe(3)
        await edit({ kind: 'trim', by: 'MAXLEN', threshold: '1', seenLength: 2 })
        expect(await node.call('xlen', 's')).toBe(2)
        await edit({ kind: 'trim', by: 'MAXLEN', threshold: '1', seenLength: 2 })
        expect([
          await edit({ kind: 'destroyGroup', seenPendingCount: 2 }),
          await edit({ kind: 'moveGroup', id: '0', seenId: '4-0' }),
        ]).toEqual(['done', 'gone'])
        expect(await node.call('xrange', 's', '-', '+')).toEqual([['5-0', ['f', '5']]])
      },
    )

    it('the list sorts by size and expiry, and a second scan brings it up to date in place', async () => {
      const { node, ask } = await serve(kind)
      for (const [name, length, ttlS] of [
        ['k:10', 5000, 100],
        ['k:2', 1, 300],
        ['k:1', 500, 200],
      ])
        await node.call('set', name, 'x'.repeat(length), 'ex', ttlS)
      await node.call('set', 'k:3', 'x'.repeat(100))
      const { searchId } = await ask('keys.search', undefined, {
        filter: { pattern: '' },
        separator: ':',
        speed: 'fast',
      })
      const view = () => lab.page.value('keys.rows', { searchId, first: 0, count: 9, speed: 'fast' })
      const lists = (...names: string[]) =>
        expect.poll(async () => (await view()).rows.map(({ name }) => name), { timeout: 20_000 }).toEqual(names)
      await lists('k:', 'k:1', 'k:2', 'k:3', 'k:10')
      await lab.page.value('keys.sort', { searchId, by: 'expiry' })
      await lists('k:10', 'k:1', 'k:2', 'k:3')
      await lab.page.value('keys.sort', { searchId, by: 'size' })
      await lists('k:10', 'k:1', 'k:3', 'k:2')
      await node.call('del', 'k:1')
      await node.call('mset', 'k:2', 'x'.repeat(9000), 'k:4', '')
      await until('the first scan and its sorting have ended', async () => {
        const { state, ranking } = await view()
        return state === 'ended' && !ranking.isMeasuring
      })
      await lab.page.value('keys.rescan', { searchId })
      await lists('k:2', 'k:10', 'k:3', 'k:4')
      await lab.page.value('keys.sort', { searchId })
      await lists('k:', 'k:2', 'k:3', 'k:4', 'k:10')
      expect(await lab.page.value('keys.names', { searchId, most: 3 })).toBeNull()
      expect(await lab.page.value('keys.unlisted', { searchId, names: ['k:1', 'k:2', 'z'] })).toEqual(['k:1', 'z'])
    })
  })

if (JSON_MODULE !== undefined)
  it.each([[[]], [['-@scripting']]])(
    'a module’s JSON document is edited, and keeps its expiry (rules %j)',
    async (rules) => {
      const { node, connectionId } = await serve('valkey-9', rules, ['--loadmodule', JSON_MODULE])
      await expectJsonEditing(lab.page, connectionId, node)
    },
  )
