import type { Socket } from 'node:net'
import type { Bytes } from '../../engine/bytes.ts'
import { Fifo } from '../fifo.ts'
import { DirectOutput } from './direct-output.ts'
import { sizeBytesOf } from './memory-budget.ts'

const MOST_GATHERED_BYTES = 64 * 1024

/** The place of a reply among those of its connection. */
export interface Turn {
  /** undefined for a message. */
  readonly request: readonly Bytes[] | undefined
  readonly requestBytes: number
  reply: Bytes | undefined
}

/** Writes replies in the order of their requests. */
export class ClientOutput {
  /** Of the requests whose replies are owed. */
  requestBytes = 0
  readonly #socket: Socket
  readonly #writer: DirectOutput
  #turns = new Fifo<Turn>()
  /** Replies that wait for earlier ones. */
  #replyBytes = 0
  #gathered: Bytes = ''

  constructor(socket: Socket) {
    this.#socket = socket
    this.#writer = new DirectOutput(socket)
  }

  get owedCount(): number {
    return this.#turns.size
  }

  get owedRequests(): (readonly Bytes[])[] {
    return [...this.#turns].map(({ request }) => request).filter((request) => request !== undefined)
  }

  /** Written, but not yet taken by the system. */
  get unreadBytes(): number {
    return this.#socket.writableLength
  }

  get heldBytes(): number {
    return this.requestBytes + this.#replyBytes + this.#gathered.length + this.unreadBytes
  }

  nextTurn(request: readonly Bytes[] | undefined): Turn {
    const turn = { request, requestBytes: request === undefined ? 0 : sizeBytesOf(request), reply: undefined }
    this.requestBytes += turn.requestBytes
    this.#turns.push(turn)
    return turn
  }

  answer(turn: Turn, reply: Bytes): void {
    turn.reply = reply
    this.#replyBytes += reply.length
    while (this.#turns.first?.reply !== undefined) {
      const { reply: next, requestBytes } = this.#turns.shift()!
      this.requestBytes -= requestBytes
      this.#replyBytes -= next!.length
      this.gather(next!)
    }
  }

  gather(bytes: Bytes): void {
    if (bytes.length > MOST_GATHERED_BYTES) this.flush()
    this.#gathered += bytes
    if (this.#gathered.length > MOST_GATHERED_BYTES) this.flush()
  }

  flush(): void {
    if (this.#gathered === '') return
    this.#writer.write(this.#gathered)
    this.#gathered = ''
  }

  /** Forgets the replies that are still owed. */
  clear(): void {
    this.#turns = new Fifo()
    this.requestBytes = this.#replyBytes = 0
  }
}
