import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../../shared/bytes.ts'
import { ConnectFailure } from '../../../client/connect-failure.ts'
import { clientMessages } from '../../../client/messages.ts'
import { scanKeys } from '../../key-scan.ts'
import type { StepContext } from '../../operation/operation-context.ts'
import type { ImportLiveStep } from '../../plan/step.ts'
import { refuseThreadedWrites } from '../../preflight/threaded-writes.ts'
import { TribRefusal } from '../../refusal.ts'
import { importMessages } from '../../messages/import.ts'
import { tribMessages } from '../../messages/trib.ts'
import { keysOfServer } from '../../verify/coming-keys.ts'
import type { ComingKeys } from '../../verify/expectation.ts'
import { warnOfSource } from '../describe-source.ts'
import { ClusterSide } from './cluster-side.ts'
import type { CopyRecord } from './copy-record.ts'
import { saveDifferingCopies } from './differing-copies.ts'
import { FollowMeter } from './follow-meter.ts'
import { LiveCopier } from './live-copier.ts'
import { LiveLibraries } from './live-libraries.ts'
import type { LiveSource } from './live-source.ts'
import { takenLines, type SwitchedEnd } from './live-words.ts'
import { doubtScripts, refuseRunningScripts } from './script-calls.ts'
import { countSilentCalls, type SilentCalls } from './silent-changes.ts'
import { switchOver, type SwitchOverEnd } from './switch-over.ts'
import type { SwitchOverCue } from './switch-over-cue.ts'

/** Between two looks at what has changed. */
const ROUND_MS = 50
/** Between two questions about changes of which nobody tells, and about failovers. */
const ASK_EVERY_MS = 2000
/** So many keys of SCAN are copied at a time. */
const CHUNK = 4000
/** How long writes may be held at the first attempt to switch over. It doubles with each. */
const FIRST_HOLD_MS = 500
const MAX_ATTEMPTS = 6
/** How long a wanted switch-over waits for keys that the cluster has of its own. */
const TAKEN_TIMEOUT_MS = 15_000
/** Their names and seals are kept in memory. */
const MAX_KEYS = 10_000_000
/** Clients may well have deleted most of so few. */
const FEW_KEYS = 10

/** Copies everything, follows the changes, and switches over at the user's word. */
export class LiveImport {
  private readonly step: ImportLiveStep
  private readonly context: StepContext
  private readonly source: LiveSource
  private readonly record: CopyRecord
  private readonly cluster: ClusterSide
  private readonly copier: LiveCopier
  private readonly libraries: LiveLibraries
  private readonly meter: FollowMeter
  private silentCalls: SilentCalls | undefined
  private needsLook = true
  private askedAtMs = 0
  private takenTold = 0
  private waitingSinceMs: number | undefined
  private hasLookedAgain = false

  private constructor(
    step: ImportLiveStep,
    context: StepContext,
    source: LiveSource,
    record: CopyRecord,
    cluster: ClusterSide,
  ) {
    this.step = step
    this.context = context
    this.source = source
    this.record = record
    this.cluster = cluster
    const replace = step.replace || context.settings.replace
    this.copier = new LiveCopier({ source, cluster, record, context, replace })
    this.libraries = new LiveLibraries(record, context, replace)
    this.meter = new FollowMeter(context.onEvent)
  }

  static async of(
    step: ImportLiveStep,
    context: StepContext,
    source: LiveSource,
    record: CopyRecord,
  ): Promise<LiveImport> {
    return new LiveImport(step, context, source, record, await ClusterSide.of(context))
  }

  /** @returns how the switch-over went @throws TribRefusal, ConnectFailure */
  async run(cue: SwitchOverCue): Promise<SwitchedEnd> {
    await warnOfSource(this.source.node, this.context.onEvent)
    await this.copier.settleUnsure()
    let isFirst = true
    /** The copies were compared after the user's word, and nothing has called for a look at all keys since. */
    let isCompared = false
    for (let attempt = 0; ;) {
      cue.refuseSilence()
      this.copier.refuseStopped()
      await this.keepingTrack(() => this.catchUp())
      if (this.needsLook) {
        isCompared = false
        continue
      }
      if (isFirst) {
        const isVerified = await this.keepingTrack(() => this.verifyCopies())
        if (isVerified === undefined) continue
        this.context.onEvent({
          kind: isVerified ? 'ok' : 'note',
          text: importMessages.following(this.record.keyCount, this.source.name),
        })
        isFirst = false
        isCompared = cue.isGiven
      }
      this.tellTaken()
      if (cue.isGiven && !isCompared) {
        isCompared = (await this.keepingTrack(() => this.copier.repair().then(() => this.verifyCopies()))) !== undefined
        continue
      }
      if (cue.isGiven && !this.waitsForTaken()) {
        const end = await this.keepingTrack(() => this.trySwitchOver(FIRST_HOLD_MS * 2 ** attempt))
        if (end?.kind === 'switched') return this.ended(end)
        isCompared = !this.needsLook
        if (++attempt === MAX_ATTEMPTS)
          throw new TribRefusal('MOVE_FAILED', [
            importMessages.notSwitchedOver(this.source.name),
            ...(end?.kind === 'look-again' ? [tribMessages.detail(end.why)] : []),
          ])
      }
      await delay(ROUND_MS)
    }
  }

  /**
   * Done before the switch-over, because the application has nowhere to write from then until it is told to use the cluster.
   * @returns false if the copies could not be fully verified; undefined if all keys must be looked at again first
   */
  private async verifyCopies(): Promise<boolean | undefined> {
    const {
      source,
      copier,
      libraries,
      context: { verification, signal },
    } = this
    if (verification === undefined) return false
    const read = (): Promise<ComingKeys> => keysOfServer(source.node, signal)
    await verification.expectArrivals({
      read,
      replaces: () => copier.taken.size === 0,
      libraries: libraries.copied,
      source: source.node,
    })
    // All that was just read must have been copied, also changes of which nobody tells.
    this.askedAtMs = -Infinity
    await this.catchUp()
    return this.needsLook ? undefined : verification.checkArrivals()
  }

  private async ended(end: SwitchedEnd): Promise<SwitchedEnd> {
    const { source, cluster, copier, libraries, context } = this
    await context.verification?.watchServer(source.node)
    await doubtScripts(source.node, context)
    await this.doubtReturnedKeys()
    copier.overwritten?.tell(context.nodes.nameOf(context.nodes.primaryIds[0]!))
    return { ...end, source: source.name, hasEvicted: cluster.hasEvicted, lacksLibraries: !libraries.areAllCopied }
  }

  /** A node that comes back with older data has copies again that were deleted since, and nothing tells them from its own keys. */
  private async doubtReturnedKeys(): Promise<void> {
    const {
      source,
      cluster,
      context: { verification },
    } = this
    if (verification?.isDisturbed !== true) return
    const [atSource = 0, ...sizes] = await Promise.all(
      [source.node, ...(await cluster.nodes())].map((node) => node.databaseSize()),
    )
    const moreCount = sizes.reduce((sum, size) => sum + size, 0) - atSource
    if (moreCount > 0) verification.doubt(importMessages.deletedMayBeBack(moreCount, source.name))
  }

  private tellTaken(): void {
    const { taken } = this.copier
    if (taken.size > this.takenTold)
      for (const text of takenLines(taken)) this.context.onEvent({ kind: 'warning', text })
    this.takenTold = taken.size
  }

  /**
   * The switch-over waits while the cluster has other keys of the same name. The user may delete them meanwhile.
   * @throws TribRefusal if that takes too long
   */
  private waitsForTaken(): boolean {
    const { taken } = this.copier
    const now = performance.now()
    if (taken.size === 0) this.waitingSinceMs = undefined
    else this.waitingSinceMs ??= now
    if (now - (this.waitingSinceMs ?? now) > TAKEN_TIMEOUT_MS)
      throw new TribRefusal(
        'BUSY_KEYS',
        takenLines(taken).map((line, i) => (i === 0 ? tribMessages.error(line) : tribMessages.detail(line))),
      )
    return taken.size > 0
  }

  /** If the source is lost meanwhile, everything is looked at again: its successor may lack what it had. */
  private async keepingTrack<T>(act: () => Promise<T>): Promise<T | undefined> {
    try {
      return await act()
    } catch (error) {
      if (this.source.isOpen && !(error instanceof ConnectFailure)) throw error
      if (this.context.signal?.aborted === true) throw error
      this.context.onEvent({
        kind: 'warning',
        text: importMessages.sourceLost(this.source.name),
      })
      await this.goToPrimary()
      return undefined
    }
  }

  private async goToPrimary(): Promise<void> {
    this.needsLook = true
    this.libraries.forgetSource()
    await this.source.reconnect()
    this.context.onEvent({ kind: 'ok', text: importMessages.primaryFound(this.source.name) })
  }

  /** A server without a saved data set is empty after a restart. Then the cluster has the only copies, which must not follow. */
  private async refuseEmptied(): Promise<void> {
    const { record, cluster } = this
    const keyCount = await this.source.node.databaseSize()
    if (record.hasReportedEmptied || keyCount >= record.keyCount / 2) return
    // Copies that have expired are still in the record.
    const copyCount = await cluster.countPresent([...record.keys()])
    if (copyCount < FEW_KEYS || keyCount >= copyCount / 2) return
    record.reportedEmptied(true)
    throw new TribRefusal('MOVE_FAILED', [importMessages.sourceShrank(this.source.name, keyCount, copyCount)])
  }

  /** Brings the cluster level with what was told up to now. */
  private async catchUp(): Promise<void> {
    if (!this.source.isOpen) throw new ConnectFailure('lost', this.source.node.address, clientMessages.closedByServer)
    if (this.needsLook) return this.lookAtAll()
    const silent = await this.silentChanges()
    if (this.needsLook) return undefined
    await this.source.feed.catchUp()
    const { keys, isFlushed, isCut, sinceMs } = this.source.feed.take()
    // A server that loads other data says only that it was flushed.
    this.needsLook = isCut || isFlushed
    if (isFlushed) {
      await this.refuseEmptied()
      await saveDifferingCopies({
        source: this.source,
        cluster: this.cluster,
        record: this.record,
        context: this.context,
      })
      await this.copier.dropGone()
    }
    await this.copier.copy([...new Set([...keys, ...silent])], { isTold: true })
    this.meter.caughtUp({
      keyCount: this.record.keyCount,
      toldCount: this.source.feed.toldCount,
      waitingCount: this.source.feed.waitingCount,
      sinceMs,
    })
  }

  /** Streams may have changed without a word. Databases that were swapped, or a failover, call for a look at everything. */
  private async silentChanges(): Promise<readonly Bytes[]> {
    if (performance.now() - this.askedAtMs < ASK_EVERY_MS) return []
    this.askedAtMs = performance.now()
    if (await this.source.isReplaced()) {
      this.source.close()
      throw new ConnectFailure('lost', this.source.node.address, importMessages.noPrimaryAnyMore)
    }
    await this.context.verification?.refuseEvictions()
    const before = this.silentCalls
    this.silentCalls = await countSilentCalls(this.source.node)
    this.needsLook = before?.swaps !== this.silentCalls?.swaps || (await this.cluster.hasChanged())
    await this.libraries.follow([this.source.node], 'changed')
    // Keys that the cluster had may be gone there by now.
    return [...this.copier.taken, ...(before?.streams === this.silentCalls?.streams ? [] : this.copier.streams)]
  }

  /** Copies all keys of the source, and deletes the copies of those it no longer has. */
  private async lookAtAll(): Promise<void> {
    const { source, context, copier } = this
    this.silentCalls = await countSilentCalls(source.node)
    if (this.silentCalls === undefined) context.verification?.doubtForGood(importMessages.swapUnnoticed(source.name))
    await this.cluster.hasChanged()
    await context.verification?.watchServer(source.node)
    await this.refuseEmptied()
    await saveDifferingCopies({ source, cluster: this.cluster, record: this.record, context })
    await this.libraries.follow([source.node], 'always')
    const keyCount = await source.node.databaseSize()
    context.onEvent({ kind: 'step', text: `Copying ${keyCount} keys from DB ${this.step.source.db} of ${source.name}` })
    if (keyCount > MAX_KEYS)
      throw new TribRefusal('BAD_ARGUMENT', [importMessages.tooManyKeys(source.name, keyCount, MAX_KEYS)])
    const meter = context.meter.again()
    meter.expect(0, keyCount)
    const seen = new Set<Bytes>()
    let chunk: Bytes[] = []
    for await (const keys of scanKeys(source.node)) {
      for (const key of keys) if (!seen.has(key)) chunk.push(key)
      for (const key of keys) seen.add(key)
      if (chunk.length < CHUNK) continue
      await copier.copy(chunk, { isTold: true, meter })
      chunk = []
    }
    await copier.copy(chunk, { isTold: true, meter })
    await copier.copy(
      [...this.record.keys()].filter((key) => !seen.has(key)),
      { isTold: false },
    )
    if (this.record.hasReportedEmptied) this.record.reportedEmptied(false)
    this.needsLook = false
  }

  private async trySwitchOver(limitMs: number): Promise<SwitchOverEnd> {
    const { source, cluster, record, copier, libraries, context, silentCalls, hasLookedAgain, step } = this
    await context.verification?.refuseEvictions()
    await refuseRunningScripts(source.node)
    await refuseThreadedWrites(source.node)
    const end = await switchOver(
      { source, cluster, record, copier, libraries, context, silentCalls, hasLookedAgain, db: step.source.db },
      limitMs,
    )
    if (end.kind === 'look-again') {
      this.needsLook = true
      this.hasLookedAgain = true
      context.onEvent({ kind: 'warning', text: importMessages.comparingAgain(end.why) })
      if (end.isReplaced === true) await this.goToPrimary()
    } else if (end.kind === 'too-slow')
      context.onEvent({
        kind: 'note',
        text: `Too much has changed to copy it in ${limitMs} ms. Writes go on; trying again.`,
      })
    return end
  }
}
