import { appendFileSync, cpSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { Cluster } from 'ioredis'
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { ChangeInfo } from '../../../src-main/contract/trib.ts'
import { Seeded } from '../../tools/fuzz/seeded.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { asExpected, compareKeys, readServers } from '../../tools/support/people-data/compare-keys.ts'
import { drawPeopleKeys, type PeopleKey } from '../../tools/support/people-data/people-keys.ts'
import { ServerData } from '../../tools/support/people-data/server-data.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { until } from '../../tools/support/until.ts'
import { WorkbenchLab } from './workbench-lab.ts'

type Wanted = CallArgument<'trib.plan'>['wanted']

const KEYS = Array.from({ length: 3000 }, (_, i) => `key:${i}`)
let lab: WorkbenchLab
let connectionId: string
let client: Cluster
let primaries: ServerData[]

beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'jobs', replicas: 0 })
  connectionId = lab.connectionId
  client = new Cluster(lab.sandbox.nodes.map(({ host, port }) => ({ host, port })))
  await client.ping()
  primaries = lab.sandbox.nodes.map(({ port }) => new ServerData(port))
})
beforeEach(() => flush())
afterAll(async () => {
  client.disconnect()
  for (const primary of primaries) primary.close()
  await lab.close()
})

const flush = async (): Promise<void> => void (await Promise.all(client.nodes('master').map((node) => node.flushall())))
const setAll = (value: string): Promise<unknown> => Promise.all(KEYS.map((key) => client.set(key, value)))
const values = async (): Promise<unknown[]> =>
  [...new Set(await Promise.all(KEYS.map((key) => client.get(key))))].sort()
const peopleKeys = (): PeopleKey[] =>
  drawPeopleKeys(new Seeded(7), {
    slots: [5, 6000, 12_000],
    databases: 1,
    hasFieldExpiry: false,
    nowMs: Date.now(),
    keyCount: 600,
  })
const addressOf = ({ port }: TestNode): { host: string; port: number } => ({ host: '127.0.0.1', port })

async function start(wanted: Wanted, keysPerSecond?: number): Promise<ChangeInfo> {
  const { planId } = await lab.page.value('trib.plan', { connectionId, wanted, settings: { keysPerSecond } })
  return lab.page.value('trib.execute', { planId })
}

function told({ changeId }: ChangeInfo, fits: (change: ChangeInfo) => boolean): Promise<ChangeInfo> {
  return until(
    'the change has come so far',
    () => lab.page.events('trib.changed').findLast((change) => change.changeId === changeId && fits(change)),
    60_000,
  )
}

const ended = (change: ChangeInfo): Promise<ChangeInfo> => told(change, ({ endedAtMs }) => endedAtMs !== undefined)

async function carryOut(wanted: Wanted): Promise<void> {
  const { status, message } = await ended(await start(wanted))
  expect(status, inEnglish(message)).toBe('done')
}

async function stopped(change: ChangeInfo): Promise<ChangeInfo> {
  await lab.page.value('trib.stop', { changeId: change.changeId })
  return ended(change)
}

async function servers(count: number, extra?: readonly string[]): Promise<TestNode[]> {
  const nodes = await startNodes('slotscope', count, extra)
  onTestFinished(() => stopNodes(nodes))
  return nodes
}

describe('import, backup and restore', { timeout: 120_000 }, () => {
  it('keep every value, type and expiry of data as people have it', async () => {
    const [server] = await servers(1, ['--save', ''])
    const source = new ServerData(server!.port)
    onTestFinished(() => source.close())
    await source.write(peopleKeys())
    const expected = asExpected(await readServers([source]))
    await carryOut({ kind: 'import', source: addressOf(server!), way: 'move' })
    expect(compareKeys(expected, await readServers([source, ...primaries]))).toEqual([])
    await carryOut({ kind: 'backup', folder: `"${join(lab.home, '备份 one')}" ` })
    await flush()
    await carryOut({ kind: 'restore', folder: join(lab.home, '备份 one') })
    expect(compareKeys(expected, await readServers(primaries))).toEqual([])
  })

  it('save what a restore overwrites, also if it is interrupted twice', async () => {
    await setAll('old')
    await carryOut({ kind: 'backup', folder: 'monday' })
    await setAll('new')
    const saved = async (): Promise<string[]> =>
      (await lab.page.value('trib.backups', {})).filter(({ isAside }) => isAside).map(({ folder }) => folder)
    let change = await start({ kind: 'restore', folder: 'monday', replace: true }, 1)
    for (const attempt of [1, 2]) {
      await until('it has begun to write', async () => (await saved()).length === attempt, 30_000)
      const { operationId, status } = await stopped(change)
      expect([status, await values()]).toEqual(['stopped', ['new', 'old']])
      change = await lab.page.value('trib.resume', { connectionId, operationId: operationId! })
    }
    await lab.page.value('trib.slow', { changeId: change.changeId, keysPerSecond: null })
    expect([(await ended(change)).status, await values()]).toEqual(['done', ['old']])
    for (const folder of await saved()) await carryOut({ kind: 'restore', folder, replace: true })
    expect(await values()).toEqual(['new'])
  })

  it('refuse a used folder and a damaged backup before anything is written', async () => {
    await setAll('kept')
    const [whole, damaged] = [join(lab.home, 'whole'), join(lab.home, 'damaged')]
    await carryOut({ kind: 'backup', folder: whole })
    cpSync(whole, damaged, { recursive: true })
    appendFileSync(
      join(
        damaged,
        readdirSync(damaged).findLast((name) => name.startsWith('keys'))!,
      ),
      '["cut',
    )
    const refusals = [
      ['backup', whole, 'There is a backup'],
      ['backup', join(whole, 'nodes.json', 'x'), 'not a folder'],
      ['restore', 'nowhere', 'There is no backup'],
      ['restore', damaged, 'not a key of a backup'],
    ] as const
    for (const [kind, folder, words] of refusals) {
      expect(await lab.page.call('trib.plan', { connectionId, wanted: { kind, folder } })).toMatchObject({
        ok: false,
        about: 'folder',
        message: expect.stringContaining(words),
      })
    }
  })

  it('do not offer a backup that was stopped', async () => {
    await setAll('kept')
    const change = await start({ kind: 'backup', folder: 'half' }, 1)
    await told(change, ({ recentLines }) => recentLines.join().includes('Saving keys'))
    expect(await stopped(change)).toMatchObject({
      status: 'stopped',
      isUnfinished: false,
      message: expect.stringContaining('The backup is incomplete'),
    })
    expect((await lab.page.value('trib.backups', {})).map(({ name }) => name)).not.toContain('half')
  })

  it('go on after a pause with the password, which reaches neither a page nor a file', async () => {
    const [server] = await servers(1, ['--save', '', '--requirepass', 'open-sesame'])
    const first = await start({
      kind: 'import',
      source: addressOf(server!),
      way: 'live',
      login: { servers: { password: 'open-sesame' } },
    })
    await told(first, ({ following }) => following !== undefined)
    const second = await lab.page.value('trib.resume', {
      connectionId,
      operationId: (await stopped(first)).operationId!,
    })
    await told(second, ({ awaitsSwitchOver }) => awaitsSwitchOver === true)
    await lab.page.value('trib.switchOver', { changeId: second.changeId })
    expect(await ended(second)).toMatchObject({ status: 'done', startedBy: 'jobs' })
    const files = readdirSync(join(lab.home, 'trib'), { recursive: true, withFileTypes: true }).filter((entry) =>
      entry.isFile(),
    )
    expect(
      files.filter(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8').includes('open-sesame')),
    ).toEqual([])
    expect(JSON.stringify(lab.page.events('trib.changed'))).not.toContain('open-sesame')
  })
})

it.each(['create', 'grow'] as const)(
  'a plan to %s is refused if a node has been put to use since',
  { timeout: 120_000 },
  async (kind) => {
    const [node] = await servers(1)
    const { planId } = await lab.page.value('trib.plan', {
      connectionId,
      wanted: { kind, nodes: [addressOf(node!)], replicas: 0 },
    })
    await node!.call('cluster', 'addslots', 5)
    expect(await ended(await lab.page.value('trib.execute', { planId }))).toMatchObject({
      status: 'failed',
      isUnfinished: false,
      message: expect.stringContaining('is not empty'),
    })
  },
)
