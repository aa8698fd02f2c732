import type { Bytes } from '../../engine/bytes.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { Greeting } from '../greeting.ts'
import type { LinkPool } from '../link-pool.ts'
import type { NodeLink } from '../node-link.ts'

/** Sharing pays only for busy connections. */
const BUSY_AFTER_COMMANDS = 200
/** A server with a `timeout` closes a connection that is silent for some seconds. */
const OWN_LINK_EVERY_MS = 500
/** Commands without keys that leave nothing behind on their connection, or nothing that a greeting doesn't carry. */
const HARMLESS: ReadonlySet<string> = new Set(['auth', 'hello', 'select', 'readonly', 'readwrite', 'asking', 'ping', 'echo', 'info', 'cluster', 'command', 'config', 'script', 'time', 'role', 'dbsize', 'scan', 'publish'])
const HARMLESS_CLIENT = /^(setname|getname|setinfo|id|info|list|maint_notifications|capa)$/i

/**
 * Chooses the link for each command of a recorded connection. The connection always has its own link to the node, as it would without the
 * proxy. Once it has proved busy, its plain commands on keys take a shared link, until it does something that a shared link can't carry:
 * a transaction, a blocking command, a subscription, tracking.
 */
export class LinkChoice {
  readonly own: NodeLink
  readonly #pool: LinkPool
  readonly #onLost: () => void
  #shared: { readonly link: NodeLink; leave(): void } | undefined
  #plainCount = 0
  #mayShare = true
  #ownUsedAtMs = 0

  constructor(own: NodeLink, pool: LinkPool, onLost: () => void) {
    this.own = own
    this.#pool = pool
    this.#onLost = onLost
  }

  /** The link that writes have taken, if that is a shared one. */
  get shared(): NodeLink | undefined {
    return this.#shared?.link
  }

  linkFor(command: CommandFacts, greeting: Greeting, isAsking: boolean, nowMs: number): NodeLink {
    if (!isPlain(command) || isAsking || !this.#mayShare || this.#plainCount < BUSY_AFTER_COMMANDS) return this.own
    if (nowMs - this.#ownUsedAtMs > OWN_LINK_EVERY_MS) return this.own
    return this.#shared?.link ?? this.#share(greeting)
  }

  /** Takes note of a command that was sent. */
  sent(command: CommandFacts, link: NodeLink, nowMs: number): void {
    if (link === this.own) this.#ownUsedAtMs = nowMs
    if (isPlain(command)) this.#plainCount++
    else if (!isHarmless(command.name, command.args)) this.#mayShare = false
  }

  /** The shared link has the old greeting. It is kept, because WAIT must still ask there for the writes that took it. */
  greetingChanged(): void {
    if (this.#shared !== undefined) this.#mayShare = false
  }

  leaveShared(): void {
    this.#shared?.leave()
    this.#shared = undefined
  }

  #share(greeting: Greeting): NodeLink {
    const { links, release } = this.#pool.borrow(greeting)
    const link = links.to(this.own.address)
    const unlisten = link.onClosed(this.#onLost)
    const leave = (): void => {
      unlisten()
      release()
    }
    this.#shared = { link, leave }
    return link
  }
}

function isPlain({ name, keys, mayBlock }: CommandFacts): boolean {
  return keys.length > 0 && !mayBlock && name !== 'watch' && name !== 'migrate' && !name.endsWith('subscribe')
}

function isHarmless(name: string, args: readonly Bytes[]): boolean {
  return name === 'client' ? HARMLESS_CLIENT.test(args[1] ?? '') : HARMLESS.has(name) && !(name === 'script' && /^debug$/i.test(args[1] ?? ''))
}
