import type { Bytes } from '../../engine/bytes.ts'
import { ProtocolError, RequestDecoder, type RequestLimits } from '../../engine/resp/request-decoder.ts'
import { sizeBytesOf } from './memory-budget.ts'

/** With its headers, a request must fit into one string. */
const MOST_REQUEST_BYTES = 500_000_000

/** What a client has sent and no session has taken yet. */
export class ClientInput {
  /** A whole request that has to wait. */
  waiting: readonly Bytes[] | undefined
  /** Received after that one. */
  aheadBytes = 0
  #decoder = new RequestDecoder()
  #waitingBytes = 0

  get heldBytes(): number {
    return this.#waitingBytes + this.aheadBytes
  }

  set limits(limits: RequestLimits) {
    this.#decoder.limits = limits
  }

  /** @param work takes requests. The chunk is lent only for as long as it runs. */
  receive(chunk: Buffer, work: () => void): void {
    this.#decoder.push(chunk, true)
    this.aheadBytes += chunk.length
    work()
    this.#decoder.keepRest()
  }

  /** The same request until `shift` is called. @throws ProtocolError */
  peek(): readonly Bytes[] | undefined {
    if (this.waiting !== undefined) return this.waiting
    const args = this.#decoder.next()
    if (args === undefined) return undefined
    this.aheadBytes = this.#decoder.pendingBytes
    this.#waitingBytes = sizeBytesOf(args)
    if (this.#waitingBytes > MOST_REQUEST_BYTES) throw new ProtocolError('the proxy takes no command of more than 500 MB')
    return (this.waiting = args)
  }

  shift(): void {
    this.waiting = undefined
    this.#waitingBytes = 0
  }

  clear(): void {
    this.shift()
    this.#decoder = new RequestDecoder()
    this.aheadBytes = 0
  }

  /** All whole requests, which stay where they are. */
  *backlog(): Generator<readonly Bytes[]> {
    if (this.waiting === undefined) return
    yield this.waiting
    const rest = this.#decoder.takeRest()
    const copy = new RequestDecoder()
    for (const decoder of [this.#decoder, copy]) decoder.push(rest)
    try {
      for (let args = copy.next(); args !== undefined; args = copy.next()) yield args
    } catch (error) {
      // The client is told when `peek` gets there.
      if (!(error instanceof ProtocolError)) throw error
    }
  }
}
