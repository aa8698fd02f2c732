import { ConnectionPool } from '../client/connection-pool.ts'
import { type RespValue, replyBytes, replyItems } from '../resp/reply-value.ts'
import type { NodeAddress } from '../shared/address.ts'
import type { NodeConnection } from '../client/node-connection.ts'
import { connectTo } from './connect.ts'
import type { NodePlace } from './modes/mode.ts'

const LOOK_EVERY_MS = 1000
const ANSWER_TIMEOUT_MS = 2000

/** Notices when servers change roles: Sentinel or the user may tell them to at any time. */
export class RoleWatch {
  readonly #places: () => readonly NodePlace[]
  readonly #onRole: (port: number, primary: NodeAddress | undefined) => void
  readonly #connections = new ConnectionPool<NodeConnection>()
  readonly #timer: NodeJS.Timeout
  #looking: Promise<void> | undefined

  /** `places` are the servers that run right now. `onRole` gets from whom each of them copies, every second; a primary copies from nobody. */
  constructor(places: () => readonly NodePlace[], onRole: (port: number, primary: NodeAddress | undefined) => void) {
    this.#places = places
    this.#onRole = onRole
    this.#timer = setInterval(() => void this.look(), LOOK_EVERY_MS)
    this.#timer.unref()
  }

  /** Asks all servers now. One that doesn't answer keeps the role it had. */
  look(): Promise<void> {
    return (this.#looking ??= this.#askAll().finally(() => {
      this.#looking = undefined
    }))
  }

  close(): void {
    clearInterval(this.#timer)
    this.#connections.close()
  }

  async #askAll(): Promise<void> {
    const answers = await Promise.all(this.#places().map(async (place) => ({ place, reply: await this.#ask(place) })))
    for (const { place, reply } of answers) {
      const [role, host, port] = (replyItems(reply) ?? []).map(replyBytes)
      if (role === 'master') this.#onRole(place.port, undefined)
      if (role === 'slave' && host !== undefined) this.#onRole(place.port, { host, port: Number(port) })
    }
  }

  /** @returns undefined if it doesn't answer: it may be paused, or has just ended */
  async #ask(place: NodePlace): Promise<RespValue | undefined> {
    return this.#connections
      .get(String(place.port), () => connectTo(place, ANSWER_TIMEOUT_MS))
      .then((connection) => connection.send(['ROLE']))
      .catch(() => undefined)
  }
}
