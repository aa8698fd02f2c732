import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { tagOfSlot } from '../support/people-data/slot-tags.ts'
import { type Finished, run } from '../support/program.ts'
import type { TestNode } from '../support/redis-nodes.ts'
import { cliProgram, KIND_NAMES, type RealKind } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import { keepTable } from './results.ts'

interface Shape {
  readonly keysPerSlot: number
  readonly valueBytes: number
  readonly sourceCount: number
}

const KEYS = Number(process.env['MOVES_BENCH_KEYS'] ?? 120_000)
const SHAPES: readonly Shape[] = [60, 1000, 20_000].flatMap((keysPerSlot) =>
  [10, 1024].flatMap((valueBytes) => [1, 3].map((sourceCount) => ({ keysPerSlot, valueBytes, sourceCount }))),
)
const SLOTS_PER_NODE = 4096
const TARGET = 3
const FILL = "for i = 1, ARGV[1] do redis.call('set', KEYS[1] .. i, ARGV[2]) end"

/** `trib reshard` beside the server's own tool, for each shape of data. An argument such as 'Valkey 8.1 60 10 ' picks rows, and keeps no table. */
export async function moves([only]: readonly string[]): Promise<void> {
  const rows = [
    [
      'server',
      'keys a slot',
      'value, bytes',
      'sources',
      'trib, s',
      'its cli, s',
      'times as long',
      'pipeline 200, s',
      'times as long',
    ],
  ]
  for (const kind of ['redis-server', 'valkey-8', 'valkey-9'] as const) {
    for (const shape of SHAPES) {
      const row = [KIND_NAMES[kind], ...Object.values(shape).map(String)]
      if (!new RegExp(only ?? '').test(row.join(' '))) continue
      const [ours, ...theirs] = await measure(kind, shape)
      rows.push([
        ...row,
        ours!.toFixed(2),
        ...theirs.flatMap((seconds) => [seconds.toFixed(2), (seconds / ours!).toFixed(1)]),
      ])
      process.stderr.write(`${rows.at(-1)!.join(' | ')}\n`)
    }
  }
  if (only === undefined)
    keepTable(
      'moves',
      `about ${KEYS} keys move among four primaries without replicas; whole processes, one run each`,
      rows,
    )
}

/** Each tool gets a new cluster with the same keys. @returns seconds */
async function measure(kind: RealKind, shape: Shape): Promise<number[]> {
  const theirs =
    (...more: string[]) =>
    (_: TribCluster, words: string[]): Promise<Finished> =>
      run(cliProgram(kind), ['--cluster', ...words, ...more], { timeoutMs: 600_000 })
  const tools = [
    (cluster: TribCluster, words: string[]): Promise<Finished> => cluster.trib(...words),
    theirs(),
    theirs('--cluster-pipeline', '200'),
  ]
  const clusters = await Promise.all(
    tools.map(() => TribCluster.start(kind, { primaries: 4, extra: ['--cluster-node-timeout', '15000'] })),
  )
  const slotsPerSource = Math.floor(KEYS / shape.keysPerSlot / shape.sourceCount)
  const slotCount = slotsPerSource * shape.sourceCount
  const seconds: number[] = []
  try {
    for (const [index, cluster] of clusters.entries()) {
      const { nodes, ids } = cluster
      await Promise.all(
        nodes
          .slice(0, shape.sourceCount)
          .map((node, place) => fill(node, place * SLOTS_PER_NODE, slotsPerSource, shape)),
      )
      await until('its cli finds the cluster whole', async () => (await cluster.redisCliCheck()).code === 0)
      const startedAt = performance.now()
      const { code, stderr } = await tools[index]!(cluster, [
        'reshard',
        cluster.address(0),
        '--cluster-from',
        ids.slice(0, shape.sourceCount).join(),
        '--cluster-to',
        ids[TARGET]!,
        '--cluster-slots',
        String(slotCount),
        '--cluster-yes',
      ])
      seconds.push((performance.now() - startedAt) / 1000)
      const arrived = await nodes[TARGET]!.call('dbsize')
      if (code !== 0 || arrived !== slotCount * shape.keysPerSlot)
        throw new Error(`exit ${code}, and ${String(arrived)} keys arrived: ${stderr}`)
    }
    return seconds
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()))
  }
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
