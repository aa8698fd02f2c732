import type { Bytes } from '../../../shared/bytes.ts'
import { importMessages } from '../../messages/import.ts'
import { refuseStopped } from '../../refusal.ts'
import { FollowMeter } from '../live/follow-meter.ts'
import { KEYS_AT_ONCE } from './cluster-copy.ts'
import { ClusterFeed } from './cluster-feed.ts'
import type { ImportRun } from './import-run.ts'
import { TargetWatch } from './target-watch.ts'
import { isChanging, failureLines } from './failed-keys.ts'

/** Between two questions about what no server tells of. */
const ASK_EVERY_MS = 2000

/** Keeps the target in sync with a source that is being written. */
export class Follower {
  /** While it is set, it gets every key that is written or deleted. */
  touched: Set<Bytes> | undefined
  watch: TargetWatch | undefined
  readonly #run: ImportRun
  readonly #meter: FollowMeter
  #feed: ClusterFeed | undefined
  /** No copy is older than this feed. */
  #isFollowing = false
  #askedAtMs = 0
  #toldFailureCount = 0

  constructor(run: ImportRun) {
    this.#run = run
    this.#meter = new FollowMeter(run.context.onEvent)
    run.copy.isSourceWhole = async () => this.#isFollowing && this.#feed!.isWhole()
  }

  /** Goes through all keys, unless every change since the last time has been told and the target has kept what it got. @throws TribRefusal */
  async copyAllIfNeeded(): Promise<void> {
    const { sides, context, copy } = this.#run
    if (this.#feed === undefined || !(await this.#feed.isWhole())) {
      if (this.#feed !== undefined)
        context.onEvent({ kind: 'warning', text: importMessages.feedBroken(sides.source.name) })
      this.close()
      this.#isFollowing = copy.isFirst
      this.watch = undefined
      this.#feed = await ClusterFeed.open(sides.source, context)
    }
    if (this.watch !== undefined) return
    this.watch = await TargetWatch.begin(sides.target.cluster, context)
    await this.#feed.mayStreamsHaveChanged()
    await copy.all()
    // A key that the source had lost may have been written anew behind the scan, which then only the feed tells.
    if (!(await this.catchUp())) return
    if (!this.#isFollowing) copy.mirror.distrustFailedKeys()
    this.#isFollowing = true
    context.onEvent({ kind: 'note', text: importMessages.following(copy.keyCount, sides.source.name) })
  }

  /**
   * Copies what has changed up to now.
   * @param asksAll also about streams and the target, although that was done just now
   * @returns false if all keys must be gone through again
   * @throws TribRefusal
   */
  async catchUp(asksAll = false): Promise<boolean> {
    const { copy, context } = this.#run
    const feed = this.#feed!
    refuseStopped(context.signal)
    if (this.watch === undefined || !(await feed.isWhole())) return false
    const { keys, sinceMs } = feed.take()
    const chosen = keys.filter((key) => copy.isChosen(key))
    for (let at = 0; at < chosen.length; at += KEYS_AT_ONCE) {
      if (at > 0 && !(await feed.isWhole())) return false
      this.#note(await copy.update(chosen.slice(at, at + KEYS_AT_ONCE), true))
    }
    if (asksAll || performance.now() - this.#askedAtMs > ASK_EVERY_MS) await this.#askAround()
    this.#meter.caughtUp({
      keyCount: copy.keyCount,
      toldCount: feed.toldCount,
      waitingCount: feed.waitingCount,
      sinceMs,
    })
    return this.watch !== undefined && feed.isWhole()
  }

  close(): void {
    this.#feed?.close()
  }

  async #askAround(): Promise<void> {
    const { copy, context } = this.#run
    const isDisturbed = this.watch!.isDisturbed(context.settings.allowsEviction === true)
    if ((await Promise.all([isDisturbed, this.#feed!.checkPrimaries()]))[0]) {
      context.onEvent({ kind: 'warning', text: importMessages.copyingAgain(importMessages.targetDisturbed) })
      this.watch = undefined
      return
    }
    if (await this.#feed!.mayStreamsHaveChanged()) this.#note(await copy.update([...copy.mirror.streams], false))
    this.#note(await copy.retry())
    const failures = new Map([...copy.mirror.losses, ...copy.mirror.failures].filter(([, why]) => !isChanging(why)))
    if (failures.size > this.#toldFailureCount)
      for (const text of failureLines(failures)) context.onEvent({ kind: 'warning', text })
    this.#toldFailureCount = failures.size
    this.#askedAtMs = performance.now()
  }

  #note(keys: readonly Bytes[]): void {
    for (const key of keys) this.touched?.add(key)
  }
}
