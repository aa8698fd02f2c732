import { moveMessages } from '../messages/move.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { waitFor } from '../operation/wait-joined.ts'
import { TribRefusal } from '../refusal.ts'
import { ReplicaWatch, takeoverIn } from '../replica-watch.ts'
import type { TribNode } from '../trib-node.ts'
import { CONFIRMED_MS } from './failover-guard.ts'

type Context = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

/**
 * A source that has hung until its replica replaced it still says that a slot is empty when it wakes up. The successor has what clients have
 * written since, and would delete that if the target took the slot.
 */
export class SourceGuard {
  private readonly source: TribNode
  private readonly sourceId: string
  private readonly replicas: ReplicaWatch
  private readonly context: Context
  private confirmedAtMs = -Infinity

  private constructor(source: TribNode, sourceId: string, replicas: ReplicaWatch, context: Context) {
    this.source = source
    this.sourceId = sourceId
    this.replicas = replicas
    this.context = context
  }

  /** @throws ConnectFailure */
  static async of(source: TribNode, context: Context): Promise<SourceGuard> {
    const view = await source.view()
    return new SourceGuard(source, view.myself.nodeId, await ReplicaWatch.of(source, view, context.nodes), context)
  }

  /**
   * Call it before the target takes slots. Waits while the source's replicas take it for failed.
   * @throws TribRefusal MOVE_FAILED if one has replaced it; ConnectFailure
   */
  async confirm(): Promise<void> {
    if (this.replicas.replicaIds.length === 0 || performance.now() - this.confirmedAtMs < CONFIRMED_MS) return
    await waitFor(this.context, async () => {
      const { successor, isSuspected } = takeoverIn(await this.replicas.look(), this.sourceId)
      if (successor !== undefined)
        throw new TribRefusal('MOVE_FAILED', [moveMessages.sourceReplaced(this.source.name, successor.name)])
      return isSuspected ? moveMessages.mayBeReplaced(this.source.name) : undefined
    })
    this.confirmedAtMs = performance.now()
  }
}
