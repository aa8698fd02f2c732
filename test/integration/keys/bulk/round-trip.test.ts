import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type { Redis } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { JobReport } from '../../../../src-main/contract/bulk.ts'
import { exactText } from '../../../../src-main/shared/quoting/exact-text.ts'
import { clusterClient } from '../../../tools/support/cluster-client.ts'
import { run, isMissing } from '../../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { BulkLab } from './bulk-lab.ts'
import { contentsOf, SPREADSHEET_BAIT, writeLargeKeys, writeSmallKeys } from './hostile-keys.ts'
import { IS_FULL } from '../../../tools/support/tier.ts'

const ALL = { pattern: '' }
const KINDS = ['redis-server', 'valkey-9'] as const

describe.skipIf(KINDS.some((kind) => isKindMissing(kind, 'export, import and copy')))(
  'keys of every type with hostile names',
  () => {
    let lab: BulkLab
    let servers: TestNode[]
    let cluster: { id: string; nodes: Redis[] }
    let redis: { id: string; client: Redis }
    let valkey: typeof redis
    let original: Map<string, unknown>
    let fileCount = 0

    beforeAll(async () => {
      lab = await BulkLab.open()
      const { addresses } = await lab.sandbox('slotscope', { replicas: 0, nodeTimeoutMs: 60_000 })
      cluster = {
        id: await lab.connect(addresses[0]!.port, { readOnly: true }),
        nodes: addresses.map(({ port }) => lab.client(port)),
      }
      servers = (await Promise.all(KINDS.map((kind) => startNodes(kind, 1, [])))).flat()
      ;[redis, valkey] = (await Promise.all(
        servers.map(async ({ port }) => ({ id: await lab.connect(port), client: lab.client(port) })),
      )) as [typeof redis, typeof redis]
      const client = clusterClient(addresses, { slotsRefreshTimeout: 20_000 })
      const keyCount = (await writeSmallKeys(client)) + (await writeLargeKeys(client))
      client.disconnect()
      original = await contentsOf(cluster.nodes)
      expect(original.size).toBe(keyCount)
    })
    beforeEach(async () => void (await Promise.all([redis.client.flushall(), valkey.client.flushall()])))
    afterAll(async () => {
      await lab.close()
      await stopNodes(servers)
    })

    async function exported(
      connectionId: string,
      format: 'jsonl' | 'csv',
      pattern = '',
    ): Promise<{ job: JobReport; file: Buffer }> {
      const job = await lab.run(connectionId, {
        kind: 'export',
        filter: { pattern },
        format,
        path: join(lab.home, `keys-${++fileCount}`),
      })
      return { job, file: readFileSync(job.saved!.path) }
    }
    const copy = (from: string, targetId: string, replaces = false): Promise<JobReport> =>
      lab.run(from, { kind: 'copy', filter: ALL, targetId, oldPrefix: '', newPrefix: '', replaces })
    /** With the reasons, so that a failure says what went wrong. */
    const expectAllDone = async ({ jobId, state, total }: JobReport): Promise<void> =>
      expect([await lab.page.value('bulk.problems', { jobId }), state, total.done]).toEqual([
        [],
        'complete',
        original.size,
      ])

    it('come back exactly from JSON Lines, from one kind of server to the next', async () => {
      let from = cluster.id
      for (const { id, client } of [valkey, redis]) {
        const { job, file } = await exported(from, 'jsonl')
        await expectAllDone(job)
        await expectAllDone(await lab.import(id, file))
        expect(await contentsOf([client])).toEqual(original)
        from = id
      }
    })

    it('are copied between servers that refuse each other’s dumps, and back into the cluster', async () => {
      await expectAllDone(await copy(cluster.id, valkey.id))
      const byElements = await copy(valkey.id, redis.id)
      await expectAllDone(byElements)
      expect(byElements.remarks).toMatchObject([
        { text: expect.stringContaining('element by element') },
        { text: expect.stringContaining('idle time'), keys: ['t:stream'] },
      ])
      expect(await contentsOf([redis.client])).toEqual(original)

      expect(
        await lab.page.call('bulk.start', {
          connectionId: redis.id,
          order: { kind: 'copy', filter: ALL, targetId: cluster.id, oldPrefix: '', newPrefix: '', replaces: true },
          speed: 'fast',
        }),
      ).toMatchObject({ code: 'READ_ONLY' })
      await lab.page.value('connection.update', { connectionId: cluster.id, readOnly: false })
      await Promise.all(cluster.nodes.map((node) => node.flushall()))
      await expectAllDone(await lab.import(cluster.id, (await exported(redis.id, 'jsonl')).file))
      expect(await contentsOf(cluster.nodes)).toEqual(original)
    })

    it('never replace a key unless asked to', async () => {
      const taken = ['t:hash', 't:stream', 'big:list', 'big:string', '=1+1']
      await redis.client.mset(taken.flatMap((key) => [key, 'mine']))
      expect(await copy(cluster.id, redis.id)).toMatchObject({
        state: 'complete',
        total: { done: original.size - taken.length, skipped: taken.length },
      })
      const { file } = await exported(cluster.id, 'jsonl')
      expect((await lab.import(redis.id, file)).total).toMatchObject({ done: 0, skipped: original.size })
      expect([await redis.client.mget(taken), await redis.client.dbsize()]).toEqual([
        taken.map(() => 'mine'),
        original.size,
      ])
      await expectAllDone(await lab.import(redis.id, file, true))
      expect(await contentsOf([redis.client])).toEqual(original)
    })

    it('come back from CSV, and what is too large for a cell is reported both ways', async () => {
      const { job, file } = await exported(cluster.id, 'csv')
      expect(job).toMatchObject({ state: 'incomplete', total: { done: original.size - 6, failed: 6 } })
      const imported = await lab.import(redis.id, file)
      expect([imported.state, imported.total, imported.remarks.filter(({ isGap }) => isGap)]).toMatchObject([
        'incomplete',
        job.total,
        [{ text: expect.stringContaining('was incomplete') }],
      ])
      expect(await contentsOf([redis.client])).toEqual(
        new Map([...original].filter(([key]) => !key.startsWith('big:'))),
      )
    })

    it('a file that is cut off leaves no half of a key, and no file is written over', async () => {
      const { job, file } = await exported(cluster.id, 'jsonl', 'big:list')
      await redis.client.set('big:list', 'mine')
      expect(await lab.import(redis.id, file.subarray(0, file.length >> 1), true)).toMatchObject({
        state: 'incomplete',
        total: { done: 0 },
        remarks: [{ text: expect.stringContaining('cut off') }],
      })
      expect([await redis.client.keys('*'), await redis.client.get('big:list')]).toEqual([['big:list'], 'mine'])
      expect(
        await lab.page.call('bulk.start', {
          connectionId: cluster.id,
          order: { kind: 'export', filter: ALL, format: 'csv', path: job.saved!.path },
          speed: 'fast',
        }),
      ).toMatchObject({ message: expect.stringContaining('exists already') })
      expect(readFileSync(job.saved!.path).equals(file)).toBe(true)
    })

    it('a large key that changes while it is read is reported, and is not in the file', async () => {
      await redis.client.rpush('busy', ...Array.from({ length: 3000 }, () => 'x'.repeat(1600)))
      const jobId = await lab.start(
        redis.id,
        { kind: 'export', filter: ALL, format: 'jsonl', path: join(lab.home, 'busy') },
        'normal',
      )
      while ((await lab.report(jobId)).endedAtMs === undefined)
        await redis.client.lmove('busy', 'busy', 'LEFT', 'RIGHT')
      expect(await lab.page.value('bulk.problems', { jobId })).toMatchObject([
        { key: 'busy', outcome: 'failed', reason: 'it changed while it was read' },
      ])
      expect(readFileSync(join(lab.home, 'busy.jsonl'), 'utf8').split('\n').slice(1)).toEqual([
        '{"end":true,"keyCount":0,"isComplete":false}',
        '',
      ])
    })

    it('a hash is exported over a read-only connection to a server that knows no expiry of fields', async () => {
      await redis.client.hset('h', 'f', 'v')
      expect((await exported(await lab.connect(servers[0]!.port, { readOnly: true }), 'jsonl')).job).toMatchObject({
        state: 'complete',
        total: { done: 1 },
      })
    })

    it('fields of a hash keep their expiry, or the key fails where the server has no such thing', async () => {
      await valkey.client.hset('h', 'stays', '1', 'goes', '2')
      await valkey.client.call('HEXPIRE', 'h', '5000', 'FIELDS', '1', 'goes')
      const { file } = await exported(valkey.id, 'jsonl')
      await valkey.client.flushall()
      await lab.import(valkey.id, file)
      expect(await valkey.client.call('HTTL', 'h', 'FIELDS', '2', 'stays', 'goes')).toEqual([
        -1,
        expect.closeTo(5000, -3),
      ])
      expect([(await lab.import(redis.id, file)).total.failed, await redis.client.dbsize()]).toEqual([1, 0])
    })

    it.runIf(IS_FULL)(
      'a value of 100 MB goes through a file and a copy in pieces',
      async () => {
        await redis.client.setrange('huge', 100 * 1024 * 1024 - 3, 'end')
        for (let at = 0; at < 100; at++)
          await redis.client.setrange('huge', at * 1024 * 1024, Buffer.alloc(1_000_000, 128 + at))
        const digestAt = (client: Redis): Promise<unknown> =>
          client.eval("return redis.sha1hex(redis.call('GET', 'huge'))", 0)
        let [last, longestMs] = [process.threadCpuUsage(), 0]
        const meter = setInterval(() => {
          const { user, system } = process.threadCpuUsage(last)
          ;[last, longestMs] = [process.threadCpuUsage(), Math.max(longestMs, (user + system) / 1000)]
        }, 1)
        const { saved } = await lab.run(redis.id, {
          kind: 'export',
          filter: ALL,
          format: 'jsonl',
          path: join(lab.home, 'huge'),
        })
        await copy(redis.id, valkey.id)
        clearInterval(meter)
        process.stdout.write(`longest task of the main thread: ${Math.round(longestMs)} ms of the processor\n`)
        expect(await digestAt(valkey.client)).toBe(await digestAt(redis.client))
        await valkey.client.flushall()
        await lab.import(valkey.id, readFileSync(saved!.path))
        expect(await digestAt(valkey.client)).toBe(await digestAt(redis.client))
      },
      300_000,
    )

    it.runIf(IS_FULL && !isMissing('soffice', 'CSV files in LibreOffice'))(
      'stay text in LibreOffice',
      async () => {
        const { job, file } = await exported(cluster.id, 'csv')
        await lab.import(redis.id, file)
        const { jobId } = await lab.import(redis.id, file)
        const report = await lab.page.value('bulk.report', { jobId, from: 0 })
        const figures = await lab.page.value('figures.csv', {
          rows: SPREADSHEET_BAIT.map((name) => [{ exact: exactText(name.toString('latin1')) }, name.toString(), 12]),
          isFirst: true,
        })
        const files = { keys: file, report: report.text, figures, control: 'a,=1+1,Jan 5\n' }
        for (const [name, content] of Object.entries(files)) writeFileSync(join(lab.home, `${name}.csv`), content)
        // Separators, quote, UTF-8, first line, formats, language, quoted as text: no, special numbers: yes, …, formulas: yes.
        for (const [separators, language] of [
          ['44', 1033],
          ['44/59/9', 1031],
          ['44', 2052],
        ] as const) {
          await run(
            'soffice',
            [
              `-env:UserInstallation=${pathToFileURL(join(lab.home, 'office')).href}`,
              '--headless',
              `--infilter=CSV:${separators},34,76,1,,${language},false,true,false,false,false,0,true`,
              '--convert-to',
              'fods',
              '--outdir',
              lab.home,
              ...Object.keys(files).map((name) => join(lab.home, `${name}.csv`)),
            ],
            { timeoutMs: 200_000 },
          )
          const rowsOf = (name: string): string[][] =>
            readFileSync(join(lab.home, `${name}.fods`), 'utf8')
              .split('<table:table-row')
              .slice(1)
              .map((row) =>
                row
                  .split('<table:table-cell')
                  .slice(1)
                  .flatMap((cell) =>
                    Array<string>(Number(/^[^>]*columns-repeated="(\d+)"/.exec(cell)?.[1] ?? 1)).fill(cell),
                  ),
              )
          const isText = (cell = ''): boolean => !/^[^>]*(table:formula|office:value-type="(?!string))/.test(cell)
          expect(
            rowsOf('control')[0]!
              .slice(0, 2)
              .map((cell) => isText(cell)),
          ).toEqual([true, false])
          expect(rowsOf('keys').length).toBe(job.total.done + job.total.failed + 2)
          expect(
            rowsOf('keys')
              .flatMap(([key, type, , value, , node]) => [key, type, value, node])
              .filter((cell) => !isText(cell)),
          ).toEqual([])
          expect(rowsOf('figures').map((cells) => cells.map((cell) => isText(cell)))).toEqual(
            SPREADSHEET_BAIT.map(() => [true, true, false]),
          )
          expect(
            rowsOf('report')
              .flatMap(([, node, , key, , reason]) => [node, key, reason])
              .filter((cell) => !isText(cell)),
          ).toEqual([])
        }
      },
      600_000,
    )
  },
)
