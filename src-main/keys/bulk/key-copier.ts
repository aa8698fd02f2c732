import type { Bytes } from '../../shared/bytes.ts'
import { hasCode } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { KeySink } from './key-reader.ts'
import type { KeyWriter, WriteResult } from './key-writer.ts'
import type { Piece } from './piece.ts'
import { isServerError } from './replies.ts'
import type { Result } from './trouble.ts'

const NO_DUMPS = /^(?:NOPERM|ERR unknown command).*\b(dump|restore)\b/i

export interface CopyWay {
  readonly writer: KeyWriter
  /** Gets what is about to be written. @returns each piece as it is to be written, or undefined to leave its key out */
  prepare?(pieces: readonly Piece[]): Promise<readonly (Piece | undefined)[]>
  /** @param key its name at the source */
  record(key: Bytes, result: WriteResult): void
  /** Where a scan has found the keys. */
  readonly foundAt?: NodeLabel
}

/** A `KeySink` that needs only the name of a large value. */
export interface CopySink extends KeySink {
  takeLarge(named: { readonly key: Bytes }, pieces: AsyncIterable<Piece>): Promise<void>
}

/** A deployment, or stored dumps. */
export interface CopySource {
  /** Whether no other kind of server can load them. */
  readonly hasOwnDumps: boolean
  read(keys: readonly Bytes[], sink: CopySink, how: { asDump: boolean; foundAt?: NodeLabel | undefined }): Promise<void>
}

/** Copies keys into any deployment: as dumps until one is refused, and from then on element by element. */
export class KeyCopier {
  readonly #target: ClusterConnections
  readonly #onRefusedDumps: () => void
  #usesDumps = true

  constructor(target: ClusterConnections, onRefusedDumps: () => void) {
    this.#target = target
    this.#onRefusedDumps = onRefusedDumps
  }

  get hasMetRefusal(): boolean {
    return !this.#usesDumps
  }

  async copy(source: CopySource, keys: readonly Bytes[], way: CopyWay): Promise<void> {
    if (keys.length === 0) return
    const refused: Bytes[] = []
    const asDump = this.#usesDumps && !source.hasOwnDumps && this.#target.service?.hasOwnDumps !== true
    const record: CopyWay['record'] = (key, result) =>
      asDump && refusesDumps(result) ? void refused.push(key) : way.record(key, result)
    await source.read(keys, sinkOf({ ...way, record }), { asDump, foundAt: way.foundAt })
    if (refused.length === 0) return
    if (this.#usesDumps) this.#onRefusedDumps()
    this.#usesDumps = false
    await source.read(refused, sinkOf(way), { asDump: false })
  }
}

export function refusesDumps({ outcome, reason }: Result): boolean {
  return outcome === 'failed' && (hasCode(reason, bulkMessages.dumpRefused) || isServerError(reason, NO_DUMPS))
}

function sinkOf(way: CopyWay): CopySink {
  return {
    miss: (key, result) => way.record(key, result),
    takeWhole: async (pieces) => {
      const prepared = (await way.prepare?.(pieces)) ?? pieces
      const kept = pieces.filter((_, index) => prepared[index] !== undefined)
      const results = await way.writer.writeWhole(prepared.filter((piece) => piece !== undefined))
      results.forEach((result, index) => way.record(kept[index]!.key, result))
    },
    takeLarge: async ({ key }, pieces) => {
      const arrival = way.writer.begin()
      try {
        for await (const piece of pieces) {
          const [prepared] = (await way.prepare?.([piece])) ?? [piece]
          if (prepared === undefined) return await arrival.abandon()
          const result = await arrival.add(prepared)
          if (result !== undefined) return way.record(key, result)
        }
      } catch (error) {
        await arrival.abandon()
        throw error
      }
    },
  }
}
