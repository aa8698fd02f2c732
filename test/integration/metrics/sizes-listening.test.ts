import { Redis } from 'ioredis'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import type { SizeReport } from '../../../src-main/contract/sizes.ts'
import { keySlot } from '../../../src-main/shared/key-slot.ts'
import { LineReader } from './listening-page.ts'
import { WorkbenchLab } from '../services/workbench-lab.ts'
import { isMissing, run } from '../../tools/support/program.ts'
import { startNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, KIND_NAMES, type ServerKind } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'
import { TribCluster } from '../trib/trib-cluster.ts'

/** Under LFU, lengths are left out on Redis 7.0 alone. */
const KINDS = variants<ServerKind>(['redis-server', 'redis-8', 'valkey-9', 'slotscope'], 'redis-server', 'slotscope')
const CHOICES = { filter: { pattern: '' }, speed: 'fast', oneIn: 1, separator: ':', depth: 1 } as const
/** Slots 3300, 7365 and 15495: one of each primary. */
const TAGS = ['{b}', '{c}', '{a}']
let lab: WorkbenchLab

beforeAll(async () => void (lab = await WorkbenchLab.open({ name: 'listening', replicas: 0 })))
afterAll(() => lab.close())

async function connectedTo({ port }: TestNode, readOnly = false): Promise<string> {
  return (await lab.page.value('connection.open', { host: '127.0.0.1', port, readOnly })).connectionId
}

function untilReport(
  connectionId: string,
  holds = ({ state }: SizeReport): boolean => state === 'done',
): Promise<SizeReport> {
  return until(
    'the survey is so far',
    async () => {
      const report = (await lab.page.value('sizes.report', { connectionId }))!
      return holds(report) && report
    },
    90_000,
  )
}

const fill = (node: TestNode, prefix: string, count: number): Promise<unknown> =>
  node.call('mset', ...Array.from({ length: count }, (_, at) => [`${prefix}:${at}`, 'x'.repeat(at % 50)]).flat())

// The kinds run side by side, since each mostly waits for its cluster.
for (const kind of KINDS) {
  it.skipIf(isKindMissing(kind, 'sizes and pub/sub on real servers')).concurrent(
    `${KIND_NAMES[kind]}: sizes are what the servers say, and a shard channel follows its slot`,
    { timeout: 240_000 },
    async (context) => {
      const cluster = await TribCluster.start(kind, { primaries: 3, spare: 1 })
      context.onTestFinished(() => cluster.stop())
      const [first, second, , replica] = cluster.nodes as [TestNode, TestNode, TestNode, TestNode]
      await replica.call('cluster', 'meet', '127.0.0.1', second.port)
      await until('it is a replica', () => replica.call('cluster', 'replicate', cluster.ids[1]!))
      const connectionId = await connectedTo(first)
      await measure(cluster, connectionId)
      await followThroughReshardAndFailover(cluster, connectionId)
      await lab.page.value('connection.close', { connectionId })
    },
  )
}

async function measure({ nodes }: TribCluster, connectionId: string): Promise<void> {
  const [first, second, third] = nodes as [TestNode, TestNode, TestNode]
  await first.call('config', 'set', 'maxmemory-policy', 'allkeys-lfu', 'lfu-log-factor', 0, 'lfu-decay-time', 0)
  for (const [at, tag] of TAGS.entries()) await fill(nodes[at]!, tag, 100 * (at + 1))
  await third.call('rpush', 'list:{a}', ...Array.from({ length: 3000 }, (_, at) => `item ${at}`))
  await second.call('xadd', 'stream:{c}', '*', 'a', 'b')
  for (let use = 0; use < 40; use++) await first.call('get', '{b}:7')
  const counters = (): Promise<unknown[]> =>
    Promise.all(['{b}:7', '{b}:8'].map((key) => first.call('object', 'freq', key)))
  const before = await counters()

  await lab.page.value('sizes.start', { connectionId, ...CHOICES })
  const report = await untilReport(connectionId)
  expect(await counters()).toEqual(before)
  expect(report.hottest[0]).toMatchObject({ name: '{b}:7', frequency: before[0], node: { port: first.port } })
  for (const node of [first, second, third]) {
    const sizes = await Promise.all(
      ((await node.call('keys', '*')) as string[]).map((key) => node.call('memory', 'usage', key) as Promise<number>),
    )
    const limits = { countsUses: node === first, skipsLengths: node === first && node.kind === 'redis-server' }
    expect(report.shards.find((shard) => shard.node.port === node.port)).toMatchObject({
      keyCount: sizes.length,
      sizeBytes: sizes.reduce((sum, each) => sum + each),
      limits,
      missedCount: 0,
    })
  }
  expect([report.biggest[0], report.longest[0]]).toMatchObject([
    { name: 'list:{a}', type: 'list', slot: keySlot('a'), node: { port: third.port } },
    { length: 3000 },
  ])
  expect(report.slotsByKeys[0]).toMatchObject({ keyCount: 301, tag: { name: '{a}', keyCount: 301 } })
  expect(Object.fromEntries(report.types.map(({ name, keyCount }) => [name, keyCount]))).toEqual({
    string: 600,
    list: 1,
    stream: 1,
  })
  expect(report.prefixes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)).toBe(report.sizeBytes)
}

async function followThroughReshardAndFailover(cluster: TribCluster, connectionId: string): Promise<void> {
  const [first, second, third, replica] = cluster.nodes as [TestNode, TestNode, TestNode, TestNode]
  const { page } = lab
  const name = 'orders{b}'
  const reader = new LineReader(page, 'pubsub.read', connectionId)
  const hearAt = async ({ port }: TestNode, message: string): Promise<void> => {
    await reader.until(
      `it listens to ${port}`,
      ({ subscriptions: [only] }) =>
        only?.state === 'listening' && only.node?.port === port && only.slot === keySlot(name),
    )
    expect(
      await until('it is published', () =>
        page.value('pubsub.publish', { connectionId, kind: 'shard', name, message }),
      ),
    ).toMatchObject({ receiverCount: 1, node: { port } })
    await reader.untilHeard(message)
  }
  await page.value('pubsub.subscribe', { connectionId, kind: 'shard', name })
  await hearAt(first, 'before')

  await second.call('cluster', 'setslot', keySlot(name), 'importing', cluster.ids[0]!)
  await first.call('cluster', 'setslot', keySlot(name), 'migrating', cluster.ids[1]!)
  await first.call(
    'migrate',
    '127.0.0.1',
    second.port,
    '',
    0,
    20_000,
    'keys',
    ...((await first.call('keys', '*')) as string[]),
  )
  for (const node of [second, first, third])
    await node.call('cluster', 'setslot', keySlot(name), 'node', cluster.ids[1]!)
  await hearAt(second, 'moved')
  expect((await page.value('pubsub.channels', { connectionId, pattern: '' })).channels).toMatchObject([
    { name, kind: 'shard', subscribers: [{ node: { port: second.port }, count: 1 }] },
  ])

  await fill(second, 'more{c}', 6000)
  await until('the replica has all keys', async () => (await replica.call('dbsize')) === 6301)
  for (const node of [first, third])
    await until('the replica is known', async () =>
      (await node.text('cluster', 'nodes')).includes(`slave ${cluster.ids[1]}`),
    )
  await until('the app knows the replica', async () =>
    (await page.value('monitor.nodes', { connectionId })).some(({ role }) => role === 'replica'),
  )
  await page.value('sizes.start', {
    connectionId,
    ...CHOICES,
    filter: { pattern: 'more*' },
    oneIn: 10,
    speed: 'gentle',
  })
  await untilReport(connectionId, ({ keyCount }) => keyCount > 0)
  await second.crash()
  await hearAt(replica, 'failed-over')
  expect(reader.lines.map((line) => (line.kind === 'heard' ? line.text : line.kind))).toEqual([
    'before',
    'moved',
    'back',
    'moved',
    'lost',
    'back',
    'failed-over',
  ])
  const report = await untilReport(connectionId)
  expect([
    report.keyCount,
    report.foundCount,
    report.progress.shards.find(({ node }) => node.port === replica.port)?.restartCount,
  ]).toEqual([600, 6000, 1])
}

describe.skipIf(isMissing('redis-benchmark', 'floods of messages and commands')).each([false, true])(
  'a server without cluster mode, read-only: %s',
  (readOnly) => {
    it('a flood and a huge message end neither pub/sub nor MONITOR, and what is dropped is counted', async () => {
      const [node] = (await startNodes('redis-server', 1, [
        '--save',
        '',
        '--client-output-buffer-limit',
        'pubsub 0 0 0',
      ])) as [TestNode]
      const client = new Redis({ port: node.port })
      onTestFinished(() => (client.disconnect(), node.stop()))
      const [{ page }, connectionId] = [lab, await connectedTo(node, readOnly)]
      const [messages, commands] = [
        new LineReader(page, 'pubsub.read', connectionId),
        new LineReader(page, 'monitor.read', connectionId),
      ]
      await page.value('pubsub.subscribe', { connectionId, kind: 'channel', name: 'flood' })
      await messages.until('it listens', ({ subscriptions }) => subscriptions[0]?.state === 'listening')
      await page.value('monitor.start', {
        connectionId,
        nodeIds: (await page.value('monitor.nodes', { connectionId })).map(({ nodeId }) => nodeId),
        durationS: 600,
        filter: 'publish',
      })
      await commands.until('it listens', ({ nodes }) => nodes[0]?.state === 'listening')

      await run('redis-benchmark', [
        '-p',
        String(node.port),
        '-q',
        '-c',
        '2',
        '-P',
        '100',
        '-n',
        '100000',
        'publish',
        'flood',
        'x',
      ])
      await client.publish('flood', 'end')
      await Promise.all([messages.untilHeard('end'), commands.untilHeard('publish flood end')])
      for (const { lines, droppedCount } of [messages, commands])
        expect([lines.length + droppedCount, droppedCount > 0]).toEqual([100_001, true])

      // Redis 7.0 stands still for seconds while it quotes 50 MB for MONITOR, so this one is smaller.
      await client.publish('other', Buffer.alloc(2_000_000, 'y'))
      await commands.until('it is over', () =>
        readOnly ? commands.lines.at(-1)?.kind === 'back' : commands.texts.at(-1)!.startsWith('publish other yyy'),
      )
      await client.publish('other', 'after')
      await commands.untilHeard('publish other after')
      await page.value('monitor.stop', { connectionId })

      await client.publish('flood', Buffer.alloc(50_000_000, 'y'))
      await messages.untilHeard('y'.repeat(16_384))
      expect(messages.lines.at(-1)).toMatchObject({ sizeBytes: 50_000_000, isCut: true })
      await page.value('connection.close', { connectionId })
    })
  },
)
