import { Redis } from 'ioredis'
import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type ServerKind, type TestNode } from '../../../tools/support/redis-nodes.ts'
import { startSentinels, type TestSentinel } from '../../../tools/support/sentinel.ts'
import { until } from '../../../tools/support/until.ts'

/** A primary, its replica, and three sentinels that watch `mymaster`. */
export class WatchedSource {
  readonly servers: readonly TestNode[]
  readonly sentinels: readonly TestSentinel[]

  private constructor(servers: readonly TestNode[], sentinels: readonly TestSentinel[]) {
    this.servers = servers
    this.sentinels = sentinels
  }

  static async start(kind: ServerKind): Promise<WatchedSource> {
    const [first, second] = (await freePorts(2)) as [number, number]
    const common = ['--save', '', '--appendonly', 'no', '--repl-diskless-sync-delay', '0']
    const servers = await Promise.all([
      startNode(kind, first, common),
      startNode(kind, second, [...common, '--replicaof', `127.0.0.1 ${first}`]),
    ])
    await until(
      'the replica is there',
      async () => (await servers[1].text('info', 'replication')).includes('master_link_status:up'),
      30_000,
    )
    // On a busy machine, a server may be silent for seconds.
    return new WatchedSource(servers, await startSentinels(first, { kind, downAfterMs: 60_000 }))
  }

  /** Kills the primary, and lets the sentinels notice it soon. */
  async failOver(): Promise<TestNode> {
    const old = await this.primary()
    await old.crash()
    for (const port of this.sentinelPorts) {
      const sentinel = new Redis({ port, host: '127.0.0.1', enableReadyCheck: false })
      await sentinel.call('SENTINEL', 'SET', 'mymaster', 'down-after-milliseconds', '500')
      sentinel.disconnect()
    }
    return old
  }

  get sentinelPorts(): readonly number[] {
    return this.sentinels.map(({ port }) => port)
  }

  /** Whoever takes writes now, or would. */
  primary(): Promise<TestNode> {
    return until(
      'one is the primary',
      async () => {
        const roles = await Promise.all(
          this.servers.map((server) =>
            server.process.child.exitCode === null && server.process.child.signalCode === null
              ? server.text('info', 'replication')
              : '',
          ),
        )
        const primaries = this.servers.filter((_, i) => roles[i]!.includes('role:master'))
        return primaries.length === 1 ? primaries[0] : undefined
      },
      30_000,
    )
  }

  async stop(): Promise<void> {
    await Promise.all(this.sentinels.map((sentinel) => sentinel.stop()))
    await Promise.all(this.servers.map((server) => server.stop()))
  }
}
