import { sortedRanges, rangesText } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { Ends } from '../operation/present-primary.ts'
import { TribRefusal } from '../refusal.ts'
import { type ReplicaState, ReplicaWatch, takeoverIn } from '../replica-watch.ts'
import type { TribNode } from '../trib-node.ts'
import { CONFIRMED_MS } from './failover-guard.ts'

const VOTE_REQUESTS = 'cluster_stats_messages_auth-req_sent'

type Context = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

/**
 * A source that has hung until its replica replaced it still says that a slot is empty when it wakes up. The successor has what clients have
 * written since, and would delete that if the target took the slot.
 */
export class SourceGuard {
  private readonly source: TribNode
  private readonly ends: Ends
  private readonly replicas: ReplicaWatch
  private readonly context: Context
  private confirmed: readonly ReplicaState[] = []
  private searchedAtMs = -Infinity

  private constructor(source: TribNode, ends: Ends, replicas: ReplicaWatch, context: Context) {
    this.source = source
    this.ends = ends
    this.replicas = replicas
    this.context = context
  }

  /** @throws ConnectFailure */
  static async of(source: TribNode, ends: Ends, context: Context): Promise<SourceGuard> {
    return new SourceGuard(source, ends, await ReplicaWatch.of(source, await source.view(), context.nodes), context)
  }

  /**
   * Call it before the target takes slots. Waits while the source's replicas take it for failed.
   * @throws TribRefusal MOVE_FAILED if one has replaced it
   */
  async confirm(): Promise<void> {
    if (performance.now() - this.searchedAtMs >= CONFIRMED_MS) {
      await this.replicas.addNewReplicas()
      this.searchedAtMs = performance.now()
    }
    await waitFor(this.context, async () => {
      this.confirmed = await this.askReplicas()
      const { successor, isSuspected } = takeoverIn({ replicas: this.confirmed }, this.ends.sourceId)
      if (successor !== undefined)
        throw new TribRefusal('MOVE_FAILED', [moveMessages.sourceReplaced(this.source.name, successor.name)])
      return isSuspected ? moveMessages.mayBeReplaced(this.source.name) : undefined
    })
  }

  /**
   * Call it when the target has taken slots. No command keeps a replica from taking over since `confirm`, and no count shows the keys that it
   * has then taken and deleted.
   * @throws TribRefusal MOVE_FAILED
   */
  async confirmHandedOver(slots: readonly number[]): Promise<void> {
    const replicas = await this.askReplicas()
    const successor =
      takeoverIn({ replicas }, this.ends.sourceId).successor ?? replicas.find((one) => this.hasWonAndLeft(one))
    if (successor === undefined) return
    const ranges = rangesText(sortedRanges(slots))
    throw new TribRefusal('MOVE_FAILED', [
      moveMessages.sourceReplaced(this.source.name, successor.name),
      moveMessages.lateWritesLost(successor.name, ranges),
    ])
  }

  /** In a rollback, gossip may still list the target as the source's replica. */
  private async askReplicas(): Promise<ReplicaState[]> {
    return (await this.replicas.replicaStates()).filter(({ myself }) => myself.nodeId !== this.ends.targetId)
  }

  /** A successor that loses its last slot is a replica again at once. Only its request for votes tells of it then. */
  private hasWonAndLeft({ myself, info }: ReplicaState): boolean {
    const before = this.confirmed.find((one) => one.myself.nodeId === myself.nodeId)
    return (
      before !== undefined &&
      myself.primaryId !== this.ends.sourceId &&
      info.get(VOTE_REQUESTS) !== before.info.get(VOTE_REQUESTS)
    )
  }
}
