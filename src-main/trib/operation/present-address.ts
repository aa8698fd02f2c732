import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import { loadDespiteGossip } from '../cluster-view.ts'
import type { PlannedNode } from '../plan/operation-plan.ts'
import { TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'

const MAX_ASKED = 8
/** Steps that wait for a node ask many times a second. */
const FRESH_MS = 1000

interface Gossip {
  readonly from: NodeAddress
  readonly lines: readonly ClusterNodeLine[]
}

/** Finds nodes that have come back at another address, as pods do, by asking the others. */
export class PresentAddresses {
  private readonly access: NodeAccess
  private readonly asked = new Map<string, { readonly atMs: number; readonly gossip: Promise<Gossip | undefined> }>()

  constructor(access: NodeAccess) {
    this.access = access
  }

  /** @returns undefined unless the node itself answers at another address than the planned one */
  async find(node: PlannedNode, others: readonly NodeAddress[]): Promise<PlannedNode | undefined> {
    const gossip = await this.gossipAbout(node, others)
    const line = gossip?.lines.find(({ nodeId }) => nodeId === node.nodeId)
    if (gossip === undefined || line?.linkState !== 'connected' || sameAddress(line.address, node)) return undefined
    const found = await loadDespiteGossip(line, gossip.from, this.access)
    if (!('node' in found)) return undefined
    found.node.close()
    return {
      ...node,
      host: line.address.host,
      port: line.address.port,
      busPort: line.busPort === line.address.port + 10000 ? undefined : line.busPort,
    }
  }

  private gossipAbout(node: PlannedNode, others: readonly NodeAddress[]): Promise<Gossip | undefined> {
    const known = this.asked.get(node.nodeId)
    if (known !== undefined && performance.now() - known.atMs < FRESH_MS) return known.gossip
    const addresses = new Map(
      others.filter((address) => !sameAddress(address, node)).map((address) => [formatAddress(address), address]),
    )
    // If nobody knows the node, the caller reports why it could not be reached.
    const gossip = Promise.any(
      [...addresses.values()].slice(0, MAX_ASKED).map((address) => this.ask(address, node.nodeId)),
    ).catch(() => undefined)
    this.asked.set(node.nodeId, { atMs: performance.now(), gossip })
    return gossip
  }

  /** Has a connection of its own, because the operation's may be held up by a long command. */
  private async ask({ host, port }: NodeAddress, nodeId: string): Promise<Gossip> {
    const other = await TribNode.connect({ host, port }, this.access)
    try {
      const { lines } = await other.view()
      if (!lines.some((line) => line.nodeId === nodeId)) throw new Error(`${other.name} does not know ${nodeId}`)
      return { from: other.address, lines }
    } finally {
      other.close()
    }
  }
}
