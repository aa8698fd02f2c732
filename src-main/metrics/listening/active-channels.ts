import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { cutBytes } from '../../keys/sizes/cut-bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { ActiveChannel, ActiveChannels } from './listening-data.ts'
import { reasonOf } from './error-text.ts'
import { MAX_CHANNEL_BYTES } from './subscriber.ts'

const KINDS = [
  { kind: 'channel', list: 'CHANNELS', count: 'NUMSUB' },
  { kind: 'shard', list: 'SHARDCHANNELS', count: 'SHARDNUMSUB' },
] as const
/** Of each kind. */
const MAX_CHANNELS = 100
const NODES_AT_ONCE = 16

/** A node only knows its own subscribers. So all are asked for their channels first, and then all for the subscribers of each. */
export async function activeChannels(cluster: ClusterConnections, pattern: Bytes): Promise<ActiveChannels> {
  const { nodes, topology } = cluster
  const failures = new Map<NodeLabel, Message>()
  const names = KINDS.map(() => new Set<Bytes>())
  let isCut = false
  const answering = await mapConcurrently(nodes, NODES_AT_ONCE, async (node) => {
    const replies = await ask(
      cluster,
      node,
      KINDS.map(({ list }) => ['PUBSUB', list, ...(pattern === '' ? [] : [pattern])]),
      failures,
    )
    replies.forEach((reply, at) => {
      for (const name of (replyItems(reply) ?? [])
        .slice(0, MAX_CHANNELS + 1)
        .flatMap((item) => replyBytes(item) ?? [])) {
        if (names[at]!.size < MAX_CHANNELS) names[at]!.add(name)
        else isCut ||= !names[at]!.has(name)
      }
    })
    return replies.length === 0 ? [] : [node]
  })
  const commands = [...KINDS.map(({ count }, at) => ['PUBSUB', count, ...names[at]!]), ['PUBSUB', 'NUMPAT']]
  const counted = await mapConcurrently(answering.flat(), NODES_AT_ONCE, async (node) => ({
    node,
    replies: await ask(cluster, node, commands, failures),
  }))
  const countsIn = (pick: (replies: readonly RespValue[]) => RespValue | undefined): ActiveChannel['subscribers'] =>
    counted
      .map(({ node, replies }) => ({ node, count: Number(replyBytes(pick(replies))) }))
      .filter(({ count }) => count > 0 && Number.isFinite(count))
  const channels = KINDS.flatMap(({ kind }, at) =>
    [...names[at]!].map((name, index): ActiveChannel => ({
      kind,
      name: exactText(cutBytes(name, MAX_CHANNEL_BYTES)),
      isCut: name.length > MAX_CHANNEL_BYTES,
      slot: kind === 'shard' && topology.kind === 'cluster' ? keySlot(name) : undefined,
      subscribers: countsIn((replies) => replyItems(replies[at])?.[2 * index + 1]),
    })),
  )
  return {
    channels: channels.sort((a, b) => (a.name < b.name ? -1 : 1)),
    isCut,
    patterns: countsIn((replies) => replies[KINDS.length]),
    failures: [...failures].map(([node, reason]) => ({ node, reason })),
  }
}

/** On a connection of its own, for the list of channels can be long. @returns no replies if the node can't be asked */
async function ask(
  cluster: ClusterConnections,
  node: NodeLabel,
  commands: readonly (readonly Bytes[])[],
  failures: Map<NodeLabel, Message>,
): Promise<RespValue[]> {
  try {
    const connection = await cluster.open(node)
    const replies = await connection.pipeline(commands).finally(() => connection.close())
    // Servers before 7.0 have no shard channels, which is no failure.
    const refusal = replies.find(
      (reply) => reply.type === 'error' && !/^ERR unknown subcommand.*'SHARD/i.test(reply.message),
    )
    if (refusal?.type === 'error') failures.set(node, reasonOf(refusal.message))
    return replies
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    failures.set(node, error.text)
    return []
  }
}
