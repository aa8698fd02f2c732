import { slotsOf } from '../../shared/slots.ts'
import { withTimeout } from '../../shared/timeout.ts'
import { tribMessages } from '../messages/trib.ts'
import type { MoveSlotsStep } from '../plan/step.ts'
import { TribRefusal } from '../refusal.ts'
import { unlessGone } from '../verify/holders.ts'
import { observeLateReplicas } from './late-replicas.ts'
import type { OperationContext } from './operation-context.ts'
import { waitFor } from './wait-joined.ts'

/** An election takes a few node timeouts. */
const TAKEOVER_MS = 60_000
const GOSSIP_MS = 1000

type Nodes = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

/**
 * Who now has the slots and keys of a node that was a primary when the operation was planned: the node itself or, after a failover, the
 * replica that took its place.
 * @throws TribRefusal if it can't be reached and no replica has taken its place
 */
export async function presentPrimary(nodeId: string, context: Nodes, takeoverMs = TAKEOVER_MS): Promise<string> {
  try {
    return await primaryOf(nodeId, context)
  } catch (error) {
    await withTimeout(observeLateReplicas(context.nodes), GOSSIP_MS)
    return successor(nodeId, context.nodes.replicaIdsOf(nodeId), { ...context, takeoverMs }, error)
  }
}

/**
 * Whether a primary of the plan has become a replica of another one, as it does when it gives away its last slot. That is no failover.
 * @throws as `presentPrimary` does
 */
export async function hasJoinedOtherShard(nodeId: string, context: Nodes): Promise<boolean> {
  const presentId = await presentPrimary(nodeId, context)
  return presentId !== nodeId && context.nodes.primaryIds.includes(presentId)
}

/** The nodes that have the two roles of a move by now, which may have changed in a failover. */
export interface Ends {
  readonly sourceId: string
  readonly targetId: string
}

/** @throws as `presentPrimary` does */
export async function presentEnds(step: MoveSlotsStep, context: Nodes): Promise<Ends> {
  const [sourceId, targetId] = await Promise.all([
    presentPrimary(step.sourceId, context),
    presentPrimary(step.targetId, context),
  ])
  return {
    sourceId: (sourceId === targetId && (await successorOfSource(step, targetId, context))) || sourceId,
    targetId,
  }
}

/**
 * The verification and the watch for eviction know the shards as they were planned. They would not see a successor that has joined since.
 * @throws TribRefusal
 */
export async function refuseForeignSuccessors(planned: Ends, present: Ends, context: Nodes): Promise<void> {
  for (const end of ['targetId', 'sourceId'] as const)
    if (!(await isKnownSuccessor(planned[end], present[end], context)))
      throw new TribRefusal('MOVE_FAILED', [
        tribMessages.foreignSuccessor(context.nodes.nameOf(planned[end]), context.nodes.nameOf(present[end])),
      ])
}

async function isKnownSuccessor(nodeId: string, presentId: string, context: Nodes): Promise<boolean> {
  const planned = context.nodes.members.find((member) => member.nodeId === presentId)
  if (planned === undefined) return presentId === nodeId
  const { primaryId = nodeId } = planned
  if (primaryId === nodeId) return true
  // A primary that has given away its last slot may follow the successor of another.
  return ((await unlessGone(() => primaryOf(primaryId, context))) ?? presentId) === presentId
}

/** A source that returns after a failover may follow the target, as on Valkey, although its replica still has slots to give. */
async function successorOfSource(
  { sourceId, ranges }: MoveSlotsStep,
  targetId: string,
  { nodes }: Nodes,
): Promise<string | undefined> {
  const wanted = new Set(slotsOf(ranges))
  const replicaIds = nodes.replicaIdsOf(sourceId)
  const { lines } = await (await nodes.get(targetId)).view()
  return lines.find(
    ({ nodeId, slotRanges }) =>
      nodeId !== targetId && replicaIds.includes(nodeId) && slotsOf(slotRanges).some((slot) => wanted.has(slot)),
  )?.nodeId
}

async function primaryOf(nodeId: string, { nodes }: Nodes): Promise<string> {
  const { myself } = await (await nodes.get(nodeId)).view()
  return (myself.role === 'replica' ? myself.primaryId : undefined) ?? nodeId
}

/** Waits until a replica has taken the node's place. The node itself is asked again, too, because only the connection may have been lost. */
async function successor(
  nodeId: string,
  replicaIds: readonly string[],
  context: Nodes & { readonly takeoverMs: number },
  failure: unknown,
): Promise<string> {
  let found: string | undefined
  await waitFor(
    context,
    async () => {
      found = await primaryOf(nodeId, context).catch(() => undefined)
      if (found !== undefined) return undefined
      const views = await Promise.allSettled(
        replicaIds.map(async (replicaId) => (await context.nodes.get(replicaId)).view()),
      )
      const answered = views.flatMap((view) => (view.status === 'fulfilled' ? [view.value.myself] : []))
      if (answered.length === 0) throw failure
      found = answered.find(({ role }) => role === 'primary')?.nodeId
      return found === undefined ? tribMessages.noSuccessorYet(context.nodes.nameOf(nodeId)) : undefined
    },
    context.takeoverMs,
  )
  return found!
}
