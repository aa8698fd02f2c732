import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { english, type Message } from '../../shared/message.ts'
import type { Arrived, TribEvent, Verified } from '../event.ts'
import type { OperationContext, OperationVerification } from '../operation/operation-context.ts'
import { settle } from '../operation/settle.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { canBeUndoneLater } from '../plan/stays-after-rollback.ts'
import { TribRefusal } from '../refusal.ts'
import { shellLine } from '../shell-line.ts'
import { verifyMessages } from '../messages/verify.ts'
import type { TribNode } from '../trib-node.ts'
import { Arrivals } from './arrivals.ts'
import { loadBaseline, removeBaseline, saveBaseline } from './baseline.ts'
import { Comparison, type Compared } from './comparison.ts'
import { EvictionWatch } from './eviction-watch.ts'
import type { Expectation } from './expectation.ts'
import { FirstBatches } from './first-batch.ts'
import { shardMembers, unlessGone } from './holders.ts'
import { openSlotWarnings } from './left-open.ts'
import { receiverWarnings } from './receivers.ts'
import { changeWarnings, disturbanceLines, failureLines, failureReport, verifiedOf } from './report.ts'
import { scopeOf, type VerifiedScope } from './scope.ts'
import { isDisturbed, mayHaveRemovedKeys, newlyHiddenCount } from './verdict.ts'

export interface VerificationRequest {
  readonly plan: OperationPlan
  readonly operationId: string
  /** The folder of the operation's journal. */
  readonly folder: string
  /** Whether to go on if keys that an earlier verification found missing are still missing. */
  readonly acceptsMissingKeys: boolean
  /** More repairs follow, and the caller verifies them as a whole. */
  readonly isOneOfSeries?: boolean | undefined
}

/**
 * Lets `act` carry out an operation, with a context that has its verification.
 * @param outcome how the operation has ended if `act` succeeds
 * @throws TribRefusal, ConnectFailure
 */
export async function verifying(
  request: VerificationRequest,
  outcome: 'done' | 'rolled-back',
  context: OperationContext,
  act: (context: OperationContext) => Promise<void>,
): Promise<void> {
  const verification = await Verification.begin(request, context)
  if (verification === undefined) return act(context)
  const onEvent = (event: TribEvent): void => {
    verification.note(event)
    context.onEvent(event)
  }
  try {
    await act({ ...context, verification, onEvent })
  } catch (error) {
    await verification.warnOfEvictions(error)
    verification.close('unfinished')
    throw error
  }
  verification.close(outcome)
}

/** The verification of one operation: a snapshot before its first step, a comparison after each batch of slots, and one of everything at the end. */
class Verification implements OperationVerification {
  private readonly request: VerificationRequest
  private readonly scope: VerifiedScope
  private readonly context: OperationContext
  private comparison: Comparison
  private readonly firstBatches: FirstBatches
  private readonly movedSlots = new Map<string, number[]>()
  private readonly others = new EvictionWatch()
  private hasDoubts = false
  private readonly lastingDoubts = new Set<string>()
  private arrivals: Arrivals | undefined
  private arrived: Arrived | undefined
  private writtenOffCount = 0
  /** By node id: the evictions for which the operation was stopped. */
  private readonly evictedCounts = new Map<string, number>()
  /** The comparison that had failed when the user went on. */
  private givenUp: { readonly comparison: Comparison; readonly count: number } | undefined
  private failure: { readonly count: number; readonly refusal: TribRefusal } | undefined
  /** What a node had evicted when this process began. Clients may have caused that while the operation was interrupted. */
  private evictedEarlier: Comparison['activity'] = {}

  private constructor(
    request: VerificationRequest,
    scope: VerifiedScope,
    context: OperationContext,
    comparison: Comparison,
  ) {
    this.request = request
    this.scope = scope
    this.context = context
    this.comparison = comparison
    this.firstBatches = new FirstBatches(
      join(request.folder, 'aside', `${request.operationId}-first-batch`),
      scope,
      context,
    )
  }

  /**
   * Takes the snapshot, or reads the one that an earlier process took.
   * @returns undefined for an operation that touches no key
   * @throws TribRefusal KEYS_MISSING if an earlier verification failed and would fail again; ConnectFailure
   */
  static async begin(request: VerificationRequest, context: OperationContext): Promise<Verification | undefined> {
    const scope = scopeOf(request.plan)
    if (scope === undefined) return undefined
    const kept = loadBaseline(pathOf(request, 'json'))
    const comparison =
      kept === undefined
        ? await Comparison.begin(scope, context)
        : new Comparison(kept.snapshot, kept.activity, scope, context)
    const verification = new Verification(request, scope, context, comparison)
    if (kept !== undefined) await comparison.readCounters(undefined, !kept.isAtRest)
    for (const text of kept?.lastingDoubts ?? []) verification.lastingDoubts.add(text)
    for (const text of verification.lastingDoubts) verification.doubt(text)
    verification.writtenOffCount = kept?.writtenOffCount ?? 0
    if (kept?.failedCount !== undefined) await verification.reviewFailure()
    verification.evictedEarlier = verification.comparison.activity
    await verification.watchOtherShards()
    verification.save(false)
    return verification
  }

  /** Is told every event of the operation. */
  note(event: TribEvent): void {
    this.comparison.note(event)
    this.arrivals?.note(event)
  }

  get isDisturbed(): boolean {
    return isDisturbed({ activity: Object.values(this.comparison.activity) })
  }

  refuseAfterLoss(): void {
    if (this.failure !== undefined) throw this.failure.refusal
  }

  async firstBatch(move: SlotMove): Promise<readonly number[]> {
    const batch = await this.firstBatches.begin(move, this.comparison.before)
    this.refuseAfterLoss()
    return batch
  }

  async afterBatch({ targetId, slots }: SlotMove): Promise<void> {
    this.refuseAfterLoss()
    await this.firstBatches.check(slots, targetId, (compared) => this.refuseLoss(compared))
    if (this.scope.slots !== undefined || this.comparison.before.counts.length === 0) return
    this.movedSlots.set(targetId, [...(this.movedSlots.get(targetId) ?? []), ...slots])
    const compared = await this.comparison.compareSlots(slots, targetId)
    this.refuseEviction(targetId)
    this.refuseLoss(compared)
    const { since, hasRestarted } = this.comparison.activity[targetId] ?? {}
    if (hasRestarted === true || (since?.flushes ?? 0) > 0)
      this.refuseLoss(await this.comparison.compareSlots(this.movedSlots.get(targetId)!, targetId))
  }

  async expectArrivals(expectation: Expectation): Promise<void> {
    this.arrivals = await Arrivals.begin(expectation, this.scope, this.context)
  }

  async checkArrivals(): Promise<boolean> {
    await this.refuseEvictions()
    const compared = await this.arrivals!.compare(this.comparison.activity, this.scope, this.context)
    if (!this.request.acceptsMissingKeys) this.refuseLoss(compared)
    this.arrived = compared.arrived
    return compared.arrived.isComplete
  }

  refuseAbsent(text: string): void {
    const { acceptsMissingKeys, operationId } = this.request
    if (acceptsMissingKeys || mayHaveRemovedKeys(Object.values(this.comparison.activity))) return this.doubt(text)
    throw new TribRefusal('KEYS_MISSING', [verifyMessages.bringNodesBack(text, operationId)])
  }

  watchServer(server: TribNode): Promise<void> {
    return this.others.look(server)
  }

  async refuseEvictions(): Promise<void> {
    await this.comparison.readCounters()
    for (const nodeId of this.scope.nodeIds) this.refuseEviction(nodeId, 'keys')
  }

  /** Keys were still under way when a refusal was worded, and of moves that fail side by side only one is reported. */
  async warnOfEvictions(failure: unknown): Promise<void> {
    if (this.context.settings.allowsEviction === true) return
    // After other failures a node may hang, and the last counters have to do.
    if (failure instanceof TribRefusal && ['KEYS_MISSING', 'TARGET_REFUSES'].includes(failure.code))
      await this.comparison.readCounters(this.scope.nodeIds)
    for (const [nodeId, { name }] of Object.entries(this.comparison.activity)) {
      const count = this.evictedCountAt(nodeId)
      if (count > 0) this.doubt(verifyMessages.evicted(name, count))
    }
  }

  async refuseMissingKeys(): Promise<void> {
    this.refuseLoss(await this.comparison.compareAll())
  }

  doubt(text: Message): void {
    this.hasDoubts = true
    this.context.onEvent({ kind: 'warning', text })
  }

  get hasLastingDoubts(): boolean {
    return this.lastingDoubts.size > 0
  }

  doubtForGood(text: Message): void {
    if (this.lastingDoubts.has(english(text))) return
    this.lastingDoubts.add(english(text))
    this.doubt(text)
    this.save(false)
  }

  async finish(): Promise<Verified> {
    await settle(this.context)
    const compared = await this.comparison.compareAll()
    for (const targetId of this.movedSlots.keys()) this.refuseEviction(targetId)
    this.refuseLoss(compared)
    this.firstBatches.dropAll()
    // A rollback may have brought them back.
    if (this.givenUp !== undefined && countOf((await this.givenUp.comparison.compareAll()).verdict) === 0)
      this.writtenOffCount -= this.givenUp.count
    await this.watchOtherShards()
    for (const { name, count } of this.others.evictions) this.doubt(verifyMessages.evicted(name, count))
    for (const text of await receiverWarnings(compared.evidence, this.context)) this.doubt(text)
    for (const text of [...changeWarnings(compared.evidence), ...(await openSlotWarnings(this.scope, this.context))])
      this.doubt(text)
    if (compared.verdict.outcome === 'unsure') for (const text of disturbanceLines(compared.evidence)) this.doubt(text)
    const hiddenCount =
      this.request.plan.kind === 'fix' && this.request.isOneOfSeries !== true ? newlyHiddenCount(compared.evidence) : 0
    if (hiddenCount > 0) this.doubt(verifyMessages.keysUnreachable(hiddenCount))
    const verified = verifiedOf(compared.evidence, compared.verdict, this.writtenOffCount)
    return {
      ...verified,
      isComplete: verified.isComplete && !this.hasDoubts && this.arrived?.isComplete !== false,
      ...(this.arrived && { arrived: this.arrived }),
    }
  }

  /** Call it when the process stops working on the operation. The snapshot is kept for as long as that can be resumed or rolled back. */
  close(outcome: 'done' | 'rolled-back' | 'unfinished'): void {
    if (outcome === 'unfinished' || (outcome === 'done' && canBeUndoneLater(this.request.plan))) this.save(true)
    else removeBaseline(pathOf(this.request, 'json'))
  }

  /** They hear of every slot that changes hands, and may evict for those packets. */
  private async watchOtherShards(): Promise<void> {
    const { nodes } = this.context
    const compared = shardMembers(nodes, this.scope.nodeIds)
    const others =
      this.scope.sampledSlots === undefined ? [] : nodes.primaryIds.filter((nodeId) => !compared.includes(nodeId))
    await Promise.all(others.map((nodeId) => unlessGone(async () => this.others.look(await nodes.get(nodeId)))))
  }

  /** The keys may have been restored since. If not, only the user can decide to go on without them. */
  private async reviewFailure(): Promise<void> {
    const { evidence, verdict } = await this.comparison.compareAll()
    if (verdict.outcome !== 'failed') return
    if (!this.request.acceptsMissingKeys)
      throw new TribRefusal(
        'KEYS_MISSING',
        [...failureLines(evidence, verdict), verifyMessages.bringKeysBack(this.request.operationId)],
        this.request.operationId,
      )
    this.givenUp = { comparison: this.comparison, count: countOf(verdict) }
    this.writtenOffCount += this.givenUp.count
    this.comparison = await Comparison.begin(this.scope, this.context)
  }

  private refuseLoss({ evidence, verdict }: Compared): void {
    if (verdict.outcome !== 'failed') return
    const path = pathOf(this.request, 'txt')
    writeFileSync(path, failureReport(evidence, verdict), { mode: 0o600 })
    const saved = this.firstBatches.folders.map((folder) =>
      verifyMessages.firstBatchSaved(shellLine(['restore', 'HOST:PORT', folder])),
    )
    const refusal = new TribRefusal('KEYS_MISSING', [
      ...failureLines(evidence, verdict),
      ...saved,
      verifyMessages.countsSaved(path),
    ])
    this.failure = { count: countOf(verdict), refusal }
    throw refusal
  }

  /** A target that evicts makes room for the keys that it gets by dropping others. */
  private refuseEviction(targetId: string, received: 'slots' | 'keys' = 'slots'): void {
    const now = this.comparison.activity[targetId]
    const count = this.evictedCountAt(targetId)
    if (now === undefined || count <= 0 || this.context.settings.allowsEviction === true) return
    this.evictedCounts.set(targetId, count)
    throw new TribRefusal('KEYS_MISSING', [verifyMessages.evictedWhileReceiving(now.name, count, received)])
  }

  /** Since this process began. */
  private evictedCountAt(nodeId: string): number {
    return (this.comparison.activity[nodeId]?.since.evicted ?? 0) - (this.evictedEarlier[nodeId]?.since.evicted ?? 0)
  }

  private save(isAtRest: boolean): void {
    const { before, activity } = this.comparison
    const writtenOffCount = [...this.evictedCounts.values()].reduce((sum, count) => sum + count, this.writtenOffCount)
    saveBaseline(pathOf(this.request, 'json'), {
      version: 1,
      snapshot: before,
      activity,
      isAtRest,
      failedCount: this.failure?.count,
      writtenOffCount,
      lastingDoubts: [...this.lastingDoubts],
    })
  }
}

/** Adds a warning to an interrupted operation's verification, so that its resume or rollback repeats it. */
export function keepDoubt(place: Place, text: Message): void {
  const path = pathOf(place, 'json')
  const kept = loadBaseline(path)
  if (kept !== undefined) saveBaseline(path, { ...kept, lastingDoubts: [...(kept.lastingDoubts ?? []), english(text)] })
}

type Place = Pick<VerificationRequest, 'folder' | 'operationId'>

function pathOf({ folder, operationId }: Place, ending: 'json' | 'txt'): string {
  return join(folder, 'verification', `${operationId}.${ending}`)
}

function countOf({ fewerCount, strandedCount, lostHiddenCount, changed }: Compared['verdict']): number {
  return Math.max(fewerCount, strandedCount) + lostHiddenCount + changed.length
}
