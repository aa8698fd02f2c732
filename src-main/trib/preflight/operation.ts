import { replicasOf, type ClusterView } from '../cluster-view.ts'
import { refuseLastCopies } from '../last-copies.ts'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../mover/move-settings.ts'
import { whyAskedForKeys } from '../mover/move-way.ts'
import { waitForTrim, type Waiting } from '../node-keys.ts'
import type { JournalState } from '../operation/journal-record.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { hasJoinedOtherShard, presentPrimary, refuseForeignSuccessors } from '../operation/present-primary.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { OperationPlan, PlannedNode } from '../plan/operation-plan.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { MoveSlotsStep } from '../plan/step.ts'
import { connectAll, type TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { uniqueMessages, type Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { reachable } from '../verify/holders.ts'
import { slotsOfStep } from '../verify/scope.ts'
import type { Holder } from '../verify/snapshot.ts'
import { refuseWorseCopy } from './better-copies.ts'
import { refuseChangedSlots } from './changed-slots.ts'
import { refuseEarlyFieldExpiry } from './clocks.ts'
import type { ComingMove } from './coming-move.ts'
import { refuseUnfitSuccessors } from './future-successors.ts'
import { preflightMoves, type Preflight } from './moves.ts'
import { changesTopology, refuseUnwritableNodesFiles } from './nodes-file.ts'
import { refuseOpenSlots } from './open-slots.ts'
import { mayEndangerCopies, refuseEndangeredCopies } from './replica-copies.ts'
import { refuseUnsafeReplicaMoves } from './replica-moves.ts'
import { refuseServingPrimary } from './serving-primary.ts'

const TURN_MS = 600_000
const POLL_MS = 100

type Ends = Pick<ComingMove, 'source' | 'target' | 'slots'>
type RunAccess = NodeAccess &
  Pick<OperationContext, 'onEvent'> & {
    readonly signal?: AbortSignal | undefined
    readonly settings?: MoveSettings | undefined
  }

/**
 * The preflight of what is left to do of an operation, or to undo. It comes before the journal says that anything begins.
 * @throws TribRefusal, ConnectFailure
 */
export async function preflightOperation(
  plan: OperationPlan,
  direction: 'forward' | 'back',
  context: OperationContext,
  past?: JournalState,
): Promise<Preflight> {
  const left = { kind: plan.kind, steps: plan.steps.filter((_, index) => !isBehind(index, direction, past)) }
  const members =
    mayEndangerCopies(left) || left.steps.some((step) => slotsOfStep(step).length > 0)
      ? await reachable(
          context.nodes,
          context.nodes.members.map(({ nodeId }) => nodeId),
        )
      : []
  // The step checks this too, but its refusal leaves an unfinished operation.
  const [first] = plan.steps
  if (past === undefined && first?.do === 'failover' && first.onlyIfDown) {
    const node = await context.nodes.get(first.nodeId)
    await refuseServingPrimary(node, context.access)
    await refuseWorseCopy(node, context.access, first)
  }
  const due = direction === 'back' ? left.steps.filter((step) => past?.begun.has(plan.steps.indexOf(step))) : left.steps
  for (const step of due)
    if (step.do === 'move-slots') await refuseForeignSuccessors(step, leadersOf(step, members), context)
  await refuseEndangeredCopies(left, members, past === undefined)
  refuseChangedSlots(plan, due, direction, members)
  if (plan.kind === 'fix') return preflightRepair(plan.steps, direction, members)
  const joining = new Set(plan.steps.flatMap((step) => (step.do === 'copy-functions' ? [step.targetId] : [])))
  const moves: ComingMove[] = []
  const begun = new Set<TribNode>()
  for (const [index, step] of plan.steps.entries()) {
    if (step.do !== 'move-slots' || isBehind(index, direction, past)) continue
    const touched = slotsOf(past?.slots.get(index) ?? [])
    const move = direction === 'forward' ? await moveOn(step, context) : await moveBack(step, touched, context)
    if (move !== undefined && touched.length > 0) begun.add(move.target)
    if (move !== undefined && move.slots.length > 0)
      moves.push({
        ...move,
        targetReplicas: replicasOf(move.target, members),
        sourceReplicas: replicasOf(move.source, members),
        isNewcomer: joining.has(step.targetId),
      })
  }
  // An import of this operation's own may still be running. What its target hides was counted before it began.
  for (const target of new Set(moves.map((move) => move.target)))
    if (!begun.has(target)) await waitForImports(target, context)
  return afterTrim(moves, context.settings, context)
}

/**
 * Repeats the checks of the members for an interrupted operation, which may have been planned long ago.
 * @throws TribRefusal, ConnectFailure
 */
export async function recheckMembers(
  past: JournalState,
  direction: 'forward' | 'back',
  { nodes, settings, onEvent, signal, electableIds = [] }: OperationContext,
): Promise<void> {
  const steps = past.header.plan.steps.filter(
    (_, index) => !isBehind(index, direction, past) && (direction === 'forward' || past.begun.has(index)),
  )
  if (!changesTopology(steps) && electableIds.length === 0) return
  const members = await reachable(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  const left = { kind: past.header.plan.kind, steps }
  await refuseUnwritableNodesFiles(left, members)
  if (direction === 'back') return
  // A replica that has moved has its former shard's keys until it syncs.
  const keepers = members.filter(({ myself }) => myself.role === 'primary')
  for (const member of members)
    if (electableIds.includes(member.myself.nodeId) && !keepers.includes(member))
      await refuseLastCopies(member, { keepers })
  await refuseUnsafeReplicaMoves(steps, members)
  await refuseUnfitSuccessors(left, members, {
    onEvent,
    signal,
    allowsEviction: settings.allowsEviction === true,
  })
}

/** A repair moves slots that are half moved. It has to begin even if the target refuses their keys, in order to turn them round. */
async function preflightRepair(
  steps: OperationPlan['steps'],
  direction: 'forward' | 'back',
  members: readonly Holder[],
): Promise<Preflight> {
  const warnings: Message[] = []
  for (const step of steps) {
    if (step.do !== 'move-slots' && step.do !== 'gather-keys') continue
    const ids = direction === 'forward' ? [step.sourceId, step.targetId] : [step.targetId, step.sourceId]
    const [from, to] = ids.map((nodeId) => members.find(({ myself }) => myself.nodeId === nodeId)?.node)
    const warning = from && to && (await refuseEarlyFieldExpiry(from, to))
    if (warning !== undefined) warnings.push(warning)
  }
  const slots = steps.flatMap((step) => (step.do === 'move-slots' ? slotsOf(step.ranges) : []))
  return {
    keyByKey: new Map(slots.map((slot) => [slot, preflightMessages.repairsMoveKeys])),
    warnings: uniqueMessages(warnings),
  }
}

/** During an atomic import, DBSIZE leaves out the keys that a node hides. Our own import would have to wait for its turn anyway. */
async function waitForImports(target: TribNode, context: OperationContext): Promise<void> {
  if (whyAskedForKeys(context.settings) !== undefined) return
  const isBusy = async (): Promise<boolean> =>
    Number((await target.view()).info.get('cluster_slot_migration_active_tasks') ?? 0) > 0
  await waitFor(
    context,
    async () => ((await isBusy()) ? preflightMessages.otherMigration(target.name) : undefined),
    TURN_MS,
    POLL_MS,
  )
}

/** The nodes that need room in an operation, or in its rollback. */
export function receiversOf(
  steps: OperationPlan['steps'],
  nodes: readonly PlannedNode[],
  direction: 'forward' | 'back',
): string[] {
  const primaryIds = nodes.filter(({ role }) => role === 'primary').map(({ nodeId }) => nodeId)
  const receivers = steps.flatMap((step) => {
    // A rollback first moves half-moved slots on, and a source needs room for its replies if slots are copied.
    if (step.do === 'move-slots' || step.do === 'gather-keys') return [step.sourceId, step.targetId]
    return direction === 'forward' && ['import-keys', 'import-live', 'import-cluster', 'restore-keys'].includes(step.do)
      ? primaryIds
      : []
  })
  // Their replicas get the keys in their place after a failover.
  return nodes.filter(({ nodeId, primaryId = nodeId }) => receivers.includes(primaryId)).map(({ nodeId }) => nodeId)
}

/** The ends of a move, or the primaries that they follow by now. */
function leadersOf(
  { sourceId, targetId }: MoveSlotsStep,
  members: readonly Holder[],
): Pick<MoveSlotsStep, 'sourceId' | 'targetId'> {
  const leaderOf = (nodeId: string): string =>
    members.find(({ myself }) => myself.nodeId === nodeId)?.myself.primaryId ?? nodeId
  return { sourceId: leaderOf(sourceId), targetId: leaderOf(targetId) }
}

function isBehind(index: number, direction: 'forward' | 'back', past: JournalState | undefined): boolean {
  if (past === undefined) return false
  return direction === 'back' ? past.undone.has(index) : past.done.has(index) && !past.isRollingBack
}

async function moveOn(
  { sourceId, targetId, ranges }: MoveSlotsStep,
  context: OperationContext,
): Promise<Ends | undefined> {
  const [source, target] = await context.nodes.all([
    await presentPrimary(sourceId, context),
    await presentPrimary(targetId, context),
  ])
  return source === target ? undefined : { source: source!, target: target!, slots: slotsOf(ranges) }
}

async function moveBack(
  { sourceId, targetId }: MoveSlotsStep,
  touched: readonly number[],
  context: OperationContext,
): Promise<Ends | undefined> {
  if (touched.length === 0 || (await hasJoinedOtherShard(targetId, context))) return undefined
  const [presentSource, presentTarget] = [
    await presentPrimary(sourceId, context),
    await presentPrimary(targetId, context),
  ]
  // A source that gave away its last slot is a replica of the target, and has all its keys already. It gives them up first.
  const [source, target] = await context.nodes.all([
    presentTarget,
    presentSource === presentTarget ? sourceId : presentSource,
  ])
  const [{ myself: holder }, { myself: former }] = await Promise.all([source!.view(), target!.view()])
  // Of slots that only the holder has opened it has copies, which are deleted and not moved.
  const migrating = new Set(former.migrating.map(({ slot }) => slot))
  const copied = new Set(holder.importing.map(({ slot }) => slot).filter((slot) => !migrating.has(slot)))
  return { source: source!, target: target!, slots: [...new Set(touched)].filter((slot) => !copied.has(slot)) }
}

/**
 * The same for moves that are being planned, so that the plan shows what was found.
 * @param planned where the targets are that are no members yet
 * @throws TribRefusal, ConnectFailure
 */
export async function preflightPlanned(
  view: ClusterView,
  moves: readonly SlotMove[],
  planned: readonly PlannedNode[],
  request: RunAccess,
): Promise<Preflight> {
  await refuseOpenSlots(view, moves)
  const members = new Map(view.loaded.map(({ myself, node }) => [myself.nodeId, node]))
  const joining = planned.filter(
    ({ nodeId }) => !members.has(nodeId) && moves.some(({ targetId }) => targetId === nodeId),
  )
  const newcomers = await connectAll(
    joining.map(({ host, port }) => ({ host, port })),
    request,
  )
  try {
    const nodes = new Map([...members, ...joining.map(({ nodeId }, i) => [nodeId, newcomers[i]!] as const)])
    const coming = moves.map(({ sourceId, targetId, slots }) => ({
      source: nodes.get(sourceId)!,
      target: nodes.get(targetId)!,
      targetReplicas: replicasOf(nodes.get(targetId)!, view.loaded),
      sourceReplicas: replicasOf(nodes.get(sourceId)!, view.loaded),
      slots,
      isNewcomer: !members.has(targetId),
    }))
    return await afterTrim(coming, request.settings ?? DEFAULT_MOVE_SETTINGS, {
      onEvent: request.onEvent,
      signal: request.signal,
    })
  } finally {
    for (const node of newcomers) node.close()
  }
}

async function afterTrim(moves: readonly ComingMove[], settings: MoveSettings, waiting: Waiting): Promise<Preflight> {
  for (const target of new Set(moves.map((move) => move.target))) await waitForTrim(target, waiting)
  return preflightMoves(moves, settings, waiting.signal)
}
