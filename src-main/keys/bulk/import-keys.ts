import type { FileItem } from './file-item.ts'
import type { Job } from './job.ts'
import { type Arrival, KeyWriter } from './key-writer.ts'
import { isWhole, type Piece } from './piece.ts'
import { itemsOfFile } from './read-file.ts'
import type { Spool } from './spool.ts'
import type { Result } from './trouble.ts'

interface Line {
  readonly line: number
  readonly piece: Piece
}

const KEYS_AT_ONCE = 500

export async function importKeys(job: Job, spool: Spool, replaces: boolean): Promise<void> {
  const intake = new Intake(job, new KeyWriter(job.writer, replaces))
  try {
    for await (const items of itemsOfFile(spool.chunks((share) => (job.fileShare = share)))) {
      await intake.take(items)
      if (job.isHalted()) break
    }
  } finally {
    await intake.abandon()
    await spool.close()
  }
  await job.remarkOnShakenNodes()
}

class Intake {
  readonly #job: Job
  readonly #writer: KeyWriter
  #waiting: Line[] = []
  /** The key that is arriving in parts. */
  #arrival: Arrival | undefined
  /** Its line, once it has a result. Its further parts are passed over. */
  #settledLine: number | undefined

  constructor(job: Job, writer: KeyWriter) {
    this.#job = job
    this.#writer = writer
  }

  async take(items: readonly FileItem[]): Promise<void> {
    for (const item of items) {
      if (this.#job.isHalted()) return
      if ('flaw' in item) this.#job.remark({ text: item.flaw, isGap: true })
      else if ('bad' in item) {
        await this.abandon()
        if (item.line !== this.#settledLine) this.#job.ledger.recordLine(item.line, item.key, undefined, { outcome: 'failed', reason: item.bad })
      } else if (!isWhole(item.piece)) await this.#takePart(item)
      else if (this.#waiting.push(item) >= KEYS_AT_ONCE) await this.#flush()
    }
    if (!this.#job.isHalted()) await this.#flush()
  }

  async abandon(): Promise<void> {
    await this.#arrival?.abandon()
    this.#arrival = undefined
  }

  async #takePart(item: Line): Promise<void> {
    await this.#flush()
    if (item.piece.part === 1) this.#arrival = this.#writer.begin(item.piece.key)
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
  }

  #record({ line, piece: { key } }: Line, result: Result): void {
    const { ledger, writer } = this.#job
    ledger.recordLine(line, key, writer.labelOf(result.at) ?? writer.reach.ownerOf(key), result)
  }
}
