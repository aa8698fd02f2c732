import { hasExpiringFields, OTHER_TYPE, typeOfPayload } from '../../engine/replication/rdb/payload-facts.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { hasCode, type Message } from '../../shared/message.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'
import { Digest } from '../bulk/digest.ts'
import { valueOfDump } from '../bulk/dump-value.ts'
import { emptyHashesAmong } from '../bulk/empty-hashes.ts'
import { KeyReader } from '../bulk/key-reader.ts'
import { isWhole, type Piece, PIECE_BYTES } from '../bulk/piece.ts'
import { expiryIn, isExpiryVague } from '../bulk/replies.ts'
import { type Delivery, RetryingSender, tookMs } from '../bulk/retrying-sender.ts'
import { bulkMessages } from '../messages/bulk.ts'
import { sharedMessages } from '../../shared/messages.ts'
import type { Finding } from './compare-data.ts'
import { type FoundKey, isFound, type KeyState, plainValue } from './key-state.ts'

/** Reads the keys of one database. Each call answers in the order of its keys. */
export interface KeySource {
  /** Undefined where there is no such key, or the node doesn't say. */
  sizesOf(keys: readonly Bytes[]): Promise<(number | undefined)[]>
  /** Without the values. */
  headsOf(keys: readonly Bytes[]): Promise<KeyState[]>
  /** For small values. */
  dumpsOf(keys: readonly Bytes[]): Promise<KeyState[]>
  /** For values of any size. */
  digestsOf(keys: readonly Bytes[]): Promise<KeyState[]>
}

/** Keys that are at hand: those of a file, or none for a database that a side doesn't have. */
export function knownKeys(states: ReadonlyMap<Bytes, FoundKey>): KeySource {
  const read = async (keys: readonly Bytes[]): Promise<KeyState[]> => keys.map((key) => states.get(key))
  return {
    sizesOf: async (keys) => keys.map((key) => (states.has(key) ? 0 : undefined)),
    headsOf: read,
    dumpsOf: read,
    digestsOf: read,
  }
}

export class LiveKeys implements KeySource {
  readonly cluster: ClusterConnections
  readonly name: string
  readonly #sender: RetryingSender
  readonly #reader: KeyReader

  constructor(name: string, cluster: ClusterConnections, speed: ScanSpeed, signal: AbortSignal) {
    this.name = name
    this.cluster = cluster
    this.#sender = new RetryingSender(cluster, speed, () => signal.aborted)
    this.#reader = new KeyReader(this.#sender)
  }

  async sizesOf(keys: readonly Bytes[]): Promise<(number | undefined)[]> {
    const deliveries = await this.#sender.readEach([['MEMORY', 'USAGE']], keys)
    return deliveries.map(({ replies: [usage] }) => (usage?.type === 'integer' ? Number(usage.value) : undefined))
  }

  async headsOf(keys: readonly Bytes[]): Promise<KeyState[]> {
    const heads = (await this.#withExpiries('TYPE', keys)).map((delivery): KeyState => {
      if (delivery.failure !== undefined) return this.#unread(delivery.failure)
      const type = replyBytes(delivery.replies[0]) ?? 'none'
      return type === 'none' ? undefined : foundKey(type, undefined, delivery)
    })
    const emptied = await emptyHashesAmong(
      this.#sender,
      keys.filter((_, index) => isFound(heads[index]) && heads[index].type === 'hash'),
    )
    const read = await this.digestsOf(emptied)
    const states = new Map(emptied.map((key, index) => [key, read[index]]))
    return keys.map((key, index) => (states.has(key) ? states.get(key) : heads[index]))
  }

  async dumpsOf(keys: readonly Bytes[]): Promise<KeyState[]> {
    const deliveries = await this.#withExpiries('DUMP', keys)
    const dumpIn = ({ failure, replies }: Delivery): Bytes | undefined => (failure ? undefined : replyBytes(replies[0]))
    const rest: number[] = []
    const states = deliveries.map((delivery, index): KeyState => {
      const dump = dumpIn(delivery)
      if (dump === undefined || !tellsAll(dump) || isExpiryVague(delivery.replies[1], tookMs(delivery)))
        return void rest.push(index)
      return foundKey(typeOfPayload(dump), dump, delivery)
    })
    for (const [at, state] of (await this.digestsOf(rest.map((index) => keys[index]!))).entries()) {
      // A file has only its dump of such a stream.
      const dump = isFound(state) && state.type === 'stream' ? dumpIn(deliveries[rest[at]!]!) : undefined
      states[rest[at]!] = dump === undefined ? state : { ...(state as FoundKey), dump }
    }
    return states
  }

  async digestsOf(keys: readonly Bytes[]): Promise<KeyState[]> {
    const stopped = this.#unread(bulkMessages.stoppedInKey)
    const states = new Map<Bytes, KeyState>(keys.map((key) => [key, stopped]))
    await this.#reader.read(keys, {
      takeWhole: async (pieces) => {
        for (const piece of pieces) states.set(piece.key, await stateOf([piece]))
      },
      takeLarge: async ({ key }, pieces) => void states.set(key, await stateOf(pieces)),
      miss: (key, { outcome, reason = '' }) => states.set(key, outcome === 'gone' ? undefined : this.#unread(reason)),
    })
    return keys.map((key) => states.get(key))
  }

  close(): void {
    this.#reader.close()
  }

  #withExpiries(command: Bytes, keys: readonly Bytes[]): Promise<Delivery[]> {
    return this.#sender.readEach([[command], ['PTTL']], keys)
  }

  #unread(reason: Message): Finding {
    const isChanging = hasCode(reason, bulkMessages.changedInRead) || hasCode(reason, bulkMessages.entriesTrimmed)
    return { kind: isChanging ? 'changing' : 'unchecked', detail: sharedMessages.about(this.name, reason) }
  }
}

export function isSmall(sizeBytes: number): boolean {
  return sizeBytes <= PIECE_BYTES
}

/** In a dump, fields expire by the clock of its server. And a stream with what only Redis 8.6 and later have can't be decoded. */
function tellsAll(dump: Bytes): boolean {
  const type = typeOfPayload(dump)
  return type !== OTHER_TYPE && !hasExpiringFields(dump) && (type !== 'stream' || valueOfDump(dump) !== undefined)
}

function foundKey(type: Bytes, dump: Bytes | undefined, { replies, answeredAtMs }: Delivery): FoundKey | undefined {
  const pttl = replies[1]
  if (pttl?.type === 'integer' && pttl.value < 0n)
    return pttl.value === -1n ? { type, expiresAtMs: undefined, dump } : undefined
  return { type, expiresAtMs: expiryIn(pttl, answeredAtMs), dump }
}

async function stateOf(pieces: AsyncIterable<Piece> | Iterable<Piece>): Promise<FoundKey> {
  const digest = new Digest()
  let last!: Piece
  for await (last of pieces) {
    const { type, expiresAtMs, value } = last
    if (value.form !== 'dump') digest.add(isWhole(last) ? plainValue(value) : value)
    else if (!last.hasMore) return { type, expiresAtMs, dump: value.bytes }
  }
  return { type: last.type, expiresAtMs: last.expiresAtMs, digest }
}
