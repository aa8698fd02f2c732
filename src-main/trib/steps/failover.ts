import { asciiUpper } from '../../shared/ascii.ts'
import { loadPrimaryOf } from '../cluster-view.ts'
import type { StepContext, StepSpec } from '../operation/operation-context.ts'
import { viewsOf } from '../operation/settle.ts'
import { waitFor } from '../operation/wait-joined.ts'
import type { FailoverStep } from '../plan/step.ts'
import { refuseWorseCopy } from '../preflight/better-copies.ts'
import { refuseUnfitReplica } from '../preflight/replica-sync.ts'
import { lateFieldsWarning } from '../preflight/replication-faults.ts'
import { refuseServingPrimary } from '../preflight/serving-primary.ts'
import { TribRefusal } from '../refusal.ts'
import { replicaHolding } from '../replica-link.ts'
import { refuseLosingRivals, refuseLosingStrays } from '../safe-deletion.ts'
import type { NodeView, TribNode } from '../trib-node.ts'
import type { Message } from '../../shared/message.ts'
import { stepMessages } from '../messages/step.ts'
import { shardMembers } from '../verify/holders.ts'
import { waitOutOldVotes } from './old-votes.ts'

const FAILOVER_TIMEOUT_MS = 30_000
/** A replica gives a manual failover up after 5 s, and tells only its log. */
const AGAIN_MS = 6000
/** A replica calls its primary down while it reopens their bus link, as it may after a CLUSTER MEET. */
const RECONNECT_MS = 2000

type Mode = FailoverStep['mode']
type Manner = Pick<FailoverStep, 'mode' | 'onlyIfDown' | 'ratedRunIds'>

/** Sends CLUSTER FAILOVER to a replica, and waits until it is a primary whose epoch wins its slots. */
export const failover: StepSpec<FailoverStep> = {
  async perform(step, context) {
    await refuseOtherShard(step, context)
    await promote(step.nodeId, step, context)
  },
  undo: ({ primaryId }, context) => promote(primaryId, { mode: 'plain' }, context),
}

/** The replica may have got another primary since the plan was made. One of its former siblings is fine: that was a failover. */
async function refuseOtherShard({ nodeId, primaryId }: FailoverStep, { nodes }: StepContext): Promise<void> {
  const presentId = (await (await nodes.get(nodeId)).view()).myself.primaryId
  if (
    presentId === undefined ||
    presentId === primaryId ||
    shardMembers(nodes, [primaryId, nodeId]).includes(presentId)
  )
    return
  throw new TribRefusal('BAD_PLAN', [
    stepMessages.primaryChangedSincePlan(nodes.nameOf(nodeId), nodes.nameOf(presentId)),
  ])
}

async function promote(nodeId: string, manner: Manner, context: StepContext): Promise<void> {
  const node = await context.nodes.get(nodeId)
  if (!(await isPrimary(node))) await begin(node, manner, context)
  let askedAt = performance.now()
  await waitFor(
    context,
    async () => {
      const { myself } = await node.view()
      if (myself.role === 'primary') return lackOfEpoch(node, myself, context)
      if (performance.now() - askedAt > AGAIN_MS) {
        await askToTakeOver(node, manner, context)
        askedAt = performance.now()
      }
      return stepMessages.notPrimaryYet(node.name)
    },
    FAILOVER_TIMEOUT_MS,
  )
}

async function begin(node: TribNode, manner: Manner, context: StepContext): Promise<void> {
  const { mode } = manner
  if (mode === 'plain') await waitOutOldVotes(node, context)
  if (mode !== 'takeover') await waitFor(context, () => lackOfRecognition(node, mode, context), FAILOVER_TIMEOUT_MS)
  await askToTakeOver(node, manner, context)
  if (mode !== 'plain') context.verification?.doubt(stepMessages.didNotWait(node.name))
}

/** A replica that has counted old votes, or has taken over without knowing the last epoch, is a primary only until the others correct it. */
async function lackOfEpoch(
  node: TribNode,
  myself: NodeView['myself'],
  { nodes, verification }: StepContext,
): Promise<Message | undefined> {
  const slot = myself.slotRanges[0]?.[0]
  if (slot === undefined) return undefined
  const others = nodes.members.map(({ nodeId }) => nodeId).filter((nodeId) => nodeId !== myself.nodeId)
  const rival = (await viewsOf(nodes, others))
    .flatMap(({ lines }) => lines)
    .find(
      ({ nodeId, role, configEpoch, slotRanges }) =>
        // A replica's line shows its primary's epoch.
        role === 'primary' &&
        nodeId !== myself.nodeId &&
        BigInt(configEpoch) >= BigInt(myself.configEpoch) &&
        slotRanges.some(([first, last]) => first <= slot && slot <= last),
    )
  if (rival === undefined) return undefined
  verification?.doubtForGood(stepMessages.epochNotRaised(node.name))
  return stepMessages.stillHasSlots(nodes.nameOf(rival.nodeId), node.name)
}

async function askToTakeOver(node: TribNode, manner: Manner, context: StepContext): Promise<void> {
  const { mode, onlyIfDown } = manner
  const { primaryId } = (await node.view()).myself
  if (primaryId === undefined) return
  const [primary] = await Promise.allSettled([context.nodes.get(primaryId)])
  await refuseUnfitSuccessor(node, primary.status === 'fulfilled' ? primary.value : undefined, mode, context)
  if (mode === 'plain' && primary.status === 'fulfilled' && (await lateFieldsWarning(primary.value)) !== undefined)
    context.verification?.doubtForGood(stepMessages.mayLackFields(node.name))
  // Keys of foreign slots can only be moved to their owners while the primary answers, so the other modes don't check.
  if (mode === 'plain') await refuseLosingStrays(node)
  await refuseLosingRivals(node, await context.nodes.othersThan(node))
  if (onlyIfDown && mode !== 'plain') {
    await refuseWorseCopy(node, context.access, manner)
    await refuseServingPrimary(node, context.access)
  }
  await sendFailover(node, mode, context)
}

async function sendFailover(node: TribNode, mode: Mode, context: StepContext): Promise<void> {
  const retriesUntilMs = performance.now() + RECONNECT_MS
  await waitFor(context, async () => {
    try {
      await node.run(['CLUSTER', 'FAILOVER', ...(mode === 'plain' ? [] : [asciiUpper(mode)])])
      return undefined
    } catch (error) {
      if (!(error instanceof TribRefusal)) throw error
      // It may have won an election meanwhile.
      if (await isPrimary(node)) return undefined
      if (!error.message.includes('is down or failed') || performance.now() > retriesUntilMs) throw error
      return stepMessages.notPrimaryYet(node.name)
    }
  })
}

/**
 * Checks a replica against its primary. One that the others hold for failed is left out of views and plans, but may still answer and have
 * its keys. It may as well hang, so it is asked only where the answer matters.
 * @param primary undefined if there is no connection to it
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseUnfitSuccessor(
  replica: TribNode,
  primary: TribNode | undefined,
  mode: Mode,
  {
    access,
    onEvent,
    signal,
    settings,
  }: Pick<StepContext, 'access' | 'onEvent' | 'signal'> & Partial<Pick<StepContext, 'settings'>>,
): Promise<void> {
  const isNeeded = primary === undefined && (await replicaHolding(replica)) !== 'keys'
  const asked = isNeeded ? await loadPrimaryOf(replica, access) : undefined
  const doubted = asked && 'node' in asked ? asked.node : undefined
  try {
    await refuseUnfitReplica(replica, primary ?? doubted, {
      onEvent,
      signal,
      mode,
      allowsEviction: settings?.allowsEviction === true,
    })
  } finally {
    doubted?.close()
  }
}

/**
 * A primary ignores the request of a node that it doesn't know as its replica, and the others refuse it their votes. News of a new replica
 * takes up to half a node timeout, and after a lost election the next one has to wait for four.
 */
async function lackOfRecognition(replica: TribNode, mode: Mode, { nodes }: StepContext): Promise<Message | undefined> {
  const { nodeId, primaryId } = (await replica.view()).myself
  if (primaryId === undefined) return undefined
  const asked = await Promise.allSettled((await nodes.othersThan(replica)).map((other) => other.view()))
  const views = asked.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : []))
  const unaware = views.filter(
    ({ lines }) => !lines.some((line) => line.nodeId === nodeId && line.primaryId === primaryId),
  )
  const voters = views.filter(({ myself }) => myself.slotRanges.length > 0)
  const unawareVoters = voters.filter((view) => unaware.includes(view))
  const lacksVotes = unawareVoters.length * 2 >= voters.length
  const first =
    unaware.find(({ myself }) => mode === 'plain' && myself.nodeId === primaryId) ??
    (lacksVotes ? unawareVoters[0] : undefined)
  return first === undefined ? undefined : stepMessages.replicaUnknown(nodes.nameOf(first.myself.nodeId), replica.name)
}

async function isPrimary(node: TribNode): Promise<boolean> {
  return (await node.view()).myself.role === 'primary'
}
