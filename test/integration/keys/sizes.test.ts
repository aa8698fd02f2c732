import { Cluster, Redis } from 'ioredis'
import Papa from 'papaparse'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { CallArgument } from '../../../src-main/contract/contract.ts'
import type { SizeReport } from '../../../src-main/contract/sizes.ts'
import { bytesFromExact } from '../../../src-main/shared/quoting/exact-text.ts'
import { BridgePage } from '../services/bridge-page.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { until } from '../../tools/support/until.ts'

const HOSTILE = ['=1+1:x', '<img src=x>:x', '\xff\x00\r\n:x', '\xe2\x80\xaeabc:x', '007:x']
const CHOICES = { filter: { pattern: '' }, speed: 'fast', oneIn: 1, separator: ':', depth: 1 } as const
let lab: WorkbenchLab

beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'sizes', replicas: 0 })
  const client = new Cluster([lab.sandbox.nodes[0]!], { slotsRefreshTimeout: 20_000 })
  await Promise.all(HOSTILE.map((name) => client.set(Buffer.from(name, 'latin1'), 'x'.repeat(10_000))))
  await client.mset(Array.from({ length: 9995 }, (_, at) => [`{a}:${at}`, 'x']).flat())
  client.disconnect()
})
afterAll(() => lab.close())

function ended(connectionId = lab.connectionId): Promise<SizeReport> {
  return until('the survey has ended', async () => {
    const report = await lab.page.value('sizes.report', { connectionId })
    return report !== null && report.state !== 'running' && report
  })
}

async function survey(choices: Partial<CallArgument<'sizes.start'>>): Promise<SizeReport> {
  await lab.page.value('sizes.start', { connectionId: lab.connectionId, ...CHOICES, ...choices })
  return ended(choices.connectionId)
}

it('names of any bytes come back exactly, and stay text in CSV', async () => {
  const { page, connectionId } = lab
  expect(await page.call('sizes.export', { connectionId, table: 'types' })).toMatchObject({ code: 'NOT_FOUND' })
  const report = await survey({ filter: { pattern: '*:x' } })
  expect(report.biggest.map(({ name }) => bytesFromExact(name)).sort()).toEqual(HOSTILE.toSorted())
  for (const [table, names] of [
    ['biggest', HOSTILE],
    ['prefixes', HOSTILE.map((name) => name.slice(0, -1))],
  ] as const) {
    const cells = Papa.parse<string[]>((await page.value('sizes.export', { connectionId, table })).text, {
      skipEmptyLines: true,
    })
      .data.slice(1)
      .map(([first]) => first!)
    expect(cells.map(bytesFromExact).sort()).toEqual(names.toSorted())
    expect(cells.filter((cell) => !cell.startsWith('"'))).toEqual([])
  }
})

it('a sample says of how many keys it is, also in CSV', async () => {
  expect(await survey({ filter: { pattern: '{a}*' }, oneIn: 100 })).toMatchObject({
    state: 'done',
    keyCount: 100,
    foundCount: 9995,
  })
  expect((await lab.page.value('sizes.export', { connectionId: lab.connectionId, table: 'nodes' })).text).toContain(
    'sample of 1 key in 100',
  )
})

it('stops when it is told to, and when its page goes', async () => {
  const { page, connectionId } = lab
  await Promise.all([
    page.value('sizes.start', { connectionId, ...CHOICES, speed: 'gentle' }),
    page.value('sizes.stop', { connectionId }),
  ])
  expect(await ended()).toMatchObject({ state: 'stopped', progress: { isComplete: false } })
  const other = await BridgePage.open(lab.shell.url)
  await other.value('sizes.start', { connectionId, ...CHOICES, speed: 'gentle' })
  other.close()
  expect((await ended()).state).toBe('stopped')
})

it('says what a user may not ask, and shows the rest', async () => {
  for (const { port } of lab.sandbox.nodes) {
    const node = new Redis({ port })
    onTestFinished(() => node.disconnect())
    await node.call('acl', 'setuser', 'few', 'on', '>pw', '~*', '+@all', '-memory')
  }
  const { host, port } = lab.sandbox.nodes[0]!
  const { connectionId } = await lab.page.value('connection.open', {
    host,
    port,
    username: 'few',
    password: 'pw',
    readOnly: true,
  })
  const report = await survey({ connectionId, filter: { pattern: '=*' } })
  expect(report).toMatchObject({ keyCount: 1, biggest: [], longest: [{ length: 10_000 }] })
  expect(report.shards.filter(({ keyCount }) => keyCount > 0)).toMatchObject([
    { unsizedCount: 1, failure: expect.stringContaining('NOPERM') },
  ])
})
