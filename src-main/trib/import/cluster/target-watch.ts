import { type SourceState, stateAt, wereReset, wipesBetween } from '../../../keys/bulk/source-state.ts'
import type { ClusterConnections } from '../../../topology/connections/cluster-connections.ts'
import { PrimaryCheck } from '../../../topology/connections/primary-check.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { waitFor } from '../../operation/wait-joined.ts'
import { FAILOVER_MS, POLL_MS, whyOutdated } from './failover-wait.ts'
import { ReplicaCheck } from './replica-check.ts'

/** Tells whether a cluster may have lost keys that it was given. */
export class TargetWatch {
  readonly replicas: ReplicaCheck
  readonly #cluster: ClusterConnections
  readonly #primaries: PrimaryCheck
  readonly #states: readonly SourceState[]

  private constructor(
    cluster: ClusterConnections,
    primaries: PrimaryCheck,
    states: readonly SourceState[],
    replicas: ReplicaCheck,
  ) {
    this.replicas = replicas
    this.#cluster = cluster
    this.#primaries = primaries
    this.#states = states
  }

  /** Waits until a primary that was replaced has learned that. @throws TribRefusal */
  static async begin(
    cluster: ClusterConnections,
    context: Pick<OperationContext, 'onEvent' | 'signal'>,
  ): Promise<TargetWatch> {
    await waitFor(context, () => whyOutdated(cluster), FAILOVER_MS, POLL_MS)
    const primaries = new PrimaryCheck(cluster)
    await primaries.meetPrimaries()
    const states = await Promise.all(cluster.primaries.map((node) => stateAt(cluster, node)))
    return new TargetWatch(
      cluster,
      primaries,
      states.filter((state) => state !== undefined),
      await ReplicaCheck.begin(cluster),
    )
  }

  /** Without INFO, a flush after the comparison goes unnoticed. */
  get isBlind(): boolean {
    return this.#states.filter(({ callCounts }) => callCounts !== undefined).length < this.#cluster.primaries.length
  }

  /** Whether a primary was replaced, restarted or emptied, has joined, or has evicted keys although it may not. */
  async isDisturbed(allowsEviction: boolean): Promise<boolean> {
    const cluster = this.#cluster
    if ((await this.#primaries.doubts()).length > 0) return true
    const watchedIds = this.#primaries.nodes.map(({ nodeId }) => nodeId)
    if (cluster.primaries.some(({ nodeId }) => !watchedIds.includes(nodeId))) return true
    const losses = this.#states.map(async (before) => {
      const now = await stateAt(cluster, before.node)
      if (now === undefined || wipesBetween(before, now).length > 0 || wereReset(before.callCounts, now.callCounts))
        return true
      return !allowsEviction && now.evictedCount !== before.evictedCount
    })
    return (await Promise.all(losses)).includes(true)
  }
}
