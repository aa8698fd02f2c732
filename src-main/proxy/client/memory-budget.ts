import type { Bytes } from '../../shared/bytes.ts'
import { MEMORY_MB } from './memory-limits.ts'

const MB = 1024 ** 2
/** Data is copied on its way through the proxy, and freed some time after it has passed. */
const COST_PER_BYTE = 3
/** A client that has held more than this for a while is not just passing a large value on. */
const SMALL_BYTES = 256 * 1024
const LONG_MS = 1000
/** What the proxy keeps beside the bytes of a command, and of each of its arguments. */
const COMMAND_BYTES = 256
const ARGUMENT_BYTES = 24

export interface MemoryLimits {
  readonly maxMemoryMb?: number | undefined
  /** By default half of the total. */
  readonly maxClientMemoryMb?: number | undefined
  /** Called often while more than a quarter of the total is in use, or a client holds large data, whose buffers soon are garbage. */
  readonly onMemoryPressure?: (() => void) | undefined
}

export interface MemoryUser {
  readonly heldBytes: number
  /** Frees all that it holds. */
  disconnect(reason: string): void
}

export function sizeBytesOf(args: readonly Bytes[]): number {
  let sizeBytes = COMMAND_BYTES
  for (const { length } of args) sizeBytes += length + ARGUMENT_BYTES
  return sizeBytes
}

/** Disconnects a client that uses more than its own limit, and while all together use more than the total, those that have long held the most. */
export class MemoryBudget {
  /** The part of the total that is set aside for scripts, in bytes of their text. */
  readonly scriptBytes: number
  /** And for the times at which keys were written. */
  readonly writtenKeyBytes: number
  readonly #totalMb: number
  readonly #clientMb: number
  readonly #costs = new Map<MemoryUser, { costBytes: number; largeSinceMs: number | undefined }>()
  readonly #onPressure: (() => void) | undefined
  #usedBytes: number

  constructor({ maxMemoryMb = MEMORY_MB.usual, maxClientMemoryMb = maxMemoryMb / 2, onMemoryPressure }: MemoryLimits) {
    this.#onPressure = onMemoryPressure
    this.#totalMb = maxMemoryMb
    this.#clientMb = maxClientMemoryMb
    this.scriptBytes = this.writtenKeyBytes = (maxMemoryMb * MB) / 16
    this.#usedBytes = this.scriptBytes + this.writtenKeyBytes
  }

  /** How much a client may send ahead while there is room. A close shows only behind all that was sent before it. */
  get spareBytes(): number {
    return this.#usedBytes < (this.#totalMb * MB) / 4 ? (this.#clientMb * MB) / 32 : 0
  }

  add(user: MemoryUser): void {
    this.#costs.set(user, { costBytes: 0, largeSinceMs: undefined })
    this.check(user)
  }

  remove(user: MemoryUser): void {
    this.#usedBytes -= this.#costs.get(user)?.costBytes ?? 0
    this.#costs.delete(user)
  }

  /** To be called whenever a client may hold more than before. */
  check(user: MemoryUser): void {
    const costBytes = this.#measure(user)
    if (costBytes > this.#clientMb * MB)
      this.#disconnect(user, `it needed more than the ${this.#clientMb} MB that one client may use`)
    if (costBytes >= SMALL_BYTES || this.#usedBytes > (this.#totalMb * MB) / 4) this.#onPressure?.()
    if (this.#usedBytes <= this.#totalMb * MB) return
    for (const each of this.#costs.keys()) this.#measure(each)
    while (this.#usedBytes > this.#totalMb * MB)
      this.#disconnect(
        this.#heaviest(),
        `it held much memory while all clients together needed more than ${this.#totalMb} MB`,
      )
  }

  #measure(user: MemoryUser): number {
    const use = this.#costs.get(user)
    if (use === undefined) return 0
    const costBytes = COST_PER_BYTE * user.heldBytes
    this.#usedBytes += costBytes - use.costBytes
    use.costBytes = costBytes
    use.largeSinceMs = costBytes < SMALL_BYTES ? undefined : (use.largeSinceMs ?? performance.now())
    return costBytes
  }

  /** Of equal ones, the newest. */
  #heaviest(): MemoryUser {
    const nowMs = performance.now()
    const weighed = [...this.#costs].map(([user, { costBytes, largeSinceMs = nowMs }]) => ({
      user,
      weight: costBytes * (1 + Math.min(LONG_MS, nowMs - largeSinceMs)),
    }))
    return weighed.reduce((heaviest, each) => (each.weight >= heaviest.weight ? each : heaviest)).user
  }

  #disconnect(user: MemoryUser, reason: string): void {
    this.remove(user)
    user.disconnect(reason)
  }
}
