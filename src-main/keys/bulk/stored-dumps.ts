import { typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { valueOfDump } from './dump-value.ts'
import type { CopySink, CopySource } from './key-copier.ts'
import type { Piece } from './piece.ts'
import { piecesOf, portionsOf } from './portions.ts'

export interface StoredDump {
  readonly dump: Bytes
  /** By this machine's clock. */
  readonly expiresAtMs: number | undefined
}

/** Dumps from a file, as the source of a copy. One that only its server can read stays a dump. */
export class StoredDumps implements CopySource {
  readonly hasOwnDumps = false
  readonly #dumps: ReadonlyMap<Bytes, StoredDump>

  constructor(dumps: ReadonlyMap<Bytes, StoredDump>) {
    this.#dumps = dumps
  }

  async read(keys: readonly Bytes[], sink: CopySink, { asDump }: { asDump: boolean }): Promise<void> {
    const small: Piece[] = []
    for (const key of keys) {
      const { dump, expiresAtMs } = this.#dumps.get(key)!
      const value = (asDump ? undefined : valueOfDump(dump)) ?? { form: 'dump', bytes: dump }
      const whole = { key, type: typeOfPayload(dump), value, expiresAtMs, part: 1, hasMore: false }
      const parts = portionsOf(value)
      if (parts.length === 1) small.push(whole)
      else await sink.takeLarge(whole, piecesOf(whole, parts))
    }
    await sink.takeWhole(small)
  }
}
