import type { Bytes } from '../../shared/bytes.ts'
import { copyOf } from './cut-bytes.ts'

export interface Tallied {
  count: number
  sizeBytes: number
  /** If not, the name may have been forgotten once, and its metrics may be too low. */
  readonly isExact: boolean
}

/** Counts and weighs names in bounded memory. When there are too many, it forgets those that are both rare and light. */
export class NameTally {
  readonly #mostNames: number
  #names = new Map<Bytes, Tallied>()
  #hasForgotten = false

  constructor(mostNames: number) {
    this.#mostNames = mostNames
  }

  get names(): ReadonlyMap<Bytes, Readonly<Tallied>> {
    return this.#names
  }

  get hasForgotten(): boolean {
    return this.#hasForgotten
  }

  add(name: Bytes, sizeBytes: number, count = 1): void {
    const known = this.#names.get(name)
    if (known !== undefined) {
      known.count += count
      known.sizeBytes += sizeBytes
      return
    }
    if (this.#names.size >= this.#mostNames) this.#forget()
    this.#names.set(copyOf(name), { count, sizeBytes, isExact: !this.#hasForgotten })
  }

  /** Frees at least half of the room, so that a newcomer has time to show that it is frequent. */
  #forget(): void {
    const all = [...this.#names]
    const keptCount = Math.floor(this.#mostNames / 4)
    const frequent = all.sort(([, a], [, b]) => b.count - a.count).slice(0, keptCount)
    const heavy = all.sort(([, a], [, b]) => b.sizeBytes - a.sizeBytes).slice(0, keptCount)
    this.#names = new Map([...frequent, ...heavy])
    this.#hasForgotten = true
  }
}
