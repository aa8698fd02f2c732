import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import { DirectInput } from '../../engine/client/direct-input.ts'
import { ProtocolError, type RequestLimits } from '../../resp/request-decoder.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import { errorReply, isError, isNoAuth } from '../replies.ts'
import { ArrivalClock } from './arrival-clock.ts'
import { ClientInput } from './client-input.ts'
import { ClientLinks } from './client-links.ts'
import { ClientOutput, type Turn, type TurnSeries } from './client-output.ts'
import type { ClosingClient, ClosingClients, Ticket } from './closing-clients.ts'
import { commandNameOf } from './command-names.ts'
import type { MemoryBudget, MemoryUser } from './memory-budget.ts'
import { Presence } from './presence.ts'
import type { RunningTime } from './running-time.ts'
import type { Session } from './session.ts'

/** Requests of one connection that may wait for their replies. Further ones stay in its socket. */
const MAX_OPEN_REQUESTS = 2048
const MAX_OPEN_BYTES = 1024 ** 2
/** What a client may send ahead before it is no longer read. */
const MAX_AHEAD_BYTES = 512 * 1024
/** More than the ten arguments of 16 KB that a server takes before a login. */
const MAX_BYTES_BEFORE_LOGIN = 192 * 1024
/** While a client leaves more unread, its links are not read. */
const MAX_UNREAD_BYTES = 256 * 1024
const CONNECTION_BYTES = 4096
const STALL_MS = 100
/** A socket that is closed with unread input is reset, and the client may then miss the last reply. */
const LINGER_MS = 2000

export interface PortParts {
  readonly path: NetworkPath
  readonly time: RunningTime
  readonly budget: MemoryBudget
  readonly closing: ClosingClients
  onDisconnected(reason: string): void
  /** Nothing more is sent for it. */
  onGone(): void
  /** Commands of a client that has closed were not sent. */
  onDropped(): void
  /** Its session and its socket are both closed. */
  onFinished(): void
}

/** An application's connection: offers its requests to a session, and decides when it and its links are read. */
export class ClientPort implements MemoryUser, ClosingClient {
  readonly socket: Socket
  readonly links: ClientLinks
  readonly presence: Presence
  /** A node has shown that this client needs no further login. */
  hasLogin = false
  readonly #parts: PortParts
  readonly #reader: DirectInput
  readonly #input = new ClientInput()
  readonly #output: ClientOutput
  readonly #arrivals: ArrivalClock
  #session: Session | undefined
  /** `ending`: it takes no more requests, and writes the replies that are owed. */
  #state: 'open' | 'ending' | 'closed' = 'open'
  #isOffering = false
  #isDue = false
  #isReading = true
  #isCheckingLogin = false
  /** Its commands wait for a node. It is read regardless of how far ahead it is, since only that shows when it closes. */
  #isStalled = false
  /** Its last command was forbidden, or failed before any login. Others need not wait for what it may not do. */
  #wasRefused = false
  #ticket: Ticket | undefined
  #stallTimer: NodeJS.Timeout | undefined

  /** @param accepted a socket that has not been read from */
  constructor(accepted: Socket, parts: PortParts) {
    this.#parts = parts
    this.#reader = new DirectInput(accepted)
    this.socket = this.#reader.socket
    this.#output = new ClientOutput(this.socket)
    this.#arrivals = new ArrivalClock(parts.time)
    this.links = new ClientLinks(parts.path, this.wake)
    this.presence = new Presence(parts.time, {
      isReadingSlowly: () => this.#isReadingSlowly,
      isReset: () => this.socket.destroyed,
      onGone: () => this.#onGone(),
      onOverdue: () => parts.closing.release(this),
      onExpired: () => this.close(),
    })
    this.socket.allowHalfOpen = true
    this.socket.setNoDelay(true).setKeepAlive(true, 60_000)
    // 'close' follows an error.
    this.socket
      .on('error', () => undefined)
      .on('drain', this.wake)
      .on('end', () => this.#onEnd())
      .on('close', () => this.#onEnd())
  }

  /** Whether all requests so far are answered. */
  get isIdle(): boolean {
    return this.#output.owedCount === 0
  }

  /** Whether as many requests are kept for their replies as may be. */
  get isFull(): boolean {
    return this.#output.owedCount >= MAX_OPEN_REQUESTS || this.#output.requestBytes >= MAX_OPEN_BYTES
  }

  /** Whether requests wait that the session has not taken. */
  get hasBacklog(): boolean {
    return this.#input.waiting !== undefined
  }

  /** When the request that is being offered arrived. */
  get arrivedAtMs(): number {
    return this.#input.arrivedAtMs
  }

  get isClosed(): boolean {
    return this.#state === 'closed'
  }

  get heldBytes(): number {
    return (
      CONNECTION_BYTES +
      this.#input.heldBytes +
      this.#output.heldBytes +
      this.links.heldBytes +
      (this.isClosed ? 0 : this.#session!.heldBytes)
    )
  }

  set limits(limits: RequestLimits) {
    this.#input.limits = limits
  }

  serve(session: Session): void {
    this.#session = session
    this.#reader.start((chunk) => {
      if (this.#state !== 'open') return
      this.presence.noteInput()
      if (!this.#isBusy) this.presence.noteProgress()
      if (!this.hasBacklog) this.#ticket = undefined
      this.#input.receive(chunk, this.#arrivals.arrivedAtMs, this.#work)
    })
    this.socket.resume()
    this.#parts.budget.add(this)
  }

  /** For the request that is being offered, or else for a message. */
  nextTurn(): Turn {
    return this.#output.nextTurn(this.#isOffering ? this.#input.waiting : undefined)
  }

  /** For the request that is being offered, which is not kept. */
  nextInSeries(): TurnSeries {
    return this.#output.nextInSeries()
  }

  answer(turn: Turn, reply: Bytes): void {
    if (this.isClosed) return
    this.#isStalled = false
    this.#wasRefused = isError(reply) && (!this.hasLogin || /^-(NOAUTH|NOPERM|WRONGPASS)/.test(reply))
    if (this.#wasRefused) this.#parts.closing.release(this)
    this.#output.answer(turn, reply)
    // Most clients wait for each reply. Then nothing else can go out with it.
    if (!this.#isBusy && !this.#isOffering && turn.request !== undefined) this.#output.flush()
    else this.presence.noteProgress()
    this.wake()
  }

  /** Writes a reply after all that are owed. */
  say(reply: Bytes): void {
    this.answer(this.nextTurn(), reply)
  }

  /** Writes a message at once, between two replies. */
  push(message: Bytes): void {
    if (this.isClosed) return
    this.#output.gather(message)
    this.wake()
  }

  /** Goes on after all replies of the same packet, so that they go out together. */
  readonly wake = (): void => {
    if (this.#isDue || this.#isOffering) return
    this.#isDue = true
    process.nextTick(this.#work)
  }

  /** Takes no more requests, and closes once the replies that are owed are written. */
  end(): void {
    if (!this.isClosed) this.#state = 'ending'
    this.wake()
  }

  /** Closes now. Replies that are complete still go out. */
  close(): void {
    if (this.isClosed) return
    this.#state = 'closed'
    this.#output.flush()
    this.presence.close()
    clearTimeout(this.#stallTimer)
    this.#session?.close()
    this.links.close()
    this.#input.clear()
    this.#output.clear()
    this.#parts.closing.release(this)
    if (this.socket.destroyed) return this.#finish()
    this.socket.resume().end(() => setTimeout(() => this.socket.destroy(), LINGER_MS).unref())
  }

  /** Closes with an error that gives the reason. A client that doesn't read can't be told. */
  disconnect(reason: string): void {
    const wasReading = this.#output.unreadBytes === 0
    this.push(
      errorReply(
        `ERR The proxy has closed this connection: ${reason}.${this.isIdle ? '' : ' Commands without a reply may or may not have run.'}`,
      ),
    )
    this.close()
    if (!wasReading || this.#output.unreadBytes > MAX_UNREAD_BYTES) this.socket.destroy()
    this.#parts.onDisconnected(reason)
  }

  /** Client libraries connect again after a close, but may crash on an error that answers no command. So only the report has the reason. */
  closeAsNodeDid(reason: string): void {
    this.close()
    this.#parts.onDisconnected(reason)
  }

  *unfinishedRequests(): Generator<readonly Bytes[]> {
    yield* this.#session!.queued
    yield* this.#output.owedRequests
    yield* this.#input.backlog()
  }

  get #isBusy(): boolean {
    return !this.isIdle || this.hasBacklog
  }

  get #isReadingSlowly(): boolean {
    return !this.socket.destroyed && this.#output.unreadBytes > MAX_UNREAD_BYTES
  }

  #onEnd(): void {
    if (this.isClosed) return this.socket.destroyed ? this.#finish() : undefined
    const isFirst = !this.presence.hasSentAll
    if (!this.#isBusy && !this.#session!.isBlocked) return this.close()
    this.presence.noteEnd()
    if (this.isClosed) return
    if (isFirst && !this.presence.isGone) this.#parts.closing.hold(this)
    if (this.#wasRefused) this.#parts.closing.release(this)
    this.#work()
  }

  #finish(): void {
    this.#parts.budget.remove(this)
    this.#parts.onFinished()
  }

  #onGone(): void {
    const isDropping = this.hasBacklog
    this.#parts.onGone()
    if (isDropping || (this.links.isConnecting && !this.isIdle)) this.#parts.onDropped()
    this.#input.clear()
    // Nobody reads replies after a reset. Closing resets the links too, so that the system does not resend what a node has not received.
    if (this.socket.destroyed && this.presence.hasWaited) return this.close()
    this.#parts.closing.release(this)
    if (isDropping)
      this.say(
        errorReply(
          'ERR The proxy did not run this command and those after it: the connection was closed while they had to wait.',
        ),
      )
    this.links.end()
    this.end()
  }

  readonly #work = (): void => {
    this.#isDue = false
    if (this.isClosed) return
    const wasReadingSlowly = this.#isReadingSlowly
    this.#isOffering = true
    this.#offerRequests()
    this.#isOffering = false
    this.#output.flush()
    // No further reply will come that would have the requests offered again.
    if (!wasReadingSlowly && this.#isReadingSlowly) this.wake()
    if (this.isClosed) return
    if (this.#state === 'ending' || this.presence.hasSentAll) this.#closeIfDone()
    this.#controlFlow()
    this.#parts.budget.check(this)
  }

  #closeIfDone(): void {
    if (this.presence.hasSentAll && this.#session!.isBlocked) this.#session!.endInput()
    else if (this.isIdle && (this.#state === 'ending' || !this.hasBacklog)) this.close()
  }

  #controlFlow(): void {
    if (this.isClosed) return
    const { aheadBytes, waiting } = this.#input
    const isFarAhead = this.hasLogin
      ? waiting !== undefined && aheadBytes >= MAX_AHEAD_BYTES + this.#output.unreadBytes
      : aheadBytes >= MAX_BYTES_BEFORE_LOGIN
    // A client that writes a whole pipeline before it reads would wait for ever. So its requests or its replies are kept, whichever are fewer.
    this.links.setPaused(this.#isReadingSlowly && !isFarAhead, this.#session!.awaitedLink)
    if (isFarAhead && !this.hasLogin && !this.#isBusy) void this.#checkLogin()
    const isWanted = !isFarAhead || this.#isStalled || (this.hasLogin && aheadBytes < this.#parts.budget.spareBytes)
    if (!isWanted) this.#stallTimer ??= setTimeout(() => this.#checkStall(), STALL_MS)
    if (isWanted === this.#isReading) return
    this.#isReading = isWanted
    this.presence.noteInput()
    if (isWanted) this.#arrivals.noteResume()
    else this.#arrivals.notePause()
    if (isWanted) this.socket.resume()
    else this.socket.pause()
  }

  #checkStall(): void {
    this.#stallTimer = undefined
    this.#isStalled =
      this.presence.isRetrying ||
      this.links.isConnecting ||
      (this.#session!.isBlocked && !this.isIdle) ||
      this.presence.mayHaveGivenUp
    this.#work()
  }

  async #checkLogin(): Promise<void> {
    if (this.#isCheckingLogin) return
    this.#isCheckingLogin = true
    const refusal = await this.#session!.checkLogin()
    this.#isCheckingLogin = false
    this.hasLogin = refusal === undefined
    if (refusal === undefined) return this.wake()
    this.say(isNoAuth(refusal) ? errorReply('ERR Protocol error: unauthenticated bulk length') : refusal)
    this.end()
  }

  #offerRequests(): void {
    while (this.#state === 'open') {
      const args = this.#nextRequest()
      if (args === undefined || (this.isFull && !(this.#session!.forwardsAll && this.#isReadingSlowly))) return
      // Sending it would copy it again.
      if (this.#input.heldBytes > MAX_OPEN_BYTES && !this.#fitsBudget()) return
      const name = commandNameOf(args[0]!)
      // A web page can post to a local port. Redis drops such connections, too (securityWarningCommand).
      if (name === 'post' || name === 'host:') return this.close()
      if (this.#waitsForClosing(args) || !this.#session!.take(name, args)) return
      this.#input.shift()
    }
  }

  #fitsBudget(): boolean {
    this.#parts.budget.check(this)
    return !this.isClosed
  }

  #waitsForClosing(args: readonly Bytes[]): boolean {
    const { closing } = this.#parts
    if (closing.isEmpty) this.#ticket = undefined
    else this.#ticket ??= closing.ticket(this.wake)
    return this.#ticket !== undefined && closing.mustWait(this.#ticket, args, this, this.presence.hasSentAll)
  }

  #nextRequest(): readonly Bytes[] | undefined {
    try {
      return this.#input.peek()
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      this.say(errorReply(`ERR Protocol error: ${error.message}`))
      this.end()
      return undefined
    }
  }
}
