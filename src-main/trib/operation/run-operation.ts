import { join } from 'node:path'
import { KeyOwners } from '../backup/key-owners.ts'
import type { TribEvent, TribListener } from '../event.ts'
import { refuseReturnedPrimaries } from '../lost-primaries.ts'
import { MoveMeter, type Throttle } from '../mover/move-meter.ts'
import { stepWords } from '../plan/step-words.ts'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../mover/move-settings.ts'
import type { SplitKeys } from '../mover/split-keys.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { canBeUndoneLater } from '../plan/stays-after-rollback.ts'
import { preflightIncoming } from '../preflight/incoming-steps.ts'
import { laterImportsOf, stoppedImportsOf } from '../preflight/later-imports.ts'
import { preflightOperation, receiversOf, recheckMembers } from '../preflight/operation.ts'
import { RoomWatch } from '../preflight/room-watch.ts'
import { refuseRemovingUsedNodes } from '../preflight/used-since.ts'
import { TribRefusal } from '../refusal.ts'
import { allowIfSynced } from '../steps/moved-replicas.ts'
import { renewIds, renewIdsOfNewcomers } from '../steps/reset.ts'
import { linesOf } from '../transcript/lines.ts'
import { asRefusal } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { errorText } from '../../shared/error.ts'
import { english } from '../../shared/message.ts'
import { tribMessages } from '../messages/trib.ts'
import { reachable } from '../verify/holders.ts'
import { lossInMovedSlots } from '../verify/moved-earlier.ts'
import { keepDoubt, verifying } from '../verify/verification.ts'
import { ArrivingKeys } from './arriving-keys.ts'
import { markConnections } from './connection-marks.ts'
import { Executor } from './executor.ts'
import type { JournalPlace } from './data-folder.ts'
import { findJournal, folderOfJournal, Journal, listAllJournals, newOperationId, failedRecord } from './journal.ts'
import type { JournalState } from './journal-record.ts'
import { addLateReplicas } from './late-replicas.ts'
import { NodePool } from './node-pool.ts'
import { checkSourceWay } from '../import/source-way.ts'
import { lockNodes } from './node-locks.ts'
import { OperationLog } from './operation-log.ts'
import type { OperationContext, RestartNode } from './operation-context.ts'
import { hasJoinedOtherShard } from './present-primary.ts'
import { closeAtReplicas, settle, settleEpochs } from './settle.ts'

/** What every operation needs to run. */
export interface RunRequest extends NodeAccess, JournalPlace {
  readonly onEvent: TribListener
  /** Aborting it stops the operation at the next safe point. */
  readonly signal?: AbortSignal | undefined
  readonly settings?: MoveSettings | undefined
  /** For resume and rollback: these replace the journal's, and its other settings stay. */
  readonly changedSettings?: Partial<MoveSettings> | undefined
  /** Replaces the one in the settings, and can be changed meanwhile. */
  readonly throttle?: Readonly<Throttle> | undefined
  readonly sourceAccess?: NodeAccess | undefined
  readonly sourceWay?: OperationPlan['sourceWay']
  readonly restartNode?: RestartNode | undefined
  /** The command line that does the same, without secrets. The journal keeps it for people. */
  readonly command?: string | undefined
  /** Who starts it. The journal keeps that for people, too. */
  readonly startedBy?: string | undefined
  readonly sentinelAccess?: NodeAccess | undefined
  /** True is yes, false is another answer, and undefined means that nobody will answer. */
  readonly askSwitchOver?: (() => Promise<boolean | undefined>) | undefined
  /** Go on without the keys that the verification found missing, or with an import's source that has other keys by now. */
  readonly acceptsMissingKeys?: boolean | undefined
  /** For a repair: more follow, and the caller verifies them as a whole. */
  readonly isOneOfSeries?: boolean | undefined
}

/**
 * Carries out a plan from its first step.
 * @throws TribRefusal whose last lines say how to go on
 */
export async function runOperation(plan: OperationPlan, request: RunRequest): Promise<void> {
  const settings = request.settings ?? DEFAULT_MOVE_SETTINGS
  const operationId = newOperationId(plan.kind)
  await withCluster(plan, operationId, settings, request, async (context) => {
    if (plan.kind === 'fix') await refuseReturnedPrimaries(context)
    const stoppedImportIds = stoppedImportsOf(plan, () => listAllJournals(request))
    // Its warnings were shown with the plan.
    const { keyByKey } = await preflightOperation(plan, 'forward', context)
    await watchRoom(plan, 'forward', context)
    await verifying(
      {
        plan,
        operationId,
        folder: request.journalFolder,
        acceptsMissingKeys: false,
        isOneOfSeries: request.isOneOfSeries,
      },
      'done',
      { ...context, keyByKey, stoppedImportIds },
      async (checked) => {
        const journal = Journal.create(request.journalFolder, operationId, plan, settings, request)
        request.onEvent({ kind: 'journal', operationId, path: journal.path })
        await closing(journal, context, () => new Executor(plan.steps, journal, checked).run())
      },
    )
    await renewIds(plan, context)
  })
}

/**
 * Carries out a plan without a journal. This is for temporary clusters that nobody will repair.
 * @throws TribRefusal
 */
export async function runUnjournalled(
  plan: OperationPlan,
  request: Omit<RunRequest, keyof JournalPlace>,
): Promise<void> {
  const { onEvent, signal, credentials, tls, path } = request
  const nodes = new NodePool(plan.nodes, request)
  try {
    const settings = request.settings ?? DEFAULT_MOVE_SETTINGS
    await new Executor(
      plan.steps,
      { append: () => undefined },
      { nodes, access: { credentials, tls, path }, settings, meter: new MoveMeter(onEvent), onEvent, signal },
    ).run()
  } catch (error) {
    throw asRefusal(error)
  } finally {
    nodes.close()
  }
}

/**
 * Continues an operation that was interrupted.
 * @throws TribRefusal
 */
export async function resumeOperation(operationId: string, request: RunRequest): Promise<void> {
  const folder = folderOfJournal(request, operationId)
  const { header } = resumable(operationId, folder)
  await withCluster(
    header.plan,
    operationId,
    { ...(request.settings ?? header.settings), ...request.changedSettings },
    request,
    async (context) => {
      const past = resumable(operationId, folder)
      const laterImports = laterImportsOf(past, () => listAllJournals(request), request.journalFolder)
      if (past.isRollingBack) await refuseHalfUndone(past, context)
      const found = await noting(folder, operationId, () => preflightResume(past, context))
      await watchRoom(header.plan, 'forward', context)
      await verifying(
        {
          plan: header.plan,
          operationId,
          folder,
          acceptsMissingKeys: request.acceptsMissingKeys === true,
          isOneOfSeries: request.isOneOfSeries,
        },
        'done',
        { ...context, ...found, laterImports },
        async (checked) => {
          const moveRefusal =
            (await noting(folder, operationId, () => lossInMovedSlots(past, checked))) ?? checked.moveRefusal
          const { journal } = Journal.reopen(folder, operationId)
          journal.append({ record: 'resumed', pid: process.pid, at: new Date().toISOString() })
          await closing(journal, context, () =>
            new Executor(
              header.plan.steps,
              journal,
              { ...checked, moveRefusal },
              findJournal(folder, operationId),
            ).run(),
          )
        },
      )
      await renewIds(header.plan, context)
    },
  )
}

/**
 * Undoes what an interrupted operation did, or a switch-over that is done.
 * @throws TribRefusal
 */
export async function rollBackOperation(operationId: string, request: RunRequest): Promise<void> {
  const folder = folderOfJournal(request, operationId)
  const { header } = reversible(operationId, folder)
  await withCluster(
    header.plan,
    operationId,
    { ...(request.settings ?? header.settings), ...request.changedSettings },
    request,
    async (context) => {
      const past = reversible(operationId, folder)
      const laterImports = laterImportsOf(past, () => listAllJournals(request), request.journalFolder)
      await refuseRemovingUsedNodes(past, context)
      await noting(folder, operationId, () => recheckMembers(past, 'back', context))
      const { keyByKey } = await noting(folder, operationId, () =>
        preflightOperation(header.plan, 'back', context, past),
      )
      await watchRoom(header.plan, 'back', context)
      // Missing keys are no reason to stay: a rollback may be the first step to bring them back.
      await verifying(
        { plan: header.plan, operationId, folder, acceptsMissingKeys: true },
        'rolled-back',
        { ...context, keyByKey, laterImports },
        async (checked) => {
          const { journal, state } = Journal.reopen(folder, operationId)
          journal.append({ record: 'rolling-back', pid: process.pid, at: new Date().toISOString() })
          await closing(
            journal,
            context,
            () => new Executor(header.plan.steps, journal, checked, state).rollBack(),
            isOfMoves(header.plan),
          )
        },
      )
      await renewIdsOfNewcomers(header.plan, context)
    },
  )
}

/**
 * Deletes the copies that these steps of an interrupted operation have left, and does nothing else of it.
 * @returns the keys that turned out to be no copies
 * @throws TribRefusal
 */
export async function dropCopiesOf(
  operationId: string,
  steps: readonly number[],
  request: RunRequest,
): Promise<SplitKeys[]> {
  let splits: SplitKeys[] = []
  const folder = folderOfJournal(request, operationId)
  const { header } = unfinished(operationId, folder)
  await withCluster(header.plan, operationId, header.settings, request, async (context) => {
    const { journal, state } = Journal.reopen(folder, operationId)
    const onEvent: TribListener = (event) => {
      if (event.kind === 'warning') keepDoubt({ folder, operationId }, event.text)
      context.onEvent(event)
    }
    await closing(journal, context, async () => {
      splits = await new Executor(header.plan.steps, journal, { ...context, onEvent }, state).dropCopies(steps)
    })
  })
  return splits
}

/** The pool has the replicas that have joined since the plan was made, too. */
async function watchRoom(
  { steps }: OperationPlan,
  direction: 'forward' | 'back',
  context: OperationContext,
): Promise<void> {
  context.meter.memoryGuard = await RoomWatch.over(receiversOf(steps, context.nodes.members, direction), context)
}

/** A refusal of moves stops the next of them and not the resume, which first has to bring the keys of half-moved slots within the clients' reach. */
async function preflightResume(
  past: JournalState,
  context: OperationContext,
): Promise<Pick<OperationContext, 'keyByKey' | 'moveRefusal'>> {
  if (past.header.plan.kind === 'fix') await refuseReturnedPrimaries(context)
  await recheckMembers(past, 'forward', context)
  await preflightIncoming(
    past.header.plan.steps.filter((_, index) => !past.done.has(index)),
    () => KeyOwners.of(context),
    context,
  )
  try {
    const { keyByKey, warnings } = await preflightOperation(past.header.plan, 'forward', context, past)
    for (const text of warnings) context.onEvent({ kind: 'warning', text })
    return { keyByKey }
  } catch (error) {
    if (error instanceof TribRefusal && error.code === 'TARGET_REFUSES') return { moveRefusal: error }
    throw error
  }
}

/** For what comes before an operation goes on. The journal keeps only the reason of a refusal, so both directions stay open. */
async function noting<T>(folder: string, operationId: string, check: () => Promise<T>): Promise<T> {
  try {
    return await check()
  } catch (error) {
    const refusal = asRefusal(error)
    const { journal, state } = Journal.reopen(folder, operationId)
    journal.append(failedRecord(0, refusal))
    journal.close()
    throw withAdvice(refusal, journal, !state.isRollingBack || isOfMoves(state.header.plan))
  }
}

/** A rollback that has failed can be given up, if it has undone nothing but moves, has left no slot open, and all targets are still primaries. */
async function refuseHalfUndone(
  { header: { plan, operationId }, undone }: JournalState,
  context: OperationContext,
): Promise<void> {
  const { nodes } = context
  const views = await reachable(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  const isOpen = views.some(({ myself }) => myself.migrating.length + myself.importing.length > 0)
  if (isOpen || [...undone].some((index) => plan.steps[index]!.do !== 'move-slots')) throw beingRolledBack(operationId)
  for (const step of plan.steps)
    if (step.do === 'move-slots' && (await hasJoinedOtherShard(step.targetId, context)))
      throw beingRolledBack(operationId)
}

/** Only such an operation can go forward again after its rollback has failed. */
function isOfMoves({ steps }: OperationPlan): boolean {
  return steps.some((step) => step.do === 'move-slots' || step.do === 'import-keys')
}

function beingRolledBack(operationId: string): TribRefusal {
  return new TribRefusal('BAD_PLAN', [tribMessages.beingRolledBack(operationId)])
}

/** Checked again once the nodes are locked, because another process may have ended the operation meanwhile. */
function resumable(operationId: string, folder: string): JournalState {
  const state = unfinished(operationId, folder)
  if (state.isRollingBack && (state.failure === undefined || !isOfMoves(state.header.plan)))
    throw beingRolledBack(operationId)
  return state
}

function reversible(operationId: string, folder: string): JournalState {
  const state = findJournal(folder, operationId)
  return state.outcome === 'done' && canBeUndoneLater(state.header.plan) ? state : unfinished(operationId, folder)
}

function unfinished(operationId: string, folder: string): JournalState {
  const state = findJournal(folder, operationId)
  const { outcome } = state
  if (outcome !== undefined)
    throw new TribRefusal('NO_JOURNAL', [tribMessages.alreadyEnded(operationId, outcome === 'done')])
  return state
}

async function closing(
  journal: Journal,
  { nodes }: OperationContext,
  act: () => Promise<void>,
  canResume = true,
): Promise<void> {
  try {
    nodes.tellLateReplicas((node) => journal.append({ record: 'replica', node }))
    await act()
  } catch (error) {
    throw withAdvice(error, journal, canResume)
  } finally {
    nodes.tellLateReplicas()
    journal.close()
  }
}

async function withCluster(
  plan: OperationPlan,
  operationId: string,
  settings: MoveSettings,
  request: RunRequest,
  act: (context: OperationContext) => Promise<void>,
): Promise<void> {
  checkSourceWay(plan, request)
  const { onEvent, signal, credentials, tls, path } = request
  const { sourceAccess, sentinelAccess, askSwitchOver, restartNode, acceptsMissingKeys } = request
  const log = new OperationLog(folderOfJournal(request, operationId), operationId, (text) =>
    onEvent({ kind: 'warning', text }),
  )
  const nodes = new NodePool(plan.nodes, request, (node, commands) => log.sent(node.name, commands))
  const meter = new MoveMeter(onEvent, request.throttle ?? { keysPerSecond: settings.keysPerSecond })
  const arriving = new ArrivingKeys(nodes, meter, onEvent)
  const nodeIds = plan.nodes.map(({ nodeId }) => nodeId)
  const unlock = lockNodes(request.journalFolder, nodeIds, operationId, request.formerJournalFolder)
  try {
    await markPrimaries(nodes, plan, operationId, onEvent)
    const hear = (event: TribEvent): void => {
      arriving.note(event)
      logEvent(log, event, nodes)
      onEvent(event)
    }
    const context = {
      nodes,
      access: { credentials, tls, path },
      sourceAccess,
      sentinelAccess,
      askSwitchOver,
      settings,
      meter,
      onEvent: hear,
      signal,
      operationId,
      restartNode,
      acceptsMissingKeys,
      electableIds: plan.electableIds,
      asideFolder: join(folderOfJournal(request, operationId), 'aside', operationId),
    }
    await addLateReplicas(plan.steps, nodes)
    // Nodes that have lost each other cannot agree on an epoch before they meet.
    if (plan.steps[0]?.do !== 'rejoin') await settleEpochs(context)
    await act(context).finally(() => allowIfSynced(context).then(() => settle(context)))
    await closeAtReplicas(context)
  } catch (error) {
    const refusal = asRefusal(error)
    log.note(english(errorText(refusal)))
    throw refusal
  } finally {
    arriving.stop()
    nodes.close()
    log.close()
    unlock()
  }
}

async function markPrimaries(
  nodes: NodePool,
  plan: OperationPlan,
  operationId: string,
  onEvent: TribListener,
): Promise<void> {
  const primaries = await Promise.allSettled(nodes.primaryIds.map((nodeId) => nodes.get(nodeId)))
  const unlocked = await markConnections(
    primaries.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])),
    operationId,
  )
  if (unlocked !== undefined && plan.steps.some((step) => step.do === 'move-slots'))
    onEvent({ kind: 'warning', text: unlocked })
  nodes.setMark(operationId)
}

function logEvent(log: OperationLog, event: TribEvent, nodes: NodePool): void {
  if (event.kind === 'step-begun')
    log.note(
      `Step ${event.index + 1} of ${event.stepCount}: ${english(stepWords(event.step, (nodeId) => nodes.nameOf(nodeId)))}`,
    )
  else if (event.kind === 'step-undone' || event.kind === 'warning' || event.kind === 'verified')
    for (const line of linesOf(event)) log.note(line)
}

/** Adds how to go on. The user must know, whatever stopped the operation. */
function withAdvice(error: unknown, { operationId }: Journal, canResume: boolean): unknown {
  const refusal = asRefusal(error)
  if (!(refusal instanceof TribRefusal)) return refusal
  return new TribRefusal(refusal.code, [...refusal.parts, tribMessages.howToGoOn(operationId, canResume)], operationId)
}
