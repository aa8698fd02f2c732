import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { BulkOrder } from './bulk-data.ts'
import { isDraft } from './draft.ts'
import type { Job } from './job.ts'
import { KeyCopier } from './key-copier.ts'
import { KeyReader } from './key-reader.ts'
import type { KeyWriter, WriteResult } from './key-writer.ts'
import { scanToRead } from './source-remarks.ts'
import { withCheckedWrites, type WriteCheck } from './write-check.ts'

type CopyOrder = Extract<BulkOrder, { kind: 'copy' }>

/** @param isSamePlace whether the copies go to the servers that are scanned */
export async function copyKeys(job: Job, order: CopyOrder, isSamePlace: boolean): Promise<void> {
  await withCheckedWrites(job, { replaces: order.replaces, tellsNew: isSamePlace }, async (writer, check) => {
    const copier = new KeyCopier(job.writer.cluster, () =>
      job.remark({ text: bulkMessages.copiedByElements, isGap: false }),
    )
    const reader = new KeyReader(job.reader)
    const copy = new Copy(job, order, isSamePlace, { copier, reader, writer, check })
    await scanToRead(job, order.filter, (keys, node) => copy.take(keys, node)).finally(() => reader.close())
    copy.finish()
  })
}

class Copy {
  readonly #job: Job
  readonly #copier: KeyCopier
  readonly #reader: KeyReader
  readonly #writer: KeyWriter
  readonly #check: WriteCheck
  readonly #oldPrefix: Bytes
  readonly #newPrefix: Bytes
  readonly #isSamePlace: boolean
  /** Keys that may be copies of keys that are still being worked on. */
  readonly #doubtful: (readonly [Bytes, NodeLabel])[] = []
  /** Keys of the source that a copy has replaced. They were there before, so they are not this job's own. */
  readonly #replaced = new Set<Bytes>()

  constructor(
    job: Job,
    { oldPrefix, newPrefix }: CopyOrder,
    isSamePlace: boolean,
    { copier, reader, writer, check }: { copier: KeyCopier; reader: KeyReader; writer: KeyWriter; check: WriteCheck },
  ) {
    this.#job = job
    this.#reader = reader
    this.#copier = copier
    this.#writer = writer
    this.#check = check
    this.#oldPrefix = bytesFromExact(oldPrefix)
    this.#newPrefix = bytesFromExact(newPrefix)
    this.#isSamePlace = isSamePlace
  }

  async take(found: readonly Bytes[], node: NodeLabel): Promise<void> {
    const keys = found.filter((key) => {
      if (isDraft(key)) return false
      if (this.#whyNot(key) === undefined) return this.#job.ledger.take(key)
      this.#leaveOut(key, node)
      return false
    })
    await this.#copier.copy(this.#reader, keys, {
      writer: this.#writer,
      prepare: async (pieces) => pieces.map((piece) => ({ ...piece, key: this.#newName(piece.key) })),
      record: (key, result) => this.#record(key, node, result),
      foundAt: node,
    })
    await this.#check.afterBatch()
  }

  finish(): void {
    for (const [key, node] of this.#doubtful.splice(0)) this.#leaveOut(key, node)
  }

  #record(key: Bytes, node: NodeLabel, result: WriteResult): void {
    if (this.#isSamePlace && result.written?.isNew === false && !this.#job.ledger.hasForgotten)
      this.#replaced.add(result.written.key)
    this.#check.record({ key, node }, result)
  }

  /** A copy that this job has just made is not worth a line in the report. */
  #leaveOut(key: Bytes, node: NodeLabel): void {
    const { ledger, findings } = this.#job
    const original =
      this.#isSamePlace && key.startsWith(this.#newPrefix)
        ? ledger.stateOf(this.#oldPrefix + key.slice(this.#newPrefix.length))
        : undefined
    if (original === 'taken') return void this.#doubtful.push([key, node])
    if ((original === 'done' && !this.#replaced.has(key)) || original === 'unknown' || !ledger.take(key)) return
    ledger.record(key, node, { outcome: 'skipped', reason: this.#whyNot(key) })
    findings.add('unfitNames', key)
  }

  #newName(key: Bytes): Bytes {
    return this.#newPrefix + key.slice(this.#oldPrefix.length)
  }

  /** The names alone keep copies apart from what is copied, so this holds for any number of keys and for a second run. */
  #whyNot(key: Bytes): Message | undefined {
    if (!key.startsWith(this.#oldPrefix)) return bulkMessages.lacksOldPrefix
    if (!this.#isSamePlace) return undefined
    if (this.#newPrefix.startsWith(this.#oldPrefix))
      return key.startsWith(this.#newPrefix) ? bulkMessages.hasNewPrefix : undefined
    return this.#newName(key).startsWith(this.#oldPrefix) ? bulkMessages.keepsOldPrefix : undefined
  }
}
