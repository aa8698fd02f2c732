import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { bytesFromExact, exactText } from '../../shared/quoting/exact-text.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { sendRouted } from '../../topology/connections/routed.ts'
import { KeyWalk } from '../walk/key-walk.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import type { KeyListView, KeyMeasure } from './browse-data.ts'
import { matchesFilter } from './key-match.ts'
import { KeyRanking } from './key-ranking.ts'
import { MAX_PATTERN_CHARS, shownRow } from './key-rows.ts'
import { KeyTree, type TreeRow } from './key-tree.ts'
import { nameOfPattern, patternOfName } from './name-patterns.ts'
import { SortedNames } from './sorted-names.ts'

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
/** For each shard. Sorting a name in among a million takes about 10 µs. */
const NEW_NAMES_A_TURN = 100

/** One search, and the keys that it has found. They stay here; the page only gets the rows in sight. */
export class KeySearch {
  readonly tree: KeyTree
  readonly #cluster: ClusterConnections
  readonly #options: KeySearchOptions
  readonly #limits: SearchLimits
  #walk: KeyWalk | undefined
  #state: KeyListView['state'] = 'scanning'
  #pauseAtCount: number
  #nameBytes = 0
  #exactName: KeyListView['exactName']
  #speed: ScanSpeed
  #scannedAtMs = Date.now()
  #ranking: KeyRanking | undefined
  #rescan: { readonly walk: KeyWalk; readonly seen: SortedNames } | undefined
  #isStopped = false

  constructor(cluster: ClusterConnections, options: KeySearchOptions) {
    this.#cluster = cluster
    this.#options = options
    this.#speed = options.speed
    this.#limits = options.limits ?? USUAL_LIMITS
    this.#pauseAtCount = this.#limits.firstKeyCount
    this.tree = new KeyTree(options.separator)
  }

  /** Ends with the scan. */
  async run(): Promise<void> {
    try {
      await Promise.all([this.#lookUpPatternAsName(), this.#find()])
      if (this.tree.keyCount <= FEW_KEYS) await this.tree.revealAll()
    } finally {
      if (this.#state !== 'full') this.#state = 'ended'
    }
  }

  /** Scans again in place, so that folders stay open. It does nothing until the last scan has ended and its keys are measured. */
  async rescan(): Promise<void> {
    if (this.#state !== 'ended' || this.#isStopped || this.#rescan !== undefined) return
    if (this.#ranking?.progress.isMeasuring === true) return
    if (this.#walk === undefined) return this.#lookUpAgain()
    const [startedAtMs, seen] = [Date.now(), new SortedNames()]
    const walk = new KeyWalk(this.#cluster, {
      filter: this.#options.filter,
      speed: this.#speed,
      onKeys: (keys) => this.#take(keys),
    })
    this.#rescan = { walk, seen }
    try {
      await Promise.all([this.#lookUpPatternAsName(), walk.run()])
      // Also after a scan with gaps, whose count is shown as a lower bound.
      if (this.#state === 'ended' && !this.#isStopped) await this.#dropUnseen(seen)
      ;[this.#walk, this.#scannedAtMs] = [walk, startedAtMs]
    } finally {
      this.#rescan = undefined
    }
  }

  view(first: number, count: number): KeyListView {
    const { tree } = this
    const rowCount = this.#ranking?.size ?? tree.rowCount
    const rows = Array.from({ length: Math.max(0, Math.min(count, rowCount - first)) }, (_, at) =>
      shownRow(this.#rowAt(first + at), tree, this.#cluster),
    )
    return {
      state: this.#state,
      keyCount: tree.keyCount,
      rowCount,
      first,
      rows,
      progress: this.#walk?.progress,
      scannedAtMs: this.#scannedAtMs,
      ranking: this.#ranking?.progress,
      exactName: this.#exactName,
    }
  }

  /** @param by undefined sorts by name */
  sort(by: KeyMeasure | undefined): void {
    if (by === this.#ranking?.by) return
    this.#ranking?.stop()
    this.#ranking = by && new KeyRanking(this.#cluster, by, () => this.#speed)
    this.#ranking?.measureAll(this.tree.snapshot())
  }

  /** For a key that the user has made or changed. One that is out of the search must not be selected and deleted with the rest. */
  async review(key: Bytes): Promise<void> {
    if (!(await matchesFilter(this.#cluster, this.#options.filter, key))) return this.delete(key)
    this.#note([key])
    await this.tree.reveal(key)
  }

  delete(key: Bytes): void {
    this.tree.delete(key)
    this.#ranking?.delete(key)
  }

  setSpeed(speed: ScanSpeed): void {
    this.#speed = speed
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
    this.#isStopped = true
    this.#walk?.stop()
    this.#rescan?.walk.stop()
    this.#ranking?.stop()
  }

  #rowAt(index: number): TreeRow {
    const name = this.#ranking?.at(index)
    return name === undefined ? this.tree.rowAt(index)! : { kind: 'key', name, parent: '', depth: 0, isOpen: false }
  }

  async #lookUpAgain(): Promise<void> {
    const startedAtMs = Date.now()
    for (const key of this.tree.keys) if ((await this.#exists(key)) === false) this.delete(key)
    await this.#lookUpName()
    this.#scannedAtMs = startedAtMs
  }

  async #dropUnseen(seen: SortedNames): Promise<void> {
    for (const portion of this.tree.snapshot()) {
      await nextTurn()
      for (const key of portion().filter((name) => !seen.has(name))) {
        this.delete(key)
        this.#nameBytes -= key.length
      }
    }
  }

  get #isByPatternOnly(): boolean {
    const { type, expiry, slots } = this.#options.filter
    return (type ?? expiry ?? slots) === undefined
  }

  async #find(): Promise<void> {
    if ((await this.#lookUpName()) || this.#state === 'ended') return
    const { filter } = this.#options
    this.#walk = new KeyWalk(this.#cluster, { filter, speed: this.#speed, onKeys: (keys) => this.#take(keys) })
    if (this.#state === 'paused') this.#walk.pause()
    await this.#walk.run()
  }

  /** A pattern without wildcards is one name, which its owner can be asked for. @returns whether that has answered the search */
  async #lookUpName(): Promise<boolean> {
    const { pattern } = this.#options.filter
    const key = nameOfPattern(bytesFromExact(pattern))
    if (pattern === '' || key === undefined || !this.#isByPatternOnly) return false
    const exists = await this.#exists(key)
    if (exists === true) this.#note([key])
    // If the owner doesn't answer, the scan will say why.
    return exists !== undefined
  }

  /** A pasted name such as `a[b]` is read as a pattern, which matches other keys and not that one. */
  async #lookUpPatternAsName(): Promise<void> {
    const typed = bytesFromExact(this.#options.filter.pattern)
    if (nameOfPattern(typed) === typed || (await this.#exists(typed)) !== true) return
    if (this.#isByPatternOnly) this.#note([typed])
    const only = exactText(patternOfName(typed))
    this.#exactName = { name: exactText(typed), pattern: only.length <= MAX_PATTERN_CHARS ? only : undefined }
  }

  /** @returns undefined if its owner doesn't tell */
  async #exists(key: Bytes): Promise<boolean | undefined> {
    const [sent] = await sendRouted(this.#cluster, [{ key, args: ['TYPE', key] }])
    const type = replyBytes(sent!.reply)
    return type === undefined ? undefined : type !== 'none'
  }

  async #take(keys: readonly Bytes[]): Promise<void> {
    for (let at = 0; at < keys.length; at += NEW_NAMES_A_TURN) {
      if (at > 0) await nextTurn()
      if (!this.#isStopped) this.#takeSome(keys.slice(at, at + NEW_NAMES_A_TURN))
    }
  }

  #takeSome(keys: readonly Bytes[]): void {
    const { mostKeyCount, mostNameBytes } = this.#limits
    const hasRoom = (): boolean => this.tree.keyCount < mostKeyCount && this.#nameBytes < mostNameBytes
    if (this.#note(keys, hasRoom) < keys.length) {
      this.#state = 'full'
      this.#walk?.stop()
      this.#rescan?.walk.stop()
    } else if (this.tree.keyCount >= this.#pauseAtCount) this.pause()
  }

  /** @returns how many of them it had room for */
  #note(keys: readonly Bytes[], hasRoom = (): boolean => true): number {
    let count = 0
    for (; count < keys.length && hasRoom(); count++) {
      if (this.tree.add(keys[count]!)) this.#nameBytes += keys[count]!.length
      this.#rescan?.seen.add(keys[count]!)
    }
    if (!this.#isStopped && count > 0) this.#ranking?.measure(keys.slice(0, count))
    return count
  }
}
