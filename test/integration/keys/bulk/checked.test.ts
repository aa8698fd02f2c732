import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { inEnglish } from '../../../tools/support/in-english.ts'
import { startNode, startNodes } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { BulkLab, fill, type Standalone, verdictOf } from './bulk-lab.ts'
import { contentsOf, writeLargeKeys, writeSmallKeys } from './hostile-keys.ts'

const KINDS = ['redis-6.2', 'redis-8.8', 'valkey-9'] as const
const range = (count: number): number[] => Array.from({ length: count }, (_, index) => index)
const linesOf = (items: readonly object[]): Buffer =>
  Buffer.from(items.map((item) => `${JSON.stringify(item)}\n`).join(''))
const figureOf = async (client: Redis, name: string): Promise<number> =>
  Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(await client.info())![1])
const containing = (text: string): unknown => expect.stringContaining(text)

describe.skipIf(KINDS.some((kind) => isKindMissing(kind, 'the checks of bulk work')))(
  'a copy, export or import',
  () => {
    let lab: BulkLab
    let [old, redis, valkey] = [] as unknown as [Standalone, Standalone, Standalone]

    beforeAll(async () => {
      lab = await BulkLab.open()
      ;[old, redis, valkey] = await Promise.all([
        lab.standalone(KINDS[0]),
        lab.standalone(KINDS[1]),
        lab.standalone(KINDS[2]),
      ])
    })
    beforeEach(
      async () =>
        void (await Promise.all(
          [old, redis, valkey].flatMap(({ client }) => [client.flushall(), client.config('SET', 'maxmemory', '0')]),
        )),
    )
    afterAll(() => lab.close())

    describe('to a target that evicts', () => {
      const LARGE = linesOf(range(600).map((index) => ({ key: `new:${index}`, value: 'x'.repeat(3000) })))

      async function nearlyFull(policy: string, freeBytes = 1_000_000): Promise<void> {
        await Promise.all(range(1500).map((index) => redis.client.set(`live:${index}`, 'x'.repeat(3000), 'EX', 5000)))
        await redis.client.config(
          'SET',
          'maxmemory-policy',
          policy,
          'maxmemory',
          String((await figureOf(redis.client, 'used_memory')) + freeBytes),
        )
      }

      it('tells the free memory before, and the evicted keys afterwards', async () => {
        await nearlyFull('volatile-lru')
        const before = await figureOf(redis.client, 'evicted_keys')
        const job = await lab.import(redis.id, LARGE)
        expect([job.state, job.total.done]).toEqual(['incomplete', 600])
        const evictedCount = (await figureOf(redis.client, 'evicted_keys')) - before
        const toldCount = Number(
          /evicted during the job.*: ([\d,]+)\.$/.exec(inEnglish(job.remarks[0]!.text))![1]!.replace(',', ''),
        )
        // Our own questions may evict a few more.
        expect([toldCount <= evictedCount, toldCount > evictedCount / 2]).toEqual([true, true])
        expect(await lab.page.value('bulk.memory', { connectionId: redis.id })).toMatchObject([
          { memory: { policy: 'volatile-lru', freeBytes: expect.toSatisfy((bytes: number) => bytes < 1_000_000) } },
        ])
        expect(await lab.page.value('bulk.memory', { connectionId: valkey.id })).toEqual([
          { node: expect.anything(), memory: { policy: 'noeviction' } },
        ])
      })

      it('names the copies that were evicted again', async () => {
        await lab.import(old.id, LARGE)
        await nearlyFull('allkeys-random')
        const job = await lab.copy(old.id, redis.id)
        await redis.client.config('SET', 'maxmemory', '0')
        expect([job.state, job.total.done + job.total.failed]).toEqual(['incomplete', 600])
        const lost = (await lab.savedReport(job)).filter(({ what }) => what === 'failed').map(({ key }) => key!)
        expect([lost.length, await redis.client.exists(lost)]).toEqual([job.total.failed, 0])
      })

      it('notices it without INFO, too', async () => {
        const id = await lab.connectAs(redis, '~* +@all -@dangerous')
        expect(verdictOf(await lab.import(id, linesOf([{ key: 'a', value: '1' }]), true))).toEqual([
          'complete',
          containing('INFO did not tell'),
        ])
        await nearlyFull('volatile-lru')
        expect(verdictOf(await lab.import(id, LARGE, true))).toEqual([
          'incomplete',
          containing('INFO did not tell'),
          containing('missing in the target’s count'),
        ])
      })

      it('never publishes a stream that lost entries while it was built', async () => {
        const maxBytes = (await figureOf(redis.client, 'used_memory')) + 500_000
        const entries = range(20).map((index) => [`${index + 1}-0`, ['f', 'x'.repeat(1000)]])
        const states: string[] = []
        const reasons: string[] = []
        // A short stream is soon evicted in its turn, so one look at the end would often miss it.
        for (const round of range(8)) {
          await redis.client.config('SET', 'maxmemory-policy', 'allkeys-random', 'maxmemory', String(maxBytes))
          const job = await lab.import(
            redis.id,
            linesOf(range(80).map((index) => ({ key: `s:${round}:${index}`, type: 'stream', value: { entries } }))),
          )
          await redis.client.config('SET', 'maxmemory', '0')
          const lengths = await Promise.all((await redis.client.keys('*')).map((key) => redis.client.xlen(key)))
          expect([lengths.filter((length) => length !== 20), job.total.gone]).toEqual([[], 0])
          states.push(job.state)
          reasons.push(...(await lab.reasons(job)))
        }
        expect([states, reasons.join()]).toEqual([
          Array(8).fill('incomplete'),
          containing('a part of its value was lost'),
        ])
      })
    })

    it('reads back the existence, type, length and expiry of each key', async () => {
      await lab.upload(linesOf(range(2500).map((index) => ({ key: `k${index}`, value: 'v' }))))
      const jobId = await lab.start(redis.id, { kind: 'import', fileName: 'keys', replaces: false }, 'normal')
      // The script runs right after the first batch, since it waits for nothing but that.
      const meddle =
        "if redis.call('EXISTS', 'k3') == 0 then return 0 end redis.call('DEL', 'k0', 'k1') redis.call('SADD', 'k1', 'm') redis.call('APPEND', 'k2', '!') return redis.call('EXPIRE', 'k3', 900)"
      while ((await redis.client.eval(meddle, 0)) === 0);
      const job = await lab.ended(jobId)
      expect([job.state, job.total.done]).toEqual(['incomplete', 2496])
      expect(await lab.reasons(job)).toEqual([
        containing('k0: it was written, but was gone'),
        containing('k1: it had another type'),
        containing('k2: its length was 2 instead of 1'),
        containing('k3: it had another expiry'),
      ])
    })

    describe('of hashes whose fields expire', () => {
      async function fillExpiring({ client }: Standalone): Promise<void> {
        const script =
          "for h = 1, 100 do for f = 1, 40 do redis.call('HSET', 'h' .. h, f, 'v') redis.call('HPEXPIRE', 'h' .. h, (f == 1 and h % 2 == 0) and 900000 or math.random(1500), 'FIELDS', 1, f) end end"
        await client.eval(script, 0)
      }
      const fieldTtls = async ({ client }: Standalone): Promise<number[]> =>
        (
          await Promise.all(
            range(100).map((index) =>
              client.call('HPTTL', `h${index + 1}`, 'FIELDS', 40, ...range(40).map((field) => field + 1)),
            ),
          )
        ).flat() as number[]

      it('brings back no field that expired while it was read', async () => {
        await fillExpiring(redis)
        const exported = await lab.export(redis.id, 'jsonl', 'normal')
        const jobs = [exported.job, await lab.import(valkey.id, exported.file)]
        expect(await fieldTtls(valkey)).not.toContain(-1)
        await Promise.all([redis.client.flushall(), valkey.client.flushall()])
        await fillExpiring(valkey)
        jobs.push(await lab.copy(valkey.id, redis.id, {}, 'normal'))
        const ttls = await fieldTtls(redis)
        expect([
          ttls.includes(-1),
          ttls.filter((ttlMs) => ttlMs > 100_000).length,
          jobs.map(({ state }) => state),
        ]).toEqual([false, 50, ['complete', 'complete', 'complete']])
      })

      it('says why an older server can’t take them', async () => {
        await redis.client.hset('h', 'f', 'v')
        await redis.client.call('HEXPIRE', 'h', 5000, 'FIELDS', 1, 'f')
        expect([await lab.reasons(await lab.copy(redis.id, old.id)), await old.client.dbsize()]).toEqual([
          [containing('h: some of its fields expire, which the target can’t do')],
          0,
        ])
      })
    })

    it('says why another kind of server can’t take a vector set', async () => {
      await redis.client.call('VADD', 'vectors', 'VALUES', 2, 1, 0, 'e')
      expect(await lab.reasons(await lab.copy(redis.id, valkey.id))).toEqual([
        containing('vectors: a value of this type can only go as a dump'),
      ])
    })

    describe('of streams', () => {
      const infoOf = async ({ client }: Standalone): Promise<Record<string, unknown>> =>
        Object.fromEntries(
          ((await client.xinfo('STREAM', 's')) as unknown[]).flatMap((name, index, all) =>
            index % 2 === 0 ? [[name, all[index + 1]]] : [],
          ),
        )
      const pendingOf = ({ client }: Standalone): Promise<unknown> => client.xpending('s', 'g', '-', '+', 10)

      async function fillRead(): Promise<void> {
        for (const id of ['1-0', '2-0', '3-0']) await redis.client.xadd('s', id, 'f', 'v')
        await redis.client.xgroup('CREATE', 's', 'g', '0')
        await redis.client.xreadgroup('GROUP', 'g', 'c', 'STREAMS', 's', '>')
      }

      it('fails where trimming has passed what was read', async () => {
        const add = (count: number): Promise<unknown> =>
          redis.client.eval(
            "for i = 1, ARGV[1] do redis.call('XADD', 's', 'MAXLEN', 3000, '*', 'f', string.rep('x', 300)) end",
            0,
            count,
          )
        await add(3000)
        let isOver = false
        const copying = lab.copy(redis.id, valkey.id, {}, 'normal').finally(() => (isOver = true))
        while (!isOver) await Promise.all([add(2000), sleep(5)])
        const job = await copying
        expect([job.state, await lab.reasons(job), await valkey.client.dbsize()]).toEqual([
          'incomplete',
          [expect.stringMatching(/^s: (\d+ of its entries were trimmed|it changed)/)],
          0,
        ])
      })

      it('keeps released entries, the highest delivery count and the IDMP settings', async () => {
        await fillRead()
        await redis.client.call('XNACK', 's', 'g', 'FATAL', 'IDS', 1, '1-0')
        await redis.client.call('XNACK', 's', 'g', 'FAIL', 'IDS', 1, '2-0')
        await redis.client.call('XCFGSET', 's', 'IDMP-DURATION', 5000, 'IDMP-MAXSIZE', 500)
        const { file } = await lab.export(redis.id)
        const job = await lab.import(redis.id, file, true)
        expect(await lab.reasons(job)).toEqual([])
        expect(verdictOf(job)).toEqual(['complete', 'Consumers of streams whose idle time begins anew: 1.'])
        expect(await pendingOf(redis)).toEqual([
          ['1-0', '', -1, expect.closeTo(2 ** 63, -5)],
          ['2-0', '', -1, 1],
          ['3-0', 'c', expect.any(Number), 1],
        ])
        expect([await infoOf(redis), await redis.client.xinfo('CONSUMERS', 's', 'g')]).toMatchObject([
          { 'idmp-duration': 5000, 'idmp-maxsize': 500 },
          { length: 1 },
        ])
        expect(verdictOf(await lab.import(valkey.id, file))).toEqual([
          'incomplete',
          containing('idle time'),
          containing('no XCFGSET: 1.'),
          containing('no XNACK: 2.'),
        ])
      })

      it('counts the IDMP ids and pending entries that no command can carry over', async () => {
        await fillRead()
        await redis.client.call('XADD', 's', 'IDMP', 'producer', 'id', '*', 'f', 'v')
        await redis.client.xdel('s', '2-0')
        expect(verdictOf((await lab.export(redis.id)).job)).toEqual([
          'incomplete',
          expect.stringMatching(/^IDMP ids .*: 1\.$/),
          containing('idle time'),
        ])
        expect(verdictOf(await lab.copy(redis.id, valkey.id))).toEqual(
          expect.arrayContaining([
            'incomplete',
            expect.stringMatching(/^IDMP ids .*: 1\.$/),
            containing('messages are deleted: 1.'),
          ]),
        )
      })

      it('writes them to Redis 6.2', async () => {
        await fillRead()
        const job = await lab.copy(redis.id, old.id)
        expect(await lab.reasons(job)).toEqual([])
        expect(verdictOf(job)).toEqual([
          'complete',
          containing('element by element'),
          containing('idle time'),
          containing('without their counters'),
        ])
        expect([await infoOf(old), await pendingOf(old)]).toMatchObject([{ length: 3, groups: 1 }, { length: 3 }])
      })
    })

    describe('by a user with few rights', () => {
      it('imports every type under a key pattern', async () => {
        const keys = ['app:hash', 'app:{tag}', 'app:{}', 'app:{open']
        const big = [1, 2].map((part) => ({ key: 'app:big', type: 'list', part, more: part === 1, value: ['a'] }))
        const file = linesOf([...big, ...[...keys, 'other'].map((key) => ({ key, type: 'hash', value: [['f', 'v']] }))])
        const job = await lab.import(await lab.connectAs(old, '~app:* +@all'), file)
        expect([(await old.client.keys('*')).sort(), await lab.reasons(job)]).toEqual([
          [...keys, 'app:big'].sort(),
          [containing('other: this user may write neither slotscope:draft:*')],
        ])
      })

      it('exports large values without WATCH, and notices one that changes', async () => {
        await writeLargeKeys(redis.client)
        const id = await lab.connectAs(redis, '~* +@read +@connection +cluster|nodes +info')
        const { job, file } = await lab.export(id)
        expect([await lab.reasons(job), verdictOf(await lab.import(valkey.id, file))]).toEqual([[], ['complete']])
        expect(await contentsOf([valkey.client])).toEqual(await contentsOf([redis.client]))
        await redis.client.del('big:list', 'big:set', 'big:hash', 'big:zset', 'big:stream')
        await redis.client.setrange('big:string', 5_000_000, 'end')
        let isOver = false
        const exporting = lab.export(id, 'jsonl', 'normal').finally(() => (isOver = true))
        for (let count = 0; !isOver; count++) await redis.client.setrange('big:string', 0, String(count))
        expect(await lab.reasons((await exporting).job)).toEqual(['big:string: it changed while it was read'])
      })

      it('needs no connection for each key without MEMORY', async () => {
        await Promise.all([writeSmallKeys(redis.client), writeLargeKeys(redis.client)])
        const id = await lab.connectAs(redis, '~* +@all -memory')
        const before = await figureOf(redis.client, 'total_connections_received')
        const { job, file } = await lab.export(id)
        expect((await figureOf(redis.client, 'total_connections_received')) - before).toBeLessThan(6)
        expect([job.state, (await lab.import(valkey.id, file)).state]).toEqual(['complete', 'complete'])
        expect(await contentsOf([valkey.client])).toEqual(await contentsOf([redis.client]))
      })
    })

    it('is incomplete if a name happens to begin with the new prefix', async () => {
      await redis.client.mset('backend:1', 'mine', 'end:1', 'other', 'user:1', 'v')
      const job = await lab.copy(redis.id, redis.id, { newPrefix: 'back' })
      expect([job.state, job.remarks]).toMatchObject([
        'incomplete',
        [{ text: containing('don’t fit the prefixes: 1.'), keys: ['backend:1'] }],
      ])
      expect(await redis.client.mget('backend:1', 'backuser:1')).toEqual(['mine', 'v'])
    })

    it('knows its own copies when the scan meets them, also if it may replace keys', async () => {
      await redis.client.mset(...Array.from({ length: 3000 }, (_, at) => [`k${at}`, 'v']).flat())
      const job = await lab.copy(redis.id, redis.id, { newPrefix: 'bak:', replaces: true })
      expect([job.state, job.remarks, await redis.client.dbsize()]).toEqual(['complete', [], 6000])
    })

    it('is incomplete if its source starts again empty, but not if it only closes the connection', async () => {
      let server = (await startNodes('redis-8.8', 1, ['--save', '']))[0]!
      try {
        await fill(lab.client(server.port), 'k:', 5000)
        const id = await lab.connect(server.port)
        const copyWhile = async (meanwhile: () => Promise<unknown>): Promise<string[]> => {
          await valkey.client.call('CLIENT', 'PAUSE', 100_000, 'WRITE')
          const copying = lab.copy(id, valkey.id, { replaces: true })
          await until('a write waits', async () => (await figureOf(valkey.client, 'blocked_clients')) > 0)
          await meanwhile()
          await valkey.client.call('CLIENT', 'UNPAUSE')
          return verdictOf(await copying)
        }
        expect((await copyWhile(() => server.call('CLIENT', 'KILL', 'TYPE', 'normal')))[0]).toBe('complete')
        expect(
          await copyWhile(async () => {
            await server.crash()
            server = await startNode('redis-8.8', server.port, ['--save', ''], server.folder)
          }),
        ).toEqual(expect.arrayContaining(['incomplete', containing('it has restarted')]))
      } finally {
        await server.stop()
      }
    })

    describe('of a file', () => {
      it.each(['jsonl', 'csv'])('reads the first version of the format: %s', async (format) => {
        const { client, id } = redis
        expect(
          await lab.import(id, readFileSync(join(import.meta.dirname, `exports/format-1.${format}`))),
        ).toMatchObject({ state: 'complete', total: { done: 9 } })
        expect([
          await client.mget('=1+1', 'blank ', Buffer.from([0xff, 0])),
          await client.lrange('list', 0, -1),
          await client.smembers('set'),
          await client.zscore('zset', 'low'),
          await client.call('VCARD', 'vectors'),
        ]).toEqual([['007', '"quoted"\n', 'a;b'], ['a', 'a'], ['m'], '-inf', 1])
        expect([
          (await client.ttl('blank ')) > 1e9,
          await client.call('HEXPIRETIME', 'hash', 'FIELDS', 2, 'stays', 'goes'),
        ]).toEqual([true, [-1, expect.closeTo(3_598_551_635, -2)]])
        expect(await client.xpending('stream', 'g', '-', '+', 10)).toEqual([
          ['1-0', '', -1, expect.closeTo(2 ** 63, -5)],
          ['2-0', 'c', expect.any(Number), 1],
        ])
      })

      it('says which keys have expired, and counts expiries from now on request', async () => {
        const madeAtMs = Date.now() - 3_600_000
        const file = linesOf([
          { format: 'slotscope-keys', version: 1, madeAt: new Date(madeAtMs) },
          { key: 'a', expiresAtMs: madeAtMs + 900_000, value: 'v' },
          {
            key: 'h',
            type: 'hash',
            value: [
              ['stays', 'v'],
              ['goes', 'v', madeAtMs + 900_000],
            ],
          },
          { end: true, keyCount: 2, isComplete: true },
        ])
        expect((await lab.previewOf(redis.id, file)).file).toMatchObject({
          madeAtMs,
          expiringCount: 2,
          expiredCount: 1,
        })
        expect(verdictOf(await lab.import(redis.id, file))).toEqual([
          'complete',
          containing('Keys that had expired, and were not written: 1.'),
          containing('Fields of hashes that had expired'),
        ])
        await lab.upload(file)
        expect(
          verdictOf(
            await lab.run(redis.id, { kind: 'import', fileName: 'keys', replaces: true, restartsExpiries: true }),
          ),
        ).toEqual(['complete', containing('from the time of the import')])
        expect([
          await redis.client.ttl('a'),
          await redis.client.call('HTTL', 'h', 'FIELDS', 2, 'stays', 'goes'),
        ]).toEqual([expect.closeTo(900, -2), [-1, expect.closeTo(900, -2)]])
      })

      it('shows its columns and oddities before it writes, and in the report', async () => {
        const file = Buffer.from(
          'key,value,owner,ttl\nkey,value,owner,ttl\nuser:1 ,a,me,\nq,"""hello""",me,900\nd,1,me,\nd,2,me,\n',
        )
        const oddities = [
          containing('repeat the header, and are skipped: 1.'),
          containing('with a blank'),
          containing('in quotes'),
          containing('repeat an earlier key'),
        ]
        const preview = (await lab.previewOf(redis.id, file)).file!
        expect([preview.columns, preview.remarks?.map(({ text }) => text)]).toEqual([
          { used: ['key', 'value', 'ttl'], ignored: ['owner'] },
          oddities,
        ])
        const job = await lab.import(redis.id, file, true)
        expect(verdictOf(job)).toEqual([
          'incomplete',
          'These columns were ignored: owner',
          ...oddities,
          containing('from the time of the import: 1.'),
        ])
        expect([job.total.done, job.total.skipped, await redis.client.mget('user:1 ', 'q', 'd')]).toEqual([
          3,
          2,
          ['a', '"hello"', '2'],
        ])
      })

      it('is refused by the service if a column that matters would be ignored', async () => {
        await lab.upload(Buffer.from('key,value,ttl_ms\nsession:1,a,60000\n'))
        expect(
          await lab.page.call('bulk.start', {
            connectionId: redis.id,
            order: { kind: 'import', fileName: 'keys', replaces: false },
            speed: 'fast',
          }),
        ).toMatchObject({ code: 'REFUSED', message: containing('"ttl_ms" looks like an expiry') })
        expect(await redis.client.dbsize()).toBe(0)
      })

      it('writes nothing if its encoding turns out wrong near the end', async () => {
        const file = Buffer.from(
          `key,value\n${range(10_000)
            .map((index) => `k${index},value\n`)
            .join('')}last,\xfc\n`,
          'latin1',
        )
        expect([verdictOf(await lab.import(redis.id, file)), await redis.client.dbsize()]).toEqual([
          ['incomplete', containing('neither in UTF-8')],
          0,
        ])
      })
    })

    describe('in a cluster', () => {
      it('builds values in the slot of their key, and reports a key on a node that doesn’t serve it', async () => {
        const { addresses } = await lab.sandbox('redis-server', { replicas: 0, nodeTimeoutMs: 60_000 })
        const nodes = addresses.map(({ port }) => lab.client(port))
        await Promise.all(nodes.map((node) => node.call('ACL', 'SETUSER', 'app', 'on', '>secret', '~app:*', '+@all')))
        const id = await lab.connect(addresses[0]!.port, { username: 'app', password: 'secret' })
        expect(
          await lab.import(
            id,
            linesOf(
              ['app:1', 'app:{tag}', 'app:{}', 'app:{open', 'app:}'].map((key) => ({ key, type: 'set', value: ['m'] })),
            ),
          ),
        ).toMatchObject({ state: 'complete', total: { done: 5 } })

        // `{a}` is a slot of the third primary.
        await nodes[0]!.call('CLUSTER', 'SETSLOT', 15_495, 'IMPORTING', await nodes[2]!.cluster('MYID'))
        await nodes[0]!.pipeline().asking().set('app:{a}', 'stray').call('CLUSTER', 'SETSLOT', 15_495, 'STABLE').exec()
        const { job } = await lab.export(id)
        expect([job.state, await lab.reasons(job)]).toEqual([
          'incomplete',
          [containing('app:{a}: it is on a node that does not serve its slot')],
        ])
        const filtered = await lab.run(id, { kind: 'delete', filter: { pattern: '', expiry: 'never' } })
        expect([filtered.state, await nodes[0]!.keys('*')]).toEqual(['incomplete', ['app:{a}']])
      })
    })
  },
)
