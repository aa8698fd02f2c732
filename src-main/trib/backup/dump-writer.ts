import { typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import { KeyCopier } from '../../keys/bulk/key-copier.ts'
import { KeyWriter, type WriteResult } from '../../keys/bulk/key-writer.ts'
import { RetryingSender } from '../../keys/bulk/retrying-sender.ts'
import { type StoredDump, StoredDumps } from '../../keys/bulk/stored-dumps.ts'
import { contentDifference, expiryDifference } from '../../keys/compare/key-state.ts'
import { LiveKeys } from '../../keys/compare/live-keys.ts'
import { EXPIRY_TOLERANCE_MS } from '../../keys/mirror/mirror.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import { sharedMessages } from '../../shared/messages.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'

export interface WrittenDumps {
  readonly results: ReadonlyMap<Bytes, WriteResult>
  /** Keys that were written, and then were not as in the backup. */
  readonly differing: ReadonlyMap<Bytes, Message>
}

/** Writes the dumps of a backup into one database. A node checks a dump by its checksum; what goes by commands is read back instead. */
export class DumpWriter {
  readonly #copier: KeyCopier
  readonly #writer: KeyWriter
  readonly #written: LiveKeys

  constructor(
    cluster: ClusterConnections,
    replaces: boolean,
    signal: AbortSignal | undefined,
    onRefusedDumps: () => void,
  ) {
    this.#copier = new KeyCopier(cluster, onRefusedDumps)
    this.#writer = new KeyWriter(new RetryingSender(cluster, 'fast', () => signal?.aborted === true), replaces)
    this.#written = new LiveKeys('cluster', cluster, 'fast', new AbortController().signal)
  }

  async write(dumps: ReadonlyMap<Bytes, StoredDump>): Promise<WrittenDumps> {
    const results = new Map<Bytes, WriteResult>()
    await this.#copier.copy(new StoredDumps(dumps), [...dumps.keys()], {
      writer: this.#writer,
      record: (key, result) => results.set(key, result),
    })
    const done = [...results].flatMap(([key, { outcome }]) => (outcome === 'done' ? [key] : []))
    return { results, differing: this.#copier.hasMetRefusal ? await this.#readBack(done, dumps) : new Map() }
  }

  close(): void {
    this.#written.close()
  }

  async #readBack(keys: readonly Bytes[], dumps: ReadonlyMap<Bytes, StoredDump>): Promise<Map<Bytes, Message>> {
    const differing = new Map<Bytes, Message>()
    for (const [at, found] of (await this.#written.digestsOf(keys)).entries()) {
      const { dump, expiresAtMs } = dumps.get(keys[at]!)!
      const stored = { type: typeOfPayload(dump), dump, expiresAtMs }
      const finding =
        contentDifference(stored, found, EXPIRY_TOLERANCE_MS) ?? expiryDifference(stored, found, EXPIRY_TOLERANCE_MS)
      if (finding !== undefined) differing.set(keys[at]!, sharedMessages.about(finding.kind, finding.detail))
    }
    return differing
  }
}
