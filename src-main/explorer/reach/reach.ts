import { setTimeout as sleep } from 'node:timers/promises'
import type { Bytes } from '../../engine/bytes.ts'
import { keySlot } from '../../engine/key-slot.ts'
import { formatAddress, sameAddress } from '../address.ts'
import { ConnectFailure } from '../connect-failure.ts'
import type { NetworkPath } from '../connect/network-path.ts'
import type { Credentials } from '../credentials.ts'
import type { NodeAddress } from '../hop-trace.ts'
import { NodeConnection } from '../node-connection.ts'
import type { Topology, TopologyNode } from '../topology.ts'
import { Pace } from './pace.ts'
import type { NodeLabel } from './reach-data.ts'

export interface ReachOptions {
  readonly seed: NodeAddress
  readonly path: NetworkPath
  readonly credentials: Credentials | undefined
  /** It must have taken its first picture. */
  readonly watch: { readonly topology: Topology | undefined; hurry(forMs: number): void; refresh(): Promise<Topology> }
}

const REPLY_LIMIT_MS = 10_000
const HURRY_MS = 5000
const LOOK_LIMIT_MS = 1000

/** The way to every node of one open connection, for all who read or change its keys and figures. Nothing that it sends is traced. */
export class Reach {
  readonly #options: ReachOptions
  readonly #shared = new Map<string, Promise<NodeConnection>>()
  readonly #opened = new Set<NodeConnection>()
  readonly #paces = new Map<string, Pace>()
  #labelled: { readonly topology: Topology; readonly labels: readonly NodeLabel[] } | undefined
  #isClosed = false

  constructor(options: ReachOptions) {
    this.#options = options
  }

  /** The latest picture. */
  get topology(): Topology {
    return this.#options.watch.topology!
  }

  get isClosed(): boolean {
    return this.#isClosed
  }

  get isReadOnly(): boolean {
    return this.#options.path.guard?.isOn === true
  }

  /** All servers, also those that are down: shard by shard, each primary before its replicas. */
  get nodes(): readonly NodeLabel[] {
    const { topology } = this
    if (this.#labelled?.topology !== topology) this.#labelled = { topology, labels: labelsOf(topology) }
    return this.#labelled.labels
  }

  /** Those that hold the keys, also if they are down. Without cluster mode that is one server. */
  get primaries(): readonly NodeLabel[] {
    const { kind, shards, nodes } = this.topology
    if (kind !== 'cluster') return this.#onlyPrimary()
    const isEmpty = ({ importing, keyCount = 0, answers }: TopologyNode): boolean => importing.length === 0 && (keyCount === 0 || answers !== true)
    const holders = new Set(shards.filter(({ primaryId, slotCount }) => slotCount > 0 || nodes.some((node) => node.nodeId === primaryId && !isEmpty(node))).map(({ primaryId }) => primaryId))
    return this.nodes.filter(({ nodeId }) => holders.has(nodeId))
  }

  /** By the latest picture, which may be some seconds old; undefined if nobody serves the key's slot. */
  ownerOf(key: Bytes): NodeLabel | undefined {
    const { kind, shards } = this.topology
    if (kind !== 'cluster') return this.#onlyPrimary()[0]
    const slot = keySlot(key)
    const shard = shards.find(({ slotRanges }) => slotRanges.some(([first, last]) => first <= slot && slot <= last))
    return shard && this.nodes.find(({ nodeId }) => nodeId === shard.primaryId)
  }

  /** The label of the node that a redirect names, also if the picture doesn't have it yet. */
  labelAt(address: NodeAddress): NodeLabel {
    return this.nodes.find((node) => sameAddress(node, address)) ?? { nodeId: '', host: address.host, port: address.port, role: 'unknown', shard: undefined, colorIndex: undefined }
  }

  /** Something says that the picture is out of date. */
  lookAgain(): void {
    this.#options.watch.hurry(HURRY_MS)
  }

  /** Takes a new picture, but waits for it only for a moment: a node that hangs holds it up. */
  async lookNow(): Promise<void> {
    // If no node answers, the old picture stays, and the connection shows that it is broken.
    const looked = this.#options.watch.refresh().catch(() => undefined)
    await Promise.race([looked, sleep(LOOK_LIMIT_MS, undefined, { ref: false })])
  }

  /** Every scan of a node goes through this. */
  paceOf(address: NodeAddress): Pace {
    const name = formatAddress(address)
    if (!this.#paces.has(name)) this.#paces.set(name, new Pace())
    return this.#paces.get(name)!
  }

  /** The connection that everybody shares. It is for short commands that leave no state behind. @throws ConnectFailure */
  async sharedTo(address: NodeAddress): Promise<NodeConnection> {
    const name = formatAddress(address)
    const known = this.#shared.get(name)
    if (known !== undefined) return known
    const opening = this.open(address)
    const forget = (): void => void this.#shared.delete(name)
    this.#shared.set(name, opening)
    opening.then((connection) => connection.onClosed(forget), forget)
    return opening
  }

  /** A connection of one's own, for WATCH, subscriptions and long replies. The caller closes it. @throws ConnectFailure */
  async open({ host, port }: NodeAddress): Promise<NodeConnection> {
    const { seed, path, credentials } = this.#options
    const address = { host, port }
    if (path.isForeign(address) && !sameAddress(address, seed)) throw new ConnectFailure('foreign', address, 'not asked, as it is another machine than the one you connected to')
    const connection = this.#isClosed ? undefined : await NodeConnection.open({ address, path, credentials, commandTimeoutMs: REPLY_LIMIT_MS })
    if (connection === undefined || this.#isClosed) {
      connection?.close()
      throw new ConnectFailure('lost', address, 'Connection closed')
    }
    this.#opened.add(connection)
    connection.onClosed(() => this.#opened.delete(connection))
    return connection
  }

  close(): void {
    this.#isClosed = true
    for (const connection of [...this.#opened]) connection.close()
  }

  /** Sentinels may watch several primaries, whose keys have nothing to do with each other. */
  #onlyPrimary(): NodeLabel[] {
    const { shards } = this.topology
    const letter = this.nodes.find((node) => sameAddress(node, this.#options.seed))?.shard
    const shard = shards.find((each) => each.letter === letter) ?? shards[0]
    return this.nodes.filter(({ nodeId }) => nodeId === shard?.primaryId)
  }
}

function labelsOf({ shards, nodes }: Topology): NodeLabel[] {
  const rest = new Map(nodes.map((node) => [node.nodeId, node]))
  const label = ({ nodeId, host, port, role }: TopologyNode, shard?: string, colorIndex?: number): NodeLabel => {
    rest.delete(nodeId)
    return { nodeId, host, port, role, shard, colorIndex }
  }
  const inShards = shards.flatMap(({ letter, colorIndex, primaryId, replicaIds, formerPrimaryIds = [] }) =>
    [primaryId, ...replicaIds, ...formerPrimaryIds].flatMap((nodeId) => (rest.has(nodeId) ? [label(rest.get(nodeId)!, letter, colorIndex)] : [])),
  )
  return [...inShards, ...[...rest.values()].filter(({ health }) => health !== 'handshake' && health !== 'noaddr').map((node) => label(node))]
}
