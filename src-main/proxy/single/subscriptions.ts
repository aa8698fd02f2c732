import { isTransient } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { argumentText } from '../../client/commands/command-text.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { ClientPort } from '../client/client-port.ts'
import { sizeBytesOf } from '../client/memory-budget.ts'
import { GreetingRefused, LinkClosed, type NodeLink } from '../node-link.ts'
import { elementsOf } from '../reply-cutter.ts'
import { arrayReply, bulkReply, bytesOf, failureReply, integerReply, isError, messageOf, nilReply } from '../replies.ts'
import type { Forwarder } from './forwarder.ts'
import { MessageCopies } from './message-copies.ts'

/** The letter before `subscribe`: channels, patterns and shard channels. */
export type Kind = '' | 'p' | 's'

const MESSAGE = /^\*[34]\r\n\$[78]\r\n[ps]?message\r\n/
/** The first name in a message is that of the subscription. */
const FROM_ALL_PRIMARIES = /^\*[34]\r\n\$[78]\r\np?message\r\n\$\d+\r\n__key/
const SHARD_ENDED = '*3\r\n$12\r\nsunsubscribe\r\n'

/** For each name that the application has subscribed to, the links on which the proxy has. */
type Held = Map<Bytes, Set<NodeLink>>

/**
 * The subscriptions of one connection. They follow their nodes: when a link is lost or a slot moves, the proxy subscribes again, and the
 * application notices nothing but the messages that were published meanwhile.
 */
export class Subscriptions {
  readonly #held: Readonly<Record<Kind, Held>> = { '': new Map(), p: new Map(), s: new Map() }
  readonly #links = new Map<NodeAddress, NodeLink>()
  readonly #copies = new MessageCopies()
  readonly #forwarder: Forwarder
  readonly #port: ClientPort
  /** The shard channel that the proxy is leaving just now. Nodes also end such subscriptions by themselves, in the same words. */
  #leaving: Bytes | undefined
  #work: Promise<unknown> = Promise.resolve()
  /** Messages that come during a SUBSCRIBE, and must not overtake its confirmation. */
  #early: Bytes[] | undefined
  #earlyBytes = 0
  #nameBytes = 0
  #isFollowing = false
  #unlisten: (() => void) | undefined

  constructor(forwarder: Forwarder) {
    this.#forwarder = forwarder
    this.#port = forwarder.port
  }

  get heldBytes(): number {
    return this.#nameBytes + this.#earlyBytes + this.#copies.heldBytes
  }

  get isActive(): boolean {
    return this.#unlisten !== undefined && this.#countOf('') + this.#countOf('s') > 0
  }

  /** @returns the confirmations, or one error if a node refuses any of the names */
  subscribe(kind: Kind, names: readonly Bytes[]): Promise<Bytes> {
    this.#unlisten ??= this.#forwarder.parts.map.onRead((gone) => this.#follow(gone))
    return this.#inTurn(async () => {
      const early: Bytes[] = (this.#early = [])
      const reply = await this.#addAll(kind, names).finally(() => ([this.#early, this.#earlyBytes] = [undefined, 0]))
      // After a refusal, a client that has no subscription would take a message for its next reply.
      return (
        reply +
        (isError(reply) ? early.filter((message) => this.#isWanted(message)) : early)
          .map((message) => this.#inProtocol(message))
          .join('')
      )
    })
  }

  /** @param names none for all */
  unsubscribe(kind: Kind, names: readonly Bytes[]): Promise<Bytes> {
    return this.#inTurn(async () => {
      const held = this.#held[kind]
      const left = names.length > 0 ? names : [...held.keys()]
      // With nothing to leave, no node would see the command.
      const reply = left.some((name) => held.has(name)) ? '' : await this.#forwarder.probe([`${kind}unsubscribe`])
      if (reply.startsWith('-NOPERM')) return reply
      return (await this.#leaveAll(kind, left)) || this.#confirmation(`${kind}unsubscribe`, undefined, kind)
    })
  }

  /** For another user. What that one may not subscribe to ends the connection. */
  renew(): void {
    for (const link of this.#links.values()) link.close()
    this.#follow([])
  }

  close(): void {
    this.#nameBytes = 0
    this.#unlisten?.()
    this.#unlisten = undefined
    for (const held of Object.values(this.#held)) held.clear()
    for (const link of this.#links.values()) link.close()
  }

  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    const done = this.#work.then(work)
    // The caller gets the failure. Later work only waits for its turn.
    this.#work = done.catch(() => undefined)
    return done
  }

  async #addAll(kind: Kind, names: readonly Bytes[]): Promise<Bytes> {
    const held = this.#held[kind]
    const added: Bytes[] = []
    let confirmations = ''
    for (const name of names) {
      if (!held.has(name)) {
        added.push(name)
        held.set(name, new Set())
        this.#nameBytes += sizeBytesOf([name])
      }
      const refusal = (await this.#checkRight(kind, name)) ?? (await this.#placeWithRetries(kind, name))
      if (refusal !== undefined) return this.#takeBack(kind, added).then(() => refusal)
      confirmations += this.#confirmation(`${kind}subscribe`, name, kind)
    }
    return confirmations
  }

  #follow(gone: readonly NodeAddress[]): void {
    for (const node of gone) this.#links.get(node)?.close()
    if (this.#isFollowing) return
    this.#isFollowing = true
    void this.#inTurn(async () => {
      this.#isFollowing = false
      for (const kind of ['', 'p', 's'] as const)
        for (const name of [...this.#held[kind].keys()]) await this.#placeAgain(kind, name)
    })
  }

  /** A server closes the connection of a subscriber who has lost the right. */
  async #placeAgain(kind: Kind, name: Bytes): Promise<void> {
    const failure = await this.#place(kind, name)
    if (failure === undefined || this.#port.isClosed) return
    if (typeof failure === 'string' && !isTransient(messageOf(failure)))
      this.#port.closeAsNodeDid(
        `a node refused its subscription to ${argumentText(name)} with ${argumentText(messageOf(failure))}`,
      )
    else if (this.#forwarder.parts.map.refusal !== undefined)
      this.#port.closeAsNodeDid('its subscription has lost its node, and the proxy can’t read the slot table')
  }

  /** For a name that it has already, no node would see the command. @returns the error of a user who may no longer subscribe */
  async #checkRight(kind: Kind, name: Bytes): Promise<Bytes | undefined> {
    const [link] = this.#held[kind].get(name) ?? []
    // A link that is lost is replaced next.
    const reply = await link?.ask([`${kind}subscribe`, name]).catch(() => undefined)
    return reply?.startsWith('-NOPERM') === true ? reply : undefined
  }

  async #placeWithRetries(kind: Kind, name: Bytes): Promise<Bytes | undefined> {
    const startedAtMs = performance.now()
    for (;;) {
      const failure = await this.#place(kind, name)
      const mayRetry = typeof failure === 'string' ? isTransient(messageOf(failure)) : failure !== undefined
      if (!mayRetry || !(await this.#forwarder.mayRetry(startedAtMs)))
        return typeof failure === 'object' ? failureReply(failure) : failure
    }
  }

  /** Subscribes wherever that is still needed. @returns why it could not */
  async #place(kind: Kind, name: Bytes): Promise<Bytes | Error | undefined> {
    const links = this.#held[kind].get(name)
    if (links === undefined) return undefined
    for (const link of links) if (link.isClosed) links.delete(link)
    for (const node of this.#nodesFor(kind, name, links)) {
      if (this.#held[kind].get(name) !== links) return undefined
      const link = this.#linkTo(node)
      if (links.has(link)) continue
      const reply = await link
        .ask([`${kind}subscribe`, name])
        .catch((failure: Error) => (failure instanceof GreetingRefused ? failure.reply : failure))
      if (typeof reply !== 'string' || isError(reply)) return reply
      links.add(link)
    }
    return undefined
  }

  /** Each node tells only of its own keys, so keyspace notifications are fetched from all. Other messages reach every node. */
  #nodesFor(kind: Kind, name: Bytes, links: ReadonlySet<NodeLink>): readonly NodeAddress[] {
    const { map } = this.#forwarder.parts
    if (kind === 's' || !name.startsWith('__key'))
      return links.size > 0 ? [] : [(kind === 's' ? map.ownerOf(keySlot(name)) : undefined) ?? map.home]
    // A primary that has become a replica would tell of the same keys again.
    const demoted = [...links].map(({ address }) => address).filter((node) => !map.primaries.includes(node))
    // The other subscriptions of their links are made again at once.
    if (demoted.length > 0) this.#follow(demoted)
    return map.primaries
  }

  /** @returns the confirmations, or the error of a user who may not unsubscribe */
  async #leaveAll(kind: Kind, names: readonly Bytes[]): Promise<Bytes> {
    let confirmations = ''
    for (const name of names) {
      const refusal = await this.#leave(kind, name)
      if (refusal !== undefined) return confirmations + refusal
      this.#forget(kind, name)
      confirmations += this.#confirmation(`${kind}unsubscribe`, name, kind)
    }
    return confirmations
  }

  async #takeBack(kind: Kind, names: readonly Bytes[]): Promise<void> {
    for (const name of names) {
      // The other subscriptions of these links are made again.
      if ((await this.#leave(kind, name)) !== undefined)
        for (const link of this.#held[kind].get(name) ?? []) link.close()
      this.#forget(kind, name)
    }
  }

  /** @returns a node's refusal */
  async #leave(kind: Kind, name: Bytes): Promise<Bytes | undefined> {
    let refusal: Bytes | undefined
    this.#leaving = kind === 's' ? name : undefined
    for (const link of this.#held[kind].get(name) ?? []) {
      // A link that is lost has no subscriptions left.
      const reply = await link.ask([`${kind}unsubscribe`, name]).catch(() => undefined)
      if (reply?.startsWith('-NOPERM') === true) refusal = reply
    }
    this.#leaving = undefined
    return refusal
  }

  #forget(kind: Kind, name: Bytes): void {
    if (this.#held[kind].delete(name)) this.#nameBytes -= sizeBytesOf([name])
  }

  #linkTo(node: NodeAddress): NodeLink {
    const known = this.#links.get(node)
    if (known !== undefined) return known
    const { parts, greeting } = this.#forwarder
    const link = this.#port.links.open(node, { ...greeting, protocol: 2 })
    link.takesPush = (reply) => this.#takePush(reply, link)
    link.onClosed((failure) => {
      this.#links.delete(node)
      if (!this.isActive || this.#port.isClosed || failure instanceof LinkClosed) return
      const hadSubscriptions = Object.values(this.#held).some((held) =>
        [...held.values()].some((links) => links.has(link)),
      )
      if (hadSubscriptions) void this.#disconnectIfAlive(node)
      void parts.map.refresh()
    })
    this.#links.set(node, link)
    return link
  }

  /** A node that still runs has dropped the subscriber on purpose. To subscribe again would hide that messages were thrown away. */
  async #disconnectIfAlive(node: NodeAddress): Promise<void> {
    const link = this.#port.links.open(node, this.#forwarder.greeting)
    const isAlive = await link
      .ask(['PING'])
      .then(
        () => true,
        (failure: unknown) => failure instanceof GreetingRefused,
      )
      .finally(() => link.close())
    if (isAlive && !this.#port.isClosed)
      this.#port.closeAsNodeDid(
        'a node has dropped its subscriptions, as it does when messages are read too slowly or rights change',
      )
  }

  #takePush(reply: Bytes, link: NodeLink): boolean {
    if (MESSAGE.test(reply)) {
      if (FROM_ALL_PRIMARIES.test(reply) && this.#copies.isCopy(reply, link, performance.now())) return true
      if (this.#early !== undefined) {
        this.#early.push(reply)
        this.#earlyBytes += reply.length
      } else if (this.isActive) this.#port.push(this.#inProtocol(reply))
      return true
    }
    const ended = reply.startsWith(SHARD_ENDED) ? bytesOf(elementsOf(reply)[1]!) : undefined
    if (ended === undefined || ended === this.#leaving) return false
    this.#held.s.get(ended)?.delete(link)
    void this.#forwarder.parts.map.refresh()
    return true
  }

  #isWanted(message: Bytes): boolean {
    const [word, name] = elementsOf(message).map(bytesOf)
    return this.#held[word!.slice(0, -'message'.length) as Kind].has(name!)
  }

  #inProtocol(message: Bytes): Bytes {
    return this.#forwarder.greeting.protocol === 3 ? `>${message.slice(1)}` : message
  }

  #confirmation(word: string, name: Bytes | undefined, kind: Kind): Bytes {
    const { protocol } = this.#forwarder.greeting
    return arrayReply(
      [bulkReply(word), name === undefined ? nilReply(protocol) : bulkReply(name), integerReply(this.#countOf(kind))],
      protocol === 3 ? '>' : '*',
    )
  }

  /** Redis counts channels and patterns together, and shard channels apart. */
  #countOf(kind: Kind): number {
    return kind === 's' ? this.#held.s.size : this.#held[''].size + this.#held.p.size
  }
}
