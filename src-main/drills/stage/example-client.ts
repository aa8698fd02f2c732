import { keySlot } from '../../shared/key-slot.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { parseRedirect, type Redirect } from '../../client/redirect.ts'
import { SlotCache } from '../../client/router/slot-table.ts'
import { HOST } from '../../sandbox/host.ts'
import type { ClientHabit } from '../drill-data.ts'
import { type Command, errorWordOf, NodeLinks } from './node-links.ts'

const MOST_HOPS = 5

export interface Outcome {
  /** Undefined if the node has not answered. */
  readonly replies: readonly RespValue[] | undefined
  /** The node that was asked last. */
  readonly port: number
  readonly moved: number
  readonly ask: number
}

/**
 * A cluster client as applications have them: it keeps a slot table, follows redirects, and asks another node for the table after a failure.
 * It never sends a command again that may have been carried out.
 */
export class ExampleClient {
  readonly #ports: readonly number[]
  readonly #habit: ClientHabit
  readonly #links: NodeLinks
  readonly #table = new SlotCache()
  #reloadCount = 0

  constructor(ports: readonly number[], timeoutMs: number, habit: ClientHabit = 'learns') {
    this.#ports = ports
    this.#habit = habit
    this.#links = new NodeLinks(timeoutMs)
  }

  /** Sends commands to the node that serves the first one's key, which is its first argument. */
  async send(...commands: readonly Command[]): Promise<Outcome> {
    const slot = keySlot(commands[0]![1]!)
    const counts = { moved: 0, ask: 0 }
    let isAsking = false
    for (let port = this.#table.ownerOf(slot)?.port ?? this.#ports[0]!; ;) {
      const replies: RespValue[] | undefined = (
        await this.#links.pipeline(port, isAsking ? [['ASKING'], ...commands] : commands)
      )?.slice(Number(isAsking))
      const first: RespValue | undefined = replies?.[0]
      const redirect: Redirect | undefined = first?.type === 'error' ? parseRedirect(first.message, HOST) : undefined
      if (first === undefined || errorWordOf(first) === 'CLUSTERDOWN') await this.reload(port)
      if (redirect === undefined || counts.moved + counts.ask === MOST_HOPS) return { replies, port, ...counts }
      counts[redirect.kind]++
      isAsking = redirect.kind === 'ask'
      port = redirect.to.port
      if (!isAsking && this.#habit === 'reloads') await this.#reloadFrom(port)
      if (!isAsking && this.#habit !== 'forgets') this.#table.learn(slot, redirect.to)
    }
  }

  /** Fetches the slot table, each time from another node. */
  reload(exceptPort?: number): Promise<void> {
    const ports = this.#ports.filter((port) => port !== exceptPort)
    return this.#reloadFrom(ports[this.#reloadCount++ % ports.length]!)
  }

  close(): void {
    this.#links.close()
  }

  async #reloadFrom(port: number): Promise<void> {
    const reply = await this.#links.send(port, 'CLUSTER', 'SLOTS')
    if (reply !== undefined) this.#table.load(reply, HOST)
  }
}
