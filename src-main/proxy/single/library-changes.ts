import type { Bytes } from '../../shared/bytes.ts'
import { withTimeout } from '../../shared/timeout.ts'
import { errorReply } from '../replies.ts'

export const EARLIER_CHANGE_UNFINISHED = errorReply(
  'TRYAGAIN An earlier change of the function libraries has not reached all primaries yet. This command has not run.',
)

/**
 * Runs the changes of a function library one at a time. Each goes to every primary, and of two that are under way together each primary
 * could take another one last.
 */
export class LibraryChanges {
  /** The end of the last change of each library, since the last change of all. */
  readonly #ends = new Map<Bytes, Promise<unknown>>()
  #endOfAll: Promise<unknown> = Promise.resolve()
  readonly #timeoutMs: number

  /** @param timeoutMs how long a change waits for earlier ones */
  constructor(timeoutMs: number) {
    this.#timeoutMs = timeoutMs
  }

  /** @param library undefined if it may change any */
  async run(library: Bytes | undefined, change: () => Promise<Bytes> | Bytes): Promise<Bytes> {
    const own = Promise.withResolvers<void>()
    const earlier = this.#enqueue(library, own.promise)
    try {
      const hasTurn = earlier.then(() => true)
      return (await withTimeout(hasTurn, this.#timeoutMs)) ? await change() : EARLIER_CHANGE_UNFINISHED
    } finally {
      own.resolve()
    }
  }

  /** @returns the end of the changes that come first. Later ones wait for those too, if this one gives up */
  #enqueue(library: Bytes | undefined, ended: Promise<void>): Promise<unknown> {
    const earlier =
      library === undefined
        ? Promise.all([this.#endOfAll, ...this.#ends.values()])
        : (this.#ends.get(library) ?? this.#endOfAll)
    const end = earlier.then(() => ended)
    if (library === undefined) {
      this.#ends.clear()
      this.#endOfAll = end
    } else {
      this.#ends.set(library, end)
      void end.then(() => this.#ends.get(library) === end && this.#ends.delete(library))
    }
    return earlier
  }
}
