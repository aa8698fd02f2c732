import { stepMessages } from '../messages/step.ts'
import type { StepContext } from '../operation/operation-context.ts'
import { shardTwinOf } from '../shard-ids.ts'
import { meetEverybody, waitUntilKnown } from './meeting.ts'
import { resetSafely } from './reset.ts'

/**
 * Makes a source a primary again if giving away its last slot has made it a replica of the receiver (cluster-allow-replica-migration, since
 * 7.0). A replica can't take slots. A soft reset makes it an empty primary with the same id; its data is only a copy of the receiver's.
 */
export async function becomePrimaryAgain(nodeId: string, receiverId: string, context: StepContext): Promise<void> {
  const { myself } = await (await context.nodes.get(nodeId)).view()
  if (myself.primaryId === undefined || myself.primaryId === receiverId) await returnAsPrimary(nodeId, context)
}

/** As a replica, it has taken the receiver's shard id. Only a hard reset would change that, and its node id with it. */
export async function doubtSharedShardId(
  nodeId: string,
  receiverId: string,
  { nodes, verification }: StepContext,
): Promise<void> {
  const [node, receiver] = await nodes.all([nodeId, receiverId])
  if ((await shardTwinOf(node!, [receiver!])) === undefined) return
  verification?.doubtForGood(stepMessages.keptShardId(node!.name, receiver!.name))
}

/**
 * Turns a replica without slots into a primary again. Only a reset does that. After it the node knows nobody, and has to meet those who
 * know it. A primary that knows nobody was reset by a process that got no further.
 */
export async function returnAsPrimary(nodeId: string, context: StepContext): Promise<void> {
  const node = await context.nodes.get(nodeId)
  const { myself, lines } = await node.view()
  if (myself.role === 'replica') await resetSafely(node, context)
  else if (lines.length > 1) return
  const others = await Promise.all(
    context.nodes.members.map(async (other) => ({
      nodeId: other.nodeId,
      view: await (await context.nodes.get(other.nodeId)).view(),
    })),
  )
  const knowing = others
    .filter(({ view }) => view.lines.some((line) => line.nodeId === nodeId))
    .map((other) => other.nodeId)
  await meetEverybody(knowing, context, [nodeId])
  await waitUntilKnown(context, knowing)
}
