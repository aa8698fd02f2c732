import {
  appendFileSync,
  closeSync,
  openSync,
  readSync,
  renameSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { HashSet } from '../compare/hash-set.ts'
import type { Mark } from './seal.ts'

const MARK_BYTES = 8
const READ_MARKS = 65_536
/** A primary that takes over may have any of the latest values that were replaced. At least so many are remembered. */
const MAX_REPLACED = 1_000_000

/**
 * The values that a copy has written, in a file that outlives a killed process. A mark is in the file before its value is sent. If the machine
 * fails, values whose marks are lost count as the target's own. The file is read only once it is asked, which a plain copy never needs.
 */
export class OwnValues {
  readonly #path: string
  readonly #maxReplaced: number
  #present: HashSet | undefined
  #replaced = [new HashSet(), new HashSet()] as const
  #fileCount: number

  constructor(path: string, maxReplaced = MAX_REPLACED) {
    this.#path = path
    this.#maxReplaced = maxReplaced
    appendFileSync(path, '', { mode: 0o600 })
    this.#fileCount = Math.floor(statSync(path).size / MARK_BYTES)
    truncateSync(path, this.#fileCount * MARK_BYTES)
  }

  has([first, second]: Mark): boolean {
    return [this.#loaded(), ...this.#replaced].some((set) => set.has(first, second))
  }

  add(marks: readonly Mark[]): void {
    const present = this.#present
    const fresh = present === undefined ? marks : marks.filter(([first, second]) => present.add(first, second))
    if (fresh.length === 0) return
    const pairs = new Int32Array(2 * fresh.length)
    fresh.forEach((mark, index) => pairs.set(mark, 2 * index))
    appendFileSync(this.#path, new Uint8Array(pairs.buffer))
    this.#fileCount += fresh.length
    if (present !== undefined && this.#fileCount > 2 * (present.size + 2 * this.#maxReplaced)) this.#rewrite(present)
  }

  /** The target no longer has this value. */
  retire([first, second]: Mark): void {
    this.#loaded().delete(first, second)
    if (this.#replaced[0].size >= this.#maxReplaced) this.#replaced = [new HashSet(), this.#replaced[0]]
    this.#replaced[0].add(first, second)
  }

  #loaded(): HashSet {
    if (this.#present !== undefined) return this.#present
    const [present, pairs, fd] = [new HashSet(), new Int32Array(2 * READ_MARKS), openSync(this.#path, 'r')]
    try {
      for (let sizeBytes; (sizeBytes = readSync(fd, pairs)) > 0;)
        for (let at = 0; at < sizeBytes / MARK_BYTES; at++)
          if (pairs[2 * at + 1] !== 0) present.add(pairs[2 * at]!, pairs[2 * at + 1]!)
    } finally {
      closeSync(fd)
    }
    return (this.#present = present)
  }

  #rewrite(present: HashSet): void {
    const [path, sets] = [`${this.#path}.new`, [present, ...this.#replaced]]
    writeFileSync(path, '', { mode: 0o600 })
    for (const set of sets) for (const pairs of set.portions()) appendFileSync(path, new Uint8Array(pairs.buffer))
    renameSync(path, this.#path)
    this.#fileCount = sets.reduce((sum, { size }) => sum + size, 0)
  }
}
