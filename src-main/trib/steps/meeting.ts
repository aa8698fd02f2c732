import { waitUntilMet } from '../join/cluster-join.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { JOIN_TIMEOUT_MS } from '../operation/wait-joined.ts'
import { meetCommand, whoIsMet } from '../join/meeting-point.ts'
import { refuseMergingClusters } from '../preflight/used-since.ts'
import { meetingPoints } from '../reach.ts'
import { waitOutBans } from './bans.ts'
import { clearFormerData } from './former-data.ts'

/** Up to this many nodes, every node meets every other. With more, gossip spreads the news faster than that many packets would. */
const MEET_ALL_LIMIT = 48
/** With more nodes, each meets the first one and this many next to it in a ring. */
const NEIGHBOURS = 8

/**
 * Makes all nodes meet each other or, if there are many, the first one and their neighbours in a ring. redis-trib makes all nodes meet one
 * and leaves the rest to gossip, which takes seconds; a handshake takes a tenth of one. Newcomers and members always meet: gossip doesn't
 * bring back a node that was forgotten less than a minute ago (clusterBlacklistExists), but MEET does.
 */
export async function meetEverybody(
  nodeIds: readonly string[],
  context: OperationContext,
  newcomerIds: readonly string[] = nodeIds,
): Promise<void> {
  await waitOutBans(nodeIds, newcomerIds, context)
  const all = await context.nodes.all(nodeIds)
  const views = await Promise.all(all.map(async (node) => ({ node, ...(await node.view()) })))
  refuseMergingClusters(views)
  await Promise.all(
    views
      .filter(({ myself, lines }) => lines.length === 1 && myself.slotRanges.length === 0)
      .map(({ node }) => clearFormerData(node, context)),
  )
  const points = await meetingPoints(views)
  const isMet = whoIsMet(points)
  const isNew = nodeIds.map((nodeId) => newcomerIds.includes(nodeId))
  const isWanted = (i: number, j: number): boolean => {
    if (i === j || !isMet[j]!) return false
    if (newcomerIds.length < nodeIds.length) return isNew[i]! || isNew[j]!
    return all.length <= MEET_ALL_LIMIT || j === 0 || (j - i + all.length) % all.length <= NEIGHBOURS
  }
  await Promise.all(
    all.map((node, i) => {
      const others = points.filter((_, j) => isWanted(i, j))
      return others.length === 0 ? Promise.resolve() : node.run(...others.map(meetCommand))
    }),
  )
}

/**
 * Waits until each of the nodes knows all the others, with no handshake left. Reports which bus port may be closed.
 * @throws TribRefusal
 */
export async function waitUntilKnown(context: OperationContext, nodeIds: readonly string[]): Promise<void> {
  const { nodes, onEvent, signal } = context
  const joining = await Promise.all(
    nodeIds.map(async (nodeId) => ({ nodeId, primaryId: undefined, node: await nodes.get(nodeId) })),
  )
  await waitUntilMet({
    nodes: joining,
    onEvent,
    signal,
    timeoutMs: JOIN_TIMEOUT_MS,
    whileWaiting: () => meetLonely(nodeIds, context),
  })
}

/** Helps a node that was restarted while it was being met. It knows nobody again, and those who know it don't meet it by themselves. */
async function meetLonely(nodeIds: readonly string[], context: OperationContext): Promise<void> {
  const views = await Promise.all(nodeIds.map(async (nodeId) => (await context.nodes.get(nodeId)).view()))
  const lonely = nodeIds.filter((_, i) => views[i]!.lines.length === 1)
  if (lonely.length > 0) await meetEverybody(nodeIds, context, lonely)
}
