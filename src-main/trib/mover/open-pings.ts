import { setTimeout as delay } from 'node:timers/promises'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import type { TribNode } from '../trib-node.ts'
import { textOrRefuse } from './slot-commands.ts'

const POLL_MS = 10

/** Pings that were waited for in vain. A node that hangs must not hold up every chunk of a move. */
const lostPings = new WeakMap<TribNode, ReadonlySet<string>>()

/**
 * Waits until all pings of a node have been answered. Then none of them is on its way any more, and no answer either.
 * @param limitMs after this time, the pings that are left count as lost
 * @param peerId only pings to this node matter
 * @throws TribRefusal, ConnectFailure
 */
export async function waitForPongs(node: TribNode, limitMs: number, peerId = ''): Promise<void> {
  const endsAt = performance.now() + limitMs
  const lost = lostPings.get(node) ?? new Set()
  for (;;) {
    const open = (await openPings(node)).filter((ping) => ping.startsWith(peerId) && !lost.has(ping))
    if (open.length === 0) return
    if (performance.now() >= endsAt) return void lostPings.set(node, new Set([...lost, ...open]))
    await delay(POLL_MS)
  }
}

/** Each as "NODE_ID PING_SENT", from CLUSTER NODES. Nothing is on its way to a node without a link. */
async function openPings(node: TribNode): Promise<string[]> {
  return parseClusterNodes(textOrRefuse(await node.send(['CLUSTER', 'NODES']), node, 'CLUSTER NODES'))
    .filter(({ linkState, pingSentAtMs }) => linkState === 'connected' && pingSentAtMs !== 0)
    .map(({ nodeId, pingSentAtMs }) => `${nodeId} ${pingSentAtMs}`)
}
