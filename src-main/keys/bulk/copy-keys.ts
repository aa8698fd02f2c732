import type { Bytes } from '../../engine/bytes.ts'
import { bytesFromExact } from '../../explorer/exact-text.ts'
import type { NodeLabel } from '../../explorer/reach/reach-data.ts'
import type { BulkOrder } from './bulk-data.ts'
import type { Job } from './job.ts'
import { KeyReader, type KeySink } from './key-reader.ts'
import { FOREIGN_DUMP, KeyWriter } from './key-writer.ts'
import type { Piece } from './piece.ts'
import type { Result } from './trouble.ts'

type CopyOrder = Extract<BulkOrder, { kind: 'copy' }>

const NO_DUMPS = /^(?:NOPERM|ERR unknown command).*\b(dump|restore)\b/i

/** @param isSamePlace whether the copies go to the servers that are scanned */
export async function copyKeys(job: Job, order: CopyOrder, isSamePlace: boolean): Promise<void> {
  const copy = new Copy(job, order, isSamePlace)
  job.remarkOnMoves(await job.scan(order.filter, (keys, node) => copy.take(keys, node)))
  await job.remarkOnShakenNodes()
}

class Copy {
  readonly #job: Job
  readonly #reader: KeyReader
  readonly #writer: KeyWriter
  readonly #oldPrefix: Bytes
  readonly #newPrefix: Bytes
  readonly #isSamePlace: boolean
  #usesDumps = true

  constructor(job: Job, { oldPrefix, newPrefix, replaces }: CopyOrder, isSamePlace: boolean) {
    this.#job = job
    this.#reader = new KeyReader(job.reader)
    this.#writer = new KeyWriter(job.writer, replaces)
    this.#oldPrefix = bytesFromExact(oldPrefix)
    this.#newPrefix = bytesFromExact(newPrefix)
    this.#isSamePlace = isSamePlace
  }

  async take(found: readonly Bytes[], node: NodeLabel): Promise<void> {
    const { ledger } = this.#job
    const keys = found.filter((key) => {
      const reason = this.#whyNot(key)
      if ((reason !== undefined && this.#isOwnWork(key)) || this.#writer.isOwnDraft(key) || !ledger.take(key)) return false
      if (reason !== undefined) ledger.record(key, node, { outcome: 'skipped', reason })
      return reason === undefined
    })
    const refused: Bytes[] = []
    const asDump = this.#usesDumps
    const record = (key: Bytes, result: Result): void => ledger.record(key, node, result)
    await this.#reader.read(keys, this.#sink((key, result) => (asDump && refusesDumps(result) ? void refused.push(key) : record(key, result))), asDump)
    if (refused.length === 0) return
    this.#usesDumps = false
    this.#job.remark({ text: 'DUMP and RESTORE don’t work between these servers, so values were copied element by element.', isGap: false })
    await this.#reader.read(refused, this.#sink(record))
  }

  #sink(record: (key: Bytes, result: Result) => void): KeySink {
    const renamed = (piece: Piece): Piece => ({ ...piece, key: this.#newName(piece.key) })
    return {
      miss: record,
      takeWhole: async (pieces) => (await this.#writer.writeWhole(pieces.map(renamed))).forEach((result, index) => record(pieces[index]!.key, result)),
      takeLarge: async ({ key }, pieces) => {
        const arrival = this.#writer.begin(this.#newName(key))
        try {
          for await (const piece of pieces) {
            const result = await arrival.add(renamed(piece))
            if (result !== undefined) return record(key, result)
          }
        } catch (error) {
          await arrival.abandon()
          throw error
        }
      },
    }
  }

  #newName(key: Bytes): Bytes {
    return this.#newPrefix + key.slice(this.#oldPrefix.length)
  }

  /** The names alone keep copies apart from what is copied, so this holds for any number of keys and for a second run. */
  #whyNot(key: Bytes): string | undefined {
    if (!key.startsWith(this.#oldPrefix)) return 'its name does not begin with the old prefix'
    if (!this.#isSamePlace) return undefined
    if (this.#newPrefix.startsWith(this.#oldPrefix)) return key.startsWith(this.#newPrefix) ? 'its name has the new prefix already' : undefined
    return this.#newName(key).startsWith(this.#oldPrefix) ? 'its copy would have the old prefix too' : undefined
  }

  /** A copy that this job has just made is not worth a line in the report. */
  #isOwnWork(key: Bytes): boolean {
    return this.#isSamePlace && key.startsWith(this.#newPrefix) && this.#job.ledger.has(this.#oldPrefix + key.slice(this.#newPrefix.length))
  }
}

function refusesDumps({ outcome, reason = '' }: Result): boolean {
  return outcome === 'failed' && (FOREIGN_DUMP.test(reason) || NO_DUMPS.test(reason))
}
