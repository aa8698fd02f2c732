import type { Bytes } from '../../engine/bytes.ts'
import type { Reach } from '../../explorer/reach/reach.ts'
import type { ScanSpeed } from '../../explorer/reach/reach-data.ts'
import { KeyWalk } from '../walk/key-walk.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import type { BulkPreview, FilePreview } from './bulk-data.ts'
import { shownName } from './ledger.ts'
import { itemsOfFile } from './read-file.ts'
import type { Spool } from './spool.ts'
import { BulkRefusal } from './trouble.ts'

const MOST_NAMES = 6
const NAMES_A_BATCH = 2
const MOST_BAD_LINES = 3

/** Counts what a job would work on, and changes nothing. */
export class Preview {
  readonly #previewId: string
  readonly #names = new Set<string>()
  /** Fills the list where one node has all the keys. */
  readonly #spareNames = new Set<string>()
  #walk: KeyWalk | undefined
  #file: FilePreview | undefined
  #keyCount = 0
  #isOver = false
  #isStopped = false

  constructor(previewId: string) {
    this.#previewId = previewId
  }

  get report(): BulkPreview {
    const walk = this.#walk?.progress
    const keyCount = walk?.shards.reduce((sum, { foundCount }) => sum + foundCount, 0) ?? this.#keyCount
    return { previewId: this.#previewId, isOver: this.#isOver, keyCount, names: [...new Set([...this.#names, ...this.#spareNames])].slice(0, MOST_NAMES), walk, file: this.#file }
  }

  async ofKeys(reach: Reach, filter: KeyFilter, speed: ScanSpeed): Promise<void> {
    const onKeys = (keys: readonly Bytes[]): void => keys.slice(0, MOST_NAMES).forEach((key, index) => name(index < NAMES_A_BATCH ? this.#names : this.#spareNames, key))
    this.#walk = new KeyWalk(reach, { filter, speed, onKeys })
    await this.#walk.run().finally(() => (this.#isOver = true))
  }

  async ofFile(spool: Spool): Promise<void> {
    const note = (news: Partial<FilePreview>): void => void (this.#file = { ...this.#file!, ...news })
    this.#file = { doneShare: 0, badCount: 0, firstBad: [], flaw: undefined, refusal: undefined }
    try {
      for await (const items of itemsOfFile(spool.chunks((doneShare) => note({ doneShare })))) {
        if (this.#isStopped) return
        for (const item of items) {
          if ('flaw' in item) note({ flaw: this.#file.flaw ?? item.flaw })
          else if ('bad' in item) note({ badCount: this.#file.badCount + 1, firstBad: [...this.#file.firstBad, { line: item.line, reason: item.bad }].slice(0, MOST_BAD_LINES) })
          else if (!item.piece.hasMore) this.#count(item.piece.key)
        }
      }
    } catch (error) {
      if (!(error instanceof BulkRefusal)) throw error
      note({ refusal: error.message })
    } finally {
      this.#isOver = true
    }
  }

  stop(): void {
    this.#isStopped = true
    this.#walk?.stop()
  }

  #count(key: Bytes): void {
    this.#keyCount++
    name(this.#names, key)
  }
}

function name(names: Set<string>, key: Bytes): void {
  if (names.size < MOST_NAMES) names.add(shownName(key))
}
