import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { guardedWindowMs, PAUSE_WINDOW_MS } from '../../../tools/sim/sentinel/two-primaries.ts'
import { stopNodes, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { isKindMissing } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { SentinelGroup } from './sentinel-group.ts'

const GUARD = { replicas: 1, maxLagSeconds: 2 }
const GUARD_SETTINGS = [
  '--min-replicas-to-write',
  String(GUARD.replicas),
  '--min-replicas-max-lag',
  String(GUARD.maxLagSeconds),
]
const isSkipped =
  isKindMissing('redis-server', 'two primaries at once') || isKindMissing('valkey-9', 'two primaries at once')

/** What clients do that take a server for the primary: they write to it again and again. */
class Writer {
  /** When each write was accepted. */
  readonly acceptedMs: number[] = []
  private readonly ended: Promise<void>
  private isOver = false

  constructor(server: TestNode) {
    this.ended = this.writeTo(server)
  }

  async end(): Promise<void> {
    this.isOver = true
    await this.ended
  }

  private async writeTo(server: TestNode): Promise<void> {
    while (!this.isOver) {
      const isAccepted = await server.call('set', 'written:at', Date.now()).then(
        () => true,
        (error: unknown) => {
          if (/READONLY|NOREPLICAS|LOADING/.test(String(error))) return false
          throw error
        },
      )
      if (isAccepted) this.acceptedMs.push(performance.now())
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
  }
}

async function whilePaused<T>({ process: { pid } }: TestNode, run: () => Promise<T>): Promise<T> {
  process.kill(pid, 'SIGSTOP')
  try {
    return await run()
  } finally {
    process.kill(pid, 'SIGCONT')
  }
}

/** Pauses the primary until it is replaced. @returns for how long it then accepted writes beside the new one */
async function pauseUntilReplaced(group: SentinelGroup): Promise<number> {
  const [replaced] = group.servers as [TestNode]
  const writers = new Map(group.servers.map((server) => [server, new Writer(server)]))
  try {
    const next = await whilePaused(replaced, async () => {
      const promoted = writers.get(await group.untilMoved(replaced.port))!
      await until('the new primary accepts writes', () => promoted.acceptedMs.length > 0)
      return promoted
    })
    const goesOnMs = performance.now()
    await until(
      `${replaced.port} is a replica`,
      async () => (await replaced.text('role')).startsWith('slave'),
      PAUSE_WINDOW_MS * 2,
    )
    expect(next.acceptedMs.at(-1)).toBeGreaterThan(goesOnMs)
    return Math.max(0, (writers.get(replaced)!.acceptedMs.at(-1) ?? 0) - goesOnMs)
  } finally {
    await Promise.all([...writers.values()].map((writer) => writer.end()))
  }
}

describe.skipIf(isSkipped)('a primary that was replaced while it was paused', () => {
  let plain: SentinelGroup | undefined
  let guarded: SentinelGroup | undefined
  let lasted: readonly number[]

  beforeAll(async () => {
    plain = await SentinelGroup.start(
      ['redis-server', 'slotscope', 'valkey-9'],
      ['slotscope', 'redis-server', 'valkey-9'],
    )
    guarded = await plain.withServers('guarded', ['slotscope', 'redis-server', 'slotscope'], GUARD_SETTINGS)
    lasted = await Promise.all([plain, guarded].map(pauseUntilReplaced))
  }, 180_000)
  afterAll(async () => {
    await stopNodes(guarded?.servers ?? [])
    await plain?.stop()
  })

  it('accepts writes until sentinels make it a replica', () => {
    expect(lasted[0]).toBeGreaterThan(0)
    expect(lasted[0]).toBeLessThan(PAUSE_WINDOW_MS)
  })

  it('hardly accepts any with min-replicas-to-write', () => {
    expect(lasted[1]).toBeLessThan(guardedWindowMs(GUARD))
  })
})
