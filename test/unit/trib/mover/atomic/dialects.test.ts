import { beforeEach, describe, expect, it } from 'vitest'
import type { MigrationEnds } from '../../../../../src-main/trib/mover/atomic/atomic-server.ts'
import { migrationFields } from '../../../../../src-main/trib/mover/atomic/migration-fields.ts'
import { commonDialect, offeredDialects } from '../../../../../src-main/trib/mover/atomic/offered-dialect.ts'
import { redisMigration } from '../../../../../src-main/trib/mover/atomic/redis-migration.ts'
import { valkeyMigration } from '../../../../../src-main/trib/mover/atomic/valkey-migration.ts'
import { DataCluster } from '../data/data-cluster.ts'
import type { DataServer } from '../data/data-server.ts'
import { array, bulk, failed, OK } from '../data/replies.ts'

const NO = 'ERR unknown subcommand'
const RANGES = [
  [0, 10],
  [20, 20],
] as const

let source: DataServer
let target: DataServer
let third: DataServer
let ends: MigrationEnds

beforeEach(async () => {
  const cluster = DataCluster.start([])
  ;({ source, target, third } = cluster)
  ends = { ...(await cluster.ends()), sourceId: source.nodeId }
})

/** Migrations as both servers list them. */
const listed = (...migrations: readonly Readonly<Record<string, string>>[]): string =>
  array(migrations.map((fields) => Object.entries(fields).flat()))

describe('Redis 8.4', () => {
  const STATUS = /^CLUSTER MIGRATION STATUS ALL$/
  const task = (more: Readonly<Record<string, string>>) => ({
    id: 'task',
    slots: '0-10 20',
    source: source.nodeId,
    operation: 'import',
    ...more,
  })

  it('is told at the target which slots to take', async () => {
    target.when(/^CLUSTER MIGRATION IMPORT 0 10 20 20$/, () => bulk('task'))
    expect(await redisMigration.begin(ends, RANGES)).toEqual({ name: 'task' })
  })

  it.each([
    [failed(NO), NO],
    ['*0\r\n', 'ERR CLUSTER MIGRATION IMPORT gave no task id'],
  ])('says why it will not: %j', async (reply, refusal) => {
    target.when(/IMPORT/, () => reply)
    expect(await redisMigration.begin(ends, RANGES)).toEqual({ refusal })
  })

  it('begins no import that would cancel one which waits for its retry', async () => {
    target.when(STATUS, () => listed(task({ state: 'failed' })))
    expect(await redisMigration.begin(ends, RANGES)).toEqual({
      refusal: 'ERR task task is already in progress, and is being tried again',
    })
    expect(target.heard).toEqual(['CLUSTER MIGRATION STATUS ALL'])
  })

  it('tells how its imports stand, also one that goes on from another source after a failover', async () => {
    target.when(STATUS, () =>
      listed(
        task({ state: 'failed', last_error: 'no password', retries: '2' }),
        task({ id: 'done', slots: '5-5 x6-7 8-9x', state: 'completed' }),
        task({ id: 'ended', state: 'canceled' }),
        task({ operation: 'migrate' }),
        task({ id: 'other', state: 'connecting', source: third.nodeId }),
        { operation: 'import', source: source.nodeId },
      ),
    )
    expect(await redisMigration.reports(ends)).toEqual([
      { name: 'task', ranges: RANGES, state: 'failed', outcome: 'running', message: 'no password', retries: 2 },
      { name: 'done', ranges: [[5, 5]], state: 'completed', outcome: 'success', message: '', retries: 0 },
      { name: 'ended', ranges: RANGES, state: 'canceled', outcome: 'cancelled', message: '', retries: 0 },
      { name: 'other', ranges: RANGES, state: 'connecting', outcome: 'running', message: '', retries: 0 },
      { name: '', ranges: [], state: '', outcome: 'running', message: '', retries: 0 },
    ])
  })

  it('may tell numbers as such, and fields without a value', async () => {
    target.when(
      STATUS,
      () =>
        `*1\r\n*7\r\n${bulk('operation')}${bulk('import')}${bulk('source')}${bulk(source.nodeId)}${bulk('retries')}:3\r\n${bulk('new')}`,
    )
    expect((await redisMigration.reports(ends))[0]!.retries).toBe(3)
  })

  it('that does not tell is an error', async () => {
    target.when(STATUS, () => failed(NO))
    await expect(redisMigration.reports(ends)).rejects.toMatchObject({
      lines: [`[ERR] Node 127.0.0.1:7002 replied to CLUSTER MIGRATION STATUS: ${NO}`],
    })
  })

  it('ends a single migration', async () => {
    expect(await redisMigration.cancel(ends, 'task')).toBe(true)
    expect(target.heard).toEqual(['CLUSTER MIGRATION CANCEL ID task'])
  })
})

describe('Valkey 9', () => {
  const LIST = /^CLUSTER GETSLOTMIGRATIONS$/
  const job = (more: Readonly<Record<string, string>>) => ({
    name: 'job',
    operation: 'EXPORT',
    slot_ranges: '0-10 20-20',
    target_node: target.nodeId,
    state: 'snapshotting',
    ...more,
  })

  it('is told at the source whom to give slots, and the newest of these slots is the one', async () => {
    source.when(LIST, () =>
      listed(
        job({ name: 'imported', operation: 'IMPORT' }),
        job({ name: 'other', slot_ranges: '0-10' }),
        job({ name: 'elsewhere', target_node: third.nodeId }),
        job({ name: 'new' }),
        job({ name: 'old' }),
      ),
    )
    expect(await valkeyMigration.begin(ends, RANGES)).toEqual({ name: 'new' })
    expect(source.heard[0]).toBe(`CLUSTER MIGRATESLOTS SLOTSRANGE 0 10 20 20 NODE ${target.nodeId}`)
  })

  it('says why it will not', async () => {
    source.when(/MIGRATESLOTS/, () => failed(NO))
    expect(await valkeyMigration.begin(ends, RANGES)).toEqual({ refusal: NO })
    source.when(LIST, () => listed())
    expect(await valkeyMigration.begin(ends, RANGES)).toEqual({
      refusal: 'ERR CLUSTER GETSLOTMIGRATIONS does not list the migration',
    })
  })

  it('tells how its exports to the target stand', async () => {
    source.when(LIST, () =>
      listed(
        job({}),
        job({ state: 'success' }),
        job({ state: 'failed', message: 'lost' }),
        job({ state: 'cancelled' }),
        job({ target_node: third.nodeId }),
        { operation: 'EXPORT', target_node: target.nodeId },
      ),
    )
    const report = { name: 'job', ranges: RANGES, message: '', retries: 0 }
    expect(await valkeyMigration.reports(ends)).toMatchObject([
      { ...report, state: 'snapshotting', outcome: 'running' },
      { ...report, state: 'success', outcome: 'success' },
      { ...report, state: 'failed', outcome: 'failed', message: 'lost' },
      { ...report, state: 'cancelled', outcome: 'cancelled' },
      { ...report, name: '', ranges: [], state: '', outcome: 'running' },
    ])
  })

  it('that does not tell is an error', async () => {
    source.when(LIST, () => OK)
    await expect(valkeyMigration.reports(ends)).rejects.toMatchObject({
      lines: ['[ERR] Node 127.0.0.1:7001 replied to CLUSTER GETSLOTMIGRATIONS: a reply of type simple'],
    })
  })

  it.each([
    ['is ended where it is the only one', [], true],
    ['is ended although others were before', [{ name: 'old', state: 'success' }], true],
    ['is not ended where others would end with it', [{ name: 'other', target_node: 'somebody' }], false],
  ])('%s', async (_, others, isEnded) => {
    source.when(LIST, () => listed(job({}), ...others.map(job)))
    expect(await valkeyMigration.cancel(ends, 'job')).toBe(isEnded)
    expect(source.heard.includes('CLUSTER CANCELSLOTMIGRATIONS')).toBe(isEnded)
  })
})

describe('what a server offers', () => {
  const INFO = /^COMMAND INFO cluster\|migrateslots cluster\|migration$/
  const about = (isThere: boolean): string => (isThere ? array(['command']) : '*-1\r\n')
  const offer = (server: DataServer, valkey: boolean, redis: boolean): void =>
    server.when(INFO, () => `*2\r\n${about(valkey)}${about(redis)}`)

  it.each([
    [false, false, []],
    [true, false, ['valkey']],
    [false, true, ['redis']],
    [true, true, ['valkey', 'redis']],
  ])('is what COMMAND INFO says (%s, %s)', async (valkey, redis, dialects) => {
    offer(source, valkey, redis)
    expect([...(await offeredDialects(ends.source))]).toEqual(dialects)
    expect(source.heard).toHaveLength(1)
  })

  it.each([
    ['valkey', 'CLUSTER MIGRATION STATUS ALL'],
    ['redis', 'CLUSTER GETSLOTMIGRATIONS'],
  ])('is tried where COMMAND INFO is refused: %s', async (dialect, unknown) => {
    source.when(INFO, () => failed('NOPERM'))
    source.when(new RegExp(`^${unknown}$`), () => failed(NO))
    expect([...(await offeredDialects(ends.source))]).toEqual([dialect])
  })

  it.each([
    { atSource: ['valkey', 'redis'], atTarget: ['valkey', 'redis'], dialect: 'valkey' },
    { atSource: ['valkey', 'redis'], atTarget: ['redis'], dialect: 'redis' },
    { atSource: ['redis'], atTarget: ['valkey', 'redis'], dialect: 'redis' },
    { atSource: ['valkey'], atTarget: ['redis'], dialect: undefined },
  ])('and both ends speak: $atSource and $atTarget', async ({ atSource, atTarget, dialect }) => {
    offer(source, atSource.includes('valkey'), atSource.includes('redis'))
    offer(target, atTarget.includes('valkey'), atTarget.includes('redis'))
    expect(await commonDialect(ends.source, ends.target)).toBe(dialect)
  })
})

it('the fields of a migration are pairs, in which nil is empty', async () => {
  source.when(/^CLUSTER/, () => `*2\r\n:1\r\n*5\r\n${bulk('message')}$-1\r\n$-1\r\n${bulk('unnamed')}${bulk('odd')}`)
  expect(migrationFields(await ends.source.send(['CLUSTER', 'GETSLOTMIGRATIONS']))).toEqual([
    new Map(),
    new Map([
      ['message', ''],
      ['', 'unnamed'],
    ]),
  ])
})
