import type { Socket } from 'node:net'
import { asciiLower } from '../engine/ascii.ts'
import type { Bytes } from '../engine/bytes.ts'
import { DirectInput } from '../engine/client/direct-input.ts'
import { ProtocolError, RequestDecoder, type RequestLimits } from '../engine/resp/request-decoder.ts'
import { DirectOutput } from './direct-output.ts'
import { Fifo } from './fifo.ts'
import { errorReply } from './replies.ts'

/** Requests of one connection that may wait for their replies. Further ones stay in its socket. */
const MOST_OPEN_REQUESTS = 2048
/** A client that leaves more unread is dropped. Ceasing to read from it would block those that write a whole pipeline before they read. */
const MOST_UNREAD_BYTES = 1024 ** 3
/** With its headers, a request must fit into one string. */
const MOST_REQUEST_BYTES = 500_000_000
const MOST_GATHERED_BYTES = 64 * 1024
/** What a client may send ahead before it is no longer read. Until then, the proxy notices when it goes away. */
const MOST_AHEAD_BYTES = 1024 ** 2

/** The place of a reply among those of its connection. */
export interface Turn {
  reply: Bytes | undefined
}

/** Works on the requests of one connection. */
export interface Session {
  /**
   * @param name of the command, in lower case
   * @returns false if the request has to wait for earlier ones. It is offered again after the next reply.
   */
  take(name: string, args: readonly Bytes[]): boolean
  /** Whether it waits for something that may never come. */
  readonly isBlocked: boolean
  close(): void
}

/** An application's connection: offers its requests to a session, and writes the replies in the order of the requests. */
export class ClientPort {
  readonly socket: Socket
  readonly #input: DirectInput
  readonly #writer: DirectOutput
  readonly #decoder = new RequestDecoder()
  readonly #turns = new Fifo<Turn>()
  #session: Session | undefined
  #waiting: readonly Bytes[] | undefined
  #output: Bytes = ''
  #isOffering = false
  #isDue = false
  #isReading = true
  /** `sent-all`: what it has sent is still served. `ending`: only the replies that are owed. */
  #state: 'open' | 'sent-all' | 'ending' | 'closed' = 'open'

  /** @param accepted a socket that has not been read from */
  constructor(accepted: Socket) {
    this.#input = new DirectInput(accepted)
    this.socket = this.#input.socket
    this.#writer = new DirectOutput(this.socket)
    this.socket.allowHalfOpen = true
    this.socket.setNoDelay(true)
    // 'close' follows.
    this.socket.on('error', () => undefined)
    this.socket.on('close', () => this.#hasSentAll())
    this.socket.on('end', () => this.#hasSentAll())
  }

  /** Whether all requests so far are answered. */
  get isIdle(): boolean {
    return this.#turns.size === 0
  }

  set limits(limits: RequestLimits) {
    this.#decoder.limits = limits
  }

  serve(session: Session): void {
    this.#session = session
    if (this.#state === 'closed') return session.close()
    this.#input.start((chunk) => {
      this.#decoder.push(chunk, true)
      this.#work()
      this.#decoder.keepRest()
    })
    this.socket.resume()
  }

  nextTurn(): Turn {
    const turn = { reply: undefined }
    this.#turns.push(turn)
    return turn
  }

  answer(turn: Turn, reply: Bytes): void {
    turn.reply = reply
    while (this.#turns.first?.reply !== undefined) this.#gather(this.#turns.shift()!.reply!)
    // Most clients wait for each reply. Then nothing else can go out with it, and no request is held up.
    if (this.isIdle && this.#waiting === undefined && this.#state === 'open' && !this.#isOffering) this.#write()
    else this.#workSoon()
  }

  /** Writes a reply after all that are owed. */
  say(reply: Bytes): void {
    this.answer(this.nextTurn(), reply)
  }

  /** Writes a message at once, between two replies. */
  push(message: Bytes): void {
    this.#gather(message)
    this.#workSoon()
  }

  /** Takes no more requests, and closes once the replies that are owed are written. */
  end(): void {
    if (this.#state !== 'closed') this.#state = 'ending'
    this.#workSoon()
  }

  /** Closes now. Replies that are complete still go out. */
  close(): void {
    if (this.#state === 'closed') return
    this.#write()
    this.#state = 'closed'
    this.#session?.close()
    this.socket.destroySoon()
  }

  #hasSentAll(): void {
    if (this.#state === 'open') this.#state = 'sent-all'
    if (this.#session === undefined) this.close()
    else this.#work()
  }

  #gather(bytes: Bytes): void {
    if (bytes.length > MOST_GATHERED_BYTES) this.#write()
    this.#output += bytes
    if (this.#output.length > MOST_GATHERED_BYTES) this.#write()
  }

  #write(): void {
    if (this.#output === '') return
    this.#writer.write(this.#output)
    this.#output = ''
    if (this.socket.writableLength > MOST_UNREAD_BYTES) this.socket.destroy()
  }

  /** After all replies of the same packet, so that they go out together. */
  #workSoon(): void {
    if (this.#isDue || this.#isOffering) return
    this.#isDue = true
    process.nextTick(this.#work)
  }

  readonly #work = (): void => {
    this.#isDue = false
    if (this.#state === 'closed') return
    this.#isOffering = true
    this.#offerRequests()
    this.#isOffering = false
    this.#write()
    const isHeldUp = this.#waiting !== undefined
    if (this.#state === 'open') return this.#read(!isHeldUp || this.#decoder.pendingBytes < MOST_AHEAD_BYTES)
    if ((this.isIdle && (!isHeldUp || this.#state === 'ending')) || this.#session!.isBlocked) this.close()
  }

  #read(isWanted: boolean): void {
    if (isWanted === this.#isReading) return
    this.#isReading = isWanted
    if (isWanted) this.socket.resume()
    else this.socket.pause()
  }

  #offerRequests(): void {
    while (this.#state === 'open' || this.#state === 'sent-all') {
      const args = (this.#waiting ??= this.#nextRequest())
      if (args === undefined || this.#turns.size >= MOST_OPEN_REQUESTS) return
      const name = asciiLower(args[0]!)
      // A web page can post to a local port. Redis drops such connections, too (securityWarningCommand).
      if (name === 'post' || name === 'host:') return this.close()
      if (!this.#session!.take(name, args)) return
      this.#waiting = undefined
    }
  }

  #nextRequest(): Bytes[] | undefined {
    try {
      const args = this.#decoder.next()
      if (args !== undefined && args.reduce((sum, { length }) => sum + length, 0) > MOST_REQUEST_BYTES) throw new ProtocolError('the proxy takes no command of more than 500 MB')
      return args
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error
      this.say(errorReply(`ERR Protocol error: ${error.message}`))
      this.end()
      return undefined
    }
  }
}
