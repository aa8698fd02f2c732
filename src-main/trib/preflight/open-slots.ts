import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import { formatAddress } from '../../shared/address.ts'
import { isLinked } from '../../topology/moved-nodes.ts'
import type { ClusterView } from '../cluster-view.ts'
import { tribMessages } from '../messages/trib.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'
import { preflightMessages } from '../messages/preflight.ts'

/**
 * Refuses to begin moves of slots that are open, or may be. A third node may have some of their keys.
 * @throws TribRefusal NEEDS_FIX, ConnectFailure
 */
export async function refuseOpenSlots({ loaded, missing }: ClusterView, moves: readonly SlotMove[]): Promise<void> {
  const moving = new Set(moves.flatMap(({ slots }) => slots))
  if (moving.size === 0) return
  for (const { node, myself } of loaded.filter((one) => one.myself.role === 'primary')) {
    const open = [...myself.migrating, ...myself.importing].find(({ slot }) => moving.has(slot))
    if (open !== undefined) throw new TribRefusal('NEEDS_FIX', [preflightMessages.slotOpen(open.slot, node.name)])
  }
  const absent = missing.find(({ line }) => line.role === 'primary' && !line.flags.has('handshake'))?.line
  if (absent === undefined || (await serverFacts(loaded[0]!.node)).release?.startsWith('Valkey') !== true) return
  throw new TribRefusal('NEEDS_FIX', [preflightMessages.silentPrimary(formatAddress(absent.address), absent.nodeId)])
}

/**
 * Call it before the members forget a node that is gone. They would close the slots that they were giving it, and nobody would look for the
 * keys that had left. A node that only turns us away, as at `maxclients`, is not gone.
 * @throws TribRefusal NODE_HAS_SLOTS, BAD_ARGUMENT, NEEDS_FIX
 */
export function refuseForgettingUsed({ loaded }: ClusterView, nodeId: string): void {
  if (loaded.some(({ lines }) => lines.some((line) => line.nodeId === nodeId && line.slotRanges.length > 0)))
    throw new TribRefusal('NODE_HAS_SLOTS', [preflightMessages.stillServesSlots(nodeId)])
  const open = loaded
    .flatMap(({ myself }) => (myself.role === 'primary' ? myself.migrating : []))
    .find(({ toNodeId }) => toNodeId === nodeId)
  if (open) throw new TribRefusal('NEEDS_FIX', [preflightMessages.importerHasOnlyCopies(open.slot, nodeId)])
  // Last, because it also holds for a moment after a crash, and its advice is wrong while one of the others applies.
  const witness = loaded.find(({ lines }) => lines.some((line) => line.nodeId === nodeId && answersOnBus(line)))
  if (witness) throw new TribRefusal('BAD_ARGUMENT', [tribMessages.answersOnBus(nodeId, witness.node.name)])
}

function answersOnBus(line: ClusterNodeLine): boolean {
  return isLinked(line) && line.pingSentAtMs === 0 && line.pongAtMs > 0 && !line.flags.has('handshake')
}
