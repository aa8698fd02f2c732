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
 */
export async function renewShardIds({ steps }: OperationPlan, { nodes, onEvent }: Context): Promise<void> {
  const removed = await reachable(nodes, steps.flatMap((step) => (step.do === 'reset' ? [step.nodeId] : [])))
  for (const { node } of removed) {
    await unlessGone(async () => {
      if ((await shardTwinOf(node, await nodes.othersThan(node))) === undefined || !(await isEmptyAndAlone(node))) return
      await node.run(['CLUSTER', 'RESET', 'HARD'])
      onEvent({ kind: 'note', text: `${node.name} has a new node id and shard id (CLUSTER RESET HARD).` })
    })
  }
}
