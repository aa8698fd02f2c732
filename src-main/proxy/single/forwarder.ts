import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { clientMessages } from '../../client/messages.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { ClientPort } from '../client/client-port.ts'
import { type CommandFacts, factsOf } from '../command-facts.ts'
import { firstGreeting, type Greeting, keyOf } from '../greeting.ts'
import { GreetingRefused, isOutOfReach, LinkClosed, type NodeLink } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { errorReply, failureReply, isError, isNoAuth } from '../replies.ts'
import type { Visitor } from '../report/recorder.ts'
import { PendingRequest, RETRY_TIMEOUT_MS, type Sender } from './pending-request.ts'
import { OVERTAKEN_BY_OTHER, OVERTAKEN_IN_PART } from './write-order.ts'

export const PRIMARIES_UNKNOWN = errorReply(
  'CLUSTERDOWN The cluster is down, so this command may not have reached all of its primaries',
)
const FULL = '-ERR max number of clients'
const RETRY_PAUSE_MS = 100
/** What any primary can answer is then asked of the next one. */
const HUNG_MS = 2000
/** Errors that PING gets only once the login is checked, and that of a server without PING. */
const AFTER_LOGIN = /^-(NOPERM|BUSY|LOADING|MASTERDOWN|MISCONF|NOREPLICAS|ERR unknown command)/

/** Takes the commands of one application's connection to the nodes, over one link for each, as the user that it has logged in as. */
export class Forwarder implements Sender {
  readonly parts: ProxyParts
  readonly port: ClientPort
  readonly visitor: Visitor
  greeting: Greeting
  replyBytes = 0
  gaveUpAtMs = -Infinity
  arrivedAtMs = 0
  blockedLink: NodeLink | undefined
  /** What a node said to DISCARD when MULTI was last checked, if this user may not run it. */
  discardRefusal: Bytes | undefined
  /** Counts the questions that got an error because no node took a link for them. */
  unaskedCount = 0
  /** Nodes whose link has broken since SCAN last asked them. They may have restarted. */
  readonly lostNodes = new Set<NodeAddress>()
  /** By the first reply since it connected or was reset: whether it has had to log in, and has not. */
  #lacksLogin: boolean | undefined
  #mayBeginFor: Greeting | undefined
  readonly #links = new Map<NodeAddress, NodeLink>()
  readonly #unlisten: () => void

  constructor(parts: ProxyParts, port: ClientPort, visitor: Visitor) {
    this.parts = parts
    this.port = port
    this.visitor = visitor
    this.greeting = parts.greeting
    this.#unlisten = parts.map.onRead((gone) => gone.forEach((node) => this.#links.get(node)?.closeIfSilent()))
  }

  /** A server asks such a client again as soon as the default user has a password again. A link that was opened in between would not. */
  get lacksLogin(): boolean {
    return this.#lacksLogin === true
  }

  noteReply(reply: Bytes): void {
    if (this.#lacksLogin === undefined && (!isError(reply) || isNoAuth(reply))) this.#lacksLogin = isNoAuth(reply)
  }

  factsOf(name: string, args: readonly Bytes[]): CommandFacts {
    return factsOf(name, args, this.parts.map.commands)
  }

  /** A link that was lost is replaced. @param node from the slot map, which has one object for each address */
  linkTo(node: NodeAddress): NodeLink {
    const known = this.#links.get(node)
    if (known?.isUsable === true) return known
    known?.close()
    const link = this.port.links.open(node, this.greeting)
    this.#links.set(node, link)
    link.onClosed((failure) => {
      this.port.hasLogin = false
      this.#mayBeginFor = undefined
      if (!link.isOpen || failure instanceof LinkClosed) return
      this.lostNodes.add(node)
      if (this.greeting.auth !== undefined) void this.#disconnectIfLockedOut(node)
    })
    return link
  }

  request(command: CommandFacts, node?: NodeAddress): PendingRequest {
    return new PendingRequest(command, this, node)
  }

  /** The reply of the node that serves the command's slot, or of any primary if it has none. */
  ask(command: CommandFacts): Promise<Bytes> {
    return this.request(command).finish()
  }

  /** Waits for the next reading of the table. @returns false if the command must not be tried again */
  async mayRetry(startedAtMs: number): Promise<boolean> {
    const { map } = this.parts
    if (performance.now() - startedAtMs > RETRY_TIMEOUT_MS) return false
    map.searchBetterSource()
    return this.port.presence.mayRetryAfter(() => Promise.all([map.refresh(), delay(RETRY_PAUSE_MS)]))
  }

  /**
   * One reply from each primary. It waits for those that can't answer, or for their successors. The others are not asked again: a second
   * FLUSHALL would delete what was written since the first. @returns the first error instead, if there is one
   */
  async askAll(command: CommandFacts): Promise<Bytes[] | Bytes> {
    const { map } = this.parts
    const startedAtMs = performance.now()
    const replies = new Map<NodeAddress, Bytes>()
    // Nodes don't redirect commands without keys, so nothing else would tell of a new primary.
    await map.refresh(0)
    for (;;) {
      // A node that lacks a script gets it when it is needed.
      const needsAll = command.name !== 'script' || /^flush$/i.test(command.args[1] ?? '')
      if (needsAll && map.refusal !== undefined) return tableRefused(map.refusal, replies.size > 0)
      const { primaries } = map
      const isDoubtful = needsAll && map.isDoubtful
      const requests = await Promise.all(
        primaries.filter((node) => !replies.has(node)).map((node) => this.request(command, node).attempt()),
      )
      for (const { node, reply } of requests)
        if (reply !== undefined && !reply.startsWith('-READONLY')) replies.set(node, reply)
      const late = requests.filter(({ node }) => !replies.has(node))
      const all = primaries.map((node) => replies.get(node)!)
      if (all.includes(OVERTAKEN_BY_OTHER))
        return all.every((reply) => reply === OVERTAKEN_BY_OTHER) ? OVERTAKEN_BY_OTHER : OVERTAKEN_IN_PART
      if (late.length === 0 && (!isDoubtful || all.some(isError)))
        return all.some(isError) ? firstErrorOf(command, all) : all
      const hopeless = late.map((request) => request.hopelessReply()).find((reply) => reply !== undefined)
      if (hopeless !== undefined) return hopeless
      if (!(await this.mayRetry(startedAtMs))) return late[0]?.lastReply() ?? PRIMARIES_UNKNOWN
    }
  }

  /** Asks any primary something that changes no data, and is not the application's own command. @param slot its owner is asked first */
  probe(args: readonly Bytes[], slot?: CommandFacts['slot']): Promise<Bytes> {
    const owner = typeof slot === 'number' ? this.parts.map.ownerOf(slot) : undefined
    return this.#askAny(owner ?? this.#linkedNode(), (node) => this.linkTo(node).ask(args))
  }

  /** What any primary says to a command in a transaction, which is then discarded with all that its link watches. Without a command: to MULTI. */
  queueOnly(args?: readonly Bytes[]): Promise<Bytes> {
    return this.#askAny(this.#linkedNode(), async (node) => {
      const link = this.linkTo(node)
      const begun = await link.ask(['MULTI'])
      if (isError(begun)) return begun
      const [reply, discarded] = await Promise.all([args === undefined ? begun : link.ask(args), link.ask(['DISCARD'])])
      // Without the right to DISCARD, the link would stay in the transaction.
      this.discardRefusal = discarded.startsWith('-NOPERM') ? discarded : undefined
      if (this.discardRefusal !== undefined) link.close()
      return reply
    })
  }

  /** Asks once for each login. A node checks it again at each EXEC. @returns the error reply if the user may not begin a transaction */
  async checkMulti(): Promise<Bytes | undefined> {
    const reply = this.#mayBeginFor === this.greeting ? undefined : await this.queueOnly()
    if (reply?.startsWith('-NOPERM') === true) return reply
    this.#mayBeginFor = this.greeting
    return undefined
  }

  /** @returns the error reply if the application has to log in first */
  async checkLogin(slot?: CommandFacts['slot']): Promise<Bytes | undefined> {
    const isAfterLogin = (reply: Bytes): boolean => !isError(reply) || AFTER_LOGIN.test(reply)
    let reply = await this.probe(['PING'], slot)
    this.noteReply(reply)
    if (this.lacksLogin && isAfterLogin(reply))
      reply = await this.#askAny(this.#linkedNode(), (node) => this.#pingAnew(node))
    this.port.hasLogin = isAfterLogin(reply)
    return this.port.hasLogin ? undefined : reply
  }

  /** A server decides at once whether a client that it has reset needs a login. */
  async reset(): Promise<void> {
    this.closeLinks()
    this.greeting = this.parts.greeting
    this.#lacksLogin = undefined
    await this.checkLogin()
  }

  /**
   * Sends a command that changes the greeting, and takes the new greeting if the node accepts it. Each other node checks it when it is
   * next needed. @param watching the node of a WATCH, whose link has to stay
   */
  async greet(args: readonly Bytes[], greeting: Greeting, watching: NodeAddress | undefined): Promise<Bytes> {
    const replacesLogin = this.greeting.auth !== undefined && greeting.auth !== this.greeting.auth
    let asked: NodeLink | undefined
    const reply = await this.#askAny(watching ?? this.#linkedNode(), (node) => {
      // The old password may have expired, which is why the application sends a new one.
      const isSpare = replacesLogin && this.#links.get(node)?.isUsable !== true
      const link = (asked = isSpare ? this.port.links.open(node, firstGreeting(undefined)) : this.linkTo(node))
      return link.ask(args).finally(() => (isSpare ? link.close() : undefined))
    })
    if (!isError(reply)) this.#take(greeting, asked)
    // Before 7.2, a HELLO whose later option is wrong has logged in all the same.
    else if (args.length > 5 && !isNoAuth(reply) && !reply.startsWith('-WRONGPASS')) asked?.close()
    this.port.hasLogin ||= !isError(reply) && asked!.isUsable
    if (this.greeting.auth !== undefined) this.#lacksLogin = false
    else if (this.#lacksLogin === undefined && isError(reply)) await this.checkLogin()
    return reply
  }

  closeLinks(except?: NodeLink): void {
    for (const link of this.#links.values()) if (link !== except) link.close()
  }

  close(): void {
    this.#unlisten()
  }

  /** @param greeted a link that has the new greeting already */
  #take(greeting: Greeting, greeted: NodeLink | undefined): void {
    if (keyOf(greeting) !== keyOf(this.greeting)) this.closeLinks(greeted)
    this.greeting = greeting
  }

  #pingAnew(node: NodeAddress): Promise<Bytes> {
    const link = this.port.links.open(node, this.greeting)
    return link.ask(['PING']).finally(() => link.close())
  }

  /** A node closes the connections of a user who is deleted. It also closes idle ones, and those are only replaced. */
  async #disconnectIfLockedOut(node: NodeAddress): Promise<void> {
    if (this.port.isClosed || this.port.presence.hasSentAll) return
    const { greeting } = this
    const isLockedOut = await this.#pingAnew(node).then(
      () => false,
      (failure: unknown) => failure instanceof GreetingRefused && failure.reply.startsWith('-WRONGPASS'),
    )
    if (isLockedOut && greeting === this.greeting && !this.port.isClosed)
      this.port.closeAsNodeDid('a node has closed its connection, and no longer accepts its login')
  }

  #linkedNode(): NodeAddress {
    const { home, primaries } = this.parts.map
    return [home, ...primaries].find((node) => this.#links.get(node)?.isUsable === true) ?? home
  }

  /** A late reply could still change the link's login or transaction. */
  #giveUpOn(node: NodeAddress): ConnectFailure {
    this.#links.get(node)?.close()
    return new ConnectFailure('timeout', node, clientMessages.noReply(HUNG_MS))
  }

  /** Tries each primary in turn. */
  async #askAny(first: NodeAddress, ask: (node: NodeAddress) => Promise<Bytes>): Promise<Bytes> {
    const startedAtMs = performance.now()
    for (let nodes = [first, ...this.parts.map.primaries.filter((node) => node !== first)]; ;) {
      if (this.port.presence.isGone) return failureReply(new Error('The connection is closed.'))
      const node = nodes.shift()!
      const answer = ask(node).catch((failure: ConnectFailure) => failure)
      const outcome = nodes.length === 0 ? await answer : ((await withTimeout(answer, HUNG_MS)) ?? this.#giveUpOn(node))
      // A node that is full says so as soon as it has accepted the link, and closes it.
      const reply =
        typeof outcome === 'string' && outcome.startsWith(FULL) ? new GreetingRefused(node, outcome) : outcome
      if (typeof reply === 'string') return reply
      const triesNext =
        reply instanceof GreetingRefused ? nodes.length > 0 && reply.reply.startsWith(FULL) : isOutOfReach(reply)
      if (!triesNext || (nodes.length === 0 && !(await this.mayRetry(startedAtMs)))) {
        this.unaskedCount++
        return reply instanceof GreetingRefused ? reply.reply : failureReply(reply)
      }
      if (nodes.length === 0) nodes = [...this.parts.map.primaries]
    }
  }
}

export function tableRefused({ message }: ConnectFailure, hasRunInPart = false): Bytes {
  return failureReply(
    new Error(
      `The proxy can't read the slot table, so it may not know all primaries.${hasRunInPart ? ' Some have run this command.' : ''} ${message}`,
    ),
  )
}

function firstErrorOf({ name }: CommandFacts, replies: readonly Bytes[]): Bytes {
  const error = replies.find(isError)!
  return /^(flushall|flushdb|function)$/.test(name) && !replies.every(isError)
    ? `${error.slice(0, -2)} (other primaries have run this command)\r\n`
    : error
}
