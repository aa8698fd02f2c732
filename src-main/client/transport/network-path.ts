import type { OnReadOpts } from 'node:net'
import { isLoopback, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { isThisMachine } from '../../shared/system/this-machine.ts'
import type { Credentials, TlsSettings } from '../credentials.ts'
import { NatMap, type NatEntry } from './nat-map.ts'
import { noteLayer, openTcp, type NodeStream } from './node-stream.ts'
import type { PodDirectory } from './pod-directory.ts'
import type { ReadOnlyGuard } from './read-only-guard.ts'
import type { RefusedCommands } from '../service/refused-commands.ts'

/*
 * A tunnel looks up each address when it dials, so it survives a failover. A mapped address belongs to a node id, which
 * is checked on every connection: a port forward that leads into another cluster is an error, not data.
 */

/** A way through another machine. Addresses are resolved and dialled from there. */
export interface Tunnel {
  /** Only into Kubernetes, and only after the first dial. */
  readonly pods?: PodDirectory | undefined
  /** @throws ConnectFailure */
  forward(address: NodeAddress, timeoutMs: number): Promise<NodeStream>
  close(): void
}

/** @throws ConnectFailure */
export type StrayCheck = (
  address: NodeAddress,
  path: NetworkPath,
  credentials: Credentials | undefined,
) => Promise<void>

export interface NetworkPathOptions {
  /** The addresses the user gave. If all of them are loopback, other machines are foreign until trusted. */
  readonly seeds?: readonly NodeAddress[] | undefined
  readonly tls?: TlsSettings | boolean | undefined
  /** The path owns the tunnel and closes it. */
  readonly tunnel?: Tunnel | undefined
  readonly natMap?: readonly NatEntry[] | undefined
  /** Connect to any machine that the cluster names. */
  readonly trustsAnnounced?: boolean | undefined
  readonly guard?: ReadOnlyGuard | undefined
  /** See `refuseStray`. */
  readonly strayCheck?: StrayCheck | undefined
}

/**
 * How to reach the nodes of one cluster. The only place that knows about TLS, SSH tunnels and address translation. Callers use the
 * address that the cluster announces. Topology watch, routing, terminal and trib share one path.
 */
export class NetworkPath {
  readonly guard: ReadOnlyGuard | undefined
  readonly natMap: NatMap
  /** Set once a managed service is recognised: what one of its nodes refuses, all do. */
  refusedByService: RefusedCommands | undefined
  readonly #seeds: readonly NodeAddress[]
  readonly #tls: TlsSettings | undefined
  readonly #tunnel: Tunnel | undefined
  readonly #trustsAnnounced: boolean
  readonly #strayCheck: StrayCheck | undefined

  constructor({
    seeds = [],
    tls,
    tunnel,
    natMap = [],
    trustsAnnounced = false,
    guard,
    strayCheck,
  }: NetworkPathOptions) {
    this.#strayCheck = strayCheck
    this.guard = guard
    this.natMap = new NatMap(natMap)
    this.#seeds = seeds
    this.#tls = tls === true ? {} : tls === false ? undefined : tls
    this.#tunnel = tunnel
    this.#trustsAnnounced = trustsAnnounced
  }

  /**
   * Opens a stream to a node.
   * @param onread gets the input of a plain TCP connection, in place of its 'data' events
   * @throws ConnectFailure
   */
  async dial(announced: NodeAddress, timeoutMs: number, onread?: OnReadOpts): Promise<NodeStream> {
    const actual = this.natMap.actualOf(announced)
    const stream =
      this.#tunnel === undefined
        ? await openTcp(actual, timeoutMs, this.speaksTls ? undefined : onread)
        : await this.#tunnel.forward(actual, timeoutMs)
    if (this.#tls === undefined) return stream
    // Loading TLS takes a fifth of the time in which a short command starts.
    const { secured } = await import('./tls-layer.ts')
    const { pods } = this
    const pod = pods?.podAddressOf(actual)
    if (pods && pod) return secured(stream, pod, this.#tls, timeoutMs, pods.namesOf(actual))
    // What the user has typed must be certified itself.
    const isSeed = this.#seeds.some((seed) => sameAddress(seed, actual))
    return noteLayer(await secured(stream, actual, this.#tls, timeoutMs, isSeed ? [] : this.typedHosts), stream)
  }

  /**
   * For each connection that may read or write keys, once it is open: a pod may be back as a primary that the others have replaced.
   * @throws ConnectFailure
   */
  async refuseStray(announced: NodeAddress, credentials: Credentials | undefined): Promise<void> {
    await this.#strayCheck?.(this.natMap.actualOf(announced), this, credentials)
  }

  /** Without seeds, no machine is foreign. */
  get hasSeeds(): boolean {
    return this.#seeds.length > 0
  }

  /** The hosts by which the user has named the deployment. */
  get typedHosts(): string[] {
    return [...this.#seeds.map(({ host }) => host), ...(this.#tls?.typedHosts ?? [])]
  }

  get pods(): PodDirectory | undefined {
    return this.#tunnel?.pods
  }

  get speaksTls(): boolean {
    return this.#tls !== undefined
  }

  /** The id of the node that must answer at an address; undefined if the map does not say. */
  expectedIdAt(announced: NodeAddress): string | undefined {
    return this.natMap.find(announced)?.nodeId
  }

  /**
   * Whether connecting would take the credentials to a machine that the user never named. That is so if every seed is loopback (through
   * a tunnel: the SSH server's loopback), the address is another machine, and neither the map nor `trustsAnnounced` allows it.
   */
  isForeign(address: NodeAddress): boolean {
    if (this.#trustsAnnounced || this.#seeds.length === 0) return false
    if (this.#seeds.some((seed) => sameAddress(seed, address) || !isLoopback(seed.host))) return false
    if (this.natMap.find(address) !== undefined) return false
    return this.#tunnel === undefined ? !isThisMachine(address.host) : !isLoopback(address.host)
  }

  /** Whether the servers mean their own loopback by this address, while it leads to another machine's. */
  isLoopbackElsewhere(address: NodeAddress): boolean {
    if (!isLoopback(address.host) || this.#seeds.length === 0 || this.natMap.find(address) !== undefined) return false
    return !this.#seeds.some(({ host }) => (this.#tunnel === undefined ? isThisMachine(host) : isLoopback(host)))
  }

  /** Closes the tunnel and with it all streams through it. */
  close(): void {
    this.#tunnel?.close()
  }
}
