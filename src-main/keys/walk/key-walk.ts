import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { ConnectFailure, unlessLost } from '../../client/connect-failure.ts'
import { localError } from '../../client/local-error.ts'
import type { Message } from '../../shared/message.ts'
import { BUSY_SHARES } from '../../topology/connections/pace.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel, ScanSpeed } from '../../topology/connections/connections-data.ts'
import { topologyMessages } from '../../topology/messages.ts'
import type { Topology } from '../../topology/topology.ts'
import { NodeScan, ScanRefusal } from './node-scan.ts'
import type { KeyFilter, ShardProgress, WalkProgress } from './walk-data.ts'

export interface KeyWalkOptions {
  readonly filter: KeyFilter
  readonly speed: ScanSpeed
  /** How long to wait for a primary that has failed, or for its replica. */
  readonly retryTimeoutMs?: number | undefined
  /** Gets up to about 1,000 keys at a time. The node's scan waits until it is done. A key may come twice, as with any SCAN. */
  onKeys(keys: readonly Bytes[], node: NodeLabel): void | Promise<void>
}

interface Lane {
  node: NodeLabel
  scan: NodeScan | undefined
  state: ShardProgress['state']
  foundCount: number
  restartCount: number
  failure: Message | undefined
}

/** Longer than a failover takes with the usual node timeout of 15 s. */
const DEFAULT_RETRY_TIMEOUT_MS = 25_000
const RETRY_MS = 300
const TRANSIENT_REASONS: ReadonlySet<ConnectFailure['reason']> = new Set(['unreachable', 'timeout', 'lost'])

/** Scans all primaries side by side, each with a cursor of its own, and follows a shard through a failover. */
export class KeyWalk {
  speed: ScanSpeed
  readonly #cluster: ClusterConnections
  readonly #options: KeyWalkOptions
  readonly #lanes: readonly Lane[]
  readonly #slotsAtStart: string
  readonly #shardsAtStart: Topology['shards']
  readonly #unservedSlotCount: number
  /** By node id. A primary that gets a slot back has a new config epoch. */
  readonly #epochs = new Map<string, string>()
  #lastSeen: Topology | undefined
  #haveSlotsMoved = false
  #isStopped = false
  #pause: PromiseWithResolvers<void> | undefined

  constructor(cluster: ClusterConnections, options: KeyWalkOptions) {
    const { topology } = cluster
    this.speed = options.speed
    this.#cluster = cluster
    this.#options = options
    this.#slotsAtStart = slotsText(topology)
    this.#shardsAtStart = topology.shards
    this.#unservedSlotCount = unservedSlotCount(topology, options.filter)
    this.#lanes = cluster.primaries
      .filter((node) => mayHold(topology, node, options.filter))
      .map((node) => ({ node, scan: undefined, state: 'scanning', foundCount: 0, restartCount: 0, failure: undefined }))
  }

  get progress(): WalkProgress {
    const shards = this.#lanes.map(({ scan, ...lane }): ShardProgress => ({
      ...lane,
      doneShare: scan?.doneShare ?? 0,
      keyCount: scan?.keyCount,
      load: this.#cluster.paceOf(lane.node).load,
    }))
    const forbiddenCount = this.#lanes.reduce((sum, { scan }) => sum + (scan?.forbiddenCount ?? 0), 0)
    const isComplete =
      shards.length > 0 &&
      forbiddenCount === 0 &&
      shards.every(({ state }) => state === 'done') &&
      !this.#haveSlotsMoved &&
      this.#unservedSlotCount === 0
    return {
      shards,
      isComplete,
      forbiddenCount,
      haveSlotsMoved: this.#haveSlotsMoved,
      unservedSlotCount: this.#unservedSlotCount,
      mostBusyShare: BUSY_SHARES[this.speed],
    }
  }

  /** Ends when every shard is done, has failed or was stopped; `progress` says which. Rejects only if `onKeys` does, after the other shards have stopped. */
  async run(): Promise<void> {
    const ends = await Promise.allSettled(this.#lanes.map((lane) => this.#walk(lane)))
    await this.#lookAtSlotsOnceMore()
    const failed = ends.find((end) => end.status === 'rejected')
    if (failed !== undefined) throw failed.reason
  }

  /** No further keys are handed over. */
  stop(): void {
    this.#isStopped = true
    this.resume()
  }

  /** Each shard finishes its step, and keeps its cursor. */
  pause(): void {
    if (!this.#isStopped) this.#pause ??= Promise.withResolvers()
  }

  resume(): void {
    this.#pause?.resolve()
    this.#pause = undefined
  }

  async #walk(lane: Lane): Promise<void> {
    try {
      await this.#askForOwnSlots(lane)
      while (lane.state === 'scanning') await this.#step(lane)
    } catch (error) {
      lane.state = 'stopped'
      this.stop()
      throw error
    }
  }

  async #step(lane: Lane): Promise<void> {
    await this.#pause?.promise
    const keys = await this.#nextKeys(lane)
    this.#noteMoves()
    if (lane.state === 'failed') return
    if (keys === undefined || this.#isOver) return void (lane.state = 'stopped')
    lane.state = 'scanning'
    lane.foundCount += keys.length
    if (keys.length > 0) await this.#options.onKeys(keys, lane.node)
    if (lane.scan!.isDone) lane.state = 'done'
  }

  /** @returns undefined if the walk was stopped or the shard has failed */
  async #nextKeys(lane: Lane): Promise<Bytes[] | undefined> {
    let failedAtMs: number | undefined
    while (!this.#isOver) {
      try {
        const primary = this.#primaryOf(lane)
        if (lane.scan === undefined || lane.state === 'waiting' || primary.nodeId !== lane.node.nodeId)
          this.#beginAt(lane, primary)
        return await lane.scan!.next()
      } catch (error) {
        if (!(error instanceof ConnectFailure || error instanceof ScanRefusal)) throw error
        failedAtMs ??= performance.now()
        // Asked anew each time, since only a later snapshot may show the replica.
        const giveUpAtMs = failedAtMs + this.#retryTimeoutMs(lane.node)
        lane.failure = error.text
        lane.state = mayRetry(error) && performance.now() < giveUpAtMs ? 'waiting' : 'failed'
        if (lane.state === 'failed') return undefined
        this.#cluster.markStale()
        await sleep(RETRY_MS)
      }
    }
    return undefined
  }

  /** @throws ScanRefusal if the server that was scanned may hold the keys of others by now */
  #primaryOf({ node }: Lane): NodeLabel {
    const { primaries, topology } = this.#cluster
    if (topology.kind === 'cluster') return primaries.find(({ shard }) => shard === node.shard) ?? node
    if (primaries[0] === undefined) throw new ScanRefusal(localError(topologyMessages.noPrimary), false)
    return primaries[0]
  }

  #beginAt(lane: Lane, node: NodeLabel): void {
    if (lane.foundCount > 0 || (lane.scan?.doneShare ?? 0) > 0) lane.restartCount++
    lane.node = node
    lane.foundCount = 0
    lane.scan = new NodeScan(this.#cluster, node, this.#options.filter, () => this.speed)
  }

  /** Nobody takes over from a primary without replicas, so only a broken connection is worth another try. */
  #retryTimeoutMs({ shard }: NodeLabel): number {
    const hasReplica = this.#cluster.nodes.some((node) => node.shard === shard && node.role === 'replica')
    return this.#options.retryTimeoutMs ?? (hasReplica ? DEFAULT_RETRY_TIMEOUT_MS : 10 * RETRY_MS)
  }

  get #isOver(): boolean {
    return this.#isStopped || this.#cluster.isClosed
  }

  /** A short scan ends before the next snapshot is due, and would not learn of a move. */
  async #lookAtSlotsOnceMore(): Promise<void> {
    if (this.#isOver) return
    await Promise.all([
      this.#cluster.refreshTopology(),
      ...this.#lanes.filter(({ state }) => state === 'done').map((lane) => this.#askForOwnSlots(lane)),
    ])
    this.#noteMoves()
  }

  /** The snapshot has the slots as one node saw them, some time ago. A primary that doesn't answer fails its scan, or the checks of a job. */
  async #askForOwnSlots(lane: Lane): Promise<void> {
    const { node } = lane
    const { kind, barred = [] } = this.#cluster.topology
    const { service } = this.#cluster
    if (kind !== 'cluster' || barred.includes('CLUSTER NODES') || this.#isOver) return
    const reply = await unlessLost(
      this.#cluster.sharedTo(node).then((connection) => connection.send(['CLUSTER', 'NODES'])),
    )
    const own = parseClusterNodes(replyBytes(reply) ?? '').find(({ flags }) => flags.has('myself'))
    if (own === undefined || service?.layout === 'virtual') return
    // The address has led to another node, whose keys say nothing about this shard.
    this.#haveSlotsMoved ||= own.nodeId !== node.nodeId
    const expected = this.#shardsAtStart.find(({ letter }) => letter === node.shard)?.slotRanges ?? []
    // Gossip shows a new replica as a primary without slots for a moment. Its keys are copies.
    if (own.role === 'replica' && expected.length === 0) lane.state = 'done'
    if (own.role !== 'primary') return
    this.#haveSlotsMoved ||=
      own.migrating.length + own.importing.length > 0 ||
      own.slotRanges.join(' ') !== expected.join(' ') ||
      own.configEpoch !== (this.#epochs.get(own.nodeId) ?? own.configEpoch)
    this.#epochs.set(own.nodeId, own.configEpoch)
  }

  #noteMoves(): void {
    const { topology } = this.#cluster
    if (topology === this.#lastSeen || topology.kind !== 'cluster') return
    this.#lastSeen = topology
    this.#haveSlotsMoved ||=
      slotsText(topology) !== this.#slotsAtStart ||
      topology.nodes.some(({ migrating, importing }) => migrating.length + importing.length > 0)
  }
}

function mayRetry(failure: ConnectFailure | ScanRefusal): boolean {
  return failure instanceof ScanRefusal ? failure.mayRetry : TRANSIENT_REASONS.has(failure.reason)
}

/** By letter, which a shard keeps in a failover. */
function slotsText({ shards }: Topology): string {
  return shards
    .filter(({ slotCount }) => slotCount > 0)
    .map(({ letter, slotRanges }) => `${letter} ${slotRanges.join(' ')}`)
    .sort()
    .join()
}

function mayHold({ kind, shards, nodes }: Topology, { nodeId }: NodeLabel, { slots }: KeyFilter): boolean {
  if (slots === undefined || kind !== 'cluster') return true
  const owned = shards.find(({ primaryId }) => primaryId === nodeId)?.slotRanges ?? []
  const imported =
    nodes.find((node) => node.nodeId === nodeId)?.importing.map(({ slot }) => [slot, slot] as const) ?? []
  return [...owned, ...imported].some(([first, last]) => first <= slots[1] && slots[0] <= last)
}

export function unservedSlotCount(
  { kind, shards }: Topology,
  { slots: [from, to] = [0, SLOT_COUNT - 1] }: KeyFilter,
): number {
  if (kind !== 'cluster') return 0
  const served = shards
    .flatMap(({ slotRanges }) => slotRanges)
    .reduce((sum, [first, last]) => sum + Math.max(0, Math.min(last, to) - Math.max(first, from) + 1), 0)
  return Math.max(0, to - from + 1 - served)
}
