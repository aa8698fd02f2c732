import { Cluster, Redis } from 'ioredis'
import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { run } from '../support/program.ts'
import { startProxy } from '../support/running-proxy.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'
import { startTwemproxy } from './twemproxy.ts'

const ROUNDS = 5
const CONNECTIONS = 50
const IOREDIS_MS = 1500
/** twemproxy closes a connection that sends INFO, CLIENT or HELLO. */
const ONLY_KEYS = { enableReadyCheck: false, disableClientInfo: true, protocol: 2 } as const

interface Way {
  readonly port: number
  readonly knowsClusters: boolean
}

interface Load {
  readonly name: string
  perSecond(way: Way): Promise<number>
}

const LOADS: readonly Load[] = [
  { name: 'redis-benchmark SET', perSecond: (way) => benchmark(way, 'set', 1) },
  { name: 'redis-benchmark GET', perSecond: (way) => benchmark(way, 'get', 1) },
  { name: 'ioredis GET', perSecond: ioredis },
  { name: 'redis-benchmark GET, pipeline 16', perSecond: (way) => benchmark(way, 'get', 16) },
]

/** Commands a second through both kinds of proxy, beside twemproxy and a cluster client that goes to the nodes itself. */
export async function proxy(): Promise<void> {
  const twemproxy = await startTwemproxy()
  const cluster = await TribCluster.start('redis-server', { primaries: 3, extra: ['--cluster-node-timeout', '30000'] })
  const proxies = await Promise.all([startProxy([cluster.address(0)]), startProxy(['--single', cluster.address(0)])])
  const ways = [
    { port: cluster.nodes[0]!.port, knowsClusters: true },
    { port: proxies[0].port, knowsClusters: true },
    { port: proxies[1].port, knowsClusters: false },
    { port: twemproxy.port, knowsClusters: false },
  ]
  try {
    const rows = [
      ['load', 'direct /s', 'recording /s', 'ratio', 'single endpoint /s', 'ratio', 'twemproxy /s', 'ratio'],
    ]
    for (const load of LOADS) rows.push(await rowOf(load, ways))
    keepTable(
      'proxy',
      `${CONNECTIONS} connections to three redis-servers, all on one machine; ways in turn, medians of ${ROUNDS} rounds and of their ratios`,
      rows,
    )
  } finally {
    await Promise.all([...proxies, twemproxy].map((each) => each.stop()))
    await cluster.stop()
  }
}

async function rowOf({ name, perSecond }: Load, ways: readonly Way[]): Promise<string[]> {
  const rounds: number[][] = []
  for (let round = 0; round < ROUNDS; round++) {
    rounds.push([])
    for (const way of ways) rounds[round]!.push(await perSecond(way))
  }
  const rate = (at: number): string => median(rounds.map((rates) => rates[at]!)).toFixed(0)
  const ratio = (at: number): string => median(rounds.map((rates) => rates[at]! / rates[0]!)).toFixed(2)
  return [name, rate(0), rate(1), ratio(1), rate(2), ratio(2), rate(3), ratio(3)]
}

/** With `--cluster` it measures its time in steps of 250 ms, so a run must take some seconds. */
async function benchmark({ port, knowsClusters }: Way, test: string, pipeline: number): Promise<number> {
  const args = [
    '-p',
    String(port),
    '-q',
    '-c',
    String(CONNECTIONS),
    '-P',
    String(pipeline),
    '-n',
    pipeline === 1 ? '200000' : '800000',
    '-r',
    '100000',
    '-t',
    test,
    ...(knowsClusters ? ['--cluster'] : []),
  ]
  const { code, stdout, stderr } = await run('redis-benchmark', args, { timeoutMs: 180_000 })
  if (code !== 0) throw new Error(`redis-benchmark failed: ${stderr}`)
  return Number(/([\d.]+) requests per second/.exec(stdout)![1])
}

/** Each client has one command under way. A cluster client has a connection to each node. */
async function ioredis({ port, knowsClusters }: Way): Promise<number> {
  const clients = Array.from({ length: CONNECTIONS }, () =>
    knowsClusters
      ? new Cluster([{ host: '127.0.0.1', port }], { slotsRefreshTimeout: 10_000 })
      : new Redis({ port, ...ONLY_KEYS }),
  )
  const runFor = async (durationMs: number): Promise<number> => {
    const endMs = performance.now() + durationMs
    let count = 0
    await Promise.all(
      clients.map(async (client) => {
        while (performance.now() < endMs) await client.get(`key:${count++}`)
      }),
    )
    return (1000 * count) / durationMs
  }
  await runFor(IOREDIS_MS)
  return runFor(IOREDIS_MS).finally(() => clients.forEach((client) => client.disconnect()))
}
