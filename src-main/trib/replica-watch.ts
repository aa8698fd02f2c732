import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import { withTimeout } from '../shared/timeout.ts'
import type { ReplicationFacts } from '../topology/replication/replication-data.ts'
import { replicationFactsIn } from '../topology/replication/replication-info.ts'
import { infoOf } from './import/live/info-of.ts'
import { listedReplicas, type ListedReplica } from './mover/replicas-word.ts'
import type { NodePool } from './operation/node-pool.ts'
import type { NodeView, TribNode } from './trib-node.ts'
import { unlessGone } from './verify/holders.ts'

/** A replica that takes longer to answer is judged by what its primary says of it. */
const ANSWER_MS = 1000

export interface ReplicaState extends NodeView {
  readonly name: string
  /** Undefined if this user may not ask. */
  readonly facts: ReplicationFacts | undefined
}

/** What a primary and its replicas said at one time. */
export interface ShardLook {
  /** Those that answered. */
  readonly replicas: readonly ReplicaState[]
  /** The primary's replication offset. */
  readonly offset: number
  /** The greatest offset that one of its replicas has reached; Infinity if none of them could take over with older data. */
  readonly replicatedOffset: number
}

interface PrimaryAnswer {
  readonly lines: readonly ClusterNodeLine[]
  /** The fields of INFO replication. */
  readonly info: ReadonlyMap<string, string>
  readonly listed: readonly ListedReplica[]
}

/** Follows how far the replicas of one primary have got. */
export class ReplicaWatch {
  private readonly knownIds: Set<string>
  private readonly primary: TribNode
  private readonly wasPrimary: boolean
  private readonly nodes: NodePool
  /** Replicas whose answer is still awaited. */
  private readonly silentIds = new Set<string>()
  /** Replicas that count even while their link is down. */
  private readonly linkedIds = new Set<string>()
  /** For how long each replica's link had been down at the last look; Infinity if it never had one. */
  private readonly downSecondsById = new Map<string, number>()

  private constructor(primary: TribNode, wasPrimary: boolean, replicaIds: readonly string[], nodes: NodePool) {
    this.primary = primary
    this.wasPrimary = wasPrimary
    this.knownIds = new Set(replicaIds)
    this.nodes = nodes
  }

  /**
   * A primary hears of a new replica only by gossip, seconds later, so nodes that may have become one are asked themselves.
   * @param view the primary's
   */
  static async of(primary: TribNode, { myself, lines }: NodeView, nodes: NodePool): Promise<ReplicaWatch> {
    const lineOf = new Map(lines.map((line) => [line.nodeId, line]))
    const areReplicas = await Promise.all(
      nodes.members.map(async ({ nodeId, primaryId }) => {
        const line = lineOf.get(nodeId)
        if (line?.primaryId === myself.nodeId) return true
        const isUnused = line === undefined || (line.role === 'primary' && line.slotRanges.length === 0)
        if (nodeId === myself.nodeId || !(isUnused || primaryId === myself.nodeId)) return false
        return (await primaryIdOf(nodeId, nodes)) === myself.nodeId
      }),
    )
    return new ReplicaWatch(
      primary,
      myself.role !== 'replica',
      nodes.members.filter((_, i) => areReplicas[i]).map(({ nodeId }) => nodeId),
      nodes,
    )
  }

  get replicaIds(): readonly string[] {
    return [...this.knownIds]
  }

  /**
   * Adds replicas that have joined since, or that the servers have moved here. Each `look` does so, too.
   * @throws ConnectFailure
   */
  async addNewReplicas(): Promise<void> {
    await this.askPrimary()
  }

  /** Asks only the replicas. @returns those that answered */
  async replicaStates(): Promise<ReplicaState[]> {
    const states = await Promise.all(this.replicaIds.map((replicaId) => this.stateOf(replicaId)))
    return states.filter((state) => state !== undefined)
  }

  /**
   * @param countsOldLinks whether a replica counts that had lost its link before the first look
   * @throws TribRefusal, ConnectFailure
   */
  async look(countsOldLinks = false): Promise<ShardLook> {
    const { lines, info, listed } = await this.askPrimary()
    const replicas = await this.replicaStates()
    const own = replicationFactsIn(info)
    if (own === undefined) return { replicas, offset: 0, replicatedOffset: Infinity }
    // Only a majority marks a node as failed, so a primary that has heard of it is not the one that is cut off.
    const isSilent = this.replicaIds.some(
      (replicaId) =>
        !replicas.some(({ myself }) => myself.nodeId === replicaId) &&
        !lines.some(({ nodeId, flags }) => nodeId === replicaId && flags.has('fail')),
    )
    // Gossip may not have told the primary yet that a replica has gone to another shard.
    const staying = replicas.filter(
      ({ myself: { primaryId } }) =>
        !lines.some(
          ({ nodeId, flags, slotRanges }) =>
            nodeId === primaryId && !flags.has('myself') && slotRanges.length > 0 && !this.knownIds.has(nodeId),
        ),
    )
    const offsets = [
      ...staying.flatMap((replica) => this.offsetsOf(replica, own, listed, countsOldLinks)),
      ...(isSilent ? listed.filter(({ isOnline }) => isOnline).map(({ offset }) => offset) : []),
    ]
    return {
      replicas,
      offset: own.offset,
      replicatedOffset: offsets.length === 0 ? Infinity : offsets.reduce((most, offset) => Math.max(most, offset)),
    }
  }

  private async askPrimary(): Promise<PrimaryAnswer> {
    const [{ myself, lines }, info] = await Promise.all([this.primary.view(), infoOf(this.primary, 'replication')])
    const listed = listedReplicas(info)
    const others = lines.filter(({ nodeId }) => nodeId !== myself.nodeId && !this.knownIds.has(nodeId))
    await Promise.all(
      others.map(async (line) => {
        if (await this.isNewReplica(line, myself, listed)) this.knownIds.add(line.nodeId)
      }),
    )
    // A source isn't asked while a large slot is emptied, so the pool learns of its replicas from the target. Nothing waits for them.
    const elsewhere = others.filter(({ role }) => role === 'replica')
    await withTimeout(Promise.all(elsewhere.map((line) => this.nodes.observe(line, this.primary.address))), 0)
    return { lines, info, listed }
  }

  /** One that has taken over already counts, too. INFO names a replica seconds before gossip does, but only by its address. */
  private async isNewReplica(
    line: ClusterNodeLine,
    myself: ClusterNodeLine,
    listed: readonly ListedReplica[],
  ): Promise<boolean> {
    const isInShard = line.primaryId === myself.nodeId || (this.wasPrimary && line.nodeId === myself.primaryId)
    const isListed = listed.some(
      ({ host, port }) => port === line.address.port && (host === line.address.host || host === line.ip),
    )
    if (!isInShard && !isListed) return false
    if ((await withTimeout(this.nodes.observe(line, this.primary.address), ANSWER_MS)) !== true) return false
    return isInShard || (await primaryIdOf(line.nodeId, this.nodes)) === myself.nodeId
  }

  /** None for a replica that is getting everything anew, or that never had anything. */
  private offsetsOf(
    { myself: { nodeId, role }, facts }: ReplicaState,
    primary: ReplicationFacts,
    listed: readonly ListedReplica[],
    countsOldLinks: boolean,
  ): number[] {
    if (facts === undefined) return []
    // It has been promoted between its two answers, which the next look shows.
    if (facts.link === undefined) return role === 'replica' && this.linkedIds.has(nodeId) ? [-1] : []
    const downSeconds = facts.link.downSeconds ?? Infinity
    // A link can come up and go down again between two looks.
    const wasLinked = downSeconds < (countsOldLinks ? Infinity : (this.downSecondsById.get(nodeId) ?? 0))
    this.downSecondsById.set(nodeId, downSeconds)
    if (facts.link.state === 'connected' || wasLinked) this.linkedIds.add(nodeId)
    const isSyncing =
      facts.link.state === 'sync' || (facts.link.state !== 'connected' && listed.some(({ isOnline }) => !isOnline))
    if (isSyncing || !this.linkedIds.has(nodeId)) return []
    return [facts.historyId === primary.historyId ? facts.offset : -1]
  }

  private async stateOf(replicaId: string): Promise<ReplicaState | undefined> {
    if (this.silentIds.has(replicaId)) return undefined
    this.silentIds.add(replicaId)
    const asked = unlessGone(async () => {
      const node = await this.nodes.get(replicaId)
      const [view, info] = await Promise.all([node.view(), infoOf(node, 'replication')])
      return { ...view, name: node.name, facts: replicationFactsIn(info) }
    })
    return withTimeout(
      asked.finally(() => this.silentIds.delete(replicaId)),
      ANSWER_MS,
    )
  }
}

/** What the replicas of a primary say of its place. */
export function takeoverIn(
  { replicas }: Pick<ShardLook, 'replicas'>,
  primaryId: string,
): { readonly successor: { readonly name: string } | undefined; readonly isSuspected: boolean } {
  return {
    successor: replicas.find(({ myself }) => myself.role === 'primary' && myself.slotRanges.length > 0),
    isSuspected: replicas.some(({ lines }) =>
      lines.some(({ nodeId, flags }) => nodeId === primaryId && (flags.has('fail') || flags.has('fail?'))),
    ),
  }
}

/** Undefined if the node does not answer in time. */
async function primaryIdOf(nodeId: string, nodes: NodePool): Promise<string | undefined> {
  const view = unlessGone(async () => (await nodes.get(nodeId)).view())
  return (await withTimeout(view, ANSWER_MS))?.myself.primaryId
}
