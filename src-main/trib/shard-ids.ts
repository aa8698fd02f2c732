import { replyBytes } from '../resp/reply-value.ts'
import { tribMessages } from './messages/trib.ts'
import { TribRefusal } from './refusal.ts'
import type { TribNode } from './trib-node.ts'

/*
 * Since Redis 7.2, a replica takes its primary's shard id, and most servers keep it through a soft reset. Two primaries with one id are one
 * shard in CLUSTER SHARDS, which then lacks the slots of one. Valkey also takes a move between them for a failover.
 */

/** Undefined if the server has none, or doesn't tell. @throws ConnectFailure */
async function shardIdOf(node: TribNode): Promise<string | undefined> {
  return replyBytes(await node.send(['CLUSTER', 'MYSHARDID']))
}

/** The first of the others that has this node's shard id. @throws ConnectFailure */
export async function shardTwinOf(node: TribNode, others: readonly TribNode[]): Promise<TribNode | undefined> {
  const shardId = await shardIdOf(node)
  if (shardId === undefined) return undefined
  const shardIds = await Promise.all(others.map(shardIdOf))
  return others.find((other, i) => other !== node && shardIds[i] === shardId)
}

/**
 * @param joining empty nodes that are to be primaries
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseSharedShardIds(joining: readonly TribNode[], members: readonly TribNode[]): Promise<void> {
  const nodes = [...members, ...joining]
  const shardIds = joining.length === 0 ? [] : await Promise.all(nodes.map(shardIdOf))
  const at = shardIds.findIndex(
    (shardId, i) => i >= members.length && shardId !== undefined && shardIds.indexOf(shardId) < i,
  )
  if (at === -1) return
  throw new TribRefusal('NOT_EMPTY', [
    tribMessages.sharedShardId(nodes[at]!.name, nodes[shardIds.indexOf(shardIds[at])]!.name),
  ])
}
