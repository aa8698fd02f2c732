import { createHash, timingSafeEqual } from 'node:crypto'
import type { Bytes } from '../shared/bytes.ts'
import { UNAUTHENTICATED_LIMITS } from '../resp/request-decoder.ts'
import { bytesFromText } from '../shared/text.ts'
import { CLIENT_LIMITS } from './client/client-input.ts'
import type { ClientPort } from './client/client-port.ts'
import type { Session } from './client/session.ts'
import { endOfHelloOptions, helloOption } from './greeting.ts'
import { errorReply, OK } from './replies.ts'

/**
 * As whom applications act. `own`: they log in with users of the cluster, whose ACL decides. `lent`: they act as the proxy's user, after
 * giving this password if there is one.
 */
export type ProxyLogin =
  | { readonly kind: 'own' }
  | { readonly kind: 'lent'; readonly username?: string | undefined; readonly password?: string | undefined }

const NOAUTH = errorReply('NOAUTH Authentication required.')
const WRONGPASS = errorReply('WRONGPASS invalid username-password pair or user is disabled.')

/** Stands before a session whose login is lent. It answers AUTH itself, and lets nothing else pass without the password. */
export class Gate implements Session {
  readonly #login: Extract<ProxyLogin, { kind: 'lent' }>
  readonly #port: ClientPort
  readonly #session: Session
  #isOpen = false

  constructor(login: Extract<ProxyLogin, { kind: 'lent' }>, port: ClientPort, session: Session) {
    this.#login = login
    this.#port = port
    this.#session = session
    this.#setOpen(login.password === undefined)
  }

  get forwardsAll(): boolean {
    return this.#session.forwardsAll
  }

  get isBlocked(): boolean {
    return this.#session.isBlocked
  }

  get awaitedLink(): Session['awaitedLink'] {
    return this.#session.awaitedLink
  }

  get heldBytes(): number {
    return this.#session.heldBytes
  }

  get queued(): Session['queued'] {
    return this.#session.queued
  }

  checkLogin(): Promise<Bytes | undefined> {
    return Promise.resolve(this.#isOpen ? undefined : NOAUTH)
  }

  endInput(): void {
    this.#session.endInput()
  }

  take(name: string, args: readonly Bytes[]): boolean {
    if (name === 'auth') return this.#say(this.#auth(args))
    const login = name === 'hello' ? helloOption(args, 'auth') : undefined
    if (login !== undefined)
      return this.#admits(args[login + 1]!, args[login + 2]!)
        ? this.#session.take(name, withoutLogins(args))
        : this.#say(WRONGPASS)
    if (!this.#isOpen && name !== 'quit') return this.#say(NOAUTH)
    if (!this.#session.take(name, args)) return false
    if (name === 'reset' && args.length === 1) this.#setOpen(this.#login.password === undefined)
    return true
  }

  close(): void {
    this.#session.close()
  }

  #auth(args: readonly Bytes[]): Bytes {
    if (args.length < 2 || args.length > 3)
      return errorReply(args.length < 2 ? "ERR wrong number of arguments for 'auth' command" : 'ERR syntax error')
    return this.#admits(args.length === 3 ? args[1]! : 'default', args.at(-1)!) ? OK : WRONGPASS
  }

  /** Without a password of its own the proxy takes any, so that an application's settings need no change. */
  #admits(username: Bytes, password: Bytes): boolean {
    const wanted = this.#login
    const isRight =
      wanted.password === undefined ||
      (timingSafeEqual(digestOf(password), digestOf(bytesFromText(wanted.password))) &&
        username === bytesFromText(wanted.username ?? 'default'))
    if (isRight) this.#setOpen(true)
    return isRight
  }

  #setOpen(isOpen: boolean): void {
    this.#isOpen = isOpen
    this.#port.limits = isOpen ? CLIENT_LIMITS : UNAUTHENTICATED_LIMITS
  }

  /** A connection that subscribes or monitors has no turns, but it is idle then, too. */
  #say(reply: Bytes): true {
    this.#port.say(reply)
    return true
  }
}

/** A node would log in with any of HELLO's AUTH options. */
function withoutLogins(hello: readonly Bytes[]): readonly Bytes[] {
  const nameAt = helloOption(hello, 'setname')
  return [
    ...hello.slice(0, 2),
    ...(nameAt === undefined ? [] : hello.slice(nameAt, nameAt + 2)),
    ...hello.slice(endOfHelloOptions(hello)),
  ]
}

function digestOf(secret: Bytes): Buffer {
  return createHash('sha256').update(secret, 'latin1').digest()
}
