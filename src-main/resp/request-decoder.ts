import { type Bytes, LONGEST_VALUE_BYTES } from '../shared/bytes.ts'
import { splitInlineArguments } from '../shared/quoting/inline.ts'
import { mediumString } from './medium-strings.ts'
import { SHORT_STRING_BYTES, shortString } from './short-strings.ts'

/** Limits for what a client may send. They are stricter before it has authenticated (networking.c, processMultibulkBuffer; CVE-2021-32675). */
export interface RequestLimits {
  readonly inlineBytes: number
  readonly argumentCount: number
  readonly bulkBytes: number
}

export const AUTHENTICATED_LIMITS: RequestLimits = {
  inlineBytes: 64 * 1024,
  argumentCount: 1024 * 1024,
  bulkBytes: 512 * 1024 ** 2,
}
export const UNAUTHENTICATED_LIMITS: RequestLimits = { inlineBytes: 64 * 1024, argumentCount: 10, bulkBytes: 16384 }

/** A request that is not RESP. The client is told `message`, and its connection is closed. */
export class ProtocolError extends Error {
  override readonly name = 'ProtocolError'
}

const NOTHING = Buffer.alloc(0)
const NO_ARGUMENTS: Bytes[] = []
/** Memory for arguments is reserved up to this count. For more, it grows as they arrive, because a client may announce a million and send none. */
const FEW_ARGUMENTS = 64
const LONG_ARGUMENT_BYTES = 32 * 1024
const CR = 13
const LF = 10
const ASTERISK = 42
const DOLLAR = 36
const ZERO = 48
/** Numbers of up to this many digits can't exceed the greatest length, so the loop over the digits need not check for it. */
const SHORT_NUMBER_DIGITS = 9

/**
 * Cuts a client's byte stream into requests: RESP arrays of bulk strings, or inline commands. Takes chunks of any size; `next` returns one
 * request at a time. Empty requests (`*0`, a blank line) are skipped and leave no state behind (CVE-2026-27623).
 */
export class RequestDecoder {
  limits: RequestLimits = AUTHENTICATED_LIMITS
  private buffer: Buffer = Buffer.alloc(0)
  private at = 0
  /** The unfinished request: its arguments, how many of them were read, and how many are missing (0 if there is no such request). */
  private args: Bytes[] = NO_ARGUMENTS
  private read = 0
  private missing = 0
  /** Length of the argument being read; -1 until its header has arrived. */
  private bulkLength = -1

  /** Chunks of a long argument, kept apart until it is whole. Joining them at each arrival would take quadratic time. */
  private waiting: Buffer[] = []
  private waitingBytes = 0
  /** How many bytes `next` needs to continue, if that is known. */
  private wantedBytes = 0
  /** End of the header line that `shortNumber` read. */
  private lineEnd = 0
  /** The buffer belongs to the caller, who will reuse it. */
  private isLent = false

  /** Bytes received but not yet consumed. */
  get pendingBytes(): number {
    return this.buffer.length - this.at + this.waitingBytes
  }

  /**
   * Bytes held, including those of the request just returned: a chunk is only released once it was read to its end. Before a long argument,
   * nothing else counts, as in Redis, which moves such an argument to the start of its buffer (PROTO_MBULK_BIG_ARG).
   */
  get heldBytes(): number {
    return this.bulkLength >= LONG_ARGUMENT_BYTES ? this.pendingBytes : this.buffer.length + this.waitingBytes
  }

  /** Bytes of the arguments read so far for an unfinished request. */
  get argumentBytes(): number {
    return this.args.reduce((sum, arg) => sum + arg.length, 0)
  }

  /** Returns the bytes not yet read as requests, and empties the decoder. */
  takeRest(): Buffer {
    this.joinWaiting()
    this.keepRest()
    const rest = this.buffer.subarray(this.at)
    this.letGo()
    return rest
  }

  /** @param isLent the decoder may only use the chunk until `keepRest` is called */
  push(chunk: Buffer, isLent = false): void {
    if (this.pendingBytes === 0) {
      this.buffer = chunk
      this.at = 0
      this.wantedBytes = 0
      this.isLent = isLent
      return
    }
    this.waiting.push(isLent ? Buffer.from(chunk) : chunk)
    this.waitingBytes += chunk.length
    if (this.pendingBytes >= this.wantedBytes) this.joinWaiting()
  }

  /** Copies the unread part of a lent chunk, whose owner is about to reuse it. */
  keepRest(): void {
    if (!this.isLent) return
    this.isLent = false
    if (this.at >= this.buffer.length) return this.letGo()
    this.buffer = Buffer.from(this.buffer.subarray(this.at))
    this.at = 0
  }

  private joinWaiting(): void {
    if (this.waitingBytes === 0) return
    this.buffer = Buffer.concat([this.buffer.subarray(this.at), ...this.waiting])
    this.at = 0
    this.waiting = []
    this.waitingBytes = 0
    this.wantedBytes = 0
  }

  /**
   * The arguments of the next whole request; undefined until more bytes arrive.
   * @throws ProtocolError in Redis's words if the stream is not RESP or exceeds a limit.
   */
  next(): Bytes[] | undefined {
    for (;;) {
      if (this.missing > 0) return this.readArguments()
      if (this.at >= this.buffer.length) return this.letGo()
      const request = this.buffer[this.at] === ASTERISK ? this.readMultibulk() : this.readInline()
      if (request === undefined || request.length > 0) return request
    }
  }

  /** Releases a chunk that was read to its end, instead of keeping it until the next one arrives. */
  private letGo(): undefined {
    this.buffer = NOTHING
    this.at = 0
  }

  private readMultibulk(): Bytes[] | undefined {
    const count = this.takeLength('too big mbulk count string')
    if (count === 'more') return undefined
    if (count === undefined || count > this.limits.argumentCount) {
      if (count !== undefined && count > 10 && this.limits === UNAUTHENTICATED_LIMITS)
        throw new ProtocolError('unauthenticated multibulk length')
      throw new ProtocolError('invalid multibulk length')
    }
    if (count <= 0) return []
    this.args = count <= FEW_ARGUMENTS ? new Array<Bytes>(count) : []
    this.read = 0
    this.missing = count
    this.bulkLength = -1
    return this.readArguments()
  }

  private readArguments(): Bytes[] | undefined {
    while (this.missing > 0) {
      if (this.bulkLength === -1 && !this.readBulkHeader()) return undefined
      const end = this.at + this.bulkLength
      if (end + 2 > this.buffer.length) {
        this.wantedBytes = end + 2 - this.at
        return undefined
      }
      this.args[this.read++] =
        this.bulkLength <= SHORT_STRING_BYTES
          ? shortString(this.buffer, this.at, end)
          : mediumString(this.buffer, this.at, end)
      this.at = end + 2
      this.bulkLength = -1
      this.missing--
    }
    const request = this.args
    this.args = NO_ARGUMENTS
    return request
  }

  private readBulkHeader(): boolean {
    if (this.at >= this.buffer.length) return false
    if (this.buffer[this.at] !== DOLLAR) {
      const found = String.fromCharCode(this.buffer[this.at]!)
      throw new ProtocolError(`expected '$', got '${found}'`)
    }
    const length = this.takeLength('too big bulk count string')
    if (length === 'more') return false
    if (length === undefined || length < 0 || length > this.limits.bulkBytes) {
      if (length !== undefined && length > 16384 && this.limits === UNAUTHENTICATED_LIMITS)
        throw new ProtocolError('unauthenticated bulk length')
      throw new ProtocolError('invalid bulk length')
    }
    if (length > LONGEST_VALUE_BYTES)
      throw new ProtocolError(`invalid bulk length: this node can hold ${LONGEST_VALUE_BYTES} bytes`)
    this.bulkLength = length
    return true
  }

  private readInline(): Bytes[] | undefined {
    const line = this.takeLine('too big inline request')
    if (line === undefined) return undefined
    const args = splitInlineArguments(line)
    if (args === undefined) throw new ProtocolError('unbalanced quotes in request')
    return args
  }

  /** The number in a header line (`*3`, `$16`); undefined if it is invalid or too large, 'more' if the line is not whole yet. */
  private takeLength(tooLong: string): number | 'more' | undefined {
    const short = this.shortNumber(this.at + 1)
    if (short >= 0) {
      this.at = this.lineEnd
      return short
    }
    const line = this.takeLine(tooLong)
    return line === undefined ? 'more' : parseLength(line.slice(1))
  }

  /** The digits from `start` to CR LF as a number, without creating a string. -1 if the line has anything else or is not whole yet. */
  private shortNumber(start: number): number {
    const { buffer } = this
    const last = Math.min(buffer.length - 2, start + SHORT_NUMBER_DIGITS)
    let value = 0
    for (let at = start; at <= last; at++) {
      const byte = buffer[at]!
      const digit = byte - ZERO
      if (digit >= 0 && digit <= 9) {
        value = value * 10 + digit
        continue
      }
      if (byte !== CR || buffer[at + 1] !== LF || at === start) return -1
      this.lineEnd = at + 2
      return value
    }
    return -1
  }

  /** One line without its line break; undefined if it is not whole yet. `tooLong` is the error if it exceeds the limit. */
  private takeLine(tooLong: string): Bytes | undefined {
    const newline = this.buffer.indexOf(LF, this.at)
    if (newline === -1) {
      if (this.pendingBytes > this.limits.inlineBytes) throw new ProtocolError(tooLong)
      return undefined
    }
    if (newline - this.at > this.limits.inlineBytes) throw new ProtocolError(tooLong)
    const end = newline > this.at && this.buffer[newline - 1] === CR ? newline - 1 : newline
    const line = this.buffer.latin1Slice(this.at, end)
    this.at = newline + 1
    return line
  }
}

function parseLength(digits: Bytes): number | undefined {
  if (!/^-?\d{1,19}$/.test(digits)) return undefined
  const value = Number(digits)
  return value > 0x7fffffff ? undefined : value
}
