import { Socket } from 'node:net'
import type { TLSSocket } from 'node:tls'
import type { Bytes } from '../shared/bytes.ts'
import { requestBytes } from '../resp/request-bytes.ts'
import { ReplyDecoder } from '../resp/reply-decoder.ts'
import type { RespValue } from '../resp/reply-value.ts'
import { isSentinelInfo, infoFields } from './replies/info.ts'
import { type Credentials, logIn } from './credentials.ts'
import { ConnectFailure, failureOfError, passwordFailure, refusalFailure, unlessLost } from './connect-failure.ts'
import type { NodeAddress } from '../shared/address.ts'
import { localError } from './local-error.ts'
import { LoginKeeper } from './login/login-keeper.ts'
import { clientMessages } from './messages.ts'
import { noteOwnSocket } from './own-sockets.ts'
import type { NodeAccess } from './target.ts'
import { type CertificateExpiry, certificateExpiryOf } from './transport/certificate-expiry.ts'
import { NetworkPath } from './transport/network-path.ts'
import type { ReadOnlyGuard } from './transport/read-only-guard.ts'
import { type NodeStream, remoteIpOf } from './transport/node-stream.ts'
import { checkIdentity } from './transport/node-identity.ts'
import { checkRunId } from './checked-server.ts'
import { RefusedCommands } from './service/refused-commands.ts'
import { selectDatabase } from './service/select-database.ts'

export interface NodeConnectionOptions extends NodeAccess {
  readonly address: NodeAddress
  /** 3 sends HELLO 3. A server that does not know HELLO stays at RESP2. */
  readonly protocol?: 2 | 3 | undefined
  /** Database to SELECT. If the server refuses that, there is no connection. */
  readonly db?: number | undefined
  /** It sends only a fixed set of reading commands, so the read-only guard need not fetch the node's command table for it. */
  readonly onlyReads?: boolean | undefined
  /** It is for repairs, which must also reach a server that `NetworkPath.refuseStray` refuses. */
  readonly reachesStray?: boolean | undefined
  /** A question that the server has refused as unknown gets that error again without being sent. Not for commands that a user types. */
  readonly skipsRefused?: boolean | undefined
  readonly connectTimeoutMs?: number | undefined
  /** How long a reply may take; undefined sets no limit, which blocking commands need. */
  readonly commandTimeoutMs?: number | undefined
}

export type Send = (args: readonly Bytes[]) => Promise<RespValue>

interface Waiting {
  /** Number of replies still to come. */
  missing: number
  readonly replies: RespValue[]
  readonly resolve: (values: RespValue[]) => void
  readonly reject: (failure: ConnectFailure) => void
  timer: NodeJS.Timeout | undefined
  /** Gets the single reply as raw bytes, instead of `resolve`. */
  readonly resolveRaw?: ((raw: Buffer) => void) | undefined
}

const DEFAULT_CONNECT_TIMEOUT_MS = 5000
/** Small commands are joined up to this size. A write for each costs more than the server's work, and one string has a limit. */
const PIECE_BYTES = 65_536

const ignore = (): void => undefined

/**
 * A connection to one node. Sends commands as given and returns the replies in order, with their RESP types. ioredis would not do: it
 * does not tell status from bulk replies and rounds large integers.
 * Never retries. When the connection is lost, every waiting command fails and the connection stays closed.
 */
export class NodeConnection {
  readonly address: NodeAddress
  /** A sentinel has refused the login, and answers without it. */
  needsNoLogin = false
  private readonly socket: NodeStream
  private readonly decoder = new ReplyDecoder()
  private readonly waiting: Waiting[] = []
  private readonly commandTimeoutMs: number | undefined
  private readonly guard: ReadOnlyGuard | undefined
  private readonly refused: (() => RefusedCommands) | undefined
  private loginKeeper: LoginKeeper | undefined
  private failure: ConnectFailure | undefined
  private stream: ((value: RespValue) => void) | undefined
  /** Number of replies still to come for commands sent before the stream. They arrive before the stream's own. */
  private owedBeforeStream = 0
  private onPush: ((value: RespValue) => void) | undefined
  private closeListeners: ((failure: ConnectFailure) => void)[] = []
  private readonly onData = (chunk: Buffer): void => this.receive(chunk)

  private constructor(socket: NodeStream, options: NodeConnectionOptions) {
    this.socket = socket
    this.address = options.address
    this.commandTimeoutMs = options.commandTimeoutMs
    this.guard = options.onlyReads === true ? undefined : options.path?.guard
    // Any other server may come back in a newer version, so its refusals count for this connection only.
    const own = options.skipsRefused === true ? new RefusedCommands() : undefined
    this.refused = own && (() => options.path?.refusedByService ?? own)
    if (socket instanceof Socket) noteOwnSocket(socket, this.address)
    socket.on('data', this.onData)
    socket.on('error', (error) => this.fail(failureOfError(error, this.address)))
    socket.on('close', () => this.fail(new ConnectFailure('lost', this.address, clientMessages.closedByServer)))
    // The stream may have failed before these listeners were added: a TLS server can reject a client right after the handshake.
    if (socket.errored) this.fail(failureOfError(socket.errored, this.address))
    else if (socket.destroyed) this.fail(new ConnectFailure('lost', this.address, clientMessages.closedByServer))
  }

  /**
   * Connects, and logs in if there are credentials.
   * @throws ConnectFailure
   */
  static async open(options: NodeConnectionOptions): Promise<NodeConnection> {
    const timeoutMs = options.connectTimeoutMs ?? DEFAULT_CONNECT_TIMEOUT_MS
    const path = options.path ?? new NetworkPath({ tls: options.tls })
    // Before the dial, since a server may close a connection that takes long to log in.
    await options.credentials?.renewal?.prepare().catch((error: unknown) => {
      throw passwordFailure(error, options.address)
    })
    const connection = new NodeConnection(await path.dial(options.address, timeoutMs), options)
    try {
      await connection.greet(options, timeoutMs)
      await checkIdentity(options.address, path.expectedIdAt(options.address), (args) =>
        connection.send(args, timeoutMs),
      )
      await checkRunId(options, (args) => connection.send(args, timeoutMs))
      if (options.onlyReads !== true && options.reachesStray !== true)
        await path.refuseStray(options.address, options.credentials)
      await connection.applyGuard(timeoutMs)
      return connection
    } catch (error) {
      const isLost = error === connection.failure && connection.failure?.reason === 'lost'
      connection.close()
      throw isLost ? closedAtLogin(options.address, path) : error
    }
  }

  get certificateExpiry(): CertificateExpiry {
    return certificateExpiryOf(this.socket as Partial<TLSSocket>)
  }

  get remoteIp(): string | undefined {
    return remoteIpOf(this.socket)
  }

  get isOpen(): boolean {
    return this.failure === undefined
  }

  /**
   * Sends one command and waits for its reply. Returns error replies, does not throw them.
   * @throws ConnectFailure when the connection is lost or the reply takes longer than `timeoutMs`
   */
  send(args: readonly Bytes[], timeoutMs: number | undefined = this.commandTimeoutMs): Promise<RespValue> {
    if (this.failure) return Promise.reject(this.failure)
    const refusal = this.refusalOf(args)
    if (refusal !== undefined) return Promise.resolve(refusal)
    return new Promise((resolve, reject) => {
      this.loginKeeper?.before([args])
      this.expect(1, ([reply]) => resolve(this.noted(args, reply!)), reject, timeoutMs)
      this.write(args)
    })
  }

  /**
   * Sends commands that are already encoded, in one write, and waits for all replies. Made for very many small commands.
   * @throws ConnectFailure when the connection is lost or they take longer than `timeoutMs` in all
   */
  exchange(
    encoded: Bytes | Buffer,
    replyCount: number,
    timeoutMs: number | undefined = this.commandTimeoutMs,
  ): Promise<RespValue[]> {
    if (this.failure) return Promise.reject(this.failure)
    if (replyCount === 0) return Promise.resolve([])
    // The guard cannot check encoded commands, so it allows none.
    if (this.guard?.isOn === true)
      return Promise.reject(new ConnectFailure('refused', this.address, clientMessages.readOnly))
    return new Promise((resolve, reject) => {
      this.loginKeeper?.beforeEncoded(encoded)
      this.expect(replyCount, resolve, reject, timeoutMs)
      this.writeEncoded(encoded)
    })
  }

  /**
   * Sends one command that is already encoded. @returns the reply as raw RESP2 bytes
   * @throws ConnectFailure when the connection is lost or the reply takes longer than `timeoutMs`
   */
  exchangeRaw(encoded: Bytes | Buffer, timeoutMs: number | undefined = this.commandTimeoutMs): Promise<Buffer> {
    if (this.failure) return Promise.reject(this.failure)
    if (this.guard?.isOn === true)
      return Promise.reject(new ConnectFailure('refused', this.address, clientMessages.readOnly))
    return new Promise((resolve, reject) => {
      this.loginKeeper?.beforeEncoded(encoded)
      this.expect(1, ignore, reject, timeoutMs, resolve)
      this.writeEncoded(encoded)
    })
  }

  /** Sends several commands in one write and waits for all their replies. @throws ConnectFailure */
  async pipeline(
    commands: readonly (readonly Bytes[])[],
    timeoutMs: number | undefined = this.commandTimeoutMs,
  ): Promise<RespValue[]> {
    // An unknown command aborts a transaction, which would run without it if it were held back.
    const maySkip = this.refused !== undefined && !commands.some(([name]) => name === 'MULTI')
    const refusals = commands.map((args) => this.refusalOf(args, maySkip))
    const replies = await this.writeTogether(
      commands.filter((_, i) => refusals[i] === undefined),
      timeoutMs,
    )
    let next = 0
    return refusals.map((refusal, i) => refusal ?? this.noted(commands[i]!, replies[next++]!))
  }

  /** The error that a command gets in place of being sent. */
  private refusalOf(args: readonly Bytes[], maySkip = true): RespValue | undefined {
    const refusal = this.guard?.refusal(this.address, args)
    if (refusal !== undefined) return localError(refusal)
    return maySkip ? this.refused?.().errorOf(args) : undefined
  }

  private noted(args: readonly Bytes[], reply: RespValue): RespValue {
    if (reply.type === 'error') this.refused?.().note(args, reply)
    return reply
  }

  /** They are waited for as one: an array of thousands that wait takes long to move up with each reply. */
  private writeTogether(commands: readonly (readonly Bytes[])[], timeoutMs: number | undefined): Promise<RespValue[]> {
    if (this.failure) return Promise.reject(this.failure)
    if (commands.length === 0) return Promise.resolve([])
    return new Promise((resolve, reject) => {
      this.loginKeeper?.before(commands)
      this.expect(commands.length, resolve, reject, timeoutMs)
      this.socket.cork()
      let piece = ''
      for (const args of commands) {
        piece += requestBytes(args)
        if (piece.length < PIECE_BYTES) continue
        this.socket.write(piece, 'latin1')
        piece = ''
      }
      if (piece !== '') this.socket.write(piece, 'latin1')
      this.socket.uncork()
    })
  }

  /** Sends a command with endless replies (SUBSCRIBE, MONITOR). From then on, all of the connection's replies go to `onReply`. */
  startStream(args: readonly Bytes[], onReply: (value: RespValue) => void): void {
    if (this.failure) throw this.failure
    const refusal = this.guard?.refusal(this.address, args)
    if (refusal !== undefined) return onReply(localError(refusal))
    this.loginKeeper?.before([args])
    this.listen(onReply)
    this.write(args)
  }

  /** From now on, replies that no command waits for go to `onReply`. */
  listen(onReply: (value: RespValue) => void): void {
    this.stream = onReply
    this.owedBeforeStream = this.waiting.reduce((sum, { missing }) => sum + missing, 0)
  }

  /** Ends the stream. Replies belong to commands again. */
  endStream(): void {
    this.stream = undefined
  }

  /** Sends a command during a stream. Its reply arrives in the stream. */
  sendToStream(args: readonly Bytes[]): void {
    if (this.failure) return
    const refusal = this.guard?.refusal(this.address, args)
    if (refusal === undefined) this.write(args)
    else this.stream?.(localError(refusal))
  }

  /**
   * Hands over the socket, for bytes that are not one command with one reply. No reply may be outstanding. `close` still ends it.
   * @throws ConnectFailure
   */
  takeSocket(): NodeStream {
    if (this.failure) throw this.failure
    if (this.guard?.isOn === true) throw new ConnectFailure('refused', this.address, clientMessages.readOnly)
    this.loginKeeper?.stop()
    return this.socket.pause().off('data', this.onData)
  }

  /** Logs in, and again whenever the password is renewed. @returns the reply to AUTH, if that was sent @throws ConnectFailure */
  async tryLogin(given: Credentials | undefined, timeoutMs?: number): Promise<RespValue | undefined> {
    const credentials = given?.otherFor?.(this.address) ?? given
    if (credentials?.isFor?.(this.address) === false) return undefined
    let sent: readonly Bytes[] = []
    const reply = await logIn(credentials, (auth) => this.send((sent = auth), timeoutMs)).catch((error: unknown) => {
      throw passwordFailure(error, this.address)
    })
    if (credentials?.renewal === undefined || reply?.type === 'error') return reply
    const keeper = new LoginKeeper(credentials, {
      isBusy: () => this.stream !== undefined || this.waiting.length > 0,
      send: (auth) => {
        // Its reply must not pass for that of a command, and tells nothing that the next login would not.
        this.expect(1, ignore, ignore, this.commandTimeoutMs)
        this.socket.write(requestBytes(auth), 'latin1')
      },
    })
    this.loginKeeper = keeper
    keeper.followLogin(sent)
    this.onClosed(() => keeper.stop())
    return reply
  }

  /** Sets who gets RESP3 push messages that arrive outside a stream. */
  setPushListener(listener: ((value: RespValue) => void) | undefined): void {
    this.onPush = listener
  }

  /** Calls `listener` once, when the connection is lost or closed, or at once if it already is. */
  onClosed(listener: (failure: ConnectFailure) => void): void {
    if (this.failure) listener(this.failure)
    else this.closeListeners.push(listener)
  }

  close(): void {
    this.fail(new ConnectFailure('lost', this.address, clientMessages.closed))
  }

  private expect(
    missing: number,
    resolve: Waiting['resolve'],
    reject: Waiting['reject'],
    timeoutMs: number | undefined,
    resolveRaw?: Waiting['resolveRaw'],
  ): void {
    const waiting: Waiting = { missing, replies: [], resolve, reject, timer: undefined, resolveRaw }
    if (timeoutMs !== undefined)
      waiting.timer = setTimeout(
        () => this.fail(new ConnectFailure('timeout', this.address, clientMessages.noReply(timeoutMs))),
        timeoutMs,
      )
    this.waiting.push(waiting)
  }

  /** Reads the node's command table if the connection is read-only, and closes the connection when it becomes so. */
  private async applyGuard(timeoutMs: number): Promise<void> {
    const { guard } = this
    if (guard === undefined) return
    if (guard.isOn) await guard.learnAnew(this.address, (args) => this.send(args, timeoutMs))
    // A running command or an open transaction might still write.
    this.onClosed(
      guard.onTurnedOn(() => this.fail(new ConnectFailure('lost', this.address, clientMessages.readOnlyNow))),
    )
  }

  private async greet(options: NodeConnectionOptions, timeoutMs: number): Promise<void> {
    await this.login(options.credentials, timeoutMs)
    if (options.protocol === 3) await this.send(['HELLO', '3'], timeoutMs)
    if (options.db !== undefined && options.db !== 0) await this.select(options.db, timeoutMs)
  }

  /** Sentinels often need no password although the servers that they watch do, so a sentinel may refuse it. */
  private async login(credentials: Credentials | undefined, timeoutMs: number): Promise<void> {
    const reply = await this.tryLogin(credentials, timeoutMs)
    if (reply?.type !== 'error') return
    // A server that is full closes the connection after its error, which says more than the loss.
    const info = await unlessLost(this.send(['INFO', 'server'], timeoutMs))
    if (!isSentinelInfo(infoFields(info))) throw refusalFailure(reply.message, this.address)
    this.needsNoLogin = true
  }

  private async select(db: number, timeoutMs: number): Promise<void> {
    const reply = await selectDatabase((args) => this.send(args, timeoutMs), db)
    if (reply.type !== 'error') return
    if (reply.text !== undefined) throw new ConnectFailure('refused', this.address, reply.text)
    throw refusalFailure(reply.message, this.address)
  }

  private write(args: readonly Bytes[]): void {
    this.socket.write(requestBytes(args), 'latin1')
  }

  /** Whatever else is sent in the same turn goes out in the same system call. */
  private writeEncoded(encoded: Bytes | Buffer): void {
    this.socket.cork()
    process.nextTick(() => this.socket.uncork())
    this.socket.write(encoded, 'latin1')
  }

  private receive(chunk: Buffer): void {
    this.decoder.push(chunk)
    try {
      while (this.deliverNext());
    } catch (error) {
      this.fail(failureOfError(error, this.address))
    }
  }

  /** @returns false when more bytes have to come */
  private deliverNext(): boolean {
    const [first] = this.waiting
    if (first?.resolveRaw !== undefined) {
      const raw = this.decoder.nextRaw()
      if (raw === undefined) return false
      this.waiting.shift()
      clearTimeout(first.timer)
      first.resolveRaw(raw)
      return true
    }
    const value = this.decoder.next()
    if (value !== undefined) this.deliver(value)
    return value !== undefined
  }

  private deliver(value: RespValue): void {
    if (this.stream && this.owedBeforeStream === 0) return this.stream(value)
    if (value.type === 'push') return this.onPush?.(value)
    if (this.owedBeforeStream > 0) this.owedBeforeStream--
    const waiting = this.waiting[0]
    if (waiting) {
      waiting.replies.push(value)
      if (--waiting.missing > 0) return
      this.waiting.shift()
      clearTimeout(waiting.timer)
      return waiting.resolve(waiting.replies)
    }
    // A server sends a reply without a command only to reject the connection (maxclients, protected mode).
    this.fail(
      value.type === 'error'
        ? refusalFailure(value.message, this.address)
        : new ConnectFailure('not-redis', this.address, clientMessages.unaskedReply),
    )
  }

  private fail(failure: ConnectFailure): void {
    if (this.failure) return
    this.failure = failure
    this.socket.destroy()
    for (const waiting of this.waiting.splice(0)) {
      clearTimeout(waiting.timer)
      waiting.reject(failure)
    }
    for (const listener of this.closeListeners.splice(0)) listener(failure)
  }
}

/** A server that closes the connection at the first command usually wants TLS or a client certificate. */
function closedAtLogin(address: NodeAddress, { speaksTls }: NetworkPath): ConnectFailure {
  const question = speaksTls ? clientMessages.askClientCertificate : clientMessages.askTlsPort
  return new ConnectFailure('lost', address, clientMessages.closedWithoutReply(question))
}
