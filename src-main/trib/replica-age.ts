import { parseClusterNodes } from '../client/replies/nodes.ts'
import { replyBytes } from '../resp/reply-value.ts'
import { infoOf } from './import/live/info-of.ts'
import { unixTimeMs } from '../client/server-time.ts'
import type { TribNode } from './trib-node.ts'

/** INFO counts whole seconds, and a replica notices a broken link a moment late. */
const ROUNDING_S = 3

/**
 * For how many seconds a lost primary went on after this replica had lost its link to it. 0 if both happened together, or nobody tells.
 * Infinity if the replica has had no link since its own start.
 * @param witnesses the nodes whose last contact with the primary counts
 * @throws ConnectFailure
 */
export async function missedSeconds(
  replica: TribNode,
  primaryId: string,
  witnesses: readonly TribNode[],
): Promise<number> {
  const downSeconds = Number((await infoOf(replica, 'replication')).get('master_link_down_since_seconds') ?? 0)
  if (downSeconds === -1) return Infinity
  if (downSeconds <= ROUNDING_S) return 0
  const silences = await Promise.all(witnesses.map((node) => silentSeconds(node, primaryId)))
  const missed = Math.floor(downSeconds - silences.reduce((least, seconds) => Math.min(least, seconds), Infinity))
  return missed > ROUNDING_S ? missed : 0
}

/** By the witness's own clock. */
async function silentSeconds(witness: TribNode, nodeId: string): Promise<number> {
  const [nodes, time] = await witness.sendAll([['CLUSTER', 'NODES'], ['TIME']])
  const pongAtMs = parseClusterNodes(replyBytes(nodes) ?? '').find((line) => line.nodeId === nodeId)?.pongAtMs ?? 0
  return ((unixTimeMs(time!) ?? Date.now()) - pongAtMs) / 1000
}
