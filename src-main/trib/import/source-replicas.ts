import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { replicationFactsIn } from '../../topology/replication/replication-info.ts'
import { TribNode } from '../trib-node.ts'
import type { NodeAccess } from '../../client/target.ts'
import { unlessGone } from '../verify/holders.ts'
import { refuseForeign, viewFrom } from './live/find-source.ts'
import { roleOf } from './source-role.ts'
import { infoOf } from './live/info-of.ts'

/* The replicas of a server outside the cluster. A primary is not told when one of them takes its place. */

/** @throws ConnectFailure */
export async function replicaAddresses(server: TribNode): Promise<NodeAddress[]> {
  return (await roleOf(server)).replicas.map(({ address }) => address)
}

/**
 * The names of those former replicas that have left the server, and are primaries now.
 * @throws ConnectFailure
 */
export async function promotedReplicas(
  server: TribNode,
  former: readonly NodeAddress[],
  access: NodeAccess,
): Promise<string[]> {
  if (former.length === 0) return []
  const present = [server.address, ...(await replicaAddresses(server))]
  const left = former.filter((address) => !present.some((one) => sameAddress(one, address)))
  const arePrimaries = await Promise.all(
    left.map((address) =>
      unlessGone(async () => {
        refuseForeign([server.address], address, access)
        const node = await TribNode.connect(address, access)
        const { primary, runId } = await roleOf(node).finally(() => node.close())
        // The server itself may have two addresses.
        return primary === undefined && (runId === '' || runId !== (await roleOf(server)).runId)
      }),
    ),
  )
  return [...new Set(left.filter((_, i) => arePrimaries[i]).map(formatAddress))]
}

/** False only if the server says that it has no replica, and remembers none. @throws ConnectFailure */
export async function mayBeReplicated(server: TribNode): Promise<boolean> {
  const info = await infoOf(server, 'replication')
  return info.get('master_repl_offset') !== '0' || info.get('connected_slaves') !== '0'
}

/**
 * Whether a server that was named as a replica belongs with these. The address that a replica announces may lead to any server from here,
 * as it does behind Docker or a tunnel.
 * @throws ConnectFailure
 */
export async function belongsWith(candidate: TribNode, members: readonly TribNode[]): Promise<boolean> {
  const { primary, isLinkUp } = await roleOf(candidate)
  const [own = [], ...others] = await Promise.all([candidate, ...members].map(historiesOf))
  if (others.flat().some((historyId) => own.includes(historyId))) return true
  if (primary === undefined || (own.length > 0 && isLinkUp)) return false
  // Without a sync or the right to INFO, only its primary's address tells. That means the same only if both are reached the same way.
  const isMapped = ({ address, access }: TribNode): boolean => access.path?.natMap.find(address) !== undefined
  const source = members.find(({ address }) => sameAddress(address, primary))
  if (source !== undefined) return isMapped(source) === isMapped(candidate)
  return own.length === 0 && !viewFrom([members[0]!.address], candidate.access).isLoopbackElsewhere(candidate.address)
}

/** None if this user may not ask. */
async function historiesOf(node: TribNode): Promise<string[]> {
  const facts = replicationFactsIn(await infoOf(node, 'replication'))
  return [facts?.historyId, facts?.earlier?.historyId].filter(
    (historyId): historyId is string => historyId !== undefined && historyId !== '',
  )
}
