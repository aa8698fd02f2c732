import { randomUUID } from 'node:crypto'
import type { Gap, Heard, Line, LineBatch, ListPlace } from './listening-data.ts'

/* The page fetches lines from this ring, so a flood cannot run ahead of it. */

interface Entry<T> {
  readonly id: number
  readonly raw: T
  readonly keptBytes: number
}

export const RING = { lines: 5000, bytes: 2 * 1024 * 1024, gaps: 200 } as const
export const BATCH = { lines: 500, bytes: 128 * 1024 } as const

/** The latest lines. They stay raw until somebody reads them, for in a flood most are never read. Gaps are kept apart, so that no flood pushes them out. */
export class LineRing<T> {
  readonly #show: (raw: T) => Heard
  readonly #entries = new Array<Entry<T> | undefined>(RING.lines)
  #listId = randomUUID()
  #gaps: Line[] = []
  #first = 0
  #count = 0
  #keptBytes = 0
  #lastId = 0
  #held: (() => Line)[] | undefined

  constructor(show: (raw: T) => Heard) {
    this.#show = show
  }

  add(raw: T, keptBytes: number): void {
    while (this.#count === RING.lines || (this.#count > 0 && this.#keptBytes + keptBytes > RING.bytes))
      this.#dropOldest()
    this.#entries[(this.#first + this.#count++) % RING.lines] = { id: ++this.#lastId, raw, keptBytes }
    this.#keptBytes += keptBytes
  }

  addGap(gap: Gap): void {
    this.#gaps = [...this.#gaps.slice(1 - RING.gaps), { ...gap, id: ++this.#lastId }]
  }

  clear(): void {
    while (this.#count > 0) this.#dropOldest()
    this.#gaps = []
    this.#lastId = 0
    this.#held = undefined
    this.#listId = randomUUID()
  }

  /** The oldest lines that the page doesn't have yet. */
  read({ listId, afterId, isPaused }: ListPlace): LineBatch {
    const fromId = listId === this.#listId ? afterId : 0
    this.#held = isPaused ? (this.#held ?? this.kept) : undefined
    if (isPaused)
      return { listId: this.#listId, lines: [], lastId: fromId, droppedCount: 0, waitingCount: this.#lastId - fromId }
    const unread = this.#after(fromId)
    let batchBytes = 0
    const taken = unread
      .slice(0, BATCH.lines)
      .filter(({ keptBytes }, at) => (batchBytes += keptBytes) <= BATCH.bytes || at === 0)
    const lastId = taken.length === unread.length ? this.#lastId : taken.at(-1)!.id
    const lines = [
      ...taken.map((entry) => this.#lineOf(entry)),
      ...this.#gaps.filter(({ id }) => id > fromId && id <= lastId),
    ].sort((a, b) => a.id - b.id)
    return {
      listId: this.#listId,
      lines,
      lastId,
      droppedCount: Math.max(0, lastId - fromId - lines.length),
      waitingCount: this.#lastId - lastId,
    }
  }

  /** What an export has, oldest first. Each line is made when it is asked for, so that the work can be spread. */
  get kept(): (() => Line)[] {
    if (this.#held !== undefined) return this.#held
    return [...this.#after(0), ...this.#gaps]
      .sort((a, b) => a.id - b.id)
      .map((each) => () => ('raw' in each ? this.#lineOf(each) : each))
  }

  #lineOf({ id, raw }: Entry<T>): Line {
    return { ...this.#show(raw), id }
  }

  #after(id: number): Entry<T>[] {
    return Array.from({ length: this.#count }, (_, at) => this.#entries[(this.#first + at) % RING.lines]!).filter(
      (entry) => entry.id > id,
    )
  }

  #dropOldest(): void {
    this.#keptBytes -= this.#entries[this.#first]!.keptBytes
    this.#entries[this.#first] = undefined
    this.#first = (this.#first + 1) % RING.lines
    this.#count--
  }
}
