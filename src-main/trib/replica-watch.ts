import { setTimeout as delay } from 'node:timers/promises'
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

/** Follows how far the replicas of one primary have got. */
export class ReplicaWatch {
  readonly replicaIds: readonly string[]
  private readonly primary: TribNode
  private readonly nodes: NodePool
  /** Replicas whose answer is still awaited. */
  private readonly silentIds = new Set<string>()
  /** Replicas that count even while their link is down. */
  private readonly linkedIds = new Set<string>()
  /** For how long each replica's link had been down at the last look; Infinity if it never had one. */
  private readonly downSecondsById = new Map<string, number>()

  private constructor(primary: TribNode, replicaIds: readonly string[], nodes: NodePool) {
    this.primary = primary
    this.replicaIds = replicaIds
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
        return (
          (await withTimeout(unlessGone(async () => (await nodes.get(nodeId)).view())))?.myself.primaryId ===
          myself.nodeId
        )
      }),
    )
    return new ReplicaWatch(
      primary,
      nodes.members.filter((_, i) => areReplicas[i]).map(({ nodeId }) => nodeId),
      nodes,
    )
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
    const [{ lines }, info] = await Promise.all([this.primary.view(), infoOf(this.primary, 'replication')])
    const replicas = await this.replicaStates()
    const own = replicationFactsIn(info)
    if (own === undefined) return { replicas, offset: 0, replicatedOffset: Infinity }
    const listed = listedReplicas(info)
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
            nodeId === primaryId && !flags.has('myself') && slotRanges.length > 0 && !this.replicaIds.includes(nodeId),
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
    return withTimeout(asked.finally(() => this.silentIds.delete(replicaId)))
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

function withTimeout<T>(answer: Promise<T>): Promise<T | undefined> {
  return Promise.race([answer, delay(ANSWER_MS, undefined, { ref: false })])
}
