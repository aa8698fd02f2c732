import type { Bytes } from '../../shared/bytes.ts'
import { AUTHENTICATED_LIMITS, ProtocolError, RequestDecoder, type RequestLimits } from '../../resp/request-decoder.ts'
import { Fifo } from '../fifo.ts'
import { sizeBytesOf } from './memory-budget.ts'

/** With its headers, a request must fit into one string. */
const MAX_REQUEST_BYTES = 500_000_000
/** Servers since 7.0 take any number of arguments. The memory budget is the limit. */
export const CLIENT_LIMITS: RequestLimits = { ...AUTHENTICATED_LIMITS, argumentCount: 0x7fffffff }

/** What a client has sent and no session has taken yet. */
export class ClientInput {
  /** A whole request that has to wait. */
  waiting: readonly Bytes[] | undefined
  /** Received after that one. */
  aheadBytes = 0
  /** When the last bytes of the waiting request arrived. */
  arrivedAtMs = 0
  #decoder = newDecoder()
  /** What came while a request waited. The decoder would copy all that it holds with each further chunk. */
  #chunks = new Fifo<{ readonly bytes: Buffer; readonly arrivedAtMs: number }>()
  #chunkBytes = 0
  #waitingBytes = 0

  get heldBytes(): number {
    return this.#waitingBytes + this.aheadBytes
  }

  set limits(limits: RequestLimits) {
    this.#decoder.limits = limits
  }

  /** @param work takes requests. The chunk is lent only for as long as it runs. */
  receive(chunk: Buffer, arrivedAtMs: number, work: () => void): void {
    if (this.waiting === undefined && this.#chunks.size === 0) {
      this.arrivedAtMs = arrivedAtMs
      this.#decoder.push(chunk, true)
    } else {
      this.#chunks.push({ bytes: Buffer.from(chunk), arrivedAtMs })
      this.#chunkBytes += chunk.length
    }
    this.aheadBytes += chunk.length
    work()
    this.#decoder.keepRest()
  }

  /** The same request until `shift` is called. @throws ProtocolError */
  peek(): readonly Bytes[] | undefined {
    if (this.waiting !== undefined) return this.waiting
    let args = this.#decoder.next()
    for (; args === undefined && this.#chunks.size > 0; args = this.#decoder.next()) {
      const { bytes, arrivedAtMs } = this.#chunks.shift()!
      this.#chunkBytes -= bytes.length
      this.arrivedAtMs = arrivedAtMs
      this.#decoder.push(bytes)
    }
    if (args === undefined) return undefined
    this.aheadBytes = this.#decoder.pendingBytes + this.#chunkBytes
    this.#waitingBytes = sizeBytesOf(args)
    if (this.#waitingBytes > MAX_REQUEST_BYTES)
      throw new ProtocolError('the proxy takes no command of more than 500 MB')
    return (this.waiting = args)
  }

  shift(): void {
    this.waiting = undefined
    this.#waitingBytes = 0
  }

  clear(): void {
    this.shift()
    this.#decoder = newDecoder()
    this.#chunks = new Fifo()
    this.aheadBytes = this.#chunkBytes = 0
  }

  /** All whole requests, which stay where they are. */
  *backlog(): Generator<readonly Bytes[]> {
    if (this.waiting === undefined) return
    yield this.waiting
    const rest = this.#decoder.takeRest()
    const copy = newDecoder()
    this.#decoder.push(rest)
    copy.push(Buffer.concat([rest, ...[...this.#chunks].map(({ bytes }) => bytes)]))
    try {
      for (let args = copy.next(); args !== undefined; args = copy.next()) yield args
    } catch (error) {
      // The client is told when `peek` gets there.
      if (!(error instanceof ProtocolError)) throw error
    }
  }
}

function newDecoder(): RequestDecoder {
  const decoder = new RequestDecoder()
  decoder.limits = CLIENT_LIMITS
  return decoder
}
