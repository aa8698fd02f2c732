import { fileMessages } from '../messages/file.ts'
import type { TableColumns } from './bulk-data.ts'
import type { FileItem } from './file-item.ts'
import { noteOddities } from './findings.ts'
import type { Job } from './job.ts'
import type { Arrival, KeyWriter, WriteResult } from './key-writer.ts'
import { type Field, isWhole, type Piece } from './piece.ts'
import { itemsOfFile } from './read-file.ts'
import type { Spool } from './spool.ts'
import { withCheckedWrites, type WriteCheck } from './write-check.ts'

interface Line {
  readonly line: number
  readonly piece: Piece
}

const KEYS_AT_ONCE = 500

/** Looks at the start of the file, where its header is. A file that is refused is closed. @throws BulkRefusal */
export async function refuseUnreadable(spool: Spool): Promise<void> {
  try {
    await itemsOfFile(spool.chunks()).next()
  } catch (error) {
    await spool.close()
    throw error
  }
}

export async function importKeys(job: Job, spool: Spool, replaces: boolean): Promise<void> {
  try {
    // A file may turn out unreadable in its last line, and must then not be half imported.
    if (!spool.isReadable) for await (const _ of itemsOfFile(spool.chunks())) if (job.isHalted()) return
    await withCheckedWrites(job, { replaces }, (writer, check) => writeFile(job, spool, new Intake(job, writer, check)))
  } finally {
    await spool.close()
  }
}

async function writeFile(job: Job, spool: Spool, intake: Intake): Promise<void> {
  try {
    for await (const items of itemsOfFile(spool.chunks((share) => (job.fileShare = share)))) {
      await intake.take(items)
      if (job.isHalted()) break
    }
  } finally {
    await intake.abandon()
  }
}

class Intake {
  readonly #job: Job
  readonly #writer: KeyWriter
  readonly #check: WriteCheck
  readonly #restartsExpiries: boolean
  #isTable = false
  /** How old the export is, if the file says so. */
  #ageMs: number | undefined
  #waiting: Line[] = []
  /** The key that is arriving in parts. */
  #arrival: Arrival | undefined
  /** Its line, once it has a result. Its further parts are passed over. */
  #settledLine: number | undefined

  constructor(job: Job, writer: KeyWriter, check: WriteCheck) {
    const { order } = job.options
    this.#job = job
    this.#writer = writer
    this.#check = check
    this.#restartsExpiries = order.kind === 'import' && order.restartsExpiries === true
  }

  async take(items: readonly FileItem[]): Promise<void> {
    for (const item of items) {
      if (this.#job.isHalted()) return
      noteOddities(item, this.#job.ledger, this.#job.findings)
      if ('piece' in item) await this.#takePiece({ line: item.line, piece: this.#withExpiries(item.piece) })
      else if ('bad' in item) {
        await this.abandon()
        if (item.line !== this.#settledLine)
          this.#job.ledger.recordLine(item.line, item.key, undefined, { outcome: 'failed', reason: item.bad })
      } else if ('repeatsHeader' in item)
        this.#job.ledger.recordLine(item.line, undefined, undefined, {
          outcome: 'skipped',
          reason: fileMessages.repeatsHeader,
        })
      else if ('flaw' in item) this.#job.remark({ text: item.flaw, isGap: true })
      else if ('columns' in item) this.#takeColumns(item.columns)
      else if ('madeAtMs' in item) this.#ageMs = Math.max(0, Date.now() - item.madeAtMs)
    }
    if (!this.#job.isHalted()) await this.#flush()
  }

  async abandon(): Promise<void> {
    await this.#arrival?.abandon()
    this.#arrival = undefined
  }

  #takeColumns({ ignored }: TableColumns): void {
    this.#isTable = true
    if (ignored.length > 0) this.#job.remark({ text: fileMessages.columnsIgnored(ignored.join(', ')), isGap: false })
  }

  #withExpiries(piece: Piece): Piece {
    if (!this.#restartsExpiries || this.#isTable) return piece
    if (this.#ageMs !== undefined) return putOff(piece, this.#ageMs)
    this.#job.remark({
      text: fileMessages.undated,
      isGap: true,
    })
    return piece
  }

  async #takePiece(item: Line): Promise<void> {
    if (!isWhole(item.piece)) await this.#takePart(item)
    else if (this.#waiting.push(item) >= KEYS_AT_ONCE) await this.#flush()
  }

  async #takePart(item: Line): Promise<void> {
    await this.#flush()
    if (item.piece.part === 1) this.#arrival = this.#writer.begin()
    const result = await this.#arrival?.add(item.piece)
    if (result === undefined) return
    this.#arrival = undefined
    this.#settledLine = item.line
    this.#record(item, result)
  }

  async #flush(): Promise<void> {
    const lines = this.#waiting
    this.#waiting = []
    const results = await this.#writer.writeWhole(lines.map(({ piece }) => piece))
    lines.forEach((line, index) => this.#record(line, results[index]!))
    await this.#check.afterBatch()
  }

  #record({ line, piece: { key, expiresAtMs } }: Line, result: WriteResult): void {
    const { findings, writer } = this.#job
    this.#check.record({ key, line, node: writer.labelOf(result.at) ?? writer.cluster.ownerOf(key) }, result)
    if (result.outcome === 'gone') findings.add('expiredKeys', key)
    if (
      result.outcome === 'done' &&
      expiresAtMs !== undefined &&
      (this.#isTable || (this.#restartsExpiries && this.#ageMs !== undefined))
    )
      findings.add('restartedExpiries')
  }
}

function putOff({ value, expiresAtMs, ...rest }: Piece, byMs: number): Piece {
  const later = ([name, content, atMs]: Field): Field =>
    atMs === undefined ? [name, content] : [name, content, atMs + byMs]
  return {
    ...rest,
    value: value.form === 'hash' ? { form: 'hash', fields: value.fields.map(later) } : value,
    expiresAtMs: expiresAtMs === undefined ? undefined : expiresAtMs + byMs,
  }
}
