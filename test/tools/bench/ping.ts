import { spawnSync } from 'node:child_process'
import { builtSlotscope } from '../support/program.ts'
import { startNodes } from '../support/redis-nodes.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const PAIRS = 41

/** What one command in a script costs, beside a Node that has nothing to do. The arguments are other Nodes to start it with. */
export async function ping(otherNodes: readonly string[]): Promise<void> {
  const [server] = await startNodes('redis-server', 1, ['--save', ''])
  const command = [builtSlotscope(), 'cli', '-p', String(server!.port), 'ping']
  try {
    keepTable('ping', `whole processes against redis-server, medians of ${PAIRS} pairs`, [
      ['started with Node', 'Node with nothing to do, ms', '`slotscope cli ping`, ms', 'difference, ms'],
      ...[process.execPath, ...otherNodes].map((node) => rowOf(node, command)),
    ])
  } finally {
    await server!.stop()
  }
}

function rowOf(node: string, command: readonly string[]): string[] {
  const pairs = Array.from(
    { length: PAIRS },
    () => [timedMs(node, ['-e', ''], ''), timedMs(node, command, 'PONG\n')] as const,
  )
  const columns = [pairs.map(([bare]) => bare), pairs.map(([, ours]) => ours), pairs.map(([bare, ours]) => ours - bare)]
  const version = spawnSync(node, ['-p', 'process.versions.node'], { encoding: 'utf8' }).stdout.trim()
  return [version, ...columns.map((times) => median(times).toFixed(0))]
}

function timedMs(node: string, args: readonly string[], expected: string): number {
  const startedAtMs = performance.now()
  const { stdout, stderr } = spawnSync(node, args, { encoding: 'utf8' })
  if (stdout !== expected) throw new Error(`${args.join(' ')} printed ${stdout}${stderr}`)
  return performance.now() - startedAtMs
}
