import { type Bytes, plain } from '../shared/bytes.ts'
import { formatDouble } from './double.ts'

/** The headers of short bulk strings. Without this table, formatting lengths takes half the time of writing a long array. */
const BULK_HEADS: readonly Bytes[] = Array.from({ length: 512 }, (_, length) => `$${length}\r\n`)

/** Replies for small integers. Most integer replies are counts and flags. */
const INTEGERS: readonly Bytes[] = Array.from({ length: 1024 }, (_, value) => `:${value}\r\n`)

/**
 * After this many parts, the output is flattened into one plain string. Long arrays for many clients would otherwise survive a collection of
 * the young generation as trees of small strings.
 */
const PARTS_OF_A_TREE = 64

/** From this length on, output is kept as separate strings. It is far below the maximum of one string, so replies can have any length. */
const LONG_BYTES = 64 * 1024 * 1024

/**
 * Writes the replies of one connection, in RESP2 or RESP3. All replies of a turn of the event loop are then sent in one write.
 * Sources: RESP specification; networking.c, addReply*.
 */
export class ReplyWriter {
  /** 2 or 3, as negotiated by HELLO. */
  protocol: 2 | 3 = 2
  /** Long strings, in order. `settled` comes after them. */
  private readonly long: Bytes[] = []
  private longBytes = 0
  /** Output that was already flattened into a plain string. `out` comes after it. */
  private settled = ''
  private out = ''
  private parts = 0

  /** The number of bytes written but not taken yet. */
  get length(): number {
    return this.longBytes + this.settled.length + this.out.length
  }

  /** Returns everything written so far as one string, and empties the writer. */
  take(): Bytes {
    const bytes = this.settled + this.out
    this.settled = ''
    this.out = ''
    this.parts = 0
    return this.longBytes === 0 ? bytes : this.takeLong().join('') + bytes
  }

  /** Passes on everything written so far, as several strings if it is long, and empties the writer. */
  drain(write: (bytes: Bytes) => void): void {
    if (this.longBytes > 0) this.takeLong().forEach(write)
    const rest = this.take()
    if (rest !== '') write(rest)
  }

  /** What was written since `length` had this value. */
  since(length: number): Bytes {
    let bytes = this.settled + this.out
    let start = this.longBytes
    for (let at = this.long.length - 1; start > length; at--) {
      bytes = this.long[at]! + bytes
      start -= this.long[at]!.length
    }
    return bytes.slice(length - start)
  }

  /** Removes everything written since `length` had this value. So a command that fails halfway doesn't leave half a reply. */
  truncate(length: number): void {
    while (this.longBytes > length) {
      this.settled = this.long.pop()!
      this.longBytes -= this.settled.length
      this.out = ''
    }
    this.out = (this.settled + this.out).slice(0, length - this.longBytes)
    this.settled = ''
  }

  /** Appends bytes that are already RESP. */
  raw(bytes: Bytes): void {
    if (bytes.length >= LONG_BYTES) this.putLong(bytes)
    else this.out += bytes
  }

  ok(): void {
    this.out += '+OK\r\n'
  }

  /** A simple string. It must not contain line breaks. */
  simple(text: Bytes): void {
    this.out += `+${text}\r\n`
  }

  /**
   * An error, with its code first ("WRONGTYPE Operation against…"). Text without a code gets "ERR " in front. Line breaks become spaces, so
   * that no argument can smuggle a second reply into the stream (CVE-2025-67733).
   */
  error(message: Bytes): void {
    this.out += `-${/^[A-Z][A-Z0-9]*( |$)/.test(message) ? message.replace(/[\r\n]/g, ' ') : `ERR ${message.replace(/[\r\n]/g, ' ')}`}\r\n`
  }

  integer(value: number | bigint): void {
    this.out += typeof value === 'number' && value >= 0 && value < INTEGERS.length ? INTEGERS[value]! : `:${value}\r\n`
  }

  bulk(value: Bytes): void {
    if (value.length >= LONG_BYTES) return this.longBulk(value)
    this.out += `${value.length < BULK_HEADS.length ? BULK_HEADS[value.length]! : `$${value.length}\r\n`}${value}\r\n`
    if (++this.parts === PARTS_OF_A_TREE || this.out.length >= LONG_BYTES) this.settle()
  }

  /** A bulk string, or nil for undefined. */
  bulkOrNil(value: Bytes | undefined): void {
    if (value === undefined) this.nil()
    else this.bulk(value)
  }

  nil(): void {
    this.out += this.protocol === 3 ? '_\r\n' : '$-1\r\n'
  }

  /** RESP2's null array (`*-1`), the reply of a blocked pop that timed out and of an aborted EXEC. RESP3 has only one kind of null. */
  nilArray(): void {
    this.out += this.protocol === 3 ? '_\r\n' : '*-1\r\n'
  }

  /** The header of an array of `count` replies, which must follow. */
  array(count: number): void {
    this.out += `*${count}\r\n`
  }

  /** A whole array of bulk strings. */
  bulks(values: Iterable<Bytes> & { readonly length: number }): void {
    this.array(values.length)
    for (const value of values) this.bulk(value)
  }

  /** The header of a map with `pairs` pairs of key and value: a RESP3 map, or a RESP2 array of twice that length. */
  map(pairs: number): void {
    this.out += this.protocol === 3 ? `%${pairs}\r\n` : `*${pairs * 2}\r\n`
  }

  set(count: number): void {
    this.out += this.protocol === 3 ? `~${count}\r\n` : `*${count}\r\n`
  }

  /** The header of an out-of-band message, such as pub/sub or invalidation: a RESP3 push, or a RESP2 array. */
  push(count: number): void {
    this.out += this.protocol === 3 ? `>${count}\r\n` : `*${count}\r\n`
  }

  /** A RESP3 double, or a RESP2 bulk string with the same text. */
  double(value: number): void {
    if (this.protocol === 3) this.out += `,${formatDouble(value)}\r\n`
    else this.bulk(formatDouble(value))
  }

  boolean(value: boolean): void {
    this.out += this.protocol === 3 ? (value ? '#t\r\n' : '#f\r\n') : value ? ':1\r\n' : ':0\r\n'
  }

  bigNumber(digits: string): void {
    if (this.protocol === 3) this.out += `(${digits}\r\n`
    else this.bulk(digits)
  }

  /** Text with a three-letter format ("txt", "mkd"): a RESP3 verbatim string, or a RESP2 bulk string. */
  verbatim(format: 'txt' | 'mkd', text: Bytes): void {
    if (this.protocol === 3) this.out += `=${text.length + 4}\r\n${format}:${text}\r\n`
    else this.bulk(text)
  }

  private settle(): void {
    this.settled += plain(this.out)
    this.out = ''
    this.parts = 0
    if (this.settled.length >= LONG_BYTES) this.putLong('')
  }

  private longBulk(value: Bytes): void {
    this.out += `$${value.length}\r\n`
    this.putLong(value)
    this.out = '\r\n'
  }

  /** Moves everything written so far to the long strings, followed by `bytes`. */
  private putLong(bytes: Bytes): void {
    for (const part of [this.settled + this.out, bytes]) if (part !== '') this.long.push(part)
    this.longBytes += this.settled.length + this.out.length + bytes.length
    this.settled = ''
    this.out = ''
    this.parts = 0
  }

  private takeLong(): Bytes[] {
    this.longBytes = 0
    return this.long.splice(0)
  }
}
