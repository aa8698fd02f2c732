import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { BridgePage } from '../../integration/services/bridge-page.ts'
import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { start } from '../support/program.ts'
import { smallKeys, writeRouted } from '../support/routed-writer.ts'
import { REFERENCE_KIND } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import { type Measured, measure, peakMbOf, processorSeconds, slotscope } from './measured-job.ts'
import { keepTable } from './results.ts'

const FEW_KEYS = 1_000_000
const FACTOR = 10
const MAX_SLOWDOWN = 12
const SHARDS = { primaries: 3, extra: ['--cluster-node-timeout', '60000', '--repl-diskless-sync-delay', '0'] }
const EXPORT_LIMIT_MS = 1_800_000
/** A scan takes only a second, so one run says little. */
const SCAN_RUNS = 5
const HEAD = [
  'job',
  '1 million keys, s',
  '10 million, s',
  'times as long',
  "the servers' processor time, times",
  '1 million, most MB',
  '10 million, most MB',
]

interface WithServers extends Measured {
  /** The processor time of all servers. */
  readonly serverSeconds: number
}

type Job = readonly [name: string, run: () => Promise<Measured>, runCount?: number]

/** Whether time and memory grow faster than the number of keys. An argument gives another smaller number, and keeps no table. */
export async function scale([only]: readonly string[]): Promise<void> {
  const keyCount = Number(only ?? FEW_KEYS)
  const [few, many] = [await measureAll(keyCount), await measureAll(keyCount * FACTOR)]
  const slowdownOf = (name: string): number => many.get(name)!.seconds / few.get(name)!.seconds
  const rows = [...few.keys()].map((name) => [
    name,
    ...[few, many].map((all) => all.get(name)!.seconds.toFixed(1)),
    slowdownOf(name).toFixed(1),
    (many.get(name)!.serverSeconds / few.get(name)!.serverSeconds).toFixed(1),
    ...[few, many].map((all) => String(all.get(name)!.peakMb)),
  ])
  if (only === undefined)
    keepTable(
      'scale',
      `three primaries of Redis 8.0 with small keys of three types; whole processes, one run each, but for the scan the median of ${SCAN_RUNS}`,
      [HEAD, ...rows],
    )
  if ([...few.keys()].some((name) => slowdownOf(name) > MAX_SLOWDOWN)) process.exitCode = 1
}

async function measureAll(keyCount: number): Promise<Map<string, WithServers>> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-bench-'))
  const cluster = await TribCluster.start(REFERENCE_KIND, SHARDS)
  const all = new Map<string, WithServers>()
  try {
    await writeRouted(cluster.nodes[0]!, smallKeys(keyCount, Date.now() + 86_400_000))
    for (const job of jobsOf(cluster, keyCount, folder)) {
      const [name] = job
      all.set(name, await medianRun(cluster, job))
      process.stderr.write(`${keyCount} keys, ${name}: ${JSON.stringify(all.get(name))}\n`)
    }
    if ((await cluster.keyTotal()) !== keyCount) throw new Error('keys are missing after the reshard')
    return all
  } finally {
    await cluster.stop()
    rmSync(folder, { recursive: true })
  }
}

async function medianRun({ nodes }: TribCluster, [, run, runCount = 1]: Job): Promise<WithServers> {
  const usedSeconds = async (): Promise<number> =>
    (await Promise.all(nodes.map(processorSeconds))).reduce((sum, one) => sum + one)
  const runs: WithServers[] = []
  while (runs.length < runCount) {
    const before = await usedSeconds()
    runs.push({ ...(await run()), serverSeconds: (await usedSeconds()) - before })
  }
  return runs.sort((a, b) => a.seconds - b.seconds)[Math.floor(runCount / 2)]!
}

function jobsOf(cluster: TribCluster, keyCount: number, folder: string): Job[] {
  const [address, { port }, backup] = [cluster.address(0), cluster.nodes[0]!, join(folder, 'backup')]
  const job = (name: string, command: string[], expected: string, runCount = 1): Job => [
    name,
    () => measure({ name, command, expected }),
    runCount,
  ]
  // The shell becomes the command, whose memory is then the one that is measured.
  const counted = ['bash', '-c', 'exec "$@" > >(wc -l)', 'bash']
  const half = ['--from', 'all', '--to', cluster.ids[0]!, '--slots', '8192', '--journal-dir', cluster.journalFolder]
  return [
    job('`cli --scan`', [...counted, ...slotscope('cli', '-p', String(port), '--scan')], `${keyCount}\n`, SCAN_RUNS),
    ['export as JSON Lines, with its check', () => measureExport(port, keyCount, folder)],
    job('`trib backup`', slotscope('trib', 'backup', address, backup), 'OK'),
    job('`compare` with that backup', slotscope('compare', address, backup, '--speed', 'fast'), 'Equal.'),
    job('`trib reshard` of half the slots', slotscope('trib', 'reshard', address, ...half, '--yes'), 'OK'),
  ]
}

/** Only the window exports, so this asks the app as its page does. */
async function measureExport(port: number, keyCount: number, home: string): Promise<Measured> {
  const [program, ...args] = slotscope('web', '--port', '0', '--json')
  const app = start(program!, args, { env: { SLOTSCOPE_HOME: home } })
  try {
    const page = await BridgePage.open(await until('the app listens', () => /"url":"(.*?)"/.exec(app.output())?.[1]))
    const { connectionId } = await page.value('connection.open', { host: '127.0.0.1', port })
    const order = { kind: 'export', filter: { pattern: '' }, format: 'jsonl', path: join(home, 'export') } as const
    await page.value('bulk.start', { connectionId, order, speed: 'fast' })
    const ended = async () => (await page.value('bulk.jobs', {})).find((job) => job.endedAtMs !== undefined)
    const { state, total, startedAtMs, endedAtMs } = await until('the export ends', ended, EXPORT_LIMIT_MS)
    page.close()
    if (state !== 'complete' || total.done !== keyCount) throw new Error(`${state}: ${JSON.stringify(total)}`)
    return { seconds: (endedAtMs! - startedAtMs) / 1000, peakMb: peakMbOf(app.pid)! }
  } finally {
    await app.stop()
  }
}
