import { MFLAG_EXT_DATA, type PingMessage } from '../../bus/message.ts'
import { detached } from '../../../shared/bytes.ts'
import { ban, FORGET_BAN_MS, isBanned } from '../blacklist.ts'
import { removeNode } from '../membership.ts'
import type { ClusterNode } from '../node.ts'
import type { Step } from '../step.ts'

/**
 * Applies the extensions of a sender's message. Without the hostname extension, the sender has no hostname (cluster.c,
 * clusterProcessPingExtensions).
 */
export function readExtensions(step: Step, sender: ClusterNode, { header, extensions }: PingMessage): void {
  const { hostname = '', nodename = '', shardId } = extensions
  sender.takesExtensions ||= (header.messageFlags & MFLAG_EXT_DATA) !== 0 || Object.keys(extensions).length > 0
  if (sender.nodename !== nodename) sender.nodename = detached(nodename)
  if (sender.hostname !== hostname) sender.hostname = detached(hostname)
  if (shardId !== undefined && sender.shardId !== shardId) sender.shardId = detached(shardId)
  for (const { nodeId, ttlSeconds } of extensions.forgotten ?? []) forget(step, nodeId, ttlSeconds)
}

/** Forgets a node because a peer did: Redis 7.2 spreads CLUSTER FORGET over the bus. A peer can't make us forget our own primary. */
function forget(step: Step, nodeId: string, ttlSeconds: number): void {
  const node = step.state.nodes.get(nodeId)
  const { myself } = step.state
  if (!node || node === myself || node === myself.replicaOf || isBanned(step.state, nodeId, step.nowMs)) return
  ban(step.state, nodeId, step.nowMs, Math.min(ttlSeconds * 1000, FORGET_BAN_MS))
  removeNode(step, node)
  step.later('saveConfig', 'updateState')
}
