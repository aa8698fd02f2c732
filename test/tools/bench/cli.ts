import { spawnSync } from 'node:child_process'
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { requestBytes } from '../../../src-main/resp/request-bytes.ts'
import { TribCluster } from '../../integration/trib/trib-cluster.ts'
import { builtSlotscope } from '../support/program.ts'
import { startNodes } from '../support/redis-nodes.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const MILLION = 1_000_000

interface Task {
  readonly what: string
  readonly args: readonly string[]
  /** What redis-cli needs for the same, in one run or several, if that differs. */
  readonly theirs?: readonly (readonly string[])[]
  readonly input?: string
  readonly runs: number
  /** The least that a run prints if it has done its work. */
  readonly lineCount: number
}

/** `slotscope cli` beside redis-cli, as whole processes and in turn. */
export async function cli(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-bench-'))
  const cluster = await TribCluster.start('redis-server', { primaries: 3, extra: ['--cluster-node-timeout', '15000'] })
  const [server] = await startNodes('redis-server', 1, ['--save', ''])
  try {
    const rows = tasks(
      ['-p', String(server!.port)],
      cluster.nodes.map(({ port }) => ['-p', String(port)]),
    ).map((task) => measure(task, folder))
    keepTable('cli', 'whole processes against redis-server, alone or as three primaries; medians', [
      ['what', 'runs', 'slotscope cli, s', 'redis-cli, s', 'ratio'],
      ...rows,
    ])
  } finally {
    await Promise.all([cluster.stop(), server!.stop()])
    rmSync(folder, { recursive: true })
  }
}

function tasks(server: readonly string[], primaries: readonly (readonly string[])[]): Task[] {
  const cluster = primaries[0]!
  const lines = (count: number): string => Array.from({ length: count }, (_, i) => `set key:${i} value-${i}\n`).join('')
  const resp = Array.from({ length: MILLION }, (_, i) => requestBytes(['SET', `key:${i}`, `value-${i}`])).join('')
  return [
    { what: 'start: `--version`', args: ['--version'], runs: 21, lineCount: 1 },
    { what: '`-c get`, redirected', args: [...cluster, '-c', 'get', 'a'], runs: 21, lineCount: 1 },
    { what: '3,000 lines, `-c`, cluster', args: [...cluster, '-c'], input: lines(3000), runs: 5, lineCount: 3000 },
    { what: '1,000,000 lines, one server', args: server, input: lines(MILLION), runs: 1, lineCount: MILLION },
    {
      what: '1,000,000 commands, `--pipe`, one server',
      args: [...server, '--pipe'],
      input: resp,
      runs: 3,
      lineCount: 3,
    },
    {
      what: '1,000,000 commands, `--pipe`, cluster',
      args: [...cluster, '--pipe'],
      theirs: [],
      input: resp,
      runs: 1,
      lineCount: 3,
    },
    {
      what: '`--scan` of 1,000,000 keys, cluster; redis-cli node by node',
      args: [...cluster, '--scan'],
      theirs: primaries.map((node) => [...node, '--scan']),
      runs: 1,
      lineCount: MILLION,
    },
  ]
}

function measure({ what, args, theirs = [args], input = '', runs, lineCount }: Task, folder: string): string[] {
  writeFileSync(join(folder, 'input'), input)
  const sides = [
    [[process.execPath, builtSlotscope(), 'cli', ...args]],
    theirs.map((words) => ['redis-cli', ...words]),
  ].filter((side) => side.length > 0)
  const rounds = Array.from({ length: runs }, () => sides.map((side) => timed(side, folder, lineCount)))
  const [ours, real] = sides.map((_, index) => median(rounds.map((round) => round[index]!)))
  return [
    what,
    String(runs),
    ours!.toFixed(3),
    real?.toFixed(3) ?? "can't",
    real === undefined ? '' : (ours! / real).toFixed(2),
  ]
}

/** @returns seconds */
function timed(commands: readonly (readonly string[])[], folder: string, lineCount: number): number {
  const files = [openSync(join(folder, 'input'), 'r'), openSync(join(folder, 'output'), 'w')]
  const startedAt = performance.now()
  const codes = commands.map(([program, ...args]) => spawnSync(program!, args, { stdio: [...files, 'inherit'] }).status)
  const seconds = (performance.now() - startedAt) / 1000
  for (const file of files) closeSync(file)
  if (
    codes.some((code) => code !== 0) ||
    readFileSync(join(folder, 'output'), 'latin1').split('\n').length <= lineCount
  )
    throw new Error(`${commands[0]!.join(' ')} did not do its work`)
  return seconds
}
