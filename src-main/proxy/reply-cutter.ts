import type { Bytes } from '../shared/bytes.ts'
import { REPLY_LIMITS, ReplyProtocolError } from '../resp/reply-decoder.ts'

const ZERO = 48
const LINES = new Set(Buffer.from('+-:_,#('))
const BULKS = new Set(Buffer.from('$!='))
const LISTS = new Set(Buffer.from('*~>'))
const [MAP, ATTRIBUTE] = Buffer.from('%|')

/**
 * Cuts a server's byte stream into whole replies, in RESP2 or RESP3, without decoding them. A reply that is passed on then stays exactly
 * as the server wrote it. No byte is looked at twice, however the stream is split.
 */
export class ReplyCutter {
  /** The part of the unfinished reply that has been read. */
  #head: Bytes = ''
  /** The start of a line whose end has not arrived. */
  #line: Bytes = ''
  #missingValues = 1
  #missingBytes = 0

  get heldBytes(): number {
    return this.#head.length + this.#line.length
  }

  /** Passes each reply that `chunk` completes to `onReply`. @throws ReplyProtocolError if the stream is not RESP */
  push(chunk: Bytes, onReply: (reply: Bytes) => void): void {
    const text = this.#line + chunk
    let start = 0
    let at = 0
    while (at < text.length) {
      const end = this.#missingBytes > 0 ? this.#skipBytes(text, at) : this.#readLine(text, at)
      if (end === undefined) break
      at = end
      if (this.#missingValues > 0 || this.#missingBytes > 0) continue
      const reply = this.#head + text.slice(start, at)
      this.#head = ''
      this.#missingValues = 1
      start = at
      onReply(reply)
    }
    this.#head += text.slice(start, at)
    this.#line = text.slice(at)
    if (this.#line.length > REPLY_LIMITS.lineBytes) throw new ReplyProtocolError('too big reply line')
  }

  #skipBytes(text: Bytes, at: number): number {
    const skipped = Math.min(this.#missingBytes, text.length - at)
    this.#missingBytes -= skipped
    return at + skipped
  }

  /** @returns where the line ends; undefined if it is not whole yet */
  #readLine(text: Bytes, at: number): number | undefined {
    const marker = text.charCodeAt(at)
    const lineFeed = text.indexOf('\n', at)
    if (lineFeed === -1) return undefined
    this.#missingValues--
    if (LINES.has(marker)) return lineFeed + 1
    const count = countIn(text, at + 1, lineFeed - 1)
    if (BULKS.has(marker)) this.#missingBytes = count < 0 ? 0 : count + 2
    else if (LISTS.has(marker)) this.#missingValues += Math.max(0, count)
    else if (marker === MAP) this.#missingValues += 2 * count
    // An attribute comes before the value that it belongs to.
    else if (marker === ATTRIBUTE) this.#missingValues += 2 * count + 1
    else throw new ReplyProtocolError(`got ${JSON.stringify(text[at])} as reply type byte`)
    return lineFeed + 1
  }
}

/** The length in a header line; -1 for a nil. */
function countIn(text: Bytes, start: number, end: number): number {
  if (text[start] === '-') return -1
  let count = 0
  for (let at = start; at < end; at++) {
    const digit = text.charCodeAt(at) - ZERO
    if (digit < 0 || digit > 9) throw new ReplyProtocolError('invalid length')
    count = count * 10 + digit
  }
  return count
}

/** The elements of an array, each as the server wrote it. */
export function elementsOf(array: Bytes): Bytes[] {
  const elements: Bytes[] = []
  new ReplyCutter().push(array.slice(array.indexOf('\n') + 1), (element) => elements.push(element))
  return elements
}
