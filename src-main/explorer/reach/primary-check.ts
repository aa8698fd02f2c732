import { setTimeout as sleep } from 'node:timers/promises'
import { replyBytes } from '../../engine/resp/reply-value.ts'
import { formatAddress } from '../address.ts'
import { parseInfoFields } from '../cluster-nodes-text.ts'
import { unlessLost } from '../connect-failure.ts'
import type { NodeConnection } from '../node-connection.ts'
import type { Reach } from './reach.ts'
import type { NodeLabel } from './reach-data.ts'

interface Contact {
  readonly connection: NodeConnection
  /** Undefined for a user without INFO. */
  readonly runId: string | undefined
}

/** A node whose confirmed writes may be lost. `replaced`: it failed, lost its role or is about to. `unconfirmed`: no sentinel could be asked. */
export interface Doubt {
  readonly node: NodeLabel
  readonly why: 'replaced' | 'unconfirmed'
}

/** A sentinel asks the replica that it promotes once a second, and then tells the others. */
const PROMOTION_SHOWS_WITHIN_MS = 2000

/** Remembers the primaries that a piece of work used, and tells afterwards whether they still are what they were. */
export class PrimaryCheck {
  readonly #reach: Reach
  /** How each node first answered. */
  readonly #met = new Map<string, { readonly node: NodeLabel; readonly contact: Promise<Contact | undefined> }>()

  constructor(reach: Reach) {
    this.#reach = reach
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
    await Promise.all(this.#reach.primaries.map(async (node) => {
      const contact = this.#contact(node)
      if ((await contact) !== undefined) this.#met.set(formatAddress(node), { node, contact })
    }))
  }

  /** Call it after the last command was answered. */
  async doubts(): Promise<Doubt[]> {
    const isConfirmed = await this.#lookAfresh()
    const doubts = await Promise.all([...this.#met.values()].map(async ({ node, contact }): Promise<Doubt[]> => {
      const isDemoted = node.role === 'primary' && this.#reach.labelAt(node).role === 'replica'
      if (isDemoted || !this.#reach.staysPrimary(node) || !(await this.#isSameProcess(node, await contact))) return [{ node, why: 'replaced' }]
      return isConfirmed ? [] : [{ node, why: 'unconfirmed' }]
    }))
    return doubts.flat()
  }

  /** @returns false if sentinels decide who the primary is, and none has said so just now */
  async #lookAfresh(): Promise<boolean> {
    const reach = this.#reach
    if (reach.sentinelGroup === undefined) return reach.lookNow().then(() => true)
    if (reach.sentinelGroup.isPartlyKnown === true) await sleep(PROMOTION_SHOWS_WITHIN_MS)
    return reach.askSentinels()
  }

  /** A server that closes an idle connection has lost nothing. */
  async #isSameProcess(node: NodeLabel, first: Contact | undefined): Promise<boolean> {
    if ((await unlessLost(first?.connection.send(['PING']))) !== undefined) return true
    return first?.runId !== undefined && first.runId === (await this.#contact(node))?.runId
  }

  #contact(node: NodeLabel): Promise<Contact | undefined> {
    return unlessLost(this.#reach.sharedTo(node).then(async (connection) => ({ connection, runId: parseInfoFields(replyBytes(await connection.send(['INFO', 'server'])) ?? '').get('run_id') })))
  }
}
