import type { Bytes } from '../../shared/bytes.ts'

const LINE_FEED = 10

/** Cuts a stream into lines that end with CRLF, and keeps only the start of each. So a line may have any length. */
export class LineCutter {
  readonly #mostBytes: number
  readonly #onLine: (start: Bytes, sizeBytes: number) => void
  #start: Bytes = ''
  #sizeBytes = 0

  constructor(mostBytes: number, onLine: (start: Bytes, sizeBytes: number) => void) {
    this.#mostBytes = mostBytes
    this.#onLine = onLine
  }

  push(chunk: Buffer): void {
    for (let at = 0; at < chunk.length;) {
      const found = chunk.indexOf(LINE_FEED, at)
      const end = found === -1 ? chunk.length : found
      this.#start += chunk.toString('latin1', at, Math.min(end, at + this.#mostBytes - this.#start.length))
      this.#sizeBytes += end - at
      if (found === -1) return
      const sizeBytes = Math.max(0, this.#sizeBytes - 1)
      const start = this.#start.slice(0, sizeBytes)
      this.#start = ''
      this.#sizeBytes = 0
      this.#onLine(start, sizeBytes)
      at = end + 1
    }
  }
}
