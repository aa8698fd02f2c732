import { clientMessages } from '../../client/messages.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import { healthyNodes } from './healthy-nodes.ts'
import type { Published } from './listening-data.ts'
import { reasonOf } from './error-text.ts'

/** Sends a message once, and never again: it may have arrived although its node didn't answer. @returns the reason if it failed */
export async function publish(
  cluster: ClusterConnections,
  kind: 'channel' | 'shard',
  channel: Bytes,
  message: Bytes,
): Promise<Published | Message> {
  const command = { key: channel, args: [kind === 'shard' ? 'SPUBLISH' : 'PUBLISH', channel, message] }
  const { reply, fate, at } = (
    await sendRouted(cluster, [command], { first: kind === 'shard' ? undefined : healthyNodes(cluster)[0] })
  )[0]!
  if (reply.type === 'integer') return { node: cluster.labelAt(at!), receiverCount: Number(reply.value) }
  const reason = reply.type === 'error' ? (reply.text ?? reasonOf(reply.message)) : clientMessages.replyNotANumber
  return fate === 'lost' ? clientMessages.publishUncertain(reason) : reason
}
