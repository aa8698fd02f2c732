import { asciiLower } from '../../engine/ascii.ts'
import type { Bytes } from '../../engine/bytes.ts'
import { factsOf, isScript } from '../command-facts.ts'
import type { SlotMap } from '../slot-map.ts'

interface Hold {
  readonly keys: ReadonlySet<Bytes>
  /** It has a write without keys, such as FLUSHALL. */
  readonly isForAll: boolean
  readonly wakers: Set<() => void>
}

/**
 * The keys that clients which have closed are still about to write. A server runs such commands before those that reach it later. The proxy
 * may first have to connect or to follow a redirect, so later commands on these keys wait.
 */
export class ClosingClients {
  /** In the order in which they closed. */
  readonly #holds = new Map<object, Hold>()
  readonly #map: Pick<SlotMap, 'commands'>

  constructor(map: Pick<SlotMap, 'commands'>) {
    this.#map = map
  }

  hold(client: object, requests: Iterable<readonly Bytes[]>): void {
    const keys = new Set<Bytes>()
    let isForAll = false
    for (const args of requests) {
      const command = factsOf(asciiLower(args[0]!), args, this.#map.commands)
      if (!command.isRead) for (const key of command.keys) keys.add(key)
      isForAll ||= command.keys.length === 0 && this.#writes(command.name, args)
    }
    if (isForAll || keys.size > 0) this.#holds.set(client, { keys, isForAll, wakers: new Set() })
  }

  release(client: object): void {
    const hold = this.#holds.get(client)
    this.#holds.delete(client)
    for (const wake of hold?.wakers ?? []) wake()
  }

  /** @param wake is called when the wait is over */
  mustWait(client: object, name: string, args: readonly Bytes[], wake: () => void): boolean {
    if (this.#holds.size === 0) return false
    const { keys } = factsOf(name, args, this.#map.commands)
    if (keys.length === 0 && !this.#writes(name, args)) return false
    for (const [other, hold] of this.#holds) {
      if (other === client) return false
      if (!hold.isForAll && keys.length > 0 && !keys.some((key) => hold.keys.has(key))) continue
      hold.wakers.add(wake)
      return true
    }
    return false
  }

  #writes(name: string, args: readonly Bytes[]): boolean {
    return isScript(name) || this.#map.commands.flagsOf(args).has('write')
  }
}
