import { ConnectFailure, unlessLost } from '../../../client/connect-failure.ts'
import { type SourceState, stateAt } from '../../../keys/bulk/source-state.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { least } from '../../../shared/extremes.ts'
import type { Message } from '../../../shared/message.ts'
import { importMessages } from '../../messages/import.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { waitFor } from '../../operation/wait-joined.ts'
import { ChangeFeed } from '../live/change-feed.ts'
import { changesStreamsSilently } from '../live/silent-changes.ts'
import { FAILOVER_MS, POLL_MS, whyOutdated } from './failover-wait.ts'
import type { ImportSide } from './open-side.ts'

/** Hears from all primaries of a cluster which keys change. */
export class ClusterFeed {
  readonly #source: ImportSide
  /** By node id. */
  readonly #feeds = new Map<string, ChangeFeed>()
  #isBroken = false
  #streamCalls: string | undefined

  private constructor(source: ImportSide) {
    this.#source = source
  }

  /** Waits for a failover to end. @throws TribRefusal */
  static async open(source: ImportSide, context: Pick<OperationContext, 'onEvent' | 'signal'>): Promise<ClusterFeed> {
    const feed = new ClusterFeed(source)
    try {
      await waitFor(context, () => feed.#tryOpening(), FAILOVER_MS, POLL_MS)
      return feed
    } catch (error) {
      feed.close()
      throw error
    }
  }

  get toldCount(): number {
    return [...this.#feeds.values()].reduce((sum, { toldCount }) => sum + toldCount, 0)
  }

  get waitingCount(): number {
    return [...this.#feeds.values()].reduce((sum, { waitingCount }) => sum + waitingCount, 0)
  }

  /** Whether the same primaries have told of all changes up to now. If not, changes may have been missed, or the cluster may have lost data. */
  async isWhole(): Promise<boolean> {
    const feeds = [...this.#feeds.values()]
    const arePrimaries = await Promise.all(feeds.map((feed) => unlessLost(feed.isAtPrimary())))
    this.#isBroken ||=
      arePrimaries.some((isPrimary) => isPrimary !== true) ||
      feeds.some(({ hasGap }) => hasGap) ||
      this.#source.cluster.primaries.some(({ nodeId }) => !this.#feeds.has(nodeId))
    return !this.#isBroken
  }

  /** Asks other nodes too, since a primary that is cut off doesn't know that it has been replaced. */
  async checkPrimaries(): Promise<void> {
    if ((await whyOutdated(this.#source.cluster)) !== undefined) this.#isBroken = true
  }

  /** What was told since the last call, and since when. */
  take(): { keys: Bytes[]; sinceMs: number | undefined } {
    const changes = [...this.#feeds.values()].map((feed) => feed.take())
    this.#isBroken ||= changes.some(({ isFlushed, isCut }) => isFlushed || isCut)
    const times = changes.flatMap(({ sinceMs }) => sinceMs ?? [])
    return {
      keys: [...new Set(changes.flatMap(({ keys }) => [...keys]))],
      sinceMs: times.length === 0 ? undefined : least(times),
    }
  }

  /** Whether commands of which no server tells may have run since the last call. */
  async mayStreamsHaveChanged(): Promise<boolean> {
    const { cluster } = this.#source
    const calls = await Promise.all(cluster.primaries.map(async (node) => streamCallsOf(await stateAt(cluster, node))))
    const before = this.#streamCalls
    this.#streamCalls = calls.includes(undefined) ? undefined : calls.join(';')
    return before === undefined || before !== this.#streamCalls
  }

  close(): void {
    for (const feed of this.#feeds.values()) feed.close()
    this.#feeds.clear()
  }

  async #tryOpening(): Promise<Message | undefined> {
    const { cluster, access, name } = this.#source
    this.close()
    this.#isBroken = false
    const why = await whyOutdated(cluster)
    if (why !== undefined) return why
    try {
      for (const { nodeId, host, port } of cluster.primaries) {
        // The node proves that it belongs to the cluster.
        await cluster.sharedTo({ host, port })
        this.#feeds.set(nodeId, await ChangeFeed.open({ host, port }, access))
      }
    } catch (error) {
      if (error instanceof ConnectFailure) return error.text
      throw error
    }
    return (await this.isWhole()) ? undefined : importMessages.primariesChanging(name)
  }
}

function streamCallsOf(state: SourceState | undefined): string | undefined {
  return state?.callCounts && [...state.callCounts].filter(([name]) => changesStreamsSilently(name)).join()
}
