import { randomInt } from 'node:crypto'

const MAX_KEPT = 10_000
/** Cursors from here on are handles. All stay below 2^63, as some clients keep a cursor in a signed number. */
const FIRST_HANDLE = 2n ** 62n

/** Short handles for SCAN cursors that don't fit into 64 bits. All connections share them: a client may go on over another one. */
export class LongCursors {
  /** The oldest first. */
  readonly #cursors = new Map<bigint, bigint>()

  shortened(cursor: bigint): bigint {
    if (cursor < FIRST_HANDLE) return cursor
    const handle = FIRST_HANDLE + BigInt(randomInt(2 ** 48 - 1))
    this.#cursors.set(handle, cursor)
    if (this.#cursors.size > MAX_KEPT) this.#cursors.delete(this.#cursors.keys().next().value!)
    return handle
  }

  /** 0 for a handle that is forgotten, so that the scan starts again. */
  restored(cursor: bigint): bigint {
    return cursor < FIRST_HANDLE ? cursor : (this.#cursors.get(cursor) ?? 0n)
  }
}
