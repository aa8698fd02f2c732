import { greatest } from '../shared/extremes.ts'
import { replyBytes } from '../resp/reply-value.ts'
import type { NodeAddress } from '../shared/address.ts'
import { withNode } from './connect.ts'
import { HOST } from './host.ts'
import { sandboxMessages } from './messages.ts'
import { SANDBOX_MODES } from './modes/modes.ts'
import { reserveNear, type PortReservation } from './ports.ts'
import { placeOf } from './places.ts'
import { SandboxRefusal } from './refusal.ts'
import type { SandboxNodes } from './sandbox-nodes.ts'

const MAX_NODES_AT_ONCE = 100

/**
 * Starts empty nodes beside those of a cluster. They join by a plan of trib's, like any other empty node.
 * @throws SandboxRefusal after removing them again
 */
export async function addNodes(nodes: SandboxNodes, count: number): Promise<NodeAddress[]> {
  if (SANDBOX_MODES[nodes.plan.mode].hasBus !== true)
    throw new SandboxRefusal('UNSUPPORTED', sandboxMessages.onlyClustersGrow)
  if (!Number.isInteger(count) || count < 1 || count > MAX_NODES_AT_ONCE)
    throw new SandboxRefusal('BAD_OPTIONS', sandboxMessages.badNodeCount(MAX_NODES_AT_ONCE, count))
  const { board } = nodes
  const ports = await nodes.startNew(
    () => reserveUnused(nodes, count),
    async (reserved) => {
      board.add(HOST, reserved, 'waiting')
      try {
        await Promise.all(reserved.map((port) => startNewcomer(nodes, port)))
      } catch (failure) {
        board.remove(reserved)
        throw failure
      }
    },
  )
  return ports.map((port) => ({ host: HOST, port }))
}

/** Ports that no node of the sandbox has. One that is stopped doesn't hold its port, but its data is there. */
export async function reserveUnused(
  nodes: Pick<SandboxNodes, 'board' | 'hold'>,
  count: number,
): Promise<PortReservation> {
  const known = nodes.board.list.map(({ port }) => port)
  for (;;) {
    const reservation = await reserveNear(HOST, count, greatest(known))
    if (!reservation.ports.some((port) => known.includes(port))) return reservation
    nodes.hold(reservation)
  }
}

async function startNewcomer(nodes: SandboxNodes, port: number): Promise<void> {
  await nodes.start(port)
  const nodeId = await withNode(placeOf(nodes.folder, port), async (connection) =>
    replyBytes(await connection.send(['CLUSTER', 'MYID'])),
  )
  nodes.board.identify([{ port, nodeId: nodeId ?? '', role: 'primary' }])
}
