import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { type Finished, slotscope } from '../../../tools/support/program.ts'
import { type ServerKind, startNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { TribCluster } from '../../trib/trib-cluster.ts'

export const addressOf = ({ port }: TestNode): string => `127.0.0.1:${port}`

/** A server without cluster mode, until the end of the test. */
export async function server(kind: ServerKind, ...settings: string[]): Promise<TestNode> {
  const [node] = await startNodes(kind, 1, ['--save', '', ...settings])
  onTestFinished(() => node!.stop())
  return node!
}

export async function cluster(kind: ServerKind, primaries: number, replicas = 0): Promise<TribCluster> {
  const started = await TribCluster.start(kind, { primaries, replicas, extra: ['--cluster-node-timeout', '15000'] })
  onTestFinished(() => started.stop())
  return started
}

export function folder(): string {
  const path = mkdtempSync(join(tmpdir(), 'slotscope-compare-'))
  onTestFinished(() => rmSync(path, { recursive: true }))
  return path
}

export async function run(node: TestNode, ...lines: string[]): Promise<void> {
  for (const line of lines) await node.call(...line.split(' '))
}

/** @returns the path of its RDB file */
export async function saved(node: TestNode): Promise<string> {
  await node.call('save')
  return join(node.folder, 'dump.rdb')
}

/** Without a lag, unless `options` give one. */
export function compare(source: TestNode | string, target: TestNode | string, ...options: string[]): Promise<Finished> {
  const sides = [source, target].map((side) => (typeof side === 'string' ? side : addressOf(side)))
  return slotscope(['compare', ...sides, '--speed', 'fast', '--lag', '0', ...options], { timeoutMs: 600_000 })
}

/** `listed` has `KIND NAME` of each difference, sorted. */
export async function compared(...args: Parameters<typeof compare>) {
  const { code, stdout, stderr } = await compare(...args, '--json')
  if (stdout === '') throw new Error(stderr)
  const lines = stdout
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))
  const result = lines.pop()
  return { code, result, lines, listed: lines.map(({ kind, name }) => `${kind} ${name}`).sort() }
}
