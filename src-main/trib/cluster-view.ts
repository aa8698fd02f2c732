import { formatAddress, sameAddress, type NodeAddress } from '../shared/address.ts'
import { countSlots } from '../shared/slots.ts'
import type { ClusterNodeLine } from '../client/replies/nodes.ts'
import { ConnectFailure, failureOfError } from '../client/connect-failure.ts'
import type { NodeBlock } from './event.ts'
import { asRefusal, TribNode, type NodeView } from './trib-node.ts'
import type { NodeAccess } from '../client/target.ts'
import type { Service } from '../shared/service/service-data.ts'
import { type ClusterWork, isManaged } from '../shared/service/service-limits.ts'
import { refuseBarred, serviceAt } from './managed-service.ts'

/** A node that answered, with its own view. */
export interface LoadedNode extends NodeView {
  readonly node: TribNode
}

/** A node that the seed knows, but that could not be asked. */
export interface MissingNode {
  readonly line: ClusterNodeLine
  readonly failure: ConnectFailure | undefined
  /** The id of another node that answers at its address: it lost its nodes.conf, or another server took the port. */
  readonly strangerId?: string | undefined
}

/** A cluster as read through a seed. The seed comes first, then the others by address. */
export interface ClusterView {
  readonly loaded: readonly LoadedNode[]
  readonly missing: readonly MissingNode[]
  /** Undefined for Redis and Valkey that their users run. */
  readonly service?: Service | undefined
  close(): void
}

/** redis-trib doesn't even try to connect to nodes with these flags. */
const NOT_ASKED = ['noaddr', 'handshake', 'fail']

/**
 * Connects to the seed and to every node it knows of, and asks each for its own view.
 * @param work what it is loaded for. With `typed`, the user's own command, a service that hides its nodes gives only the seed
 * @throws TribRefusal when the seed itself cannot be used, or it is a service that bars that work
 */
export async function loadCluster(
  seed: NodeAddress,
  access: NodeAccess,
  work: ClusterWork | 'typed' = 'layout',
): Promise<ClusterView> {
  const { first, service } = await loadSeed(seed, access, work)
  const others = (service?.layout ?? 'nodes') === 'nodes' ? first.lines.filter((line) => !line.flags.has('myself')) : []
  const results = await Promise.all(others.map((line) => loadOther(line, seed, access)))
  const loaded = results.filter((result) => 'node' in result).sort((a, b) => byAddress(a.node.address, b.node.address))
  const missing = results
    .filter((result): result is MissingNode => !('node' in result))
    .sort((a, b) => byAddress(a.line.address, b.line.address))
  return {
    loaded: [first, ...loaded],
    missing,
    service,
    close: () => {
      for (const { node } of [first, ...loaded]) node.close()
    },
  }
}

/** A node as it is shown: its slots and its primary by its own word, and the number of replicas that claim it as their primary. */
export function blockOf(one: LoadedNode, view: ClusterView): NodeBlock {
  const { myself, node } = one
  const ranges = [...myself.slotRanges].sort((a, b) => a[0] - b[0])
  return {
    role: myself.role === 'replica' ? 'replica' : 'primary',
    nodeId: myself.nodeId,
    address: node.name,
    slotRanges: ranges,
    slotCount: countSlots(ranges),
    primaryId: myself.primaryId,
    replicaCount: view.loaded.filter((other) => other.myself.primaryId === myself.nodeId).length,
  }
}

export function replicasOf(primary: TribNode, members: readonly Pick<LoadedNode, 'node' | 'myself'>[]): TribNode[] {
  const primaryId = members.find(({ node }) => node === primary)?.myself.nodeId
  return members
    .filter(({ myself }) => primaryId !== undefined && myself.primaryId === primaryId)
    .map(({ node }) => node)
}

async function loadSeed(
  seed: NodeAddress,
  access: NodeAccess,
  work: ClusterWork | 'typed',
): Promise<{ first: LoadedNode; service: Service | undefined }> {
  let node: TribNode | undefined
  try {
    node = await TribNode.connect(seed, access)
    const service = await serviceAt(node, access)
    if (work !== 'typed') refuseBarred(service, work)
    const first = { node, ...(await node.view()) }
    if (service?.layout !== 'nodes' || !isManaged(service) || sameAddress(first.myself.address, seed))
      return { first, service }
    // A service's name leads to another node with each connection.
    const own = await loadDespiteGossip(first.myself, seed, access)
    if (!('node' in own)) return { first, service }
    node.close()
    return { first: own, service }
  } catch (error) {
    node?.close()
    throw asRefusal(error)
  }
}

/** Asks the node of a line of CLUSTER NODES, unless its flags say that it won't answer. The caller closes the connection. */
export async function loadOther(
  line: ClusterNodeLine,
  seed: NodeAddress,
  access: NodeAccess,
): Promise<LoadedNode | MissingNode> {
  if (NOT_ASKED.some((flag) => line.flags.has(flag))) return { line, failure: undefined }
  return loadDespiteGossip(line, seed, access)
}

/** Asks the node of a line of CLUSTER NODES, whatever its flags. The caller closes the connection. */
export async function loadDespiteGossip(
  line: ClusterNodeLine,
  seed: NodeAddress,
  access: NodeAccess,
): Promise<LoadedNode | MissingNode> {
  if (line.address.port === 0) return { line, failure: undefined }
  let node: TribNode | undefined
  try {
    // Our password doesn't go to a foreign address that only the cluster names. But if the user named a foreign seed, the other nodes may
    // be foreign too.
    if (access.path?.isForeign(line.address) === true && !access.path.isForeign(seed))
      throw new ConnectFailure('foreign', line.address, '')
    node = await TribNode.connect(line.address, access)
    const view = await node.view()
    if (view.myself.nodeId === line.nodeId) return { node, ...view }
    node.close()
    return { line, failure: undefined, strangerId: view.myself.nodeId }
  } catch (error) {
    node?.close()
    return { line, failure: failureOfError(error, line.address) }
  }
}

/** A replica's primary, even if the others list it as failed. Undefined if the replica lists none. @throws ConnectFailure */
export async function loadPrimaryOf(
  replica: TribNode,
  access: NodeAccess,
): Promise<LoadedNode | MissingNode | undefined> {
  const { myself, lines } = await replica.view()
  const line = lines.find(({ nodeId }) => nodeId === myself.primaryId)
  return line && loadDespiteGossip(line, replica.address, access)
}

function byAddress(a: NodeAddress, b: NodeAddress): number {
  if (a.host === b.host) return a.port - b.port
  return formatAddress(a) < formatAddress(b) ? -1 : 1
}
