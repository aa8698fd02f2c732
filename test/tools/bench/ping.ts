import { spawnSync } from 'node:child_process'
import { builtSlotscope } from '../support/program.ts'
import { startNodes } from '../support/redis-nodes.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const PAIRS = 41

/** What one command in a script costs, beside a Node that has nothing to do. */
export async function ping(): Promise<void> {
  const [server] = await startNodes('redis-server', 1, ['--save', ''])
  const command = [builtSlotscope(), 'cli', '-p', String(server!.port), 'ping']
  try {
    const pairs = Array.from({ length: PAIRS }, () => [timedMs(['-e', ''], ''), timedMs(command, 'PONG\n')] as const)
    const columns = [
      pairs.map(([bare]) => bare),
      pairs.map(([, ours]) => ours),
      pairs.map(([bare, ours]) => ours - bare),
    ]
    keepTable('ping', `whole processes against redis-server, medians of ${PAIRS} pairs`, [
      ['Node with nothing to do, ms', '`slotscope cli ping`, ms', 'difference, ms'],
      columns.map((times) => median(times).toFixed(0)),
    ])
  } finally {
    await server!.stop()
  }
}

function timedMs(args: readonly string[], expected: string): number {
  const startedAtMs = performance.now()
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  if (stdout !== expected) throw new Error(`${args.join(' ')} printed ${stdout}${stderr}`)
  return performance.now() - startedAtMs
}
