import { join } from 'node:path'
import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { startNodes, stopNodes } from '../support/redis-nodes.ts'
import { smallKeys, writeRouted } from '../support/routed-writer.ts'
import { referenceProgram, REFERENCE_KIND } from '../support/server-kinds.ts'
import { type Job, type Measured, measure, slotscope } from './measured-job.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const KEY_COUNTS = [1_000_000, 10_000_000]
const RDB_PAIRS = 9
const SHARDS = { primaries: 3, extra: ['--cluster-node-timeout', '60000'] }

/** `compare`, `trib import` and `sizes` with many small keys. An argument gives another number of keys, and keeps no table. */
export async function migrate([only]: readonly string[]): Promise<void> {
  const rows = [['keys', 'job', 's', 'keys a second', 'most memory, MB']]
  for (const keyCount of only === undefined ? KEY_COUNTS : [Number(only)]) {
    const note: Note = async (jobs, runCount = 1) => {
      const runs = jobs.map((): Measured[] => [])
      for (let run = 0; run < runCount; run++)
        for (const [at, job] of jobs.entries()) runs[at]!.push(await measure(job))
      for (const [at, { name }] of jobs.entries()) {
        const seconds = median(runs[at]!.map((each) => each.seconds))
        const peakMb = Math.max(...runs[at]!.map((each) => each.peakMb))
        rows.push([keyCount, name, seconds.toFixed(2), Math.round(keyCount / seconds), peakMb].map(String))
        process.stderr.write(`${rows.at(-1)!.join(' | ')}\n`)
      }
    }
    await benchCompare(keyCount, note)
    await benchCopy(keyCount, note)
    await benchSizes(keyCount, note)
  }
  const method = `Redis 8.0, compared with Valkey 9.1 and copied to Redis 8.0, three primaries each, on the same machine; strings, hashes and sorted sets of a few dozen bytes; whole processes, one run each, but for the RDB file the median of ${RDB_PAIRS} runs in turn`
  if (only === undefined) keepTable('migrate', method, rows)
}

/** Runs the jobs in turn, and notes the median of each. */
type Note = (jobs: readonly Job[], runCount?: number) => Promise<void>

async function benchCompare(keyCount: number, note: Note): Promise<void> {
  const clusters = await Promise.all([TribCluster.start(REFERENCE_KIND, SHARDS), TribCluster.start('valkey-9', SHARDS)])
  try {
    const expiresAtMs = Date.now() + 86_400_000
    for (const { nodes } of clusters) await writeRouted(nodes[0]!, smallKeys(keyCount, expiresAtMs))
    const command = slotscope('compare', ...clusters.map((each) => each.address(0)), '--speed', 'fast')
    await note([{ name: '`compare --speed fast`', command, expected: `Equal. ${keyCount.toLocaleString('en')} keys` }])
  } finally {
    await Promise.all(clusters.map((each) => each.stop()))
  }
}

/** redis-cli takes no cluster as its source, so it gets the same keys from one server. It is too slow for the larger number. */
async function benchCopy(keyCount: number, note: Note): Promise<void> {
  const [source, target] = await Promise.all([0, 1].map(() => TribCluster.start(REFERENCE_KIND, SHARDS)))
  const servers = await startNodes(REFERENCE_KIND, 1, ['--save', ''])
  try {
    const keys = () => smallKeys(keyCount, Date.now() + 86_400_000)
    await writeRouted(source!.nodes[0]!, keys())
    const words = ['trib', 'import', target!.address(0), '--from', source!.address(0), '--copy', '--yes']
    const command = slotscope(...words, '--journal-dir', target!.journalFolder)
    const expected = `Verified: all ${keyCount} keys`
    await note([{ name: '`trib import --copy`, with its comparison', command, expected }])
    if (keyCount > KEY_COUNTS[0]!) return
    await Promise.all(target!.nodes.map((node) => node.call('flushall')))
    await writeRouted(servers[0]!, keys())
    const peer = `"$0" --cluster import ${target!.address(0)} --cluster-from 127.0.0.1:${servers[0]!.port} --cluster-copy`
    const quiet = ['sh', '-c', `${peer} | tail -n 3`, referenceProgram('redis-cli')]
    await note([{ name: '`redis-cli --cluster import`', command: quiet, expected: 'OK' }])
    if ((await target!.keyTotal()) !== keyCount) throw new Error('redis-cli has not copied all keys')
  } finally {
    await Promise.all([source!.stop(), target!.stop(), stopNodes(servers)])
  }
}

async function benchSizes(keyCount: number, note: Note): Promise<void> {
  const nodes = await startNodes(REFERENCE_KIND, 1, ['--save', ''])
  try {
    await writeRouted(nodes[0]!, smallKeys(keyCount, Date.now() + 86_400_000))
    await nodes[0]!.call('save')
    const path = join(nodes[0]!.folder, 'dump.rdb')
    const jobs = [
      { name: '`sizes`', command: slotscope('sizes', path), expected: `${keyCount.toLocaleString('en')} keys` },
      {
        name: '`redis-check-rdb`',
        command: [referenceProgram('redis-check-rdb'), path],
        expected: `${keyCount} keys read`,
      },
    ]
    await note(jobs, RDB_PAIRS)
  } finally {
    await stopNodes(nodes)
  }
}
