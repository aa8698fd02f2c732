import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import { setTimeout as delay } from 'node:timers/promises'
import { english, hasCode, type Message } from '../../shared/message.ts'
import { carryOut, type ChangeOutcome } from '../change/change.ts'
import type { ClusterView } from '../cluster-view.ts'
import type { Finding } from '../event.ts'
import { contestedSlots, openSlotFindings, uncoveredSlots } from '../findings.ts'
import { refuseForgottenNodes, refuseFormerMember } from '../forgotten-nodes.ts'
import { formatAddress } from '../../shared/address.ts'
import { missingPrimaries, possibleHolders, refuseServingPrimaries } from '../lost-primaries.ts'
import { splitHeadline, type SplitKeys } from '../mover/split-keys.ts'
import { findHidingNodes, hiddenKeyFindings } from '../operation/hidden-slots.ts'
import { resumeOperation, rollBackOperation } from '../operation/run-operation.ts'
import { planBelief, planRivalClaims, planStray, planTelling } from '../plan/fix/contested-slots.ts'
import { planOpenSlot } from '../plan/fix/open-slot.ts'
import type { Repair, SlotFact } from '../plan/fix/slot-fact.ts'
import { ownersFirst, planCoverage } from '../plan/fix/uncovered-slots.ts'
import { sortedRanges, countSlots, rangesText, slotsOf } from '../../shared/slots.ts'
import { repairMessages } from '../messages/repair.ts'
import type { Step } from '../plan/step.ts'
import { weakerPrimaryIds } from '../preflight/new-owners.ts'
import { TribRefusal, type TribRefusalCode } from '../refusal.ts'
import { CANNOT_MOVE_ON } from '../steps/move-slots.ts'
import { verifyingRepair } from '../verify/repair.ts'
import { reportCheck, type CheckResult } from './check.ts'
import { failedSyncs, rejoinMovedNodes, type RejoinRequest } from './fix-addresses.ts'
import { askAboutDifferentKeys, type Ask } from './fix-different-keys.ts'
import { readRepairFacts, withDoubts } from './fix-facts.ts'
import { dropJournalledCopies } from './fix-left-copies.ts'
import { promoteReplicas } from './fix-promotion.ts'
import { isReplacedTarget } from './fix-replaced-targets.ts'
import { refuseFailedState } from './fix-state.ts'
import { clusterInfo } from './info.ts'
import { announceRepair } from './repair-words.ts'
import { RepairViews } from './repair-views.ts'
import { missedFailovers, wrongBeliefs } from './wrong-beliefs.ts'
import { refuseBarred, serviceBehind } from '../managed-service.ts'

export interface FixRequest extends RejoinRequest {
  readonly searchMultipleOwners?: boolean | undefined
  /** Treat the slots of unreachable primaries as lost. */
  readonly withUnreachable?: boolean | undefined
  /** Asks which value of a key stays if two nodes have different ones. Without it, the repair stops there. */
  readonly ask?: Ask | undefined
}

export interface FixResult {
  /** What the check at the end still finds. */
  readonly findings: CheckResult['findings']
  readonly repairCount: number
  /** Repairs that were refused or failed, with the reason. */
  readonly refusals: readonly Message[]
}

const SLOTS = Array.from({ length: SLOT_COUNT }, (_, slot) => slot)
/** How long to wait for gossip, which settles most disagreements by itself. */
const GOSSIP_MS = 3000
/** The same for replicas, which can't be told. With a node timeout of 15 s, a node may not hear from another for half of that (clusterCron). */
const REPLICA_GOSSIP_MS = 10_000

const STOP_AT_DIFFERENCE = [
  repairMessages.movesInBatches,
  repairMessages.stopsAtDifference,
  repairMessages.stopsAtStrayDifference,
]
/** Failures that stop one repair, but not the others. */
const TOLD: readonly TribRefusalCode[] = [...CANNOT_MOVE_ON, 'BUSY_KEYS', 'MOVE_FAILED', 'COMMAND_FAILED', 'NEEDS_FIX']

/**
 * Repairs what `check` finds, one kind after the other, each with a fresh view of the cluster.
 * @throws TribRefusal
 */
export async function fix(request: FixRequest): Promise<FixResult> {
  refuseBarred(await serviceBehind(request.seed, request), 'layout')
  const { outcome, advice, unlinked = [] } = await rejoinMovedNodes(request)
  if (outcome === 'planned') return { findings: [], repairCount: 0, refusals: [] }
  try {
    const { splits, hasDoubts } = await dropJournalledCopies(request)
    const result = await verifyingRepair(request, (verified) => repairAll(verified, splits), hasDoubts)
    const unsynced = outcome === 'done' && unlinked.length === 0 ? await failedSyncs(request) : unlinked
    if (unsynced.length > 0) throw new TribRefusal('NOT_SYNCED', unsynced)
    return { ...result, repairCount: result.repairCount + Number(outcome === 'done') }
  } catch (error) {
    if (advice === undefined || !(error instanceof TribRefusal) || error.code !== 'NOT_REPAIRED') throw error
    throw new TribRefusal(error.code, [advice, ...error.parts], error.operationId)
  }
}

async function repairAll(request: FixRequest, splits: readonly SplitKeys[]): Promise<FixResult> {
  let hasPlanned = false
  const run = new FixRun({
    ...request,
    savePlan(plan) {
      hasPlanned ||= plan.steps.length > 0
      request.savePlan?.(plan)
    },
  })
  // Only the user can join their values, so the repair is not complete.
  run.refusals.push(...splits.map(splitHeadline))
  const views = new RepairViews(request)
  await clusterInfo(request)
  await views.withNext((view) => run.promotions(view))
  await views.withNext((view) => run.rivalClaims(view))
  await views.withNext((view) => run.importers(view))
  await views.withNext((view) => run.openSlots(view))
  await views.withNext((view) => run.coverage(view))
  await views.withNext((view) => run.owners(view))
  await views.withNext((view) => run.beliefs(view))
  if (run.repairCount > 0) await views.withNext(settledBeliefs)
  return views.withNext(async (view) => {
    for (const name of views.lost) run.notSeen(name)
    const { findings } = reportCheck(view, { onEvent: () => undefined, hiding: await findHidingNodes(view, request) })
    if (run.refusals.length === 0 && request.isDryRun !== true) tellWhatIsLeft(findings, request)
    const seemsHealthy = request.isDryRun === true ? !hasPlanned : !findings.some(needsRepair)
    if (seemsHealthy && run.refusals.length === 0) await refuseFailedState(view, request.signal)
    return { findings, repairCount: run.repairCount, refusals: run.refusals }
  })
}

/** No repair brings back a node that is gone. */
export function needsRepair({ code }: Finding): boolean {
  return code !== 'NODE_FAILED' && code !== 'NODE_UNREACHABLE'
}

/** Reports what the repairs did not mend, or what broke meanwhile. Nodes that are gone were named before. */
function tellWhatIsLeft(findings: readonly Finding[], { onEvent }: FixRequest): void {
  const left = findings.filter(needsRepair)
  if (left.length > 0) onEvent({ kind: 'step', text: 'Still wrong after the repair:' })
  for (const finding of left) onEvent({ kind: 'finding', ...finding })
}

/**
 * Whether clients can't reach some keys of a slot. While a slot is moving, they can: its owner redirects them to the keys that have left,
 * and takes none back.
 */
function hasStrays(facts: readonly SlotFact[]): boolean {
  const [owner, rival] = facts.filter(({ owns }) => owns)
  return (
    owner !== undefined &&
    rival === undefined &&
    owner.migratingTo === undefined &&
    facts.some(({ owns, keyCount }) => !owns && keyCount > 0)
  )
}

class FixRun {
  repairCount = 0
  readonly refusals: Message[] = []
  private readonly request: FixRequest
  /** The primaries that a dry run would have replaced by now. Its later views still list them. */
  private toBeReplaced: readonly ClusterNodeLine[] = []

  constructor(request: FixRequest) {
    this.request = request
  }

  /** If a primary is gone but has a replica that answers, no slots need to move, because the replica has its keys. */
  async promotions(view: ClusterView): Promise<void> {
    const replaced = await promoteReplicas(view, this.request)
    if (this.request.isDryRun === true) this.toBeReplaced = replaced
    else this.repairCount += replaced.length
  }

  /**
   * Comes before all repairs that give a node a new epoch, for which its rivals would delete their keys. So if this one fails, none of
   * them follows.
   */
  async rivalClaims(view: ClusterView): Promise<void> {
    const slots = contestedSlots(view)
    if (slots.length === 0) return
    const facts = await readRepairFacts(view, slots, this.request)
    const repair = withDoubts(planRivalClaims(facts.bySlot), facts)
    announceRepair(this.withTrueRisk(repair), view, this.request.onEvent)
    if ((await this.carryThrough(view, repair.steps)) === 'done') this.repairCount += 1
  }

  async importers(view: ClusterView): Promise<void> {
    for (const belief of missedFailovers(view)) await this.apply(view, [planTelling(belief)])
  }

  async openSlots(view: ClusterView): Promise<void> {
    reportCheck(view, { onEvent: this.request.onEvent, withoutCoverage: true })
    const { slots } = openSlotFindings(view)
    if (slots.length === 0) return
    await this.refuseUnreachable(view, 'open slots')
    if (this.toBeReplaced.length > 0)
      return this.request.onEvent({ kind: 'warning', text: repairMessages.plannedAfterPromotion })
    await this.coverBefore(view, new Set(slots))
    const facts = await readRepairFacts(view, slots, this.request)
    for (const slot of slots) await this.apply(view, [withDoubts(planOpenSlot(slot, facts.bySlot.get(slot)!), facts)])
  }

  /**
   * Gives owners to all other slots before open ones are repaired. While any slot has no owner, nodes accept no keys
   * (cluster-require-full-coverage), and MIGRATE would fail with CLUSTERDOWN.
   */
  private async coverBefore(view: ClusterView, open: ReadonlySet<number>): Promise<void> {
    const slots = uncoveredSlots(view).filter((slot) => !open.has(slot))
    if (slots.length > 0) await this.cover(view, slots)
  }

  async coverage(view: ClusterView): Promise<void> {
    const { onEvent } = this.request
    onEvent({ kind: 'step', text: 'Check slots coverage...' })
    const inherited = new Set(this.toBeReplaced.flatMap(({ slotRanges }) => slotsOf(slotRanges)))
    const slots = uncoveredSlots(view).filter((slot) => !inherited.has(slot))
    if (slots.length > 0) await this.cover(view, slots)
    else if (inherited.size === 0) onEvent({ kind: 'ok', text: 'All 16384 slots covered.' })
  }

  private async cover(view: ClusterView, slots: readonly number[]): Promise<void> {
    const { onEvent } = this.request
    onEvent({
      kind: 'finding',
      code: 'UNCOVERED_SLOTS',
      level: 'error',
      sentence: repairMessages.uncovered(SLOT_COUNT),
      details: [],
    })
    await this.refuseUnreachable(view, 'slots coverage')
    for (const member of view.loaded) if (member.lines.length === 1) await refuseFormerMember(member)
    if (this.request.withUnreachable !== true) await refuseForgottenNodes(view.loaded, this.request.signal)
    const holders = possibleHolders(view)
      .map(({ line }) => formatAddress(line.address))
      .sort()
    if (holders.length > 0) onEvent({ kind: 'warning', text: repairMessages.stoppedMayHaveKeys(holders.join(', ')) })
    onEvent({ kind: 'step', text: 'Fixing slots coverage...' })
    const counts = new Map(view.loaded.map(({ myself }) => [myself.nodeId, countSlots(myself.slotRanges)]))
    // Empty slots go to whoever has the fewest.
    for (const nodeId of await weakerPrimaryIds(view.loaded)) counts.set(nodeId, Infinity)
    const facts = await readRepairFacts(view, slots, this.request)
    const { none, single, several } = planCoverage(facts.bySlot, counts)
    const doubted = (repairs: readonly Repair[]): Repair[] => repairs.map((repair) => withDoubts(repair, facts))
    await this.confirmed(
      view,
      doubted(none),
      'The following uncovered slots have no keys across the cluster:',
      'Fix these slots by covering with a random node?',
    )
    await this.confirmed(
      view,
      doubted(single),
      'The following uncovered slots have keys in just one node:',
      'Fix these slots by covering with those nodes?',
    )
    await this.confirmed(
      view,
      doubted(several),
      'The following uncovered slots have keys in multiple nodes:',
      'Fix these slots by moving keys into a single node?',
    )
  }

  async owners(view: ClusterView): Promise<void> {
    const { onEvent, searchMultipleOwners } = this.request
    const { bySlot: facts, unseen } = await readRepairFacts(view, SLOTS, this.request)
    const stray = SLOTS.filter((slot) => hasStrays(facts.get(slot)!))
    const isClean = contestedSlots(view).length + stray.length + unseen.length === 0
    if (searchMultipleOwners === true || !isClean) onEvent({ kind: 'step', text: 'Check for multiple slot owners...' })
    for (const slot of stray) await this.apply(view, [planStray(slot, facts.get(slot)!)])
    for (const finding of hiddenKeyFindings(unseen)) {
      onEvent({ kind: 'finding', ...finding })
      onEvent({ kind: 'repair', why: finding.sentence, risk: repairMessages.stopsAtStrayDifference })
    }
    if (searchMultipleOwners === true && isClean) onEvent({ kind: 'ok', text: 'No multiple owners found.' })
  }

  async beliefs(view: ClusterView): Promise<void> {
    const beliefs = await settledBeliefs(view)
    for (const belief of beliefs) await this.apply(view, [planBelief(belief)])
  }

  /** Reports a node that was away while others were repaired. */
  notSeen(name: string): void {
    const refusal = repairMessages.awayMeanwhile(name)
    this.request.onEvent({ kind: 'note', text: `*** ${english(refusal)}` })
    this.refusals.push(refusal)
  }

  private async confirmed(
    view: ClusterView,
    repairs: readonly Repair[],
    found: string,
    question: string,
  ): Promise<void> {
    if (repairs.length === 0) return
    const { onEvent, confirm, isDryRun } = this.request
    onEvent({ kind: 'note', text: found })
    onEvent({ kind: 'note', text: rangesText(sortedRanges(repairs.flatMap(({ slots }) => slots))) })
    if (isDryRun !== true && confirm !== undefined && !(await confirm(`${question} (type 'yes' to accept): `))) {
      this.refusals.push(`${found} left as they are.`)
      return
    }
    await this.apply(view, repairs)
  }

  /** Carries out repairs. If that fails, it is reported, and fix goes on with the next ones. */
  private async apply(view: ClusterView, repairs: readonly Repair[]): Promise<void> {
    for (const repair of repairs) announceRepair(this.withTrueRisk(repair), view, this.request.onEvent)
    const steps = ownersFirst(repairs.flatMap((repair) => repair.steps))
    try {
      const outcome = await this.carryThrough(view, steps)
      if (outcome === 'done') this.repairCount += repairs.length
    } catch (error) {
      if (!(error instanceof TribRefusal) || !TOLD.includes(error.code)) throw error
      for (const line of error.lines) this.request.onEvent({ kind: 'note', text: line })
      if (await this.givesBack(error, steps)) this.repairCount += repairs.length
      else this.refusals.push(error.text)
    }
  }

  /**
   * Rolls a repair back if it half moved a slot that can't be moved on.
   * @returns whether it did
   * @throws TribRefusal
   */
  private async givesBack({ code, operationId }: TribRefusal, steps: readonly Step[]): Promise<boolean> {
    if (operationId === undefined || !CANNOT_MOVE_ON.includes(code) || !steps.some((step) => step.do === 'move-slots'))
      return false
    this.request.onEvent({ kind: 'step', text: 'Taking back what was moved, for the rest cannot follow' })
    await rollBackOperation(operationId, this.request)
    return true
  }

  /**
   * Carries out a repair. If keys with different values stop it, the user decides about them, and the repair goes on.
   * @throws TribRefusal
   */
  private async carryThrough(view: ClusterView, steps: readonly Step[]): Promise<ChangeOutcome> {
    const request = { ...this.request, onEvent: this.telling(view) }
    let outcome: ChangeOutcome = 'done'
    let act = async (): Promise<void> => {
      outcome = await carryOut(view, { kind: 'fix', steps }, request)
    }
    for (;;) {
      try {
        await act()
        return outcome
      } catch (error) {
        const operationId = error instanceof TribRefusal && error.code === 'BUSY_KEYS' ? error.operationId : undefined
        const decisions =
          operationId === undefined || request.ask === undefined
            ? undefined
            : await askAboutDifferentKeys(view, steps, request.ask, request.onEvent)
        if (operationId === undefined || decisions === undefined || decisions.length === 0) throw error
        await carryOut(view, { kind: 'fix', steps: decisions }, request)
        act = () => resumeOperation(operationId, request)
      }
    }
  }

  private withTrueRisk(repair: Repair): Repair {
    return this.request.settings?.replace === true && STOP_AT_DIFFERENCE.some((entry) => hasCode(repair.risk, entry))
      ? { ...repair, risk: repairMessages.valuesReplaced }
      : repair
  }

  private telling(view: ClusterView): FixRequest['onEvent'] {
    return (event) => {
      this.request.onEvent(event)
      if (event.kind !== 'step-begun' || event.step.do !== 'close-slot') return
      const { slot, nodeId } = event.step
      this.request.onEvent({
        kind: 'step',
        text: `Setting ${slot} as STABLE in ${view.loaded.find(({ myself }) => myself.nodeId === nodeId)?.node.name ?? nodeId}`,
      })
    }
  }

  private async refuseUnreachable(view: ClusterView, what: string): Promise<void> {
    const lost = missingPrimaries(view).filter(
      ({ line }) => !this.toBeReplaced.some(({ nodeId }) => nodeId === line.nodeId),
    )
    await refuseServingPrimaries(view, lost)
    if (this.request.withUnreachable === true) return
    for (const missing of lost)
      if (!(await isReplacedTarget(missing, view, this.request)))
        throw new TribRefusal('NOT_REPAIRED', [repairMessages.unreachablePrimaries(what, lost.length)])
  }
}

async function settledBeliefs(view: ClusterView): Promise<ReturnType<typeof wrongBeliefs>> {
  const startedAt = performance.now()
  for (;;) {
    const views = await Promise.all(view.loaded.map(async ({ node }) => ({ node, ...(await node.view()) })))
    const beliefs = wrongBeliefs({ ...view, loaded: views })
    const retryTimeoutMs = beliefs.every(({ isReplica }) => isReplica) ? REPLICA_GOSSIP_MS : GOSSIP_MS
    if (beliefs.length === 0 || performance.now() - startedAt > retryTimeoutMs) return beliefs
    await delay(100)
  }
}
