import { startNode, type TestNode } from '../support/redis-nodes.ts'
import { freePorts } from '../support/free-ports.ts'
import { clusterDatabases, type ServerKind } from '../support/server-kinds.ts'
import { until } from '../support/until.ts'
import type { Draw } from './draw.ts'
import type { Places } from './drawn-operation.ts'

/** Long enough that a busy machine makes no node look dead, which would have replicas take over. */
const NODE_TIMEOUT_MS = 5000
const PRIMARIES = 3
/** What a node is given that a stop loses nothing: it saves when it is told to end, and not before. */
const SAVING = ['--save', '3600 100000000', '--appendonly', 'no']
const FULL_BYTES = 1
const CALM_MS = 12_000
const LOG_LINES = 80

/** Three primaries, a spare node to grow by, replicas of those that give and get slots where drawn, and a standalone server to import from. */
export class DrawnCluster {
  readonly kind: ServerKind
  /** Primaries, the spare node, replicas. */
  readonly nodes: TestNode[]
  readonly ids: readonly string[]
  readonly standalone: TestNode | undefined
  private readonly restarts: Promise<unknown>[] = []
  private readonly failures: string[] = []

  private constructor(kind: ServerKind, nodes: TestNode[], ids: readonly string[], standalone: TestNode | undefined) {
    this.kind = kind
    this.nodes = nodes
    this.ids = ids
    this.standalone = standalone
  }

  static async start({ kind, operation, hasReplicas }: Draw): Promise<DrawnCluster> {
    const isGrown = operation.name === 'grow'
    const replicated = hasReplicas ? [operation.source, operation.target].filter((index) => index < PRIMARIES) : []
    const ports = await freePorts(PRIMARIES + (isGrown ? 1 : 0) + replicated.length)
    const nodes = await Promise.all(ports.map((port) => startNode(kind, port, clusterArguments(kind))))
    const ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
    const standalone = operation.name === 'import' ? await startNode(kind, (await freePorts(1))[0]!, SAVING) : undefined
    const cluster = new DrawnCluster(kind, nodes, ids, standalone)
    const replicas = nodes.slice(nodes.length - replicated.length)
    await cluster.join([...nodes.slice(0, PRIMARIES), ...replicas], operation.slotCounts)
    for (const [i, replica] of replicas.entries()) await until(`node ${replica.port} replicates`, async () => (await replica.text('cluster', 'replicate', ids[replicated[i]!]!)) === 'OK')
    for (const replica of replicas) await until(`replica ${replica.port} has its primary's data`, async () => (await replica.text('info', 'replication')).includes('master_link_status:up'), 20_000)
    return cluster
  }

  get places(): Places {
    const addresses = this.nodes.map(({ port }) => `127.0.0.1:${port}`)
    return { kind: this.kind, addresses, ids: this.ids, standalone: `127.0.0.1:${this.standalone?.port ?? 0}` }
  }

  get all(): readonly TestNode[] {
    return this.standalone === undefined ? this.nodes : [...this.nodes, this.standalone]
  }

  /** The node ends as its service would end it, with all its data on disk, and is started again. */
  restart(index: number): void {
    const before = this.nodes[index]!
    const restarting = (async () => {
      await before.process.stop('SIGTERM')
      await before.crash()
      this.nodes[index] = await startNode(this.kind, before.port, clusterArguments(this.kind), before.folder)
    })()
    this.restarts.push(restarting.catch((error: unknown) => this.failures.push(`node ${before.port} did not come back: ${String(error)}`)))
  }

  /** A replica takes over, having all its primary has. */
  async failOver(index: number): Promise<void> {
    const id = await this.nodes[index]!.text('cluster', 'myid')
    for (const replica of this.nodes) {
      const own = (await replica.text('cluster', 'nodes')).split('\n').find((line) => line.includes('myself'))
      if (own?.includes(`slave ${id}`) !== true) continue
      await replica.call('cluster', 'failover')
      return
    }
  }

  async fill(index: number): Promise<void> {
    await this.nodes[index]!.call('config', 'set', 'maxmemory', FULL_BYTES)
  }

  async cutTrib(): Promise<void> {
    for (const node of this.nodes) {
      const list = await node.text('client', 'list')
      for (const [, id] of list.matchAll(/^id=(\d+) .*name=slotscope-trib:/gm)) await node.call('client', 'kill', 'id', id!)
    }
  }

  /** Every restarted node is back, and none is full any more. */
  async mend(): Promise<void> {
    await Promise.all(this.restarts.splice(0))
    for (const node of this.living()) await node.call('config', 'set', 'maxmemory', 0)
  }

  /** Waits for the cluster to be ok again, as far as it can be without anybody's help. */
  async untilCalm(): Promise<void> {
    const members = this.living().filter((node) => node !== this.standalone)
    await until('the cluster is calm', async () => (await Promise.all(members.map(isCalm))).every(Boolean), CALM_MS).catch(() => undefined)
  }

  /** What became of nodes that nobody ended. */
  downs(): string[] {
    const ended = this.all.filter((node) => !isAlive(node)).map((node) => `node ${node.port} is down: ${node.process.output().slice(-3000)}`)
    return [...this.failures, ...ended]
  }

  /** What its nodes wrote about who is alive and who leads. */
  logs(): string {
    const telling = /fail|elect|epoch|promot|manual|slot|sync|master|primary|replica/i
    return this.nodes.map(({ port, process }) => [`node ${port}`, ...process.output().split('\n').filter((line) => telling.test(line)).slice(-LOG_LINES)].join('\n')).join('\n')
  }

  living(): TestNode[] {
    return this.all.filter(isAlive)
  }

  async stop(): Promise<void> {
    await Promise.all(this.restarts.splice(0))
    await Promise.all(this.all.map((node) => node.stop('SIGKILL')))
  }

  private async join(members: readonly TestNode[], slotCounts: readonly number[]): Promise<void> {
    let slot = 0
    for (const [index, count] of slotCounts.entries()) {
      await members[index]!.call('cluster', 'addslotsrange', slot, slot + count - 1)
      slot += count
    }
    for (const [index, node] of members.entries()) await node.call('cluster', 'set-config-epoch', index + 1)
    for (const node of members.slice(1)) await members[0]!.call('cluster', 'meet', '127.0.0.1', node.port)
    await until('all know each other', async () => {
      const infos = await Promise.all(members.map((node) => node.text('cluster', 'info')))
      return infos.every((info) => info.includes('cluster_state:ok') && info.includes(`cluster_known_nodes:${members.length}\r`))
    }, 20_000)
  }
}

/** A node that is alone, or knows of slots that nobody serves, waits for nothing. */
async function isCalm(node: TestNode): Promise<boolean> {
  const info = await node.text('cluster', 'info')
  return info.includes('cluster_state:ok') || info.includes('cluster_known_nodes:1\r') || !info.includes('cluster_slots_assigned:16384')
}

function clusterArguments(kind: ServerKind): string[] {
  const databases = clusterDatabases(kind) > 1 ? ['--cluster-databases', String(clusterDatabases(kind))] : []
  return ['--cluster-enabled', 'yes', '--cluster-node-timeout', String(NODE_TIMEOUT_MS), '--repl-diskless-sync-delay', '0', ...SAVING, ...databases]
}

function isAlive({ process: { child } }: TestNode): boolean {
  return child.exitCode === null && child.signalCode === null
}
