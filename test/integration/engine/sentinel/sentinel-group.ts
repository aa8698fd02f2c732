import { freePorts } from '../../../tools/support/free-ports.ts'
import { startNode, type TestNode } from '../../../tools/support/redis-nodes.ts'
import type { ServerKind } from '../../../tools/support/server-kinds.ts'
import { until } from '../../../tools/support/until.ts'
import { type RealSentinel, startSentinel } from './real-sentinel.ts'

/** On a busy machine a process may get no time for a second. Shorter times would make sentinels give up on servers that are well. */
export const GROUP_LINES = ['sentinel down-after-milliseconds main 2500', 'sentinel failover-timeout main 12000']
const SERVER_ARGUMENTS = ['--save', '', '--appendonly', 'no', '--repl-diskless-sync-delay', '0']

/** Servers that replicate, and sentinels that watch them, under the name `main` unless told. */
export class SentinelGroup {
  readonly name: string
  readonly servers: TestNode[]
  readonly sentinels: RealSentinel[]

  private constructor(name: string, servers: TestNode[], sentinels: RealSentinel[]) {
    this.name = name
    this.servers = servers
    this.sentinels = sentinels
  }

  /** The first server is the primary. Resolves when all sentinels know each other and all replicas are in sync. */
  static async start(
    servers: readonly ServerKind[],
    sentinels: readonly ServerKind[],
    lines: readonly string[] = [],
  ): Promise<SentinelGroup> {
    const ports = await freePorts(servers.length + sentinels.length)
    const nodes = await startServers(servers, ports)
    const own = [`sentinel monitor main 127.0.0.1 ${ports[0]!} ${majority(sentinels)}`, ...GROUP_LINES, ...lines]
    const watching = await Promise.all(
      sentinels.map((kind, at) => startSentinel(kind, ports[servers.length + at]!, own)),
    )
    const group = new SentinelGroup('main', nodes, watching)
    await group.untilWhole()
    return group
  }

  /** Further servers for the same sentinels. Whoever asks for them stops them. */
  async withServers(name: string, servers: readonly ServerKind[], settings: readonly string[]): Promise<SentinelGroup> {
    const nodes = await startServers(servers, await freePorts(servers.length), settings)
    for (const sentinel of this.sentinels) {
      await sentinel.call('SENTINEL', 'MONITOR', name, '127.0.0.1', nodes[0]!.port, majority(this.sentinels))
      await sentinel.call(
        'SENTINEL',
        'SET',
        name,
        ...GROUP_LINES.flatMap((line) => [line.split(' ')[1]!, line.split(' ')[3]!]),
      )
    }
    const group = new SentinelGroup(name, nodes, this.sentinels)
    await group.untilWhole()
    return group
  }

  async stop(): Promise<void> {
    await Promise.all([
      ...this.sentinels.map((sentinel) => sentinel.remove()),
      ...this.servers.map((node) => node.stop()),
    ])
  }

  /** Where each sentinel sends clients. */
  async addresses(): Promise<number[]> {
    return Promise.all(
      this.sentinels.map(async (sentinel) =>
        Number(((await sentinel.call('SENTINEL', 'get-master-addr-by-name', this.name)) as string[])[1]),
      ),
    )
  }

  /** Waits until all sentinels name the same primary, which is not `before`. */
  async untilMoved(before: number, timeoutMs = 60_000): Promise<TestNode> {
    let ports: number[] = []
    await until(
      `all sentinels leave ${before}`,
      async () => {
        ports = await this.addresses()
        return ports.every((port) => port === ports[0] && port !== before)
      },
      timeoutMs,
    )
    return this.servers.find(({ port }) => port === ports[0])!
  }

  /** All sentinels see all others and all replicas up, and every replica has what the primary has. */
  async untilWhole(): Promise<void> {
    for (const sentinel of this.sentinels) {
      await until(
        `the ${sentinel.kind} sentinel on ${sentinel.port} sees everybody`,
        async () => {
          const [replicas, others, primary] = await Promise.all(
            (['replicas', 'sentinels', 'master'] as const).map((what) => sentinel.instances(what, this.name)),
          )
          const seen = [...primary, ...replicas, ...others].map(
            (each) => `${each.port} ${each.flags} ${each['master-link-status'] ?? ''}`,
          )
          // Valkey 9.1 keeps what another sentinel last said of the old primary.
          const areAllWell = seen.every((one) => /^\d+ (master|sentinel(,master_down)?|slave ok) ?$/.test(one))
          if (seen.length === this.servers.length + this.sentinels.length - 1 && areAllWell) return true
          throw new Error(`it sees ${seen.join(', ')}`)
        },
        60_000,
      )
    }
  }
}

/** The first server is the primary of the others. */
function startServers(
  kinds: readonly ServerKind[],
  ports: readonly number[],
  settings: readonly string[] = [],
): Promise<TestNode[]> {
  const argumentsOf = (at: number): string[] => [
    ...SERVER_ARGUMENTS,
    ...settings,
    ...(at === 0 ? [] : ['--replicaof', `127.0.0.1 ${ports[0]!}`]),
  ]
  return Promise.all(kinds.map((kind, at) => startNode(kind, ports[at]!, argumentsOf(at))))
}

function majority({ length }: { readonly length: number }): number {
  return Math.floor(length / 2) + 1
}
