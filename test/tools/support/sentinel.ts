import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Redis } from 'ioredis'
import { freePorts } from './free-ports.ts'
import { type Running, start, startSlotscope } from './program.ts'
import { serverProgram, type ServerKind } from './server-kinds.ts'
import { until } from './until.ts'

export interface TestSentinel {
  readonly port: number
  readonly process: Running
  stop(): Promise<void>
}

export interface SentinelSettings {
  readonly kind?: ServerKind
  /** The name under which the primary is watched. */
  readonly name?: string
  readonly quorum?: number
  readonly downAfterMs?: number
  /** Lines of the configuration file after `sentinel monitor`, like `auth-pass mymaster secret`. */
  readonly more?: readonly string[]
}

/** A real sentinel that watches one primary, by default under the name `main`. */
export function startSentinel(
  port: number,
  primaryPort: number,
  { kind = 'redis-server', name = 'main', quorum = 1, downAfterMs = 30_000, more = [] }: SentinelSettings = {},
): TestSentinel {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-sentinel-'))
  const file = join(folder, 'sentinel.conf')
  const settings = [
    `monitor ${name} 127.0.0.1 ${primaryPort} ${quorum}`,
    `down-after-milliseconds ${name} ${downAfterMs}`,
    `failover-timeout ${name} 3000`,
    ...more,
  ]
  writeFileSync(
    file,
    `port ${port}\nbind 127.0.0.1\ndir ${folder}\n${settings.map((line) => `sentinel ${line}\n`).join('')}`,
  )
  const process =
    kind === 'slotscope'
      ? startSlotscope(['sentinel', file], { cwd: folder })
      : start(serverProgram(kind), [file, '--sentinel'], { cwd: folder })
  return {
    port,
    process,
    async stop() {
      await process.stop()
      rmSync(folder, { recursive: true, force: true })
    },
  }
}

/** Three sentinels that know each other and watch `mymaster`. Two of them have to agree. */
export async function startSentinels(primaryPort: number, settings: SentinelSettings = {}): Promise<TestSentinel[]> {
  const ports = await freePorts(3)
  const sentinels = ports.map((port) =>
    startSentinel(port, primaryPort, { name: 'mymaster', quorum: 2, downAfterMs: 1000, ...settings }),
  )
  for (const port of ports) {
    const client = new Redis({
      port,
      host: '127.0.0.1',
      retryStrategy: () => 50,
      maxRetriesPerRequest: null,
      enableReadyCheck: false,
    })
    client.on('error', () => undefined) // Refused while it starts.
    await until(
      `sentinel ${port} knows the others`,
      async () => String(await client.call('sentinel', 'ckquorum', settings.name ?? 'mymaster')).startsWith('OK 3 '),
      20_000,
    )
    client.disconnect()
  }
  return sentinels
}
