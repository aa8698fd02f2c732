import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import { DirectOutput } from '../direct-output.ts'
import { Fifo } from '../fifo.ts'
import { sizeBytesOf } from './memory-budget.ts'

const MAX_GATHERED_BYTES = 64 * 1024

/** The place of a reply among those of its connection. */
export interface Turn {
  /** undefined for a message. */
  readonly request: readonly Bytes[] | undefined
  readonly requestBytes: number
  reply: Bytes | undefined
}

/** The places of several replies in a row, whose requests are not kept. Each gets its turn only when its reply comes. */
export class TurnSeries {
  awaitedCount = 0
  readonly turns = new Fifo<Turn>()

  nextTurn(): Turn {
    const turn = { request: undefined, requestBytes: 0, reply: undefined }
    this.awaitedCount--
    this.turns.push(turn)
    return turn
  }
}

/** Writes replies in the order of their requests. */
export class ClientOutput {
  /** Of the requests whose replies are owed. */
  requestBytes = 0
  readonly #socket: Socket
  readonly #writer: DirectOutput
  #turns = new Fifo<Turn | TurnSeries>()
  /** If it is the last of them. */
  #series: TurnSeries | undefined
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
    return [...this.#turns]
      .map((turn) => (turn instanceof TurnSeries ? undefined : turn.request))
      .filter((request) => request !== undefined)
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
    this.#series = undefined
    return turn
  }

  /** Adds a place to the last series, or begins one. */
  nextInSeries(): TurnSeries {
    if (this.#series === undefined) this.#turns.push((this.#series = new TurnSeries()))
    this.#series.awaitedCount++
    return this.#series
  }

  answer(turn: Turn, reply: Bytes): void {
    turn.reply = reply
    this.#replyBytes += reply.length
    for (let next = this.#takeAnswered(); next !== undefined; next = this.#takeAnswered()) {
      this.requestBytes -= next.requestBytes
      this.#replyBytes -= next.reply!.length
      this.gather(next.reply!)
    }
  }

  gather(bytes: Bytes): void {
    if (bytes.length > MAX_GATHERED_BYTES) this.flush()
    this.#gathered += bytes
    if (this.#gathered.length > MAX_GATHERED_BYTES) this.flush()
  }

  flush(): void {
    if (this.#gathered === '') return
    this.#writer.write(this.#gathered)
    this.#gathered = ''
  }

  /** Forgets the replies that are still owed. */
  clear(): void {
    this.#turns = new Fifo()
    this.#series = undefined
    this.requestBytes = this.#replyBytes = 0
  }

  #takeAnswered(): Turn | undefined {
    const { first } = this.#turns
    const turn = first instanceof TurnSeries ? first.turns.first : first
    if (turn?.reply === undefined) return undefined
    if (first instanceof TurnSeries) {
      first.turns.shift()
      if (first.turns.size + first.awaitedCount > 0) return turn
      if (first === this.#series) this.#series = undefined
    }
    this.#turns.shift()
    return turn
  }
}
