import { infoOf } from '../import/live/info-of.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import { skippedCommands } from '../replica-link.ts'
import type { TribNode } from '../trib-node.ts'
import { unlessGone } from '../verify/holders.ts'

/**
 * A replica skips commands that it can't run, as an old one does behind an upgraded primary. A restart resets its count of those, and from
 * its RDB file it goes on where it was. It would then pass for a complete copy.
 */
export class DivergenceWatch {
  private readonly replica: TribNode
  private readonly context: StepContext
  private found: { readonly primaryId: string; readonly fullSyncCount: number } | undefined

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
      this.found = { primaryId, fullSyncCount: await this.fullSyncsAt(primaryId) }
      this.context.onEvent({ kind: 'warning', text: `${sentence} Start it without its RDB and AOF files, so that it syncs in full.` })
    })
  }

  /** Call it when the node is back. @throws TribRefusal, ConnectFailure */
  async refuseKeptData(): Promise<void> {
    if (this.found === undefined || (await this.fullSyncsAt(this.found.primaryId)) > this.found.fullSyncCount) return
    const text = `Replica ${this.replica.name} had failed to run commands of its master, and came back without a full sync. It may have wrong values.`
    this.context.verification?.doubtForGood(text)
    throw new TribRefusal('NOT_SYNCED', [`[ERR] ${text}`, '      Restart it once more without its RDB and AOF files, and resume only then.'])
  }

  private async fullSyncsAt(primaryId: string): Promise<number> {
    return Number((await infoOf(await this.context.nodes.get(primaryId), 'stats')).get('sync_full') ?? 0)
  }
}
