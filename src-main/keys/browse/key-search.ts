import type { Bytes } from '../../engine/bytes.ts'
import { bytesFromExact } from '../../explorer/exact-text.ts'
import type { Reach } from '../../explorer/reach/reach.ts'
import type { ScanSpeed } from '../../explorer/reach/reach-data.ts'
import { KeyWalk } from '../walk/key-walk.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import type { KeyListView } from './browse-data.ts'
import { factsOfKeys } from './key-facts.ts'
import { shownRow } from './key-rows.ts'
import { KeyTree } from './key-tree.ts'

export interface SearchLimits {
  /** The scan pauses here, so that opening the list doesn't read all of a large cluster. */
  readonly firstKeyCount: number
  readonly mostKeyCount: number
  readonly mostNameBytes: number
}

export interface KeySearchOptions {
  readonly filter: KeyFilter
  readonly separator: Bytes | undefined
  readonly speed: ScanSpeed
  readonly limits?: SearchLimits
}

const USUAL_LIMITS: SearchLimits = { firstKeyCount: 100_000, mostKeyCount: 2_000_000, mostNameBytes: 256 * 2 ** 20 }
/** So few keys are shown with their folders open. */
const FEW_KEYS = 30

/** One search, and the keys that it has found. They stay here; the page only gets the rows in sight. */
export class KeySearch {
  readonly tree: KeyTree
  readonly #reach: Reach
  readonly #options: KeySearchOptions
  readonly #limits: SearchLimits
  #walk: KeyWalk | undefined
  #state: KeyListView['state'] = 'scanning'
  #pauseAtCount: number
  #nameBytes = 0

  constructor(reach: Reach, options: KeySearchOptions) {
    this.#reach = reach
    this.#options = options
    this.#limits = options.limits ?? USUAL_LIMITS
    this.#pauseAtCount = this.#limits.firstKeyCount
    this.tree = new KeyTree(options.separator)
  }

  /** Ends with the scan. */
  async run(): Promise<void> {
    const { filter, speed } = this.#options
    try {
      if (!(await this.#lookUpName()) && this.#state !== 'ended') {
        this.#walk = new KeyWalk(this.#reach, { filter, speed, onKeys: (keys) => this.#take(keys) })
        if (this.#state === 'paused') this.#walk.pause()
        await this.#walk.run()
      }
      if (this.tree.keyCount <= FEW_KEYS) await this.tree.revealAll()
    } finally {
      if (this.#state !== 'full') this.#state = 'ended'
    }
  }

  view(first: number, count: number): KeyListView {
    const { tree } = this
    const { keyCount, rowCount } = tree
    const rows = Array.from({ length: Math.max(0, Math.min(count, rowCount - first)) }, (_, at) => shownRow(tree.rowAt(first + at)!, tree, this.#reach))
    return { state: this.#state, keyCount, rowCount, first, rows, progress: this.#walk?.progress }
  }

  setSpeed(speed: ScanSpeed): void {
    if (this.#walk !== undefined) this.#walk.speed = speed
  }

  pause(): void {
    if (this.#state !== 'scanning') return
    this.#state = 'paused'
    this.#walk?.pause()
  }

  /** Goes on to the end. */
  resume(): void {
    if (this.#state !== 'paused') return
    this.#state = 'scanning'
    this.#pauseAtCount = Infinity
    this.#walk?.resume()
  }

  stop(): void {
    this.#state = 'ended'
    this.#walk?.stop()
  }

  /** A pattern without wildcards is one name, which its owner can be asked for. @returns whether that has answered the search */
  async #lookUpName(): Promise<boolean> {
    const { pattern, type, expiry, slots } = this.#options.filter
    const key = bytesFromExact(pattern)
    if (pattern === '' || /[*?[\\]/.test(key) || (type ?? expiry ?? slots) !== undefined) return false
    const found = (await factsOfKeys(this.#reach, [pattern]))[0]!.type
    if (found !== undefined && found !== 'none') this.tree.add(key)
    // If the owner doesn't answer, the scan will say why.
    return found !== undefined
  }

  #take(keys: readonly Bytes[]): void {
    const { tree } = this
    for (const key of keys) {
      if (tree.keyCount >= this.#limits.mostKeyCount || this.#nameBytes >= this.#limits.mostNameBytes) {
        this.#state = 'full'
        return this.#walk!.stop()
      }
      if (tree.add(key)) this.#nameBytes += key.length
    }
    if (tree.keyCount >= this.#pauseAtCount) this.pause()
  }
}
