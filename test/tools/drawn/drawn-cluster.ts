import { startNode, type TestNode } from '../support/redis-nodes.ts'
import { freePorts } from '../support/free-ports.ts'
import { commonDatabases, isLoadable, type Versions } from '../support/kind-data.ts'
import { ownStates } from '../support/own-state.ts'
import { until } from '../support/until.ts'
import type { Draw } from './draw.ts'
import { isUnsynced } from './drawn-hazards.ts'
import type { Places } from './drawn-operation.ts'

/** Long enough that a busy machine makes no node look dead, which would have replicas take over. */
const NODE_TIMEOUT_MS = 5000
const PRIMARIES = 3
/** What a node is given that a stop loses nothing: it saves when it is told to end, and not before. */
const SAVING = ['--save', '3600', '100000000', '--appendonly', 'no']
const FULL_BYTES = 1
/** Enough for the buffers of clients and replicas, so that these alone evict nothing. */
export const TIGHT_ROOM_BYTES = 3_000_000
const AMPLE_ROOM_BYTES = 200_000_000
/** The servers' default, and the time that gossip takes before trib begins. */
const SYNC_DELAY_SECONDS = 8
const CALM_MS = 12_000
const LOG_LINES = 80

/** Three primaries, a spare node to grow by, replicas of those that give and get slots where drawn, and a standalone server to import from. */
export class DrawnCluster {
  /** Primaries, the spare node, replicas. */
  readonly nodes: TestNode[]
  readonly ids: readonly string[]
  readonly standalone: TestNode | undefined
  private readonly draw: Draw
  private readonly restarts: Promise<unknown>[] = []
  private readonly failures: string[] = []
  private readonly filled = new Set<number>()

  private constructor(draw: Draw, nodes: TestNode[], ids: readonly string[], standalone: TestNode | undefined) {
    this.draw = draw
    this.nodes = nodes
    this.ids = ids
    this.standalone = standalone
  }

  /** Its servers run, and know nothing of each other yet. */
  static async start(draw: Draw): Promise<DrawnCluster> {
    const { versions, operation } = draw
    const primaries = Array.from({ length: PRIMARIES + (operation.name === 'grow' ? 1 : 0) }, (_, index) =>
      index === operation.source ? versions.from : versions.to,
    )
    const kinds = [
      ...primaries,
      ...replicatedIndexes(draw).map((index) => (operation.name === 'failover' ? versions.to : primaries[index]!)),
    ]
    const ports = await freePorts(kinds.length)
    const nodes = await Promise.all(
      ports.map((port, index) => startNode(kinds[index]!, port, clusterArguments(versions))),
    )
    const ids = await Promise.all(nodes.map((node) => node.text('cluster', 'myid')))
    const standalone =
      operation.name === 'import' ? await startNode(versions.from, (await freePorts(1))[0]!, SAVING) : undefined
    return new DrawnCluster(draw, nodes, ids, standalone)
  }

  /** Makes one cluster of all but the spare node. */
  async form(): Promise<void> {
    await this.join(this.members, this.draw.operation.slotCounts)
  }

  /** Replicas that are not to have synced are kept from it. */
  async attachReplicas(): Promise<void> {
    for (const { replica, primary, primaryId } of this.replications()) {
      if (this.draw.replicas === 'delayed')
        await primary.call('config', 'set', 'repl-diskless-sync-delay', SYNC_DELAY_SECONDS)
      if (this.draw.replicas === 'locked out') await replica.call('config', 'set', 'masterauth', 'wrong')
      await until(
        `node ${replica.port} replicates`,
        async () => (await replica.text('cluster', 'replicate', primaryId)) === 'OK',
      )
    }
    if (!isUnsynced(this.draw.replicas)) await this.untilSynced()
    await until('all know the replicas', async () => {
      const views = await Promise.all(this.members.map((node) => node.text('cluster', 'nodes')))
      return views.every((view) => this.replications().every(({ primaryId }) => view.includes(`slave ${primaryId}`)))
    })
  }

  /** Nothing keeps replicas from their primaries' data any more. */
  async letReplicasSync(): Promise<void> {
    for (const node of this.living()) {
      await node.call('config', 'set', 'repl-diskless-sync-delay', 0)
      await node.call('config', 'set', 'masterauth', '')
    }
  }

  /** All that can load their primaries' data. */
  async untilSynced(): Promise<void> {
    for (const { replica } of this.replications().filter((one) =>
      isLoadable({ from: one.primary.kind, to: one.replica.kind }),
    )) {
      await until(
        `replica ${replica.port} has its primary's data`,
        async () => (await replica.text('info', 'replication')).includes('master_link_status:up'),
        20_000,
      )
    }
  }

  /** Gives all primaries that may get keys the drawn limit. */
  async limitMemory(): Promise<void> {
    const { memoryLimit, operation } = this.draw
    if (memoryLimit === undefined) return
    for (const node of this.nodes
      .slice(0, operation.name === 'grow' ? PRIMARIES + 1 : PRIMARIES)
      .filter((_, index) => index !== operation.source)) {
      await node.call('config', 'set', 'maxmemory-policy', memoryLimit.policy)
      await node.call(
        'config',
        'set',
        'maxmemory',
        (await memoryFigure(node, 'used_memory')) + (memoryLimit.isTight ? TIGHT_ROOM_BYTES : AMPLE_ROOM_BYTES),
      )
    }
  }

  /** Takes all limits away. Gives a complaint for each node that was filled far beyond its own. */
  async liftMemoryLimits(): Promise<string[]> {
    const complaints: string[] = []
    for (const node of this.living()) {
      const [usedBytes, mostBytes] = [await memoryFigure(node, 'used_memory'), await memoryFigure(node, 'maxmemory')]
      if (mostBytes > 0 && usedBytes > mostBytes + TIGHT_ROOM_BYTES)
        complaints.push(`node ${node.port} uses ${usedBytes} bytes, with a maxmemory of ${mostBytes}`)
      await node.call('config', 'set', 'maxmemory', 0)
    }
    return complaints
  }

  /** What each node is, serves and has open; undefined while one is away. */
  async states(): Promise<string[] | undefined> {
    return this.restarts.length > 0 || !this.nodes.every(isAlive) ? undefined : ownStates(this.nodes)
  }

  /** By their own word; also one that belongs to no cluster. */
  async primaries(): Promise<TestNode[]> {
    const living = this.nodes.filter(isAlive)
    const roles = await Promise.all(living.map((node) => node.call('role')))
    return living.filter((_, i) => String((roles[i] as unknown[])[0]) === 'master')
  }

  get places(): Places {
    const addresses = this.nodes.map(({ port }) => `127.0.0.1:${port}`)
    return { addresses, ids: this.ids, standalone: `127.0.0.1:${this.standalone?.port ?? 0}` }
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
      this.nodes[index] = await startNode(before.kind, before.port, clusterArguments(this.draw.versions), before.folder)
    })()
    this.restarts.push(
      restarting.catch((error: unknown) =>
        this.failures.push(`node ${before.port} did not come back: ${String(error)}`),
      ),
    )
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
    this.filled.add(index)
    await this.nodes[index]!.call('config', 'set', 'maxmemory', FULL_BYTES)
  }

  async cutTrib(): Promise<void> {
    for (const node of this.nodes) {
      const list = await node.text('client', 'list')
      for (const [, id] of list.matchAll(/^id=(\d+) .*name=slotscope-trib:/gm))
        await node.call('client', 'kill', 'id', id!)
    }
  }

  /** Every restarted node is back, and none that was made full is so any more. */
  async mend(): Promise<void> {
    await Promise.all(this.restarts.splice(0))
    for (const node of this.nodes.filter((one, index) => this.filled.has(index) && isAlive(one)))
      await node.call('config', 'set', 'maxmemory', 0)
    this.filled.clear()
  }

  /** Waits for the cluster to be ok again, as far as it can be without anybody's help. */
  async untilCalm(): Promise<void> {
    const members = this.living().filter((node) => node !== this.standalone)
    await until(
      'the cluster is calm',
      async () => (await Promise.all(members.map(isCalm))).every(Boolean),
      CALM_MS,
    ).catch(() => undefined)
  }

  /** What became of nodes that nobody ended. */
  downs(): string[] {
    const ended = this.all
      .filter((node) => !isAlive(node))
      .map((node) => `node ${node.port} is down: ${node.process.output().slice(-3000)}`)
    return [...this.failures, ...ended]
  }

  /** What its nodes wrote about who is alive and who leads. */
  logs(): string {
    const telling = /fail|elect|epoch|promot|manual|slot|sync|master|primary|replica/i
    return this.nodes
      .map(({ port, process }) =>
        [
          `node ${port}`,
          ...process
            .output()
            .split('\n')
            .filter((line) => telling.test(line))
            .slice(-LOG_LINES),
        ].join('\n'),
      )
      .join('\n')
  }

  living(): TestNode[] {
    return this.all.filter(isAlive)
  }

  async stop(): Promise<void> {
    await Promise.all(this.restarts.splice(0))
    await Promise.all(this.all.map((node) => node.stop('SIGKILL')))
  }

  private get members(): TestNode[] {
    return [...this.nodes.slice(0, PRIMARIES), ...this.replications().map(({ replica }) => replica)]
  }

  /** As they were drawn. */
  private replications(): { readonly replica: TestNode; readonly primary: TestNode; readonly primaryId: string }[] {
    return replicatedIndexes(this.draw).map((index, i, all) => ({
      replica: this.nodes.at(i - all.length)!,
      primary: this.nodes[index]!,
      primaryId: this.ids[index]!,
    }))
  }

  private async join(members: readonly TestNode[], slotCounts: readonly number[]): Promise<void> {
    let slot = 0
    for (const [index, count] of slotCounts.entries()) {
      await members[index]!.call('cluster', 'addslots', ...Array.from({ length: count }, (_, i) => slot + i))
      slot += count
    }
    for (const [index, node] of members.entries()) await node.call('cluster', 'set-config-epoch', index + 1)
    // Each meets each: gossip takes seconds.
    for (const [index, node] of members.entries())
      for (const { port } of members.slice(index + 1)) await node.call('cluster', 'meet', '127.0.0.1', port)
    await until(
      'all know each other',
      async () => {
        const infos = await Promise.all(members.map((node) => node.text('cluster', 'info')))
        return infos.every(
          (info) => info.includes('cluster_state:ok') && info.includes(`cluster_known_nodes:${members.length}\r`),
        )
      },
      20_000,
    )
  }
}

/** A node that is alone, or knows of slots that nobody serves, waits for nothing. */
async function isCalm(node: TestNode): Promise<boolean> {
  const info = await node.text('cluster', 'info')
  return (
    info.includes('cluster_state:ok') ||
    info.includes('cluster_known_nodes:1\r') ||
    !info.includes('cluster_slots_assigned:16384')
  )
}

/** Of the primaries that have a replica. */
function replicatedIndexes({ operation: { name, source, target }, replicas }: Draw): number[] {
  if (name === 'failover') return [source]
  return replicas === 'none' ? [] : [source, target].filter((index) => index < PRIMARIES)
}

async function memoryFigure(node: TestNode, name: string): Promise<number> {
  return Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(await node.text('info', 'memory'))![1])
}

function clusterArguments(versions: Versions): string[] {
  const databases = commonDatabases(versions) > 1 ? ['--cluster-databases', String(commonDatabases(versions))] : []
  return [
    '--cluster-enabled',
    'yes',
    '--cluster-node-timeout',
    String(NODE_TIMEOUT_MS),
    '--repl-diskless-sync',
    'yes',
    '--repl-diskless-sync-delay',
    '0',
    ...SAVING,
    ...databases,
  ]
}

function isAlive({ process: { child } }: TestNode): boolean {
  return child.exitCode === null && child.signalCode === null
}
