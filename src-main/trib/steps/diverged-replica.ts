import { infoOf } from '../import/live/info-of.ts'
import { stepMessages } from '../messages/step.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import { skippedCommands } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

interface SyncCounts {
  readonly fullCount: number
  readonly partialCount: number
}

/**
 * A replica skips commands that it can't run, as an old one does behind an upgraded primary. A restart resets its count of those, and from
 * its RDB file it goes on where it was. It would then pass for a complete copy.
 */
export class DivergenceWatch {
  private readonly replica: TribNode
  private readonly context: StepContext
  private found: { readonly primaryId: string; readonly syncs: SyncCounts } | undefined

  constructor(replica: TribNode, context: StepContext) {
    this.replica = replica
    this.context = context
  }

  /** Call it until the node goes down. */
  async look(): Promise<void> {
    if (this.found !== undefined) return
    await unlessGone(async () => {
      const { primaryId } = (await this.replica.view()).myself
      const sentence = primaryId === undefined ? undefined : await skippedCommands(this.replica)
      if (primaryId === undefined || sentence === undefined) return
      this.found = { primaryId, syncs: await this.syncsAt(primaryId) }
      this.context.onEvent({
        kind: 'warning',
        text: stepMessages.startWithoutFiles(sentence),
      })
    })
  }

  /** Call it when the node is back. @throws TribRefusal, ConnectFailure */
  async refuseKeptData(): Promise<void> {
    if (this.found === undefined) return
    const [before, now] = [this.found.syncs, await this.syncsAt(this.found.primaryId)]
    // A primary does not say whose syncs it counts. Beside a partial one, the full one may have been another replica's.
    if (now.fullCount > before.fullCount && now.partialCount === before.partialCount) return
    const came = now.fullCount > before.fullCount ? 'may have come' : 'came'
    const text = stepMessages.backWithoutFullSync(this.replica.name, came)
    this.context.verification?.doubtForGood(text)
    throw new TribRefusal('NOT_SYNCED', [stepMessages.restartWithoutFiles(text)])
  }

  private async syncsAt(primaryId: string): Promise<SyncCounts> {
    const stats = await infoOf(await this.context.nodes.get(primaryId), 'stats')
    return { fullCount: Number(stats.get('sync_full') ?? 0), partialCount: Number(stats.get('sync_partial_ok') ?? 0) }
  }
}
