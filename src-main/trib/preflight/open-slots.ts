import { formatAddress } from '../../shared/address.ts'
import type { ClusterView } from '../cluster-view.ts'
import type { SlotMove } from '../plan/plan-primary.ts'
import { TribRefusal } from '../refusal.ts'
import { serverFacts } from '../../client/server-facts.ts'

/**
 * Refuses to begin moves of slots that are open, or may be. A third node may have some of their keys.
 * @throws TribRefusal NEEDS_FIX, ConnectFailure
 */
export async function refuseOpenSlots({ loaded, missing }: ClusterView, moves: readonly SlotMove[]): Promise<void> {
  const moving = new Set(moves.flatMap(({ slots }) => slots))
  if (moving.size === 0) return
  for (const { node, myself } of loaded.filter((one) => one.myself.role === 'primary')) {
    const open = [...myself.migrating, ...myself.importing].find(({ slot }) => moving.has(slot))
    if (open !== undefined)
      throw new TribRefusal('NEEDS_FIX', [
        `[ERR] Slot ${open.slot} is open at ${node.name}, so its keys may be at two nodes.`,
        '      Resume its move, or run slotscope trib fix first.',
      ])
  }
  const absent = missing.find(({ line }) => line.role === 'primary' && !line.flags.has('handshake'))?.line
  if (absent === undefined || (await serverFacts(loaded[0]!.node)).release?.startsWith('Valkey') !== true) return
  throw new TribRefusal('NEEDS_FIX', [
    `[ERR] Master ${formatAddress(absent.address)} does not answer. If it was importing a slot that moves now, it would take that slot when it returns, and Valkey would delete the keys.`,
    `      Bring it back first. If it is gone for good, delete its nodes.conf, and run: slotscope trib forget HOST:PORT ${absent.nodeId}`,
  ])
}

/**
 * Call it before the members forget a node that is gone. They would close the slots that they were giving it, and nobody would look for the
 * keys that had left.
 * @throws TribRefusal NODE_HAS_SLOTS, NEEDS_FIX
 */
export function refuseForgettingKeys({ loaded }: ClusterView, nodeId: string): void {
  if (loaded.some(({ lines }) => lines.some((line) => line.nodeId === nodeId && line.slotRanges.length > 0)))
    throw new TribRefusal('NODE_HAS_SLOTS', [
      `[ERR] Node ${nodeId} still serves slots. First give them to other nodes: fix --fix-with-unreachable-masters.`,
    ])
  const open = loaded
    .flatMap(({ myself }) => (myself.role === 'primary' ? myself.migrating : []))
    .find(({ toNodeId }) => toNodeId === nodeId)
  if (open === undefined) return
  throw new TribRefusal('NEEDS_FIX', [
    `[ERR] Slot ${open.slot} is on its way to node ${nodeId}, which may have the only copies of some of its keys.`,
    '      Bring the node back, and resume the move or run fix. To give these keys up instead: fix --fix-with-unreachable-masters.',
  ])
}
