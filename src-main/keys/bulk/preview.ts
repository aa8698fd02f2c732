import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { KeyWalk } from '../walk/key-walk.ts'
import type { KeyFilter } from '../walk/walk-data.ts'
import type { BulkPreview, FilePreview } from './bulk-data.ts'
import type { FileItem } from './file-item.ts'
import { Findings, noteOddities } from './findings.ts'
import { Ledger, shownName } from './ledger.ts'
import { fieldExpiriesOf, hasExpired } from './piece.ts'
import { itemsOfFile } from './read-file.ts'
import type { Spool } from './spool.ts'
import { BulkRefusal } from './trouble.ts'

const MAX_NAMES = 6
const NAMES_A_BATCH = 2
const MAX_BAD_LINES = 3

/** Counts what a job would work on, and changes nothing. */
export class Preview {
  readonly #previewId: string
  readonly #names = new Set<string>()
  /** Fills the list where one node has all the keys. */
  readonly #spareNames = new Set<string>()
  #walk: KeyWalk | undefined
  #file: FilePreview | undefined
  #origin: Message | undefined
  #keyCount = 0
  #isOver = false
  #isStopped = false

  constructor(previewId: string) {
    this.#previewId = previewId
  }

  get report(): BulkPreview {
    const walk = this.#walk?.progress
    const keyCount = walk?.shards.reduce((sum, { foundCount }) => sum + foundCount, 0) ?? this.#keyCount
    return {
      previewId: this.#previewId,
      isOver: this.#isOver,
      keyCount,
      names: [...new Set([...this.#names, ...this.#spareNames])].slice(0, MAX_NAMES),
      walk,
      file: this.#file,
    }
  }

  async ofKeys(cluster: ClusterConnections, filter: KeyFilter, speed: ScanSpeed): Promise<void> {
    const onKeys = (keys: readonly Bytes[]): void =>
      keys
        .slice(0, MAX_NAMES)
        .forEach((key, index) => name(index < NAMES_A_BATCH ? this.#names : this.#spareNames, key))
    this.#walk = new KeyWalk(cluster, { filter, speed, onKeys })
    await this.#walk.run().finally(() => (this.#isOver = true))
  }

  async ofFile(spool: Spool): Promise<void> {
    const [seen, findings] = [new Ledger(), new Findings()]
    this.#file = {
      doneShare: 0,
      badCount: 0,
      firstBad: [],
      flaw: undefined,
      refusal: undefined,
      columns: undefined,
      madeAtMs: undefined,
      expiringCount: 0,
      expiredCount: 0,
      remarks: [],
    }
    try {
      for await (const items of itemsOfFile(spool.chunks((doneShare) => this.#note({ doneShare })))) {
        if (this.#isStopped) return
        for (const item of items) {
          noteOddities(item, seen, findings)
          this.#take(item, this.#file)
        }
        this.#note({
          remarks: [...(this.#origin === undefined ? [] : [{ text: this.#origin, isGap: false }]), ...findings.remarks],
        })
      }
      spool.isReadable = true
    } catch (error) {
      if (!(error instanceof BulkRefusal)) throw error
      this.#note({ refusal: error.text })
    } finally {
      this.#isOver = true
    }
  }

  stop(): void {
    this.#isStopped = true
    this.#walk?.stop()
  }

  #take(item: FileItem, { flaw, badCount, firstBad, expiringCount, expiredCount }: FilePreview): void {
    if ('flaw' in item) this.#note({ flaw: flaw ?? item.flaw })
    else if ('bad' in item)
      this.#note({
        badCount: badCount + 1,
        firstBad: [...firstBad, { line: item.line, reason: item.bad }].slice(0, MAX_BAD_LINES),
      })
    else if ('origin' in item) this.#origin = item.origin
    else if ('columns' in item || 'madeAtMs' in item) this.#note(item)
    else if ('piece' in item && !item.piece.hasMore) {
      const { key, value, expiresAtMs } = item.piece
      this.#keyCount++
      name(this.#names, key)
      if (expiresAtMs !== undefined || fieldExpiriesOf(value).length > 0)
        this.#note({ expiringCount: expiringCount + 1, expiredCount: expiredCount + Number(hasExpired(item.piece)) })
    }
  }

  #note(news: Partial<FilePreview>): void {
    this.#file = { ...this.#file!, ...news }
  }
}

function name(names: Set<string>, key: Bytes): void {
  if (names.size < MAX_NAMES) names.add(shownName(key))
}
