import type { NodeAddress } from '../shared/address.ts'
import type { Credentials, TlsSettings } from './credentials.ts'
import { NetworkPath } from './transport/network-path.ts'

/** How to reach the nodes of a deployment and log in. */
export interface NodeAccess {
  readonly credentials?: Credentials | undefined
  /** The transport: TLS, SSH tunnel, address map and read-only guard. */
  readonly path?: NetworkPath | undefined
  /** Short for a path with nothing but TLS. Ignored if `path` is given. */
  readonly tls?: TlsSettings | boolean | undefined
  /** A server that has been checked. Each further socket to its address must lead to it. */
  readonly checkedServer?: { readonly address: NodeAddress; readonly runId: string } | undefined
}

/** A cluster, a replication group or a single server, as the user has named it. */
export interface Target extends NodeAccess {
  readonly seed: NodeAddress
  /** Tried in order if `seed` does not answer. */
  readonly moreSeeds?: readonly NodeAddress[] | undefined
  /** Without `path`: also connect to other machines that a server on this one names. */
  readonly followForeignHosts?: boolean | undefined
  readonly db?: number | undefined
  /** The name under which sentinels watch the primary. */
  readonly sentinelGroup?: string | undefined
  /** Only if sentinels have another login than the servers. */
  readonly sentinelCredentials?: Credentials | undefined
}

/** Whoever made the path closes it. */
export interface OpenTarget extends Target {
  readonly path: NetworkPath
}

export function seedsOf({ seed, moreSeeds = [] }: Target): NodeAddress[] {
  return [seed, ...moreSeeds]
}

export function pathOf(target: Target): NetworkPath {
  const { path, tls, followForeignHosts } = target
  return path ?? new NetworkPath({ seeds: seedsOf(target), tls, trustsAnnounced: followForeignHosts })
}
