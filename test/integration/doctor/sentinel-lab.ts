import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { expect, onTestFinished } from 'vitest'
import type { Finding } from '../../../src-main/doctor/finding.ts'
import { diagnoseCollected, diagnoseLive, diagnoseText, type DoctorOptions } from '../../tools/support/doctor.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { type Running, start } from '../../tools/support/program.ts'
import { startNodes, stopNodes, type TestNode } from '../../tools/support/redis-nodes.ts'
import { isKindMissing, type RealKind, serverProgram } from '../../tools/support/server-kinds.ts'
import { variants } from '../../tools/support/tier.ts'
import { until } from '../../tools/support/until.ts'

export interface LabSentinel {
  readonly port: number
  readonly process: Running
  readonly client: Redis
  /** Its row of SENTINEL MASTERS. */
  primary(): Promise<Record<string, string>>
  conf(): string
}

interface LabSettings {
  readonly sentinelCount?: number
  readonly primaryArgs?: readonly string[]
  readonly replicaArgs?: readonly string[]
  readonly primaryHost?: string
  readonly downAfterMs?: number
  readonly failoverTimeoutMs?: number
  /** The command through which each sentinel is started. */
  readonly through?: readonly string[]
}

export const KINDS = variants(['redis-6.2', 'redis-server', 'redis-8.8', 'valkey-9'], 'redis-server').filter(
  (kind) => !isKindMissing(kind, 'the doctor'),
)

export const addressOf = ({ port }: { port: number }): string => `127.0.0.1:${port}`

export function logsOf(nodes: readonly { port: number; process: Running }[]): Record<string, string> {
  return Object.fromEntries(nodes.map((node) => [addressOf(node), node.process.output()]))
}

/** The group `main`: a primary with one key, a replica, and sentinels that know them all. They end with the test. */
export async function startGroup(kind: RealKind, settings: LabSettings = {}) {
  const { primaryArgs = [], replicaArgs = [] } = settings
  const [primary] = await startNodes(kind, 1, ['--repl-diskless-sync-delay', '0', ...primaryArgs])
  const [replica] = await startNodes(kind, 1, ['--replicaof', '127.0.0.1', String(primary.port), ...replicaArgs])
  onTestFinished(() => stopNodes([primary, replica]))
  await primary.call('set', 'kept', 'yes')
  await until('the replica has the key', async () => (await replica.call('get', 'kept')) === 'yes')
  const sentinels = await startSentinels(kind, primary, settings)
  for (const { client } of sentinels)
    await until(
      'it has connected to the others',
      async () => !String(await client.call('sentinel', 'sentinels', 'main')).includes('disconnected'),
    )
  return { primary, replica, sentinels }
}

export async function startSentinels(kind: RealKind, primary: TestNode, settings: LabSettings): Promise<LabSentinel[]> {
  const { sentinelCount = 3 } = settings
  const sentinels = (await freePorts(sentinelCount)).map((port) => startOne(kind, port, primary, settings))
  for (const sentinel of sentinels) await untilKnows(sentinel, sentinelCount)
  return sentinels
}

export async function untilKnows(sentinel: LabSentinel, count: number): Promise<void> {
  await until(
    `it counts ${count} sentinels`,
    async () => Number((await sentinel.primary())['num-other-sentinels']) === count - 1,
  )
}

export async function untilPromoted(replica: TestNode, sentinels: readonly LabSentinel[]): Promise<void> {
  for (const sentinel of sentinels)
    await until('it names the replica', async () => Number((await sentinel.primary()).port) === replica.port, 90_000)
  expect(await replica.call('set', 'new', '1')).toBe('OK')
  expect(await replica.call('get', 'kept')).toBe('yes')
}

/** The live finding, once all three ways to a diagnosis have it. */
export async function foundEveryWay(
  rule: string,
  severity: string,
  nodes: readonly { port: number }[],
  options?: DoctorOptions,
): Promise<Finding> {
  const found = [diagnoseLive, diagnoseCollected, diagnoseText].map((way) =>
    until(
      `${way.name} finds ${rule}`,
      async () => {
        const findings = await way(nodes.map(addressOf), { sampleMs: 50, ...options })
        const wanted = findings.find((finding) => finding.rule === rule && finding.severity === severity)
        if (wanted === undefined) throw new Error(findings.map((each) => `${each.severity} ${each.rule}`).join(', '))
        return wanted
      },
      60_000,
    ),
  )
  return (await Promise.all(found))[0]
}

function startOne(
  kind: RealKind,
  port: number,
  primary: TestNode,
  { primaryHost = '127.0.0.1', through = [], downAfterMs = 2000, failoverTimeoutMs = 3000 }: LabSettings,
): LabSentinel {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-sentinel-'))
  const file = join(folder, 'sentinel.conf')
  const lines = [
    'resolve-hostnames yes',
    'announce-hostnames yes',
    `monitor main ${primaryHost} ${primary.port} 2`,
    `down-after-milliseconds main ${downAfterMs}`,
    `failover-timeout main ${failoverTimeoutMs}`,
  ]
  writeFileSync(file, `port ${port}\nbind 127.0.0.1\n${lines.map((line) => `sentinel ${line}\n`).join('')}`)
  const [program, ...args] = [...through, serverProgram(kind), file, '--sentinel']
  const process = start(program, args, { cwd: folder })
  const client = new Redis({
    port,
    host: '127.0.0.1',
    retryStrategy: () => 100,
    maxRetriesPerRequest: null,
    enableReadyCheck: false,
  })
  client.on('error', () => undefined) // Refused while it starts.
  onTestFinished(async () => {
    client.disconnect()
    await process.stop('SIGKILL')
    rmSync(folder, { recursive: true, force: true })
  })
  return {
    port,
    process,
    client,
    conf: () => readFileSync(file, 'utf8'),
    async primary() {
      const words = (await client.call('sentinel', 'master', 'main')) as string[]
      return Object.fromEntries(words.flatMap((word, i) => (i % 2 === 0 ? [[word, words[i + 1]]] : [])))
    },
  }
}
