import type { Bytes } from '../../shared/bytes.ts'
import { refusesDumps } from '../bulk/key-copier.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import type { Piece } from '../bulk/piece.ts'
import type { RetryingSender } from '../bulk/retrying-sender.ts'
import type { Result } from '../bulk/trouble.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { type Mark, Seals } from './seal.ts'

export interface Marked {
  readonly mark: Mark
  readonly type: string
  readonly expiresAtMs: number | undefined
}

const STOPPED: Result = { outcome: 'failed', reason: bulkMessages.stoppedInKey }

/** Reads the marks of the values that a deployment has now. */
export class MarkReader {
  readonly #reader: KeyReader
  #usesDumps: boolean

  constructor(sender: RetryingSender) {
    this.#reader = new KeyReader(sender)
    this.#usesDumps = sender.cluster.service?.hasOwnDumps !== true
  }

  /** @returns for each key its mark, or why it has none */
  async read(keys: readonly Bytes[]): Promise<Map<Bytes, Marked | Result>> {
    const found = new Map<Bytes, Marked | Result>(keys.map((key) => [key, STOPPED]))
    const [seals, asDump] = [new Seals(), this.#usesDumps]
    const take = (piece: Piece): void => {
      const mark = seals.add(piece)
      if (mark !== undefined) found.set(piece.key, { mark, type: piece.type, expiresAtMs: piece.expiresAtMs })
    }
    const takeLarge = async (_: unknown, pieces: AsyncIterable<Piece>): Promise<void> => {
      for await (const piece of pieces) take(piece)
    }
    await this.#reader.read(
      keys,
      { takeWhole: async (pieces) => pieces.forEach(take), takeLarge, miss: (key, result) => found.set(key, result) },
      { asDump },
    )
    if (!asDump || ![...found.values()].some((each) => 'outcome' in each && refusesDumps(each))) return found
    this.#usesDumps = false
    return this.read(keys)
  }

  close(): void {
    this.#reader.close()
  }
}
