import { replyBytes } from '../../resp/reply-value.ts'
import { parseClusterNodes } from '../../client/replies/nodes.ts'
import { infoFields } from '../../client/replies/info.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { myselfIn } from '../members.ts'
import { cluster } from './cluster.ts'
import type { NodeIdentity, SandboxMode } from './mode.ts'
import { type Look, untilSettled } from './settling.ts'

/** As many nodes in cluster mode as a cluster takes, but they have not met and have no slots. The user makes the cluster. */
export const empty: SandboxMode = {
  masters: cluster.masters,
  replicas: cluster.replicas,
  sentinels: 0,
  hasBus: true,
  takes: cluster.takes,
  settings: (plan) => cluster.settings(plan),
  untilReady: (places, options) => untilSettled(places, options, lookAt),
}

/** The nodes needn't agree on anything, because the cluster may be half built. */
async function lookAt(connections: readonly NodeConnection[]): Promise<Look> {
  const identities = (await Promise.all(connections.map(identityOf))).filter((identity) => identity !== undefined)
  const isWorking = identities.length < connections.length
  return {
    identities,
    doubt: isWorking ? 'a node is still loading its data' : undefined,
    sureNodes: identities.length,
    isWorking,
  }
}

/** Undefined while the node loads its data. */
async function identityOf(connection: NodeConnection): Promise<NodeIdentity | undefined> {
  const [persistence, nodes] = await connection.pipeline([
    ['INFO', 'persistence'],
    ['CLUSTER', 'NODES'],
  ])
  if (infoFields(persistence).get('loading') === '1') return undefined
  const myself = myselfIn(parseClusterNodes(replyBytes(nodes) ?? ''))
  return {
    port: connection.address.port,
    nodeId: myself?.nodeId ?? '',
    role: myself?.role === 'replica' ? 'replica' : 'primary',
  }
}
