import { connect } from 'node:net'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { BulkOrder } from '../../../../src-main/contract/bulk.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { askSentinel, failOver, fillDatabase, KeyspaceServers, PASSWORDS } from '../keyspaces/keyspace-lab.ts'
import { BulkLab, fill, type Standalone, verdictOf } from './bulk-lab.ts'

const KIND = 'redis-8.8'
const ALL = { pattern: '' }
const linesOf = (...items: readonly object[]): Buffer =>
  Buffer.from(items.map((item) => `${JSON.stringify(item)}\n`).join(''))
const incompleteFor = (text: string): unknown => expect.arrayContaining(['incomplete', expect.stringContaining(text)])

describe.skipIf(isKindMissing(KIND, 'bulk work on servers that change'))('a job', () => {
  const servers = new KeyspaceServers(KIND)
  let lab: BulkLab
  let fileCount = 0

  beforeAll(async () => void (lab = await BulkLab.open()))
  afterAll(async () => {
    await lab.close()
    await servers.close()
  })

  const exportAll = (): BulkOrder => ({
    kind: 'export',
    filter: ALL,
    format: 'jsonl',
    path: `${lab.home}/${++fileCount}.jsonl`,
  })
  const underWay = (jobId: string) => until('the job has begun', async () => (await lab.report(jobId)).total.done > 0)

  it('is incomplete if sentinels replace a primary that goes on taking writes', async () => {
    const primary = await servers.locked()
    const replica = await servers.locked(primary)
    await fillDatabase(primary, 0, 'k:', 20_000)
    const port = await servers.sentinel({ shop: primary })
    await until('the sentinel knows the replica', async () =>
      String(await askSentinel(port, 'replicas', 'shop')).includes('master-link-status,ok'),
    )
    const id = await lab.connect(port, { password: PASSWORDS.servers, sentinelPassword: PASSWORDS.sentinels })
    await lab.upload(Buffer.from(`key,value\n${Array.from({ length: 20_000 }, (_, at) => `k:${at},new\n`).join('')}`))
    const jobId = await lab.start(id, { kind: 'import', fileName: 'keys', replaces: true }, 'normal')
    await underWay(jobId)
    await failOver(port, 'shop', replica)
    expect(verdictOf(await lab.ended(jobId))).toEqual(incompleteFor('failed or was replaced during the job'))
    expect(
      verdictOf(
        await until('a job after the failover is complete', () =>
          lab.run(id, { kind: 'delete', filter: { pattern: 'k:1?' } }).then((job) => job.state === 'complete' && job),
        ),
      ),
    ).toEqual(['complete'])
  })

  it.each<[string, string | undefined, ({ client }: Standalone) => Promise<unknown>]>([
    ['FLUSHALL ran', undefined, ({ client }) => client.flushall()],
    ['SWAPDB ran', undefined, ({ client }) => client.swapdb(0, 1)],
    [
      'evicted while it was read',
      undefined,
      ({ client }) => client.config('SET', 'maxmemory-policy', 'allkeys-random', 'maxmemory', '2mb'),
    ],
    ['keys fell from 30,000 to 0', '~* +@read', ({ client }) => client.flushall()],
  ])('says of its source: %s', async (text, rules, lose) => {
    const source = await lab.standalone(KIND)
    await fill(source.client, 'k', 30_000)
    const jobId = await lab.start(
      rules === undefined ? source.id : await lab.connectAs(source, rules),
      exportAll(),
      'normal',
    )
    await underWay(jobId)
    await lose(source)
    const job = await lab.ended(jobId)
    expect(verdictOf(job), `after ${job.total.done} keys`).toEqual(incompleteFor(text))
  })

  it('notices a FLUSHALL that the source counts only when it has freed the memory', async () => {
    const source = await lab.standalone(KIND)
    await fill(source.client, 'k', 30_000)
    await source.client.eval(
      "redis.call('select', 1) for i = 1, 600000 do redis.call('sadd', 's' .. i % 1000, 'm' .. i) end",
      0,
    )
    const jobId = await lab.start(source.id, exportAll(), 'normal')
    await underWay(jobId)
    await source.client.flushall()
    expect((await lab.ended(jobId)).state).toBe('incomplete')
  })

  it('notices a FLUSHALL that is not counted, since its client has left', async () => {
    const source = await lab.standalone(KIND)
    await fill(source.client, 'k', 30_000)
    const jobId = await lab.start(source.id, exportAll(), 'normal')
    await underWay(jobId)
    connect(source.port, '127.0.0.1').end('FLUSHALL\r\n').resume()
    expect((await lab.ended(jobId)).state).toBe('incomplete')
  })

  it('notices without a counted flush that the keys are gone that an import has skipped', async () => {
    const target = await lab.standalone(KIND)
    const keys = Array.from({ length: 20_000 }, (_, at) => `k:${at}`)
    await target.client.mset(new Map(keys.map((key) => [key, 'old'])))
    await lab.upload(Buffer.from(`key,value\n${keys.map((key) => `${key},new\n`).join('')}`))
    const jobId = await lab.start(target.id, { kind: 'import', fileName: 'keys', replaces: false }, 'normal')
    await until('more than a tenth is skipped', async () => (await lab.report(jobId)).total.skipped > 5000)
    await target.client.del(keys)
    expect(verdictOf(await lab.ended(jobId))).toEqual(incompleteFor('emptied during the job'))
  })

  it('is complete although clients delete half of the keys', async () => {
    const source = await lab.standalone(KIND)
    await fill(source.client, 'k', 20_000)
    const doomed = (await source.client.keys('*')).filter((_, at) => at % 2 === 0)
    const jobId = await lab.start(source.id, exportAll(), 'normal')
    await underWay(jobId)
    await source.client.unlink(doomed)
    expect((await lab.ended(jobId)).state).toBe('complete')
  })

  it('does not take an empty replica without its primary for a whole copy', async () => {
    const primary = await servers.server('--repl-diskless-sync-delay', '0')
    const replica = await servers.server('--replicaof', '127.0.0.1', String(primary.port))
    await until('it has synced', async () =>
      (await replica.text('info', 'replication')).includes('master_link_status:up'),
    )
    await primary.stop()
    await until('it is cut off', async () =>
      (await replica.text('info', 'replication')).includes('master_link_status:down'),
    )
    const { jobId } = await lab.page.value('bulk.start', {
      connectionId: await lab.connect(replica.port),
      keyspace: { db: 0, fromReplica: true },
      order: exportAll(),
      speed: 'fast',
    })
    expect(verdictOf(await lab.ended(jobId))).toEqual(incompleteFor('empty and cut off'))
  })

  it('does not take a replica that never synced for its primary', async () => {
    const primary = await servers.server('--repl-diskless-sync-delay', '100')
    await fillDatabase(primary, 0, 'k:', 10)
    const { port } = await servers.server('--replicaof', '127.0.0.1', String(primary.port), '--replica-read-only', 'no')
    const id = await lab.connect(port)
    const { jobId } = await lab.page.value('bulk.start', {
      connectionId: id,
      keyspace: { db: 0, fromReplica: true },
      order: exportAll(),
      speed: 'fast',
    })
    expect(verdictOf(await lab.ended(jobId))).toEqual(incompleteFor('never finished a sync'))
    const limited = await lab.connectAs({ id, port, client: lab.client(port) }, '~* +@all -@dangerous')
    expect(verdictOf(await lab.run(limited, exportAll()))).toEqual(incompleteFor('This server is a replica'))
    expect(
      await lab.page.call('bulk.start', {
        connectionId: limited,
        order: { kind: 'delete', filter: ALL },
        speed: 'fast',
      }),
    ).toMatchObject({ ok: false, message: expect.stringContaining('connect to the primary') })
  })

  it('leaves a key as it was if its successor can’t get its expiry', async () => {
    const target = await lab.standalone(KIND)
    await target.client.hset('h', 'old', '1')
    const job = await lab.import(
      await lab.connectAs(target, '~* +@all -persist'),
      linesOf({ key: 'h', type: 'hash', value: [['f', 'v']] }),
      true,
    )
    expect([
      job.total.failed,
      await target.client.hgetall('h'),
      await target.client.ttl('h'),
      await target.client.dbsize(),
    ]).toEqual([1, { old: '1' }, -1, 1])
  })

  it.each(['key', 'field'])('keeps the expiry of a %s through a pause of writes', async (what) => {
    const { id, client } = await lab.standalone(KIND)
    const expiresAtMs = Date.now() + 100_000
    await lab.upload(
      linesOf(
        what === 'key'
          ? { key: 'k', value: 'v', expiresAtMs }
          : { key: 'k', type: 'hash', value: [['f', 'v', expiresAtMs]] },
      ),
    )
    await client.call('CLIENT', 'PAUSE', '2500', 'WRITE')
    expect(verdictOf(await lab.run(id, { kind: 'import', fileName: 'keys', replaces: false }))).toEqual(['complete'])
    const storedMs = Number(
      await (what === 'key' ? client.call('PEXPIRETIME', 'k') : client.call('HPEXPIRETIME', 'k', 'FIELDS', '1', 'f')),
    )
    expect(Math.abs(storedMs - expiresAtMs)).toBeLessThan(1100)
  })

  it('replaces no key by itself, also where neither user may ask which server it is', async () => {
    const [one, other] = await Promise.all([lab.standalone(KIND), lab.standalone(KIND)])
    await one.client.set('app:1', 'v')
    const RULES = '~app:* +@read +@write +hello +ping'
    const id = await lab.connectAs(one, RULES)
    const copyTo = (targetId: string) =>
      lab.page.call('bulk.start', {
        connectionId: id,
        order: { kind: 'copy', filter: ALL, targetId, oldPrefix: '', newPrefix: '', replaces: true },
        speed: 'fast',
      })
    expect(await copyTo(await lab.connect(one.port, { host: 'localhost' }))).toMatchObject({
      ok: false,
      message: expect.stringContaining('onto itself'),
    })
    expect(await copyTo(await lab.connectAs(other, `${RULES} -set`))).toMatchObject({
      ok: false,
      message: expect.stringContaining('whether source and target are one server'),
    })
    expect((await lab.copy(id, await lab.connectAs(other, RULES), { replaces: true })).total.done).toBe(1)
    expect([await one.client.keys('*'), await other.client.keys('*')]).toEqual([['app:1'], ['app:1']])
  })

  it('reports rows above the header, and refuses joined exports of two databases', async () => {
    const { id, client } = await lab.standalone(KIND)
    const job = await lab.import(id, Buffer.from('My keys,\na,1\nkey,value\nz,2\n'))
    expect([job.state, job.total.done, await lab.reasons(job)]).toEqual([
      'incomplete',
      1,
      [expect.stringContaining('stands above the header')],
    ])
    const exportOf = (db: number): object[] => [
      { format: 'slotscope-keys', version: 1, db },
      { key: `in:${db}`, value: 'v' },
      { end: true, keyCount: 1, isComplete: true },
    ]
    expect((await lab.previewOf(id, linesOf(...exportOf(0), ...exportOf(3)))).file?.refusal).toContain(
      'different databases',
    )
    expect(await client.keys('*')).toEqual(['z'])
  })
})
