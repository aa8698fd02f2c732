import { isRedirect } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { slotOfKeys } from '../../client/redirect.ts'
import type { ClientPort } from '../client/client-port.ts'
import { sizeBytesOf } from '../client/memory-budget.ts'
import type { Session } from '../client/session.ts'
import type { CommandFacts } from '../command-facts.ts'
import { isScript } from '../../client/next-hop.ts'
import { userOf } from '../greeting.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { messageOf, arrayReply, bulkReply, bytesOf, errorReply, failureReply, isError, OK } from '../replies.ts'
import { elementsOf } from '../reply-cutter.ts'
import type { Visitor } from '../report/recorder.ts'
import { ConnectionCommands } from './connection-commands.ts'
import { Forwarder } from './forwarder.ts'
import { MAY_HAVE_RUN } from './pending-request.ts'
import { isNotAvailable, notAvailable, runKeyless } from './keyless-commands.ts'
import { Pipeline } from './pipeline.ts'
import { canBeSplit, runSplit } from './split-commands.ts'
import { type Kind, Subscriptions } from './subscriptions.ts'
import { Transaction, whyAborted } from './transaction.ts'

const SUBSCRIBING = /^([ps]?)(un)?subscribe$/
/** A server takes them before a login. */
const WITHOUT_LOGIN: ReadonlySet<string> = new Set(['auth', 'hello', 'quit', 'reset'])
/** The commands after them rely on them. */
const PREPARING: ReadonlySet<string> = new Set(['auth', 'hello', 'multi', 'reset', 'select'])
/** Such an error is about the command. Any other, such as BUSY, is about the node that was asked. */
const SAME_EVERYWHERE = /^-(ERR|NOPERM|NOAUTH|WRONGPASS|NOPROTO)/
/** They have keys, but are about more than their slot. */
const NOT_ROUTED: ReadonlySet<string> = new Set([
  'watch',
  'migrate',
  'ssubscribe',
  'sunsubscribe',
  'restore-asking',
  'cluster',
])

/** One connection of a client that takes the cluster for a single server. */
export class SingleSession implements Session {
  readonly forwardsAll = false
  isBlocked = false
  readonly #port: ClientPort
  readonly #forwarder: Forwarder
  readonly #pipeline: Pipeline
  readonly #transaction: Transaction
  readonly #subscriptions: Subscriptions
  readonly #connection: ConnectionCommands
  /** A command runs that nothing else may run beside. */
  #isBusy = false

  constructor(parts: ProxyParts, port: ClientPort, visitor: Visitor) {
    this.#port = port
    this.#forwarder = new Forwarder(parts, port, visitor)
    this.#pipeline = new Pipeline(this.#forwarder)
    this.#transaction = new Transaction(this.#forwarder)
    this.#subscriptions = new Subscriptions(this.#forwarder)
    this.#connection = new ConnectionCommands(this.#forwarder)
  }

  get heldBytes(): number {
    const {
      replyBytes,
      greeting: { auth },
    } = this.#forwarder
    return (
      replyBytes +
      (auth === undefined ? 0 : sizeBytesOf(auth)) +
      this.#transaction.heldBytes +
      this.#subscriptions.heldBytes +
      this.#connection.heldBytes
    )
  }

  get awaitedLink(): Session['awaitedLink'] {
    return this.#pipeline.awaitedLink
  }

  get queued(): Session['queued'] {
    return this.#transaction.queued
  }

  checkLogin(): Promise<Bytes | undefined> {
    return this.#forwarder.checkLogin()
  }

  endInput(): void {
    this.#forwarder.blockedLink?.end()
  }

  take(name: string, args: readonly Bytes[]): boolean {
    if (this.#isBusy) return false
    const command = this.#forwarder.factsOf(name, args)
    this.#forwarder.arrivedAtMs = this.#port.arrivedAtMs
    const refusal = this.#forwarder.parts.refusalOf(args)
    const isPlain =
      refusal === undefined &&
      !command.mayBlock &&
      !NOT_ROUTED.has(name) &&
      !this.#transaction.isOpen &&
      !this.#isOnlyListening &&
      !this.#forwarder.lacksLogin
    if (isPlain && typeof command.slot === 'number') return this.#pipeline.send(command, command.slot)
    if (!this.#port.isIdle) return false
    this.#runAlone(command, refusal === undefined ? this.#runOrEnd(command) : this.#refuse(command, refusal))
    return true
  }

  close(): void {
    this.#forwarder.close()
    if (this.#transaction.isOpen) this.#transaction.discard()
    this.#subscriptions.close()
  }

  /** In RESP2 a connection that has subscribed can do nothing else. */
  get #isOnlyListening(): boolean {
    return this.#subscriptions.isActive && this.#forwarder.greeting.protocol === 2
  }

  #runAlone(command: CommandFacts, reply: Promise<Bytes> | Bytes): void {
    const { mayBlock } = command
    const turn = this.#port.nextTurn()
    const answer = (bytes: Bytes): void => {
      if (isNotAvailable(bytes)) this.#forwarder.parts.recorder.refused(this.#forwarder.visitor, command)
      this.#port.answer(turn, bytes)
    }
    if (typeof reply === 'string') return answer(reply)
    this.#isBusy = true
    this.isBlocked = mayBlock
    void reply.catch(failureReply).then((bytes) => {
      // A server closes without a reply when the input of a blocked client ends.
      // Nor is there one if it fails meanwhile. Workers then connect again, but take an error for a fault of their own.
      const isLost = mayBlock && this.#forwarder.blockedLink?.isClosed === true && isError(bytes)
      if (isLost && (this.#port.presence.hasSentAll || bytes.includes(MAY_HAVE_RUN))) return this.#port.close()
      this.#isBusy = this.isBlocked = false
      this.#forwarder.replyBytes = 0
      this.#forwarder.blockedLink = undefined
      answer(bytes)
    })
  }

  /** A server that is full or busy runs nothing of a connection. Here the next command might reach another node, without its database or transaction. */
  #runOrEnd(command: CommandFacts): Promise<Bytes> | Bytes {
    const { unaskedCount } = this.#forwarder
    const running = this.#runIfLoggedIn(command)
    if (typeof running === 'string' || !PREPARING.has(command.name)) return running
    return running.then((reply) => {
      if (isError(reply) && (this.#forwarder.unaskedCount > unaskedCount || !SAME_EVERYWHERE.test(reply)))
        this.#port.end()
      return reply
    })
  }

  /** The proxy answers many commands itself, but not before a node has shown that it would. */
  #runIfLoggedIn(command: CommandFacts): Promise<Bytes> | Bytes {
    const { name, args, slot } = command
    if (name === 'client') this.#forwarder.parts.recorder.noteName(this.#forwarder.visitor, args)
    if (!this.#forwarder.parts.map.commands.accepts(args)) return this.#runUnknown(command)
    if ((this.#port.hasLogin && !this.#forwarder.lacksLogin) || WITHOUT_LOGIN.has(name)) return this.#run(command)
    return this.#forwarder
      .checkLogin(slot)
      .then((refusal) => (refusal === undefined ? this.#run(command) : this.#refuse(command, refusal)))
  }

  #refuse({ name }: CommandFacts, refusal: Bytes): Bytes {
    if (name === 'exec' && this.#transaction.isOpen) this.#transaction.discard()
    if (name === 'watch') this.#transaction.noteUnwatched(refusal)
    this.#transaction.spoil()
    return name === 'exec' ? whyAborted(refusal) : refusal
  }

  async #greet(command: CommandFacts): Promise<Bytes> {
    const user = userOf(this.#forwarder.greeting)
    const reply = await this.#connection.greet(command, this.#transaction.watchingNode)
    if (userOf(this.#forwarder.greeting) !== user) this.#subscriptions.renew()
    return reply
  }

  #run(command: CommandFacts): Promise<Bytes> | Bytes {
    const { name, args } = command
    if (name === 'quit') return this.#quit()
    if (name === 'reset') return this.#reset(command)
    const subscribing = SUBSCRIBING.exec(name)
    if (this.#isOnlyListening && subscribing === null) return this.#runWhileListening(command)
    const transactional = this.#runTransactional(command)
    if (transactional !== undefined) return transactional
    if (subscribing !== null)
      return this.#subscriptions[subscribing[2] === undefined ? 'subscribe' : 'unsubscribe'](
        subscribing[1] as Kind,
        args.slice(1),
      )
    if (name === 'auth' || name === 'hello' || name === 'select') return this.#greet(command)
    if (name === 'client') return this.#connection.client(command)
    if (command.slot === 'mixed' && canBeSplit(command)) return runSplit(command, this.#forwarder)
    if (this.#isRouted(command)) return this.#pipeline.finish(this.#forwarder.request(command))
    return command.hasKeys && name !== 'cluster' ? notAvailable(command) : runKeyless(command, this.#forwarder)
  }

  /** Keys that are in several slots, or that the table can't find, go to any node: it refuses or redirects the command. */
  #isRouted({ name, args, hasKeys }: CommandFacts): boolean {
    return !NOT_ROUTED.has(name) && (hasKeys || isScript(name) || this.#forwarder.parts.map.commands.takesKeys(args))
  }

  /** @returns undefined if the command has nothing to do with a transaction */
  #runTransactional(command: CommandFacts): Promise<Bytes> | Bytes | undefined {
    const transaction = this.#transaction
    // Only a node knows whether the user lacks the right, too.
    if (!transaction.isOpen && (command.name === 'exec' || command.name === 'discard'))
      return this.#forwarder.probe(command.args)
    switch (command.name) {
      case 'multi':
        return transaction.begin(command)
      case 'exec':
        return transaction.run(command)
      case 'discard':
        return this.#forwarder.discardRefusal === undefined ? transaction.discard() : this.#discardIfAllowed(command)
      case 'watch':
        return transaction.watch(command)
      default:
        return transaction.isOpen
          ? transaction.queue(command, this.#isRouted(command))
          : command.name === 'unwatch'
            ? transaction.unwatch()
            : undefined
    }
  }

  /** The user may have got the right since it was refused. */
  async #discardIfAllowed(command: CommandFacts): Promise<Bytes> {
    await this.#forwarder.queueOnly()
    const refusal = this.#forwarder.discardRefusal
    return refusal === undefined ? this.#transaction.discard() : this.#refuse(command, refusal)
  }

  /** A node has the right words for an unknown command or a wrong number of arguments. One that is newer than the table would run the command, though. */
  async #runUnknown(command: CommandFacts): Promise<Bytes> {
    const { name, args } = command
    const { map, refusalOf } = this.#forwarder.parts
    if (name === 'quit') return this.#quit()
    await map.refreshCommands()
    const refusal = refusalOf(args)
    if (refusal !== undefined) return this.#refuse(command, refusal)
    if (map.commands.accepts(args)) return this.#runIfLoggedIn(this.#noteBlocking(this.#forwarder.factsOf(name, args)))
    if (!this.#transaction.isOpen) return this.#askUnknown(command)
    if (name === 'exec') this.#transaction.discard()
    this.#transaction.spoil()
    const reply = await this.#forwarder.queueOnly(args)
    return isError(reply) && !isRedirect(messageOf(reply)) ? reply : notAvailable(command, 'in a transaction ')
  }

  /** The first argument is most likely a key, and its node may be the only one that knows the command. One without keys, such as a renamed FLUSHALL, would reach that node alone. */
  async #askUnknown(command: CommandFacts): Promise<Bytes> {
    const { map } = this.#forwarder.parts
    const slot = keySlot(command.args[1] ?? '')
    const keys = map.commands.has(command.args)
      ? ''
      : await this.#forwarder.probe(['COMMAND', 'GETKEYS', ...command.args], slot)
    if (isError(keys) && keys.includes('has no key arguments')) return notAvailable(command)
    const named = keys[0] === '*' ? elementsOf(keys).map(bytesOf) : []
    const found = named.length === 0 ? { hasKeys: true } : { hasKeys: true, keys: named, slot: slotOfKeys(named) }
    return this.#forwarder.request({ ...command, ...found, mayBlock: false }, map.ownerOf(slot)).finish()
  }

  async #runWhileListening({ name, args }: CommandFacts): Promise<Bytes> {
    if (name !== 'ping')
      return errorReply(
        `ERR Can't execute '${name}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context`,
      )
    const reply = await this.#forwarder.probe(['PING'])
    return reply.startsWith('-NOPERM') ? reply : arrayReply([bulkReply('pong'), bulkReply(args[1] ?? '')])
  }

  #noteBlocking(command: CommandFacts): CommandFacts {
    this.isBlocked = command.mayBlock
    return command
  }

  #quit(): Bytes {
    this.#port.end()
    return OK
  }

  async #reset(command: CommandFacts): Promise<Bytes> {
    // Redis 6.2 wants a login for it, and lets an ACL forbid it.
    const { unaskedCount } = this.#forwarder
    const reply = await this.#forwarder.probe(command.args)
    if (/^-(NOPERM|NOAUTH)/.test(reply) && this.#forwarder.unaskedCount === unaskedCount)
      return this.#refuse(command, reply)
    if (this.#transaction.isOpen) this.#transaction.discard()
    this.#transaction.unwatch()
    this.#subscriptions.close()
    await this.#connection.reset()
    return '+RESET\r\n'
  }
}
