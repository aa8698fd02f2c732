import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { tagOfSlot } from '../support/people-data/slot-tags.ts'
import { type Finished, run } from '../support/program.ts'
import type { TestNode } from '../support/redis-nodes.ts'
import { cliProgram, KIND_NAMES, type RealKind } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import { processorSeconds } from './measured-job.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

interface Shape {
  readonly keyCount: number
  readonly keysPerSlot: number
  readonly valueBytes: number
  readonly sourceCount: number
}

const KEYS = Number(process.env['MOVES_BENCH_KEYS'] ?? 120_000)
const SHAPES: readonly Shape[] = [60, 1000, 20_000].flatMap((keysPerSlot) =>
  [10, 1024].flatMap((valueBytes) =>
    [1, 3].map((sourceCount) => ({ keyCount: KEYS, keysPerSlot, valueBytes, sourceCount })),
  ),
)
const SLOTS_PER_NODE = 4096
const TARGET = 3
const FILL = "for i = 1, ARGV[1] do redis.call('set', KEYS[1] .. i, ARGV[2]) end"
const MILLION: Shape = { keyCount: 1_020_000, keysPerSlot: 20_000, valueBytes: 64, sourceCount: 3 }
const PAIRS = 5

type Tool = (cluster: TribCluster, words: string[]) => Promise<Finished>

interface Measured {
  readonly seconds: number
  /** The processor time of all servers. */
  readonly serverSeconds: number
  readonly targetSeconds: number
  readonly busiestSeconds: number
}

const trib: Tool = (cluster, words) => cluster.trib(...words)
const cliOf =
  (kind: RealKind, ...more: string[]): Tool =>
  (_, words) =>
    run(cliProgram(kind), ['--cluster', ...words, ...more], { timeoutMs: 600_000 })

/** `trib reshard` beside the server's own tool, for each shape of data. An argument such as 'Valkey 8.1 60 10 ' picks rows, and keeps no table. */
export async function moves([only]: readonly string[]): Promise<void> {
  const head = [
    'server',
    'keys a slot',
    'value, bytes',
    'sources',
    'trib, s',
    'busiest server, s',
    'its cli, s',
    'times as long',
  ]
  const rows = [[...head, 'pipeline 200, s', 'times as long']]
  for (const kind of ['redis-server', 'redis-8.8', 'valkey-8', 'valkey-9'] as const) {
    for (const shape of SHAPES) {
      const row = [KIND_NAMES[kind], ...[shape.keysPerSlot, shape.valueBytes, shape.sourceCount].map(String)]
      if (!new RegExp(only ?? '').test(row.join(' '))) continue
      const tools = [trib, cliOf(kind), cliOf(kind, '--cluster-pipeline', '200')]
      const [ours, ...theirs] = await inTurn(tools, kind, shape)
      rows.push([
        ...row,
        ours!.seconds.toFixed(2),
        ours!.busiestSeconds.toFixed(2),
        ...theirs.flatMap(({ seconds }) => [seconds.toFixed(2), (seconds / ours!.seconds).toFixed(1)]),
      ])
      process.stderr.write(`${rows.at(-1)!.join(' | ')}\n`)
    }
  }
  if (only === undefined)
    keepTable(
      'moves',
      `about ${KEYS} keys move among four primaries without replicas; whole processes, medians of ${PAIRS} runs in turn`,
      rows,
    )
}

/** A million keys in few slots, with the servers' processor time, which no tool that sends the same commands can go below. */
export async function reshard(): Promise<void> {
  const all = await inTurn([trib, cliOf('redis-server')], 'redis-server', MILLION)
  const rows = all.map(({ seconds, serverSeconds, targetSeconds }, index) => [
    ['trib', 'redis-cli'][index]!,
    ...[seconds, seconds / all[0]!.seconds, serverSeconds, targetSeconds].map((value) => value.toFixed(2)),
  ])
  keepTable(
    'reshard',
    `${MILLION.keyCount} keys of ${MILLION.valueBytes} bytes in 51 slots move from three primaries of ${KIND_NAMES['redis-server']} to a fourth; medians of ${PAIRS} pairs`,
    [['tool', 's', 'times as long', 'processor time of all servers, s', 'of the target, s'], ...rows],
  )
}

/** @returns the medians of each tool */
async function inTurn(tools: readonly Tool[], kind: RealKind, shape: Shape): Promise<Measured[]> {
  const runs = tools.map((): Measured[] => [])
  for (let pair = 0; pair < PAIRS; pair++) {
    // Each run gets a new cluster with the same keys. They start together, because a start is mostly waiting.
    const clusters = await Promise.all(tools.map(() => filledCluster(kind, shape)))
    try {
      for (const [index, tool] of tools.entries()) runs[index]!.push(await measure(tool, clusters[index]!, shape))
    } finally {
      await Promise.all(clusters.map((cluster) => cluster.stop()))
    }
  }
  return runs.map((all) => {
    const of = (name: keyof Measured): number => median(all.map((one) => one[name]))
    return {
      seconds: of('seconds'),
      serverSeconds: of('serverSeconds'),
      targetSeconds: of('targetSeconds'),
      busiestSeconds: of('busiestSeconds'),
    }
  })
}

function slotsPerSourceOf({ keyCount, keysPerSlot, sourceCount }: Shape): number {
  return Math.floor(keyCount / keysPerSlot / sourceCount)
}

async function filledCluster(kind: RealKind, shape: Shape): Promise<TribCluster> {
  const cluster = await TribCluster.start(kind, { primaries: 4, extra: ['--cluster-node-timeout', '15000'] })
  const sources = cluster.nodes.slice(0, shape.sourceCount)
  await Promise.all(sources.map((node, place) => fill(node, place * SLOTS_PER_NODE, slotsPerSourceOf(shape), shape)))
  // On a server that has run scripts, trib first watches for a second whether clients still do.
  await Promise.all(sources.map((node) => node.call('config', 'resetstat')))
  await until('its cli finds the cluster whole', async () => (await cluster.redisCliCheck()).code === 0)
  return cluster
}

async function measure(tool: Tool, cluster: TribCluster, shape: Shape): Promise<Measured> {
  const { nodes, ids } = cluster
  const slotCount = slotsPerSourceOf(shape) * shape.sourceCount
  const ends = ['--cluster-from', ids.slice(0, shape.sourceCount).join(), '--cluster-to', ids[TARGET]!]
  const before = await Promise.all(nodes.map(processorSeconds))
  const startedAt = performance.now()
  const { code, stderr } = await tool(cluster, [
    'reshard',
    cluster.address(0),
    ...ends,
    '--cluster-slots',
    String(slotCount),
    '--cluster-yes',
  ])
  const seconds = (performance.now() - startedAt) / 1000
  const used = (await Promise.all(nodes.map(processorSeconds))).map((after, index) => after - before[index]!)
  const arrived = await nodes[TARGET]!.call('dbsize')
  if (code !== 0 || arrived !== slotCount * shape.keysPerSlot)
    throw new Error(`exit ${code}, and ${String(arrived)} keys arrived: ${stderr}`)
  const serverSeconds = used.reduce((sum, one) => sum + one)
  return { seconds, serverSeconds, targetSeconds: used[TARGET]!, busiestSeconds: Math.max(...used) }
}

function fill(
  node: TestNode,
  firstSlot: number,
  slotCount: number,
  { keysPerSlot, valueBytes }: Shape,
): Promise<unknown> {
  // JSON, which compresses about as well as what applications store.
  const value = JSON.stringify(
    Array.from({ length: 40 }, (_, id) => ({ id, token: Math.sin(id + 1).toString(36) })),
  ).slice(0, valueBytes)
  return Promise.all(
    Array.from({ length: slotCount }, (_, i) =>
      node.call('eval', FILL, 1, `{${tagOfSlot(firstSlot + i)}}:`, keysPerSlot, value),
    ),
  )
}
