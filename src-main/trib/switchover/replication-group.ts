import { isSentinelInfo } from '../../client/replies/info.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { linkEvidence } from '../../topology/replication/server-proofs.ts'
import { reportOfInfo } from '../../topology/replication/server-report.ts'
import { switchoverMessages } from '../messages/switchover.ts'
import { tribMessages } from '../messages/trib.ts'
import { TribRefusal } from '../refusal.ts'
import type { Info, Servers } from './servers.ts'

/** A server, with what it said when it was found. */
export interface Server {
  readonly address: NodeAddress
  readonly name: string
  readonly info: Info
}

/** A primary and its direct replicas, at the addresses that it lists for them. */
export interface ReplicationGroup {
  readonly primary: Server
  readonly successor: Server
  readonly others: readonly Server[]
}

/** @throws TribRefusal, ConnectFailure */
export async function readServer(address: NodeAddress, servers: Servers): Promise<Server> {
  const [info, name] = [await servers.infoAt(address), formatAddress(address)]
  if (info.get('cluster_enabled') === '1') throw new TribRefusal('BAD_ARGUMENT', [switchoverMessages.inCluster(name)])
  if (isSentinelInfo(info)) throw new TribRefusal('BAD_ARGUMENT', [switchoverMessages.isSentinel(name)])
  return { address, name, info }
}

export function isSameServer(one: Server, other: Pick<Server, 'info'>): boolean {
  return one.info.get('run_id') === other.info.get('run_id')
}

export function isPrimary({ info }: Pick<Server, 'info'>): boolean {
  return info.get('role') === 'master'
}

/** @throws TribRefusal unless the replica has a link to a server that is a primary; ConnectFailure */
export async function readGroup(replica: Server, servers: Servers): Promise<ReplicationGroup> {
  const { primary: address, isLinkUp } = reportOfInfo(replica.info)
  if (address === undefined || !isLinkUp) throw notLinked(replica.name)
  const primary = await readServer(address, servers)
  if (!isPrimary(primary))
    throw new TribRefusal('BAD_ARGUMENT', [switchoverMessages.chained(replica.name, primary.name)])
  const replicas = await replicasOf(primary, servers)
  const successor = replicas.find((one) => isSameServer(one, replica))
  if (successor === undefined)
    throw new TribRefusal('UNKNOWN_NODE', [switchoverMessages.notListed(replica.name, primary.name)])
  return { primary, successor, others: replicas.filter((one) => one !== successor) }
}

/** Behind NAT, a listed address can lead to any server. @throws TribRefusal, ConnectFailure */
export async function replicasOf(upstream: Server, servers: Servers): Promise<Server[]> {
  const replicas: Server[] = []
  for (const { address, isOnline } of reportOfInfo(upstream.info).replicas) {
    const replica = await readServer(address, servers)
    const followsAnother = (linkEvidence(reportOfInfo(replica.info), reportOfInfo(upstream.info)) ?? 'same') !== 'same'
    if (isOnline && (isPrimary(replica) || followsAnother || replicas.some((one) => isSameServer(one, replica))))
      throw new TribRefusal('UNKNOWN_NODE', [switchoverMessages.otherServer(replica.name, upstream.name)])
    replicas.push(replica)
  }
  return replicas
}

export function notLinked(replica: string): TribRefusal {
  return new TribRefusal('NOT_SYNCED', [
    tribMessages.errorWithAdvice(switchoverMessages.notLinked(replica), switchoverMessages.askDoctor),
  ])
}
