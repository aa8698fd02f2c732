import type { OperationContext } from '../operation/operation-context.ts'
import type { OperationPlan } from '../plan/operation-plan.ts'
import { refuseLosingNode } from '../safe-deletion.ts'
import { shardTwinOf } from '../shard-ids.ts'
import type { TribNode } from '../trib-node.ts'
import { reachable, unlessGone } from '../verify/holders.ts'
import { clearFormerData, isEmptyAndAlone } from './former-data.ts'

type Context = Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>

/**
 * CLUSTER RESET SOFT, which empties a replica.
 * @throws TribRefusal NOT_EMPTY if keys would be lost
 */
export async function resetSafely(node: TribNode, context: Context): Promise<void> {
  await refuseLosingNode(node, context)
  await node.run(['CLUSTER', 'RESET', 'SOFT'])
  await clearFormerData(node, context)
}

/**
 * Gives removed nodes a shard id of their own, so that they can join again as primaries. Only a hard reset does that. It changes the node's
 * id, too, so it waits until the operation can't be rolled back any more. A node that misses it is refused when it is to join.
 *
 * The new node id is needed if a member was away: that one was not told to forget the node. When it returns, it would find the node in its
 * next cluster, and the two clusters would merge.
 */
export async function renewIds({ steps }: OperationPlan, context: Context): Promise<void> {
  const removedIds = steps.flatMap((step) => (step.do === 'reset' ? [step.nodeId] : []))
  if (removedIds.length === 0) return
  const isAway = await isMemberAway(context)
  await resetHard(
    removedIds,
    async (node) => isAway || (await shardTwinOf(node, await context.nodes.othersThan(node))) !== undefined,
    context,
  )
}

/** The same for the nodes that a rollback has taken out again. */
export async function renewIdsOfNewcomers({ steps }: OperationPlan, context: Context): Promise<void> {
  const newcomerIds = steps.flatMap((step) => (step.do === 'meet' ? (step.newcomerIds ?? []) : []))
  if (newcomerIds.length > 0 && (await isMemberAway(context))) await resetHard(newcomerIds, async () => true, context)
}

async function isMemberAway({ nodes }: Context): Promise<boolean> {
  const views = await reachable(
    nodes,
    nodes.members.map(({ nodeId }) => nodeId),
  )
  const reachedIds = new Set(views.map(({ myself }) => myself.nodeId))
  return views.some(({ lines }) =>
    lines.some(({ nodeId, flags }) => !reachedIds.has(nodeId) && !flags.has('handshake')),
  )
}

async function resetHard(
  nodeIds: readonly string[],
  isNeeded: (node: TribNode) => Promise<boolean>,
  { nodes, onEvent }: Context,
): Promise<void> {
  for (const { node } of await reachable(nodes, nodeIds)) {
    await unlessGone(async () => {
      if (!(await isNeeded(node)) || !(await isEmptyAndAlone(node))) return
      await node.run(['CLUSTER', 'RESET', 'HARD'])
      onEvent({ kind: 'note', text: `${node.name} has a new node id and shard id (CLUSTER RESET HARD).` })
    })
  }
}
