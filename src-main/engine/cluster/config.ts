/** Settings of one node that the cluster core reads. The names are those of `redis.conf` without `cluster-`. */
export interface ClusterConfig {
  /** The client port of the same kind as the bus: with `tls-cluster`, the TLS port. */
  readonly port: number
  /** The client port of the other kind, as it is announced; 0 or missing if there is none. */
  readonly secondPort?: number
  /** `tls-cluster` */
  readonly isTls?: boolean
  /** `tls-replication` */
  readonly isReplicationTls?: boolean
  readonly busPort: number
  readonly nodeTimeoutMs: number
  readonly requireFullCoverage: boolean
  readonly allowReadsWhenDown: boolean
  readonly allowPubsubshardWhenDown: boolean
  readonly allowReplicaMigration: boolean
  readonly migrationBarrier: number
  /** 0 turns off the check of how old a replica's data is. */
  readonly replicaValidityFactor: number
  readonly replicaNoFailover: boolean
  readonly replPingReplicaPeriodSeconds: number
  readonly preferredEndpointType: 'ip' | 'hostname' | 'unknown-endpoint'
  /** Empty if nothing is announced. Peers then use the address of the connection. */
  readonly announceIp: string
  /** 0 if the real port is announced. */
  readonly announcePort: number
  readonly announceBusPort: number
  readonly announceHostname: string
  /** `cluster-announce-human-nodename` */
  readonly announceNodename?: string
  /** Whether CLUSTER FORGET is passed on to other nodes, as since Redis 7.2. The simulator shows what happens without that. */
  readonly spreadsForget?: boolean
  /** A lower limit than usual for the healthy nodes that a heartbeat tells about. No setting leads here; the simulator uses it. */
  readonly mostGossipEntries?: number | undefined
}

/** Redis's defaults for a node that serves clients on `port` and the bus on `busPort`. */
export function defaultClusterConfig(port: number, busPort: number = port + 10000): ClusterConfig {
  return {
    port,
    busPort,
    nodeTimeoutMs: 15000,
    requireFullCoverage: true,
    allowReadsWhenDown: false,
    allowPubsubshardWhenDown: true,
    allowReplicaMigration: true,
    migrationBarrier: 1,
    replicaValidityFactor: 10,
    replicaNoFailover: false,
    replPingReplicaPeriodSeconds: 10,
    preferredEndpointType: 'ip',
    announceIp: '',
    announcePort: 0,
    announceBusPort: 0,
    announceHostname: '',
  }
}

/** The client port that this node announces. */
export function announcedPort(config: ClusterConfig): number {
  return config.announcePort || config.port
}

/** The bus port that this node announces. */
export function announcedBusPort(config: ClusterConfig): number {
  return config.announceBusPort || config.busPort
}

/** The port at which a node serves those who speak TLS, or those who don't. If only one is known, that one (getNodeClientPort). */
export function clientPortOf(
  config: ClusterConfig,
  node: { readonly port: number; readonly plainPort: number },
  isTls = false,
): number {
  return isTls === (config.isTls ?? false) ? node.port : node.plainPort || node.port
}
