import type { GossipEntry } from '../bus/message.ts'
import { FLAG_HANDSHAKE, FLAG_NOADDR, FLAG_PFAIL } from './flags.ts'
import type { ClusterLink, ClusterNode } from './node.ts'
import type { Step } from './step.ts'

/** A link younger than this belongs to a node that has just joined or come back, and knows little. */
const YOUNG_LINK_MS = 1000
/** How many nodes such a peer is told about at once. Enough for a small cluster to know all its members after one exchange. */
const YOUNG_LINK_ENTRIES = 32
/**
 * The most healthy nodes that one message tells about, however large the cluster is. All suspects are added anyway, so
 * a higher limit would neither spread a failure sooner nor save a ping. In a cluster of a thousand, a tenth of the
 * nodes is 10 KB per heartbeat.
 */
const MAX_ENTRIES = 50
/** How long a newcomer is mentioned in every message. */
export const NEWCOMER_MS = 1000

/**
 * Picks the nodes that a PING, PONG or MEET tells about: a tenth of all nodes, at least three and at most fifty, drawn
 * at random, plus every node that we suspect. That way a failure reaches a majority well before reports expire
 * (cluster.c, clusterSendPing).
 *
 * Unlike Redis, we tell about newcomers first and send more on young links. A new cluster then doesn't have to wait for
 * chance and for one ping a second until all nodes know each other. Receivers accept any number of entries.
 */
export function chooseGossip(step: Step, link: ClusterLink): GossipEntry[] {
  const { state } = step
  state.pingsSent++
  const entries = newcomersFor(step, link)
  let fresh = state.nodes.size - 2 - entries.length
  const least = step.nowMs - link.createdMs < YOUNG_LINK_MS ? YOUNG_LINK_ENTRIES : 3
  const share = Math.min(Math.floor(state.nodes.size / 10), MAX_ENTRIES) - entries.length
  const wanted = entries.length + Math.min(Math.max(least, share), fresh, step.config.mostGossipEntries ?? MAX_ENTRIES)
  let tries = (wanted - entries.length) * 3
  while (fresh > 0 && entries.length < wanted && tries > 0) {
    // A draw brings each limit at most one nearer, so this many are needed in any case.
    const drawn = state.nodes.drawPositions(step.random, Math.min(fresh, wanted - entries.length, tries))
    tries -= drawn.length
    for (const position of drawn) {
      const node = state.nodes.at(position)
      if (node === state.myself || node.flags & FLAG_PFAIL) continue
      if (!worthTelling(node)) fresh--
      else if (node.lastInPingGossip !== state.pingsSent) {
        node.lastInPingGossip = state.pingsSent
        entries.push(entryOf(node))
        fresh--
      }
    }
  }
  for (const node of state.suspects) if (isReportable(node)) entries.push(entryOf(node))
  return entries
}

function newcomersFor(step: Step, link: ClusterLink): GossipEntry[] {
  const { state } = step
  const entries: GossipEntry[] = []
  // The map is in joining order, so entries that have expired come first.
  for (const [node, joinedMs] of state.newcomers) {
    if (entries.length === YOUNG_LINK_ENTRIES) break
    if (step.nowMs - joinedMs > NEWCOMER_MS || state.nodes.get(node.id) !== node) state.newcomers.delete(node)
    else if (node !== link.node && !(node.flags & (FLAG_PFAIL | FLAG_NOADDR))) {
      node.lastInPingGossip = state.pingsSent
      entries.push(entryOf(node))
    }
  }
  return entries
}

function worthTelling(node: ClusterNode): boolean {
  return !(node.flags & (FLAG_HANDSHAKE | FLAG_NOADDR)) && (node.link !== undefined || node.slotCount > 0)
}

function isReportable(node: ClusterNode): boolean {
  return (node.flags & FLAG_PFAIL) !== 0 && !(node.flags & (FLAG_HANDSHAKE | FLAG_NOADDR))
}

function entryOf(node: ClusterNode): GossipEntry {
  return {
    nodeId: node.id,
    pingSentSeconds: Math.floor(node.pingSentMs / 1000),
    pongReceivedSeconds: Math.floor(node.pongReceivedMs / 1000),
    ip: node.ip,
    port: node.port,
    busPort: node.busPort,
    flags: node.flags,
    plainPort: node.plainPort,
  }
}
