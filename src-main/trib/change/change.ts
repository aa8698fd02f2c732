import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { checkSourceWay } from '../import/source-way.ts'
import { KeyOwners } from '../backup/key-owners.ts'
import { loadCluster, type ClusterView, type LoadedNode } from '../cluster-view.ts'
import type { TribEvent, TribListener } from '../event.ts'
import { readNewcomers } from '../join/newcomers.ts'
import { plannedNodes } from '../operation/cluster-plan-view.ts'
import { refuseMovingOntoCopies } from '../operation/left-copies.ts'
import { moveMs } from '../operation/move-pace.ts'
import { nodeTimeoutMsOf } from '../node-settings.ts'
import { surveyMove, type MoveEstimate } from '../operation/move-survey.ts'
import { runOperation, type RunRequest } from '../operation/run-operation.ts'
import type { OperationKind, OperationPlan, PlannedNode } from '../plan/operation-plan.ts'
import { moveSteps } from '../plan/move-steps.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { NodeTimeoutStep, Step } from '../plan/step.ts'
import { claimsOf } from '../preflight/changed-slots.ts'
import { preflightIncoming } from '../preflight/incoming-steps.ts'
import type { Preflight } from '../preflight/moves.ts'
import { newOwnerWarnings } from '../preflight/new-owners.ts'
import { preflightNewReplicas } from '../preflight/new-replicas.ts'
import { refuseForgettingUsed } from '../preflight/open-slots.ts'
import { refuseUnwritableNodesFiles } from '../preflight/nodes-file.ts'
import { preflightPlanned } from '../preflight/operation.ts'
import { refuseEndangeredCopies } from '../preflight/replica-copies.ts'
import { refuseUnfitSuccessors } from '../preflight/future-successors.ts'
import { refuseUnsafeReplicaMoves } from '../preflight/replica-moves.ts'
import { fullNodeWarning } from '../preflight/room.ts'
import { restartWarnings } from '../preflight/replication-faults.ts'
import { tooFewReplicasWarnings } from '../preflight/takes-writes.ts'
import { leavingPersistenceWarnings } from '../preflight/persistence.ts'
import { preflightUsers } from '../preflight/users.ts'
import { withElectableIds } from '../steps/moved-replicas.ts'
import { announceEstimates } from '../preview.ts'
import { TribRefusal } from '../refusal.ts'
import { ATOMIC_SERVERS } from '../mover/atomic/offered-dialect.ts'
import { refuseBigKeys } from '../mover/big-keys.ts'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../mover/move-settings.ts'
import { chooseWay } from '../mover/move-way.ts'
import { refuseSharedShardIds } from '../shard-ids.ts'
import { reportCheck, type ReportOptions } from '../subcommands/check.ts'
import { asRefusal, connectAll } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { unlessGone } from '../verify/holders.ts'
import { greatest } from '../../shared/extremes.ts'
import { moveMessages } from '../messages/move.ts'
import { tribMessages } from '../messages/trib.ts'
import { type ClusterWork, workOf } from '../../shared/service/service-limits.ts'

/** What every subcommand that changes a cluster needs. */
export interface ChangeRequest extends RunRequest {
  /** Any node of the cluster. */
  readonly seed: NodeAddress
  /** Called once the plan has been shown. Without it, the answer is yes. */
  readonly confirm?: ((question: string) => Promise<boolean>) | undefined
  /** Show the plan and change nothing. */
  readonly isDryRun?: boolean | undefined
  /** Called with the plan before anything is done. */
  readonly savePlan?: ((plan: OperationPlan) => void) | undefined
}

export type ChangeOutcome = 'done' | 'nothing-to-do' | 'planned'

/**
 * Loads a cluster, lets `act` work with it, and closes the connections in any case.
 * @throws TribRefusal
 */
export async function withLoadedCluster<T>(
  request: ChangeRequest,
  act: (view: ClusterView) => Promise<T>,
  work?: ClusterWork,
): Promise<T> {
  const view = await loadCluster(request.seed, request, work)
  try {
    return await act(view)
  } catch (error) {
    throw asRefusal(error)
  } finally {
    view.close()
  }
}

/**
 * Refuses to move slots in a cluster that needs repair. Nodes that are joining, have failed or can't be reached are accepted if they serve
 * no slots.
 * @throws TribRefusal NEEDS_FIX
 */
export function refuseUnhealthy(view: ClusterView, options: ReportOptions, doing: string): void {
  const { findings } = reportCheck(view, options)
  const serious = findings.filter(
    ({ code }) => code !== 'NODE_FAILED' && code !== 'NODE_UNREACHABLE' && code !== 'NODE_JOINING',
  )
  if (serious.length > 0) throw new TribRefusal('NEEDS_FIX', [tribMessages.needsFix(doing)])
}

/** Estimates the moves: all sources at once, but one move at a time for each source. */
async function surveyMoves(view: ClusterView, moves: readonly SlotMove[]): Promise<MoveEstimate[]> {
  const bySource = Map.groupBy(moves, ({ sourceId }) => sourceId)
  const estimates = await Promise.all(
    [...bySource].map(async ([sourceId, own]) => {
      const source = view.loaded.find(({ myself }) => myself.nodeId === sourceId)!
      const done: MoveEstimate[] = []
      for (const move of own) done.push(await surveyMove(move, source.node))
      return done
    }),
  )
  const all = estimates.flat()
  return moves.map((move) => all.find((estimate) => estimate.move === move)!)
}

/**
 * Announces what the moves will cost and turns them into steps. If big keys are to be moved, the node timeout is raised meanwhile, so that
 * a node that is blocked by one is not taken for failed. `newcomers` join as part of the same plan.
 * @throws TribRefusal BIG_KEYS if there are big keys and the settings don't allow them
 */
export async function planMoves(
  view: ClusterView,
  moves: readonly SlotMove[],
  request: ChangeRequest,
  newcomers: readonly PlannedNode[] = [],
): Promise<Step[]> {
  // First, because a plan that is refused has cost such a node keys, too.
  const full = await Promise.all(
    view.loaded.filter(({ myself }) => myself.role === 'primary').map(({ node }) => fullNodeWarning(node)),
  )
  for (const text of full) if (text !== undefined) request.onEvent({ kind: 'warning', text })
  const surveyed = await surveyMoves(view, moves)
  // Held back, because the estimates are announced first.
  const ways: TribEvent[] = []
  const { keyByKey, warnings } = await preflightPlanned(view, moves, newcomers, request)
  const byKeys = await chooseWays(view, surveyed, request.settings, keyByKey, (event) => void ways.push(event))
  const estimates = surveyed.map((one) => timed(one, byKeys.includes(one), request.settings))
  const names = new Map([...plannedNodes(view), ...newcomers].map((node) => [node.nodeId, formatAddress(node)]))
  announceEstimates(estimates, (nodeId) => names.get(nodeId) ?? nodeId, request.onEvent)
  for (const way of ways) request.onEvent(way)
  for (const text of warnings) request.onEvent({ kind: 'warning', text })
  const steps = moveSteps(moves)
  if (request.settings?.moveBigKeys !== true) {
    const stopping = byKeys.find(({ bigKeys }) => bigKeys.length > 0)
    if (stopping !== undefined && request.isDryRun !== true) throw refuseBigKeys(stopping.bigKeys, stopping.sourceName)
    return steps
  }
  const longestMs = Math.max(
    0,
    greatest(
      byKeys.flatMap(({ bigKeys, isSearchComplete }) => [
        ...bigKeys.map(({ stopMs }) => stopMs),
        isSearchComplete ? 0 : 60_000,
      ]),
    ),
  )
  return longestMs === 0 ? steps : withTimeoutRaised(view, steps, longestMs)
}

/**
 * Chooses and announces the way of each move.
 * @returns the moves that will go key by key: only there does a big key block its source
 * @throws TribRefusal
 */
async function chooseWays(
  view: ClusterView,
  estimates: readonly MoveEstimate[],
  settings = DEFAULT_MOVE_SETTINGS,
  keyByKey: Preflight['keyByKey'],
  onEvent: TribListener,
): Promise<MoveEstimate[]> {
  const byKeys: MoveEstimate[] = []
  for (const estimate of estimates) {
    const { move } = estimate
    const [source, target] = [move.sourceId, move.targetId].map(
      (nodeId) => view.loaded.find(({ myself }) => myself.nodeId === nodeId)?.node,
    )
    // A node that joins as part of this plan is asked when its turn comes.
    if (source === undefined || target === undefined) {
      byKeys.push(estimate)
      continue
    }
    const { way, why } = await chooseWay(move, source, target, settings, keyByKey)
    if (way === 'keys' && settings.migration === 'atomic')
      throw new TribRefusal('MOVE_FAILED', [moveMessages.notAtomic(why)])
    if (way === 'keys') byKeys.push(estimate)
    const command = way === 'keys' ? undefined : ATOMIC_SERVERS[way].command
    onEvent({
      kind: 'move-way',
      source: source.name,
      target: target.name,
      slotCount: move.slots.length,
      way: way === 'keys' ? 'keys' : 'atomic',
      command,
      why,
    })
  }
  return byKeys
}

/** The estimate for the way that was chosen. A throttle makes it take longer. */
function timed(estimate: MoveEstimate, isByKeys: boolean, settings: MoveSettings | undefined): MoveEstimate {
  const throttledMs =
    settings?.keysPerSecond === undefined ? 0 : Math.round((estimate.keyCount * 1000) / settings.keysPerSecond)
  const keyPace = settings?.batchKeys === undefined ? estimate.keyPace : 'migrated'
  // In an atomic migration a child process sends the keys, and large collections go in pieces.
  const search = isByKeys ? {} : { bigKeys: [], isSearchComplete: true }
  return {
    ...estimate,
    ...search,
    estimatedMs: Math.max(throttledMs, moveMs(estimate.load, isByKeys ? keyPace : 'atomic')),
  }
}

async function withTimeoutRaised(view: ClusterView, steps: readonly Step[], longestMs: number): Promise<Step[]> {
  const previous: NodeTimeoutStep['previous'][number][] = []
  for (const { node, myself } of view.loaded) {
    const timeoutMs = await nodeTimeoutMsOf(node)
    if (timeoutMs !== undefined) previous.push({ nodeId: myself.nodeId, timeoutMs })
  }
  const timeoutMs = Math.max(longestMs * 6, 60_000, greatest(previous.map((one) => one.timeoutMs)))
  const restores = previous.map((one): NodeTimeoutStep => ({
    do: 'node-timeout',
    timeoutMs: one.timeoutMs,
    previous: [one],
  }))
  return [{ do: 'node-timeout', timeoutMs, previous }, ...steps, ...restores]
}

export interface PlannedChange {
  readonly kind: OperationKind
  readonly steps: readonly Step[]
  /** The question to ask before the change is carried out; undefined to go ahead without asking. */
  readonly question?: string | undefined
  /** What a dry run says would be done, in place of the names of the steps. */
  readonly dryRunWords?: string | undefined
  /** Nodes that are not members yet. */
  readonly newcomers?: readonly PlannedNode[] | undefined
}

/**
 * Saves the plan, asks, and carries it out, as far as the request wants.
 * @throws TribRefusal
 */
export async function carryOut(
  view: ClusterView,
  change: PlannedChange,
  request: ChangeRequest,
): Promise<ChangeOutcome> {
  const plan: OperationPlan = {
    version: 1,
    kind: change.kind,
    nodes: [...plannedNodes(view), ...(change.newcomers ?? [])],
    steps: change.steps,
    ...(change.kind === 'import' && request.sourceWay !== undefined && { sourceWay: request.sourceWay }),
    ...(change.kind === 'fix' && { claims: claimsOf(change.steps, await freshViews(view)) }),
  }
  await preflightMembers(plan, view, request)
  request.savePlan?.(plan)
  if (plan.steps.length === 0) return 'nothing-to-do'
  if (request.isDryRun === true) {
    announceDryRun(plan, request.onEvent, change.dryRunWords)
    return 'planned'
  }
  if (change.question !== undefined && request.confirm !== undefined && !(await request.confirm(change.question)))
    throw new TribRefusal('DECLINED', ['*** Aborting...'])
  if (change.question !== undefined) await recheckAfterQuestion(plan, request)
  await runOperation(await withElectableIds(plan, view.loaded, request), request)
  return 'done'
}

/** A node can fail, or restart with other settings, while the user reads the plan. The warnings have been shown. */
async function recheckAfterQuestion(plan: OperationPlan, request: ChangeRequest): Promise<void> {
  if ((plan.kind !== 'spread' && plan.kind !== 'replicate') || request.confirm === undefined) return
  const view = await loadCluster(request.seed, request)
  try {
    refuseOtherRoles(plan, view)
    await preflightMembers(plan, view, { ...request, onEvent: () => undefined })
  } finally {
    view.close()
  }
}

/** Earlier repairs of the same run may have changed the slots since the view was loaded. */
async function freshViews({ loaded }: ClusterView): Promise<LoadedNode[]> {
  return Promise.all(loaded.map(async (member) => ({ ...member, ...(await unlessGone(() => member.node.view())) })))
}

async function preflightMembers(plan: OperationPlan, view: ClusterView, request: ChangeRequest): Promise<void> {
  await refuseEndangeredCopies(plan, view.loaded, true)
  await refuseUnsafeReplicaMoves(plan.steps, view.loaded)
  const { onEvent, signal, settings } = request
  await refuseUnfitSuccessors(plan, view.loaded, { onEvent, signal, allowsEviction: settings?.allowsEviction === true })
  await refuseMovingOntoCopies(plan, view, request)
  await preflightNewPrimaries(plan, view, request)
  const warnings = [
    ...(await preflightNewReplicas(plan, view, request)),
    ...(await preflightUsers(plan, view, request)),
  ]
  await refuseUnwritableNodesFiles(plan, view.loaded, request.isDryRun)
  for (const ask of [tooFewReplicasWarnings, leavingPersistenceWarnings, restartWarnings, newOwnerWarnings])
    warnings.push(...(await ask(plan, view.loaded)))
  for (const path of plan.steps.length === 0 ? [] : new Set([request.path, request.sourceAccess?.path])) {
    const managed = await path?.pods?.operatorWarning()
    if (managed !== undefined) warnings.push(managed)
  }
  for (const text of warnings) request.onEvent({ kind: 'warning', text })
}

async function preflightNewPrimaries(
  { nodes, steps }: OperationPlan,
  view: ClusterView,
  access: NodeAccess,
): Promise<void> {
  const joiningIds = steps.flatMap((step) => (step.do === 'meet' ? (step.newcomerIds ?? []) : []))
  const joining = nodes.filter(
    ({ nodeId, role }) =>
      role === 'primary' && joiningIds.includes(nodeId) && !view.loaded.some(({ myself }) => myself.nodeId === nodeId),
  )
  const newcomers = await connectAll(
    joining.map(({ host, port }) => ({ host, port })),
    access,
  )
  try {
    await refuseSharedShardIds(
      newcomers,
      view.loaded.map(({ node }) => node),
    )
  } finally {
    for (const node of newcomers) node.close()
  }
}

function announceDryRun(
  plan: OperationPlan,
  onEvent: TribListener,
  words = `${plan.steps.length} step(s) would be done: ${stepWords(plan.steps)}`,
): void {
  onEvent({ kind: 'note', text: `Dry run: nothing was changed. ${words}` })
}

function stepWords(steps: readonly Step[]): string {
  const counts = new Map<string, number>()
  for (const step of steps) counts.set(step.do, (counts.get(step.do) ?? 0) + 1)
  return [...counts].map(([word, count]) => (count === 1 ? word : `${word} x${count}`)).join(', ')
}

/**
 * Carries out a saved plan, if the cluster hasn't changed: each source must still serve the slots it is to give away, each target must
 * be a primary, and nodes that join must still be empty.
 * @throws TribRefusal BAD_PLAN, NOT_EMPTY
 */
export function carryOutSaved(plan: OperationPlan, request: ChangeRequest): Promise<ChangeOutcome> {
  return withLoadedCluster(
    request,
    async (view) => {
      refuseStale(plan, view)
      checkSourceWay(plan, request)
      if (plan.kind !== 'create') await preflightMembers(plan, view, request)
      await preflightIncoming(plan.steps, async () => new KeyOwners(view.loaded), request)
      const moves = plan.steps.flatMap((step) =>
        step.do === 'move-slots' && plan.kind !== 'fix' ? [{ ...step, slots: slotsOf(step.ranges) }] : [],
      )
      for (const text of (await preflightPlanned(view, moves, plan.nodes, request)).warnings)
        request.onEvent({ kind: 'warning', text })
      if (request.isDryRun === true) {
        announceDryRun(plan, request.onEvent)
        return 'planned'
      }
      if (
        request.confirm !== undefined &&
        !(await request.confirm(
          `Carry out this plan for ${plan.kind} with ${plan.steps.length} step(s)? (type 'yes' to accept): `,
        ))
      )
        throw new TribRefusal('DECLINED', ['*** Aborting...'])
      await refuseUsedNewcomers(plan, view, request)
      await recheckAfterQuestion(plan, request)
      await runOperation(await withElectableIds(plan, view.loaded, request), request)
      return 'done'
    },
    workOf(plan.kind),
  )
}

/** A node that was empty when the plan was made may belong to another cluster by now. Meeting it would merge the two. */
async function refuseUsedNewcomers(
  { steps, nodes }: OperationPlan,
  view: ClusterView,
  access: NodeAccess,
): Promise<void> {
  const members = new Set(view.loaded.map(({ myself }) => myself.nodeId))
  const joining = steps
    .flatMap((step) => (step.do === 'meet' ? (step.newcomerIds ?? []) : []))
    .filter((nodeId) => !members.has(nodeId))
  const ids = new Set([...joining, ...steps.flatMap((step) => (step.do === 'fresh-nodes' ? step.nodeIds : []))])
  const newcomers = await connectAll(
    nodes.filter(({ nodeId }) => ids.has(nodeId)).map(({ host, port }) => ({ host, port })),
    access,
  )
  try {
    await readNewcomers(newcomers)
  } finally {
    for (const node of newcomers) node.close()
  }
}

function refuseStale(plan: OperationPlan, view: ClusterView): void {
  if (
    plan.kind !== 'create' &&
    !plan.nodes.some(({ nodeId }) => view.loaded.some(({ myself }) => myself.nodeId === nodeId))
  )
    throw new TribRefusal('BAD_PLAN', [tribMessages.planForOtherCluster(view.loaded[0]!.node.name)])
  refuseOtherRoles(plan, view)
  // It would not be told to forget a node.
  const stranger = plan.steps.some((step) => step.do === 'forget')
    ? view.loaded.find(({ myself }) => !plan.nodes.some(({ nodeId }) => nodeId === myself.nodeId))
    : undefined
  if (stranger !== undefined) throw new TribRefusal('BAD_PLAN', [tribMessages.joinedSincePlan(stranger.node.name)])
  const joining = new Set(plan.steps.flatMap((step) => (step.do === 'meet' ? step.newcomerIds : [])))
  for (const step of plan.steps) {
    if (step.do === 'forget' && plan.kind === 'forget') refuseForgettingUsed(view, step.nodeId)
    if (step.do !== 'move-slots') continue
    const source = view.loaded.find(({ myself }) => myself.nodeId === step.sourceId)
    const owned = new Set(slotsOf(source?.myself.slotRanges ?? []))
    const missing = slotsOf(step.ranges).find((slot) => !owned.has(slot))
    if (missing !== undefined)
      throw new TribRefusal('BAD_PLAN', [tribMessages.slotMovedSincePlan(step.sourceId, missing)])
    const isPrimary = view.loaded.some(({ myself }) => myself.nodeId === step.targetId && myself.role !== 'replica')
    if (!isPrimary && !joining.has(step.targetId))
      throw new TribRefusal('BAD_PLAN', [tribMessages.demotedSincePlan(step.targetId)])
  }
}

/** A plan that begins with a `synced` step holds only for the roles named there. */
function refuseOtherRoles({ steps: [first] }: OperationPlan, { loaded }: ClusterView): void {
  const primaryIds = new Map(loaded.map(({ myself }) => [myself.nodeId, myself.primaryId ?? null]))
  if (first?.do === 'synced' && first.nodes.some(({ nodeId, primaryId }) => primaryIds.get(nodeId) !== primaryId))
    throw new TribRefusal('BAD_PLAN', [tribMessages.layoutChanged])
}
