import { Socket } from 'node:net'
import type { Bytes } from '../shared/bytes.ts'
import { requestBytes } from '../resp/request-bytes.ts'
import { ConnectFailure, failureOfError, passwordFailure } from '../client/connect-failure.ts'
import { type Credentials, logIn } from '../client/credentials.ts'
import { LoginKeeper } from '../client/login/login-keeper.ts'
import { clientMessages } from '../client/messages.ts'
import type { NetworkPath } from '../client/transport/network-path.ts'
import { checkIdentity } from '../client/transport/node-identity.ts'
import { abort, type NodeStream } from '../client/transport/node-stream.ts'
import type { NodeAddress } from '../shared/address.ts'
import { withTimeout } from '../shared/timeout.ts'
import { noteOwnSocket } from '../client/own-sockets.ts'
import { english } from '../shared/message.ts'
import { DirectOutput } from './direct-output.ts'
import { Fifo } from './fifo.ts'
import { commandsOf, type Greeting } from './greeting.ts'
import { decoded, errorReply, isError, messageOf } from './replies.ts'
import { ReplyCutter } from './reply-cutter.ts'

const CONNECT_TIMEOUT_MS = 5000
const SILENCE_MS = 2000
/** More is written at once, without a wait for the end of the turn. */
const MAX_GATHERED_BYTES = 256 * 1024
const LINK_BYTES = 4096
/** All links read into it. A stream would allocate as much for each reply. */
const INPUT = Buffer.allocUnsafeSlow(64 * 1024)
const CERTIFICATE_LOGIN = errorReply(
  'ERR A node takes the certificate of the proxy for a login, and has no RESET to end it. Give the proxy another certificate, or lend its login.',
)

/** Whoever waits for the reply to a command. Exactly one of the two is called. */
export interface Waiter {
  onReply(reply: Bytes): void
  /** @param wasSent the node may have run the command */
  onLost(failure: ConnectFailure, wasSent: boolean): void
}

/** Waits for the reply to an AUTH that no client has sent. A refusal leaves the earlier login in place. */
const RENEWAL: Waiter = { onReply: () => undefined, onLost: () => undefined }

/** The node has refused a command of the greeting. */
export class GreetingRefused extends ConnectFailure {
  readonly reply: Bytes

  constructor(address: NodeAddress, reply: Bytes) {
    super('refused', address, messageOf(reply))
    this.reply = reply
  }
}

/** Whether another attempt may succeed, at this node or its successor. The node is not to blame if the proxy has run out of sockets. */
export function isOutOfReach({ reason, detail }: ConnectFailure): boolean {
  if (/\bE[MN]FILE\b|Too many open files/.test(english(detail))) return false
  return reason === 'unreachable' || reason === 'timeout' || reason === 'lost' || reason === 'tunnel'
}

/** Whether a reply to ACL WHOAMI names another user than the default one. */
function isOtherUser(reply: Bytes): boolean {
  return (/^(?:\$\d+\r\n|-NOPERM User )([^ \r]+)/.exec(reply)?.[1] ?? 'default') !== 'default'
}

/** The proxy itself has closed the link. */
export class LinkClosed extends ConnectFailure {
  constructor(address: NodeAddress) {
    super('lost', address, clientMessages.closed)
  }
}

/**
 * A connection to one node that carries commands and replies as bytes. It can be used at once: commands wait until it is open and the node
 * has accepted the greeting. All commands of one turn of the event loop go out in one write. A link that is lost stays closed.
 */
export class NodeLink {
  readonly address: NodeAddress
  /** Sees each reply first, and returns true for one that is no answer to a waiting command. */
  takesPush: ((reply: Bytes) => boolean) | undefined
  /** Resolves when the link is open, or with the reason why it won't be. */
  readonly opened: Promise<ConnectFailure | undefined>
  readonly #waiters = new Fifo<Waiter>()
  readonly #greeters: ((reply: Bytes) => void)[] = []
  readonly #closeListeners = new Set<(failure: ConnectFailure) => void>()
  /** What was sent before the link was open, in parts: all of it may be more than one string holds. */
  readonly #early: Bytes[] = []
  readonly #onTraffic: () => void
  readonly #loginKeeper: LoginKeeper | undefined
  #cutter = new ReplyCutter()
  #stream: NodeStream | undefined
  #writer: DirectOutput | undefined
  #isOpen = false
  #isPaused = false
  #isEnding = false
  #output: Bytes = ''
  #failure: ConnectFailure | undefined

  /** @param onTraffic it has received something, or has room again */
  constructor(address: NodeAddress, path: NetworkPath, greeting: Greeting, onTraffic: () => void) {
    this.address = address
    this.#onTraffic = onTraffic
    this.#loginKeeper =
      greeting.renewed &&
      new LoginKeeper(greeting.renewed, {
        isBusy: () => this.#waiters.size > 0,
        send: (auth) => void (this.isUsable && this.#write(auth, RENEWAL)),
      })
    this.opened = this.#open(path, greeting)
      .catch((error: unknown) => this.close(failureOfError(error, address)))
      .then(() => this.#failure)
  }

  get isClosed(): boolean {
    return this.#failure !== undefined
  }

  get isOpen(): boolean {
    return this.#isOpen
  }

  /** Its replies are not being read. */
  get isPaused(): boolean {
    return this.#isPaused
  }

  /** Whether further commands can be sent. */
  get isUsable(): boolean {
    return !this.isClosed && !this.#isEnding
  }

  get unsentBytes(): number {
    return this.#output.length + (this.#stream?.writableLength ?? 0)
  }

  get heldBytes(): number {
    return LINK_BYTES + this.#cutter.heldBytes + (this.#waiters.size === 0 ? this.unsentBytes : 0)
  }

  /** @param waiter undefined for a command whose replies `takesPush` takes */
  send(args: readonly Bytes[], waiter: Waiter | undefined): void {
    if (this.#failure !== undefined) return waiter?.onLost(this.#failure, false)
    // Among the replies of a stream, that of AUTH could not be found.
    if (waiter === undefined) this.#loginKeeper?.stop()
    else this.#loginKeeper?.before([args])
    this.#write(args, waiter)
  }

  #write(args: readonly Bytes[], waiter: Waiter | undefined): void {
    if (waiter !== undefined) this.#waiters.push(waiter)
    if (this.#output === '') setImmediate(this.#flush)
    this.#output += requestBytes(args)
    if (this.#output.length > MAX_GATHERED_BYTES) this.#flush()
  }

  /** @throws ConnectFailure */
  ask(args: readonly Bytes[]): Promise<Bytes> {
    return new Promise((onReply, onLost) => this.send(args, { onReply, onLost }))
  }

  /** @returns a function that removes the listener */
  onClosed(listener: (failure: ConnectFailure) => void): () => void {
    this.#closeListeners.add(listener)
    return () => this.#closeListeners.delete(listener)
  }

  /** Ends the node's input. It answers what it can without blocking, and then closes. */
  end(): void {
    if (!this.isUsable) return
    this.#isEnding = true
    this.#flush()
    if (this.#isOpen) this.#stream!.end()
  }

  /** Reading stops only after the next chunk. Until then the link notices when the node closes it, and takes no further command. */
  setPaused(isPaused: boolean): void {
    this.#isPaused = isPaused
    if (this.#isOpen && !isPaused) this.#stream!.resume()
  }

  /** For a node that the cluster has given up. One that has only lost its slots still answers, and its link stays. */
  closeIfSilent(): void {
    const waiter = this.#waiters.first
    const check = (): void => {
      if (this.#waiters.first === waiter)
        this.close(new ConnectFailure('timeout', this.address, 'the cluster has given this node up'))
    }
    if (waiter !== undefined) setTimeout(check, SILENCE_MS).unref()
  }

  close(failure: ConnectFailure = new LinkClosed(this.address)): void {
    if (this.#failure !== undefined) return
    this.#failure = failure
    this.#loginKeeper?.stop()
    if (this.#stream !== undefined && this.#waiters.size > 0) abort(this.#stream)
    else this.#stream?.destroy()
    this.#cutter = new ReplyCutter()
    this.#early.length = 0
    this.#output = ''
    for (const listener of this.#closeListeners) listener(failure)
    for (let waiter = this.#waiters.shift(); waiter !== undefined; waiter = this.#waiters.shift())
      waiter.onLost(failure, this.#isOpen)
  }

  async #open(path: NetworkPath, greeting: Greeting): Promise<void> {
    const { address } = this
    if (path.isForeign(address)) throw new ConnectFailure('foreign', address, '')
    const callback = (sizeBytes: number): true => {
      this.#receive(INPUT.latin1Slice(0, sizeBytes))
      return true
    }
    const stream = await path.dial(address, CONNECT_TIMEOUT_MS, { buffer: INPUT, callback })
    if (this.isClosed) return void stream.destroy()
    this.#listenTo(stream)
    for (const args of commandsOf(greeting)) {
      const reply = await (args === greeting.auth && greeting.renewed
        ? this.#logIn(greeting.renewed)
        : this.#greet(args))
      if (isError(reply) && args[0] !== 'RESET') throw new GreetingRefused(address, reply)
      if (isError(reply) && isOtherUser(await this.#greet(['ACL', 'WHOAMI'])))
        throw new GreetingRefused(address, CERTIFICATE_LOGIN)
    }
    // A node doesn't tell its id before a login. The slot map's own connections check it, then.
    await checkIdentity(address, path.expectedIdAt(address), async (args) => decoded(await this.#greet(args))).catch(
      (error: unknown) => {
        if (!(error instanceof ConnectFailure) || (error.reason !== 'no-auth' && error.reason !== 'no-permission'))
          throw error
      },
    )
    await path.refuseStray(address, greeting.renewed)
    if (this.isClosed) return
    this.#isOpen = true
    for (const part of this.#early.splice(0)) stream.write(part, 'latin1')
    if (this.#isEnding) stream.end()
  }

  async #logIn(credentials: Credentials): Promise<Bytes> {
    let reply: Bytes = ''
    await logIn(credentials, async (auth) => decoded((reply = await this.#greet(auth)))).catch((error: unknown) => {
      throw passwordFailure(error, this.address)
    })
    return reply
  }

  #listenTo(stream: NodeStream): void {
    this.#stream = stream
    this.#writer = new DirectOutput(stream)
    if (stream instanceof Socket) noteOwnSocket(stream, this.address)
    stream.setKeepAlive(true, CONNECT_TIMEOUT_MS)
    stream.on('data', (chunk: Buffer) => this.#receive(chunk.latin1Slice()))
    stream.on('drain', this.#onTraffic)
    stream.on('error', (error) => this.close(failureOfError(error, this.address)))
    stream.on('close', () => this.close(new ConnectFailure('lost', this.address, clientMessages.closedByServer)))
    if (stream.destroyed)
      throw stream.errored ?? new ConnectFailure('lost', this.address, clientMessages.closedByServer)
  }

  async #greet(args: readonly Bytes[]): Promise<Bytes> {
    const { promise, resolve, reject } = Promise.withResolvers<Bytes>()
    const unlisten = this.onClosed(reject)
    this.#greeters.push(resolve)
    this.#stream!.write(requestBytes(args), 'latin1')
    const reply = await withTimeout(promise, CONNECT_TIMEOUT_MS).finally(unlisten)
    if (reply === undefined)
      throw new ConnectFailure('timeout', this.address, clientMessages.noReply(CONNECT_TIMEOUT_MS))
    return reply
  }

  readonly #flush = (): void => {
    if (this.#output === '' || this.isClosed) return
    if (this.#isOpen) this.#writer!.write(this.#output)
    else this.#early.push(this.#output)
    this.#output = ''
  }

  #receive(chunk: Bytes): void {
    try {
      this.#cutter.push(chunk, this.#deliver)
    } catch (error) {
      this.close(failureOfError(error, this.address))
    }
    if (this.#isOpen && this.#isPaused) this.#stream!.pause()
    this.#onTraffic()
  }

  readonly #deliver = (reply: Bytes): void => {
    if (this.isClosed) return
    const mayBePush = this.#waiters.first !== RENEWAL || reply.startsWith('>')
    if (this.#isOpen && mayBePush && this.takesPush?.(reply) === true) return
    const waiter = this.#isOpen ? this.#waiters.shift() : undefined
    if (waiter !== undefined) return waiter.onReply(reply)
    const greeter = this.#greeters.shift()
    if (greeter !== undefined) return greeter(reply)
    // A server speaks unasked only to turn a connection away (maxclients, protected mode).
    if (isError(reply)) this.close(new GreetingRefused(this.address, reply))
  }
}
