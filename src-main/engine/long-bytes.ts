import type { Bytes } from '../shared/bytes.ts'

/** Far below the maximum length of one string, and far above what an ordinary turn produces. */
const PART_BYTES = 64 * 1024 * 1024

/** Bytes to be written that may exceed the maximum length of one string (`LONGEST_BYTES`). Then they are kept in parts. */
export class LongBytes {
  private parts: Bytes[] = []
  private partsBytes = 0
  private last: Bytes = ''

  get length(): number {
    return this.partsBytes + this.last.length
  }

  append(bytes: Bytes): void {
    if (this.last.length + bytes.length > PART_BYTES) this.endPart()
    this.last += bytes
  }

  /** Adds a command as a RESP array of bulk strings, the format of a replication stream. */
  appendRequest(args: readonly Bytes[]): void {
    let out = `*${args.length}\r\n`
    for (const arg of args) {
      out += `$${arg.length}\r\n`
      if (out.length + arg.length > PART_BYTES) {
        this.append(out)
        out = ''
      }
      out += `${arg}\r\n`
    }
    this.append(out)
  }

  /** Passes all parts to `write`, in order. If `write` throws, that part and all after it are kept. */
  drain(write: (part: Bytes) => void): void {
    this.endPart()
    while (this.parts.length > 0) {
      write(this.parts[0]!)
      this.partsBytes -= this.parts.shift()!.length
    }
  }

  /** Returns all parts, in order, and forgets them. */
  take(): Bytes[] {
    this.endPart()
    this.partsBytes = 0
    return this.parts.splice(0)
  }

  private endPart(): void {
    if (this.last === '') return
    this.parts.push(this.last)
    this.partsBytes += this.last.length
    this.last = ''
  }
}
