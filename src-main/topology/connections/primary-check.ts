import { setTimeout as sleep } from 'node:timers/promises'
import { formatAddress } from '../../shared/address.ts'
import { infoFields } from '../../client/replies/info.ts'
import { unlessLost } from '../../client/connect-failure.ts'
import type { NodeConnection } from '../../client/node-connection.ts'
import { PROMOTION_SHOWS_WITHIN_MS } from '../sentinel/primary-finder.ts'
import type { ClusterConnections } from './cluster-connections.ts'
import type { NodeLabel } from './connections-data.ts'
import { replacedPrimaries } from './replaced-primaries.ts'
import { hasPromotedReplica, isWatched, replicaCountAt } from './sentinel-signs.ts'

interface Contact {
  readonly connection: NodeConnection
  /** Undefined for a user without INFO. */
  readonly runId: string | undefined
  /** Only of a primary whose sentinels can't be asked. */
  readonly replicaCount: number | undefined
}

/** A node whose confirmed writes may be lost. `replaced`: it failed, lost its role or is about to. `unconfirmed`: no sentinel could be asked. */
export interface Doubt {
  readonly node: NodeLabel
  readonly why: 'replaced' | 'unconfirmed'
}

/** Remembers the primaries that a piece of work used, and tells afterwards whether they still are what they were. */
export class PrimaryCheck {
  readonly #cluster: ClusterConnections
  /** How each node first answered. */
  readonly #met = new Map<string, { readonly node: NodeLabel; readonly contact: Promise<Contact | undefined> }>()

  constructor(cluster: ClusterConnections) {
    this.#cluster = cluster
  }

  get nodes(): NodeLabel[] {
    return [...this.#met.values()].map(({ node }) => node)
  }

  /** Covers a node that has just answered. */
  note(node: NodeLabel): void {
    if (!this.#met.has(formatAddress(node))) this.#met.set(formatAddress(node), { node, contact: this.#contact(node) })
  }

  /** Covers the primaries that answer from now on, also before they get a command. */
  async meetPrimaries(): Promise<void> {
    await Promise.all(
      this.#cluster.primaries.map(async (node) => {
        const contact = this.#contact(node)
        if ((await contact) !== undefined) this.#met.set(formatAddress(node), { node, contact })
      }),
    )
  }

  /** Call it after the last command was answered. */
  async doubts(): Promise<Doubt[]> {
    const [isConfirmed, replaced] = await Promise.all([this.#lookAfresh(), replacedPrimaries(this.#cluster)])
    const doubts = await Promise.all(
      [...this.#met.values()].map(async ({ node, contact }): Promise<Doubt[]> => {
        const isDemoted =
          (node.role === 'primary' && this.#cluster.labelAt(node).role === 'replica') ||
          replaced.some(({ nodeId }) => nodeId === node.nodeId)
        if (isDemoted || !this.#cluster.staysPrimary(node) || !(await this.#isSameProcess(node, await contact)))
          return [{ node, why: 'replaced' }]
        const why = isConfirmed ? await this.#doubtBySigns(node, await contact) : 'unconfirmed'
        return why === undefined ? [] : [{ node, why }]
      }),
    )
    return doubts.flat()
  }

  /** Whether sentinels that can't be asked have promoted a replica of this node, by the latest snapshot. */
  async isOvertaken(node: NodeLabel): Promise<boolean> {
    return (
      this.#mayHaveUnknownSentinels(node) &&
      hasPromotedReplica(this.#cluster.topology, node.nodeId) &&
      (await this.#ask(node, isWatched)) === true
    )
  }

  #mayHaveUnknownSentinels({ role }: NodeLabel): boolean {
    return role === 'primary' && this.#cluster.topology.kind !== 'cluster' && this.#cluster.sentinelGroup === undefined
  }

  /** A failover takes one replica from the old primary at once, and the others soon after. */
  async #doubtBySigns(node: NodeLabel, first: Contact | undefined): Promise<Doubt['why'] | undefined> {
    const cluster = this.#cluster
    if (!this.#mayHaveUnknownSentinels(node)) return undefined
    const watched =
      first?.replicaCount !== undefined ||
      (await this.#ask(node, (connection) => isWatched(connection, hasPromotedReplica(cluster.topology, node.nodeId))))
    if (watched === false) return undefined
    const { nodes } = cluster.topology
    if (watched === true && (nodes.length < 2 || nodes.some(({ answers }) => answers !== true)))
      await sleep(PROMOTION_SHOWS_WITHIN_MS)
    await cluster.refreshTopology()
    // Their first hello may have come only now.
    if (cluster.sentinelGroup !== undefined)
      return !(await this.#lookAfresh()) ? 'unconfirmed' : cluster.staysPrimary(node) ? undefined : 'replaced'
    if (!cluster.staysPrimary(node)) return 'replaced'
    if (hasPromotedReplica(cluster.topology, node.nodeId)) return watched === true ? 'replaced' : 'unconfirmed'
    return watched === true && ((await this.#ask(node, replicaCountAt)) ?? 0) < Math.max(1, first?.replicaCount ?? 0)
      ? 'unconfirmed'
      : undefined
  }

  #ask<T>(node: NodeLabel, question: (connection: NodeConnection) => Promise<T>): Promise<T | undefined> {
    return unlessLost(this.#cluster.sharedTo(node).then(question))
  }

  /** @returns false if sentinels decide who the primary is, and none has said so just now */
  async #lookAfresh(): Promise<boolean> {
    const cluster = this.#cluster
    if (cluster.sentinelGroup === undefined) return cluster.refreshTopology().then(() => true)
    if (cluster.sentinelGroup.isPartlyKnown === true) await sleep(PROMOTION_SHOWS_WITHIN_MS)
    return cluster.askSentinels()
  }

  /** A server that closes an idle connection has lost nothing. */
  async #isSameProcess(node: NodeLabel, first: Contact | undefined): Promise<boolean> {
    if ((await unlessLost(first?.connection.send(['PING']))) !== undefined) return true
    return first?.runId !== undefined && first.runId === (await this.#contact(node))?.runId
  }

  #contact(node: NodeLabel): Promise<Contact | undefined> {
    return this.#ask(node, async (connection) => ({
      connection,
      runId: infoFields(await connection.send(['INFO', 'server'])).get('run_id'),
      replicaCount:
        this.#mayHaveUnknownSentinels(node) && (await isWatched(connection)) === true
          ? await replicaCountAt(connection)
          : undefined,
    }))
  }
}
