import type {
  ConnectionInfo,
  NodeAddress,
  Sentinel,
  SentinelGroup,
  Topology,
  TopologyNode,
} from '../../../src-main/contract/model.ts'

/** The servers that take part in a trial. They keep their parts until it is over, whatever role they have by then. */
export interface Scene {
  readonly primary: NodeAddress
  readonly replica: NodeAddress
  readonly backlogBytes: number
  readonly hasPassword: boolean
  readonly username: string | undefined
  /** Undefined if no sentinel watches them. */
  readonly group: SentinelGroup | undefined
}

const DEFAULT_BACKLOG_BYTES = 1024 * 1024

/** Casts the first primary that answers and has a replica in sync; undefined if there is none. */
export function sceneIn(
  topology: Topology,
  { hasPassword, username }: Pick<ConnectionInfo, 'hasPassword' | 'username'>,
): Scene | undefined {
  for (const replica of topology.nodes) {
    const primary = topology.nodes.find(
      ({ nodeId, role, health }) => nodeId === replica.primaryId && role === 'primary' && health === 'ok',
    )
    if (primary === undefined || replica.replication?.link?.state !== 'connected') continue
    return {
      primary: addressOf(primary),
      replica: addressOf(replica),
      backlogBytes: primary.replication?.backlog?.sizeBytes ?? DEFAULT_BACKLOG_BYTES,
      hasPassword,
      username,
      group: topology.sentinelGroups?.find(({ primaryId }) => primaryId === primary.nodeId),
    }
  }
  return undefined
}

export function serverAt(topology: Topology, { host, port }: NodeAddress): TopologyNode | undefined {
  return topology.nodes.find((node) => node.host === host && node.port === port)
}

export function sentinelsIn(topology: Topology, group: string | undefined): readonly Sentinel[] {
  return topology.sentinelGroups?.find(({ name }) => name === group)?.sentinels ?? []
}

function addressOf({ host, port }: TopologyNode): NodeAddress {
  return { host, port }
}
