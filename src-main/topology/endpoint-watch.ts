import { formatAddress, type NodeAddress } from '../shared/address.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import {
  preferredEndpointType,
  withPreferredEndpoints,
  type EndpointType,
} from '../client/replies/preferred-endpoints.ts'
import type { NodeConnection } from '../client/node-connection.ts'

/** Not more often: CLUSTER SLOTS is long in a large cluster, and the preferred endpoint type hardly ever changes. */
const READ_AGAIN_MS = 30_000

/** Follows a cluster's `cluster-preferred-endpoint-type`: whether clients should use IP addresses or host names. */
export class EndpointWatch {
  readonly #path: NetworkPath
  #type: EndpointType = 'ip'
  #known = ''
  #readAtMs = 0

  constructor(path: NetworkPath) {
    this.#path = path
  }

  /** Gives each line of CLUSTER NODES the address at which to dial the node. @throws ConnectFailure */
  async apply(lines: readonly ClusterNodeLine[], from: NodeConnection): Promise<ClusterNodeLine[]> {
    const members = lines
      .map(({ nodeId, hostname, slotRanges }) => `${nodeId} ${hostname} ${slotRanges.length > 0}`)
      .sort()
      .join('\n')
    if (members !== this.#known || Date.now() - this.#readAtMs > READ_AGAIN_MS) {
      this.#type = preferredEndpointType(await from.send(['CLUSTER', 'SLOTS']), lines)
      this.#known = members
      this.#readAtMs = Date.now()
    }
    return withPreferredEndpoints(lines, this.#type, from.address, (named, listed) => this.#mayDial(named, listed))
  }

  /** Whether to use a node's preferred address. Not if only its IP address is mapped, nor if only the preferred one is a foreign machine. */
  #mayDial(named: NodeAddress, listed: NodeAddress): boolean {
    const { natMap } = this.#path
    if (natMap.find(listed) !== undefined && natMap.find(named) === undefined) return false
    return (
      formatAddress(named) === formatAddress(listed) || !this.#path.isForeign(named) || this.#path.isForeign(listed)
    )
  }
}
