import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { startNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { KeyspaceServers } from '../keyspaces/keyspace-lab.ts'
import { BulkLab, type Standalone, verdictOf } from './bulk-lab.ts'

const KIND = 'redis-8.8'
const OLDER = 'redis-7.2'
const HASH = Buffer.from('{"key":"app:h","type":"hash","value":[["f","v"]]}\n')

describe.skipIf(isKindMissing(KIND, 'values in bulk work'))('bulk work', () => {
  let lab: BulkLab
  let source: Standalone
  let target: Standalone

  beforeAll(async () => {
    lab = await BulkLab.open()
    source = await lab.standalone(KIND)
    target = await lab.standalone(KIND)
  })
  afterAll(() => lab.close())

  const emptied = () => Promise.all([source.client.flushall(), target.client.flushall()])
  const throughFile = async (): Promise<string[]> => {
    const { job, file } = await lab.export(source.id, 'jsonl', 'normal')
    return [job.state, (await lab.import(target.id, file)).state]
  }

  it.skipIf(isKindMissing(OLDER, 'an upgrade'))(
    'keeps the expiries of fields if a read-only connection outlasts an upgrade',
    async () => {
      const servers = new KeyspaceServers(OLDER)
      const old = await servers.server()
      const id = await lab.connect(old.port, { readOnly: true })
      await lab.export(id)
      await servers.close()
      const upgraded = await startNode(KIND, old.port, ['--save', ''])
      try {
        await Promise.all([upgraded.call('hset', 'h', 'f', 'v'), upgraded.call('hexpire', 'h', 5000, 'FIELDS', 1, 'f')])
        expect(String((await lab.export(id)).file)).toMatch(/\["f","v",\d{13}\]/)
      } finally {
        await upgraded.stop()
      }
    },
  )

  it.each([[[4]], [[6]], [[1, 4, 5, 6]]])(
    'does not import a value that a CSV export left out, with the columns %j removed',
    async (removed) => {
      await emptied()
      await source.client.mset('page', 'x'.repeat(40_000), 'plain', 'hello')
      const table = String((await lab.export(source.id, 'csv')).file)
      const asEarlier = table.replace(/"\[Slotscope[^"]*"/, '')
      for (const text of removed.length > 1 ? [table] : [table, asEarlier]) {
        const rows = text.split('\r\n').map((row) =>
          row
            .split(',')
            .filter((_, at) => !removed.includes(at))
            .join(),
        )
        const job = await lab.import(source.id, Buffer.from(rows.join('\r\n')), true)
        expect([await lab.reasons(job), await source.client.strlen('page')]).toEqual([
          [expect.stringContaining('page: the export left out')],
          40_000,
        ])
      }
    },
  )

  it('reports a key with the new prefix that a copy replaced before the scan met it', async () => {
    await emptied()
    await source.client.mset(Array.from({ length: 2000 }, (_, at) => [`end:${at}`, 'x', `backend:${at}`, 'old']).flat())
    const job = await lab.copy(source.id, source.id, { newPrefix: 'back', replaces: true })
    expect([job.state, job.total.done, job.total.skipped]).toEqual(['incomplete', 2000, 2000])
  })

  it.each(['~* +@all -del', '%R~* %W~app:* +@all', '~* +@all -rename -renamenx'])(
    'imports a collection as %s',
    async (rules) => {
      await emptied()
      const id = await lab.connectAs(target, rules)
      const jobs = [await lab.import(id, HASH), await lab.import(id, HASH), await lab.import(id, HASH, true)]
      expect(jobs.map(({ state, total }) => [state, total.done])).toEqual([
        ['complete', 1],
        ['complete', 0],
        ['complete', 1],
      ])
      expect([
        await target.client.keys('*'),
        await target.client.hgetall('app:h'),
        await target.client.ttl('app:h'),
      ]).toEqual([['app:h'], { f: 'v' }, -1])
    },
  )

  it('names the database and the group of a file before it is imported', async () => {
    const { file } = await lab.previewOf(
      target.id,
      Buffer.concat([Buffer.from('{"format":"slotscope-keys","version":1,"db":3,"group":"orders"}\n'), HASH]),
    )
    expect(file?.remarks.map(({ text }) => text)).toEqual([
      'This file was exported from database 3 of the Sentinel group orders.',
    ])
  })

  it('begins no draft that could not expire', async () => {
    await emptied()
    const job = await lab.import(await lab.connectAs(target, '~* +@all -@keyspace +dbsize'), HASH)
    expect([await lab.reasons(job), await target.client.keys('*')]).toEqual([[expect.stringContaining('pexpire')], []])
  })

  it('keeps the pending entries of a group that was set back', async () => {
    await emptied()
    await source.client.pipeline(Array.from({ length: 1500 }, (_, at) => ['xadd', 's', `${at + 1}-0`, 'f', 'v'])).exec()
    await source.client
      .pipeline([
        ['xgroup', 'CREATE', 's', 'g', '0'],
        ['xreadgroup', 'GROUP', 'g', 'c', 'STREAMS', 's', '>'],
        ['xgroup', 'SETID', 's', 'g', '1000-0'],
      ])
      .exec()
    expect([await throughFile(), (await target.client.xpending('s', 'g'))[0]]).toEqual([['complete', 'complete'], 1500])
  })

  it('exports a list whose large items follow many small ones', async () => {
    await emptied()
    await source.client.rpush(
      'l',
      ...Array.from({ length: 5000 }, (_, at) => `s${at}`),
      ...Array<string>(18).fill('a'.repeat(1e6)),
    )
    expect([await throughFile(), await target.client.llen('l')]).toEqual([['complete', 'complete'], 5018])
  })

  it('exports a large hash whose fields expire meanwhile, but not one that a client changes', async () => {
    await emptied()
    await source.client.hset('h', Array.from({ length: 12_000 }, (_, at) => [`f${at}`, 'x'.repeat(40)]).flat())
    await Promise.all(
      Array.from({ length: 2000 }, (_, at) => source.client.call('HPEXPIRE', 'h', 10 + at * 10, 'FIELDS', 1, `f${at}`)),
    )
    expect([await throughFile(), await target.client.hexists('h', 'f11999')]).toEqual([['complete', 'complete'], 1])
    await source.client.hset('h', Array.from({ length: 12_000 }, (_, at) => [`g${at}`, 'x'.repeat(400)]).flat())
    const writer = setInterval(() => void source.client.hincrby('h', 'count', 1), 2)
    const { job } = await lab.export(source.id, 'jsonl', 'normal').finally(() => clearInterval(writer))
    expect(await lab.reasons(job)).toEqual(['h: it changed while it was read'])
  })

  it('notices that keys were deleted after an early read-back', async () => {
    await emptied()
    // Long names fill the memory for the read-back after 11,800 keys.
    const nameOf = (at: number): string => `${'p'.repeat(2000)}${at}`
    await lab.upload(
      Buffer.from(`key,value\n${Array.from({ length: 16_000 }, (_, at) => `${nameOf(at)},v\n`).join('')}`),
    )
    const jobId = await lab.start(target.id, { kind: 'import', fileName: 'keys', replaces: false })
    await until('the first keys are read back', async () => (await target.client.dbsize()) > 12_500, 60_000)
    await target.client.del(Array.from({ length: 100 }, (_, at) => nameOf(at)))
    expect(verdictOf(await lab.ended(jobId))).toEqual(
      expect.arrayContaining(['incomplete', expect.stringContaining('only a sample')]),
    )
  })
})
