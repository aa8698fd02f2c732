import type { OperationContext } from '../operation/operation-context.ts'
import { refuseLosingNode } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'

/**
 * CLUSTER RESET SOFT, which empties a replica.
 * @throws TribRefusal NOT_EMPTY if keys would be lost
 */
export async function resetSafely(node: TribNode, context: Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>): Promise<void> {
  await refuseLosingNode(node, context)
  await node.run(['CLUSTER', 'RESET', 'SOFT'])
}
