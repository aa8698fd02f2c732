import { sameAddress, type NodeAddress } from '../shared/address.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import type { MovedNode } from './moved-node-data.ts'

export type { MovedNode }

/** The node that answered at an address, with its own line of CLUSTER NODES (the one flagged `myself`). */
export interface Whereabouts {
  readonly address: NodeAddress
  readonly myself: ClusterNodeLine
}

const BUS_PORT_OFFSET = 10_000

/**
 * Finds the nodes that restarted at new addresses and lost each other. A restarted node tells the others its new address, but if all
 * have moved, none can find another. CLUSTER MEET with the new address reconnects them, and no data is touched.
 * @param members the nodes that one node of the cluster lists
 * @param found nodes that answered at addresses the user gave
 */
export function movedNodes(
  members: readonly Pick<ClusterNodeLine, 'nodeId' | 'address' | 'ip'>[],
  found: readonly Whereabouts[],
): MovedNode[] {
  return members.flatMap(({ nodeId, address, ip }) => {
    const place = found.find(({ myself }) => myself.nodeId === nodeId)
    if (
      place === undefined ||
      place.myself.address.port === address.port ||
      place.myself.address.port !== place.address.port
    )
      return []
    const host = place.myself.ip ?? (place.myself.address.host || ip || address.host)
    const actual = { host, port: place.address.port }
    return sameAddress(actual, address)
      ? []
      : [{ nodeId, listed: address, actual, command: meetCommand(actual, place.myself.busPort) }]
  })
}

/** CLUSTER MEET takes an IP address, not a host name. It needs the bus port only if that is not the usual one. */
function meetCommand(at: NodeAddress, busPort: number): string {
  return `CLUSTER MEET ${at.host} ${at.port}${busPort === at.port + BUS_PORT_OFFSET ? '' : ` ${busPort}`}`
}
