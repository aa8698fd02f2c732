import { Cluster, Redis } from 'ioredis'
import Papa from 'papaparse'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import type { ChannelKind } from '../../../src-main/contract/listening.ts'
import { bytesFromExact, exactText } from '../../../src-main/shared/quoting/exact-text.ts'
import { renderZh } from '../../../src-renderer/i18n/messages/zh.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { BridgePage } from '../services/bridge-page.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { until } from '../../tools/support/until.ts'
import { LineReader } from './listening-page.ts'

let lab: WorkbenchLab
let nodes: Redis[]
let client: Cluster

beforeAll(async () => {
  lab = await WorkbenchLab.open({ name: 'listening', replicas: 0 })
  nodes = lab.sandbox.nodes.map(({ port }) => new Redis({ port }).on('error', () => undefined)) // The last test kills one.
  client = new Cluster([lab.sandbox.nodes[0]!], { slotsRefreshTimeout: 20_000 }).on('error', () => undefined)
  for (const node of nodes) await node.call('acl', 'setuser', 'few', 'on', '>pw', '~*', '&open', '+@all', '-monitor')
})
afterAll(async () => {
  for (const each of [client, ...nodes]) each.disconnect()
  await lab.close()
})

async function newPage(): Promise<BridgePage> {
  const page = await BridgePage.open(lab.shell.url)
  onTestFinished(() => page.close())
  return page
}

async function subscribed(
  page: BridgePage,
  wishes: readonly (readonly [ChannelKind, string])[],
  connectionId = lab.connectionId,
) {
  for (const [kind, name] of wishes) await page.value('pubsub.subscribe', { connectionId, kind, name })
  const reader = new LineReader(page, 'pubsub.read', connectionId)
  return {
    reader,
    ...(await reader.until('all are answered', ({ subscriptions }) =>
      subscriptions.every(({ state }) => state !== 'seeking'),
    )),
  }
}

async function monitoring(page: BridgePage, { connectionId = lab.connectionId, durationS = 600, filter = '' } = {}) {
  const nodeIds = (await page.value('monitor.nodes', { connectionId })).map(({ nodeId }) => nodeId)
  await page.value('monitor.start', { connectionId, nodeIds, durationS, filter })
  const reader = new LineReader(page, 'monitor.read', connectionId)
  return {
    reader,
    ...(await reader.until('all have answered', (news) => news.nodes.every(({ state }) => state !== 'connecting'))),
  }
}

async function listenerCount(): Promise<number> {
  return (await Promise.all(nodes.map((node) => node.client('LIST')))).join('').match(/flags=[OP]/g)?.length ?? 0
}

it('a message that fits several subscriptions shows once, with its exact bytes, also in CSV', async () => {
  const [page, { connectionId }] = [await newPage(), lab]
  const { reader } = await subscribed(page, [
    ['channel', 'news'],
    ['pattern', 'n*'],
    ['pattern', '*s'],
    ['channel', 'news'],
  ])
  const messages = ['same', 'same', '', '=1+1', '\xff\x00\r\n', '\xe2\x80\xaeabc', 'end']
  for (const message of messages)
    await page.value('pubsub.publish', { connectionId, kind: 'channel', name: 'news', message: exactText(message) })
  expect((await reader.untilHeard('end')).subscriptions).toHaveLength(3)
  expect(reader.texts.map(bytesFromExact)).toEqual(messages)
  const cells = Papa.parse<string[]>((await page.value('pubsub.export', { connectionId, filter: '' })).text, {
    skipEmptyLines: true,
  })
    .data.slice(1)
    .map((row) => row[4]!)
  expect([cells.map(bytesFromExact), cells[3]]).toEqual([messages, '"=1+1"'])
  expect(await page.value('pubsub.channels', { connectionId, pattern: '' })).toMatchObject({
    channels: [{ name: 'news', subscribers: [{ count: 1 }] }],
    patterns: [{ count: 2 }],
    failures: [],
  })
})

it('refusals are shown, and the rest goes on', async () => {
  const page = await newPage()
  const { host, port } = lab.sandbox.nodes[0]!
  const { connectionId } = await page.value('connection.open', {
    host,
    port,
    username: 'few',
    password: 'pw',
    readOnly: true,
  })
  const { reader, subscriptions } = await subscribed(
    page,
    [
      ['channel', 'closed'],
      ['channel', 'open'],
    ],
    connectionId,
  )
  expect(inEnglish(subscriptions)).toMatchObject([
    { state: 'refused', reason: expect.stringContaining('NOPERM') },
    { state: 'listening' },
  ])
  await nodes[1]!.publish('open', 'hello')
  await reader.untilHeard('hello')
  expect(await page.call('pubsub.publish', { connectionId, kind: 'channel', name: 'open', message: '' })).toMatchObject(
    { code: 'READ_ONLY' },
  )
  expect(inEnglish((await monitoring(page, { connectionId })).nodes)).toMatchObject(
    nodes.map(() => ({ state: 'refused', reason: expect.stringContaining('NOPERM') })),
  )
  const results = await Promise.all(
    Array.from({ length: 31 }, (_, at) =>
      page.callWithCodes('pubsub.subscribe', { connectionId, kind: 'channel', name: `c${at}` }),
    ),
  )
  expect(results.flatMap((result) => (result.ok ? [] : [renderZh(result.message)]))).toEqual([
    expect.stringContaining('最多同时有 32 个'),
  ])
  await page.value('connection.close', { connectionId })
})

it('MONITOR merges all nodes, counts keys and commands, filters, and leaves out our own looks', async () => {
  const [page, { connectionId }] = [await newPage(), lab]
  const { reader } = await monitoring(page)
  for (const key of ['a', 'b', 'c', 'a']) await client.incr(key)
  await nodes[0]!.auth('few', 'pw')
  await nodes[0]!.auth('default', 'pw')
  await page.value('pubsub.channels', { connectionId, pattern: '' })
  await client.mset('{a}1', 'a', '{a}2', 'a')
  const news = await reader.until(
    'all are heard',
    () => reader.texts.filter((text) => /^(incr|mset) /.test(text)).length === 5,
  )
  expect(new Set(reader.lines.map(({ node }) => node.port)).size).toBe(3)
  expect(reader.texts.join()).not.toMatch(/pw|pubsub/i)
  expect([news.keys[0], news.commands.find(({ name }) => name === 'INCR'), news.keys.length]).toMatchObject([
    { name: 'a', count: 2, isExact: true },
    { count: 4 },
    5,
  ])
  await page.value('monitor.filter', { connectionId, filter: 'GET 键' })
  await client.get('other')
  await client.get('键')
  await reader.untilHeard('get 键')
  expect(reader.texts).not.toContain('get other')
  expect(
    (await page.value('monitor.export', { connectionId, table: 'lines', filter: 'incr a' })).text.match(/incr a/g),
  ).toHaveLength(2)
})

it('MONITOR ends by itself, and nothing listens once the page has gone', async () => {
  await until('earlier pages have gone', async () => (await listenerCount()) === 0)
  const page = await newPage()
  await (
    await monitoring(page, { durationS: 1 })
  ).reader.until('its time is over', ({ state }) => state === 'timed-out')
  await until('no node is monitored', async () => (await listenerCount()) === 0)
  await monitoring(page)
  await subscribed(page, [
    ['channel', 'a'],
    ['shard', 'a'],
  ])
  expect(await listenerCount()).toBe(5)
  page.close()
  await until('nothing listens', async () => (await listenerCount()) === 0)
})

it('when a node dies, MONITOR says so and a subscription moves on', async () => {
  const page = await newPage()
  const { reader, subscriptions } = await subscribed(page, [['channel', 'news']])
  const monitor = await monitoring(page)
  const { port } = subscriptions[0]!.node!
  await page.value('sandbox.node', { sandboxId: lab.sandbox.sandboxId, port, action: 'kill' })
  await reader.until('it is back', () => reader.lines.some(({ kind }) => kind === 'back'))
  await nodes.find(({ options }) => options.port !== port)!.publish('news', 'after')
  await reader.untilHeard('after')
  expect(reader.lines.map(({ kind, node }) => [kind, node.port === port])).toEqual([
    ['lost', true],
    ['back', false],
    ['heard', false],
  ])
  const news = await monitor.reader.until('the node is lost', (each) =>
    each.nodes.some(({ state }) => state === 'lost'),
  )
  expect(news.nodes.filter(({ state }) => state !== 'listening').map(({ node }) => node.port)).toEqual([port])
  expect((await page.value('pubsub.channels', { connectionId: lab.connectionId, pattern: '' })).failures).toMatchObject(
    [{ node: { port } }],
  )
})
