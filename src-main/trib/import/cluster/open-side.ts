import { type NodeAccess, pathOf } from '../../../client/target.ts'
import { formatAddress, type NodeAddress } from '../../../shared/address.ts'
import { ClusterConnections } from '../../../topology/connections/cluster-connections.ts'
import { TopologyWatch } from '../../../topology/topology-watch.ts'
import { importMessages } from '../../messages/import.ts'
import { LONG_TIMEOUT_MS } from '../../mover/slot-commands.ts'
import type { OperationContext } from '../../operation/operation-context.ts'
import { TribRefusal } from '../../refusal.ts'

/** The source or the target of a copy. */
export interface ImportSide {
  readonly name: string
  readonly cluster: ClusterConnections
  readonly access: NodeAccess
  close(): void
}

/** The cluster of an operation, for dumps of any size. @throws TribRefusal, ConnectFailure */
export function openTarget({ nodes, access }: Pick<OperationContext, 'nodes' | 'access'>): Promise<ImportSide> {
  return openSide(nodes.members, 0, access, LONG_TIMEOUT_MS)
}

/**
 * Connects at the first of the nodes that answers, and stays with that cluster.
 * @throws TribRefusal if the nodes have ids, and the cluster has none of them; ConnectFailure
 */
export async function openSide(
  nodes: readonly (NodeAddress & { readonly nodeId?: string })[],
  db: number,
  given: NodeAccess,
  replyTimeoutMs?: number,
): Promise<ImportSide> {
  const [seed, ...moreSeeds] = nodes.map(({ host, port }) => ({ host, port }))
  const access = { credentials: given.credentials, path: pathOf({ ...given, seed: seed!, followForeignHosts: true }) }
  const target = { ...access, seed: seed!, moreSeeds }
  const watch = new TopologyWatch({ ...target, allowStandalone: true })
  try {
    const { nodes: members, viewOf } = await watch.start()
    const knownIds = nodes.flatMap(({ nodeId }) => nodeId ?? [])
    if (knownIds.length > 0 && !members.some(({ nodeId }) => knownIds.includes(nodeId)))
      throw new TribRefusal('BAD_PLAN', [importMessages.otherCluster(viewOf)])
  } catch (error) {
    watch.stop()
    throw error
  }
  const cluster = new ClusterConnections({ ...target, watch, replyTimeoutMs }, { db }).pinned()
  const close = (): void => {
    cluster.close()
    watch.stop()
  }
  return { name: formatAddress(seed!), cluster, access, close }
}
