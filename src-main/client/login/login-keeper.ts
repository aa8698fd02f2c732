import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { authCommand, type Credentials } from '../credentials.ts'

export interface KeptConnection {
  /** It waits for a reply, or listens to a stream. */
  isBusy(): boolean
  /** Sends AUTH, and drops its reply. */
  send(auth: readonly Bytes[]): void
}

const IDLE_CHECK_MS = 1000
/** The start of a request whose command matters here, with its first argument. A value that looks like one can't be told from it. */
const ENCODED = /\*\d+\r\n\$\d+\r\n(multi|exec|discard|asking|auth|reset|client)\r\n(?:\$\d+\r\n(\w+)\r\n)?/gi

/**
 * Logs an open connection in again when its password has been renewed: servers close those whose token has expired. AUTH goes out before
 * the next command, or when the connection is idle, but never where it would change what other commands do.
 */
export class LoginKeeper {
  readonly #credentials: Credentials
  readonly #connection: KeptConnection
  readonly #unlisten: (() => void) | undefined
  #idleCheck: NodeJS.Timeout | undefined
  #isDue = false
  #isInTransaction = false
  /** The last command applies to the next one only, and AUTH would use it up. */
  #awaitsCommand = false

  constructor(credentials: Credentials, connection: KeptConnection) {
    this.#credentials = credentials
    this.#connection = connection
    this.#unlisten = credentials.renewal?.onRenewed(() => this.#renew())
  }

  /** For a keeper that is made after the first login. The password may have been renewed while that was on its way. */
  followLogin(auth: readonly Bytes[]): void {
    if (authCommand(this.#credentials)?.at(-1) !== auth.at(-1)) this.#renew()
  }

  /** Call this before the commands are sent. */
  before(commands: readonly (readonly Bytes[])[]): void {
    this.#sendIfDue()
    for (const args of commands) this.#note(args)
  }

  beforeEncoded(encoded: Bytes | Buffer): void {
    this.#sendIfDue()
    // Buffers hold our own batches, which leave no state behind.
    if (typeof encoded === 'string')
      for (const [, name, argument = ''] of encoded.matchAll(ENCODED)) this.#note([name!, argument])
    this.#awaitsCommand = typeof encoded === 'string' && /\$6\r\nasking\r\n$/i.test(encoded.slice(-12))
  }

  stop(): void {
    this.#isDue = false
    this.#unlisten?.()
    clearTimeout(this.#idleCheck)
  }

  #renew(): void {
    this.#isDue = true
    this.#sendWhenIdle()
  }

  #note(args: readonly Bytes[]): void {
    const name = asciiLower(args[0])
    const subcommand = name === 'client' ? asciiLower(args[1]) : undefined
    this.#awaitsCommand = name === 'asking' || subcommand === 'caching'
    if (name === 'multi' || name === 'exec' || name === 'discard') this.#isInTransaction = name === 'multi'
    const logsIn = name === 'auth' || (name === 'hello' && args.some((word) => asciiLower(word) === 'auth'))
    // Whoever has changed the login must keep it. After CLIENT REPLY, AUTH might get no reply.
    if (logsIn || name === 'reset' || subcommand === 'reply') this.stop()
  }

  #sendIfDue(): void {
    if (!this.#isDue || this.#isInTransaction || this.#awaitsCommand) return
    this.#isDue = false
    this.#connection.send(authCommand(this.#credentials)!)
  }

  #sendWhenIdle(): void {
    clearTimeout(this.#idleCheck)
    if (!this.#connection.isBusy()) this.#sendIfDue()
    if (this.#isDue) this.#idleCheck = setTimeout(() => this.#sendWhenIdle(), IDLE_CHECK_MS).unref()
  }
}
