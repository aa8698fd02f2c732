import type { EncodingLimits } from '../../keyspace/encoding-limits.ts'
import { type Consumer, ConsumerGroup, type PendingEntry } from '../../keyspace/types/stream/consumer-group.ts'
import { ID_BYTES, idFromBytes } from '../../keyspace/types/stream/id-bytes.ts'
import { IdIndex } from '../../keyspace/types/stream/id-index.ts'
import { entriesAddedUpTo } from '../../keyspace/types/stream/read-progress.ts'
import { compareIds, type StreamId } from '../../keyspace/types/stream/stream-id.ts'
import { StreamValue } from '../../keyspace/types/stream-value.ts'
import { toWide, type WideInteger } from '../../keyspace/wide-integer.ts'
import type { ByteSource } from './byte-source.ts'
import { readLength, readUint64 } from './length.ts'
import { OBJECT_TYPE } from './object-type.ts'
import { corrupt, unsupported } from './rdb-format-error.ts'
import { skipProducerIds } from './skipped-hints.ts'
import { readString } from './string-encoding.ts'
import { decodeStreamNode } from './stream-node-decoder.ts'

type UnownedEntry = Omit<PendingEntry, 'consumer'>

/**
 * Reads a stream in any of its five versions. The second added counters, the third the time when a consumer last got an entry, the
 * fourth what XADD IDMP remembers, the fifth entries that XNACK has released (rdbLoadObject). A stream that has any of the last two is unsupported.
 * @throws RdbFormatError
 */
export function readStream(source: ByteSource, type: number, limits: Readonly<EncodingLimits>): StreamValue {
  const stream = new StreamInProgress(source, limits, type)
  for (;;) {
    const value = stream.next(source)
    if (value !== undefined) return value
  }
}

/** A stream of which some nodes have been read. The last part is everything that follows the nodes. */
export class StreamInProgress {
  private readonly stream: StreamValue
  private readonly type: number
  private nodesLeft: number
  private lastLiveId: StreamId | undefined

  constructor(source: ByteSource, limits: Readonly<EncodingLimits>, type: number) {
    this.stream = new StreamValue(limits)
    this.type = type
    this.nodesLeft = readLength(source)
  }

  next(source: ByteSource): StreamValue | undefined {
    if (this.nodesLeft === 0) return this.readRest(source)
    this.readNode(source)
    this.nodesLeft--
    return undefined
  }

  private readNode(source: ByteSource): void {
    const { stream } = this
    const firstId = readNodeKey(source)
    const before = stream.nodes.at(-1)
    if (before !== undefined && compareIds(before.firstId, firstId) >= 0) throw corrupt('stream nodes do not ascend')
    const decoded = decodeStreamNode(firstId, readString(source), this.lastLiveId)
    stream.nodes.push(decoded.node)
    stream.length += decoded.node.live
    this.lastLiveId = decoded.lastLiveId
  }

  private readRest(source: ByteSource): StreamValue {
    const { stream, type, lastLiveId } = this
    // An earlier try may have been cut short.
    stream.groups.clear()
    readFacts(source, stream, type)
    if (lastLiveId !== undefined && compareIds(lastLiveId, stream.lastId) > 0)
      throw corrupt('a stream has entries beyond its last id')
    let releasedCount = 0
    for (let left = readLength(source); left > 0; left--) {
      const { group, unowned } = readGroup(source, stream, type)
      releasedCount += readReleased(source, type, unowned)
      if (stream.groups.has(group.name)) throw corrupt('stream has a group twice')
      stream.groups.set(group.name, group)
    }
    if (type >= OBJECT_TYPE.streamListpacks4 && skipProducerIds(source) > 0)
      throw unsupported('a stream with ids of idempotent producers (XADD IDMP)')
    if (releasedCount > 0) throw unsupported('a stream with released entries (XNACK)')
    return stream
  }
}

function readNodeKey(source: ByteSource): StreamId {
  const key = readString(source)
  if (key.length !== ID_BYTES) throw corrupt("a stream node's key is no id")
  return idFromBytes(key)
}

function readFacts(source: ByteSource, stream: StreamValue, type: number): void {
  const length = readLength(source)
  // Redis 5 and 6 have written streams whose length still counts trimmed entries. The entries themselves are sound.
  const isOvercounted = type === OBJECT_TYPE.streamListpacks && length > stream.length && stream.length > 0
  if (length !== stream.length && !isOvercounted) throw corrupt('stream length does not match its entries')
  stream.lastId = readId(source)
  if (type === OBJECT_TYPE.streamListpacks) {
    stream.refreshFirstId()
    stream.entriesAdded = stream.length
    return
  }
  stream.firstId = readId(source)
  stream.maxDeletedId = readId(source)
  stream.entriesAdded = toWide(readUint64(source))
}

function readGroup(
  source: ByteSource,
  stream: StreamValue,
  type: number,
): { group: ConsumerGroup; unowned: IdIndex<UnownedEntry> } {
  const name = readString(source)
  const lastId = readId(source)
  const group = new ConsumerGroup(
    name,
    lastId,
    type === OBJECT_TYPE.streamListpacks ? entriesAddedUpTo(stream, lastId) : readEntriesRead(source),
  )
  const unowned = readUnowned(source)
  for (let left = readLength(source); left > 0; left--) readConsumer(source, type, group, unowned)
  return { group, unowned }
}

/** Reads the ids of the pending entries that no consumer owns, and returns their number. */
function readReleased(source: ByteSource, type: number, unowned: IdIndex<UnownedEntry>): number {
  const count = type >= OBJECT_TYPE.streamListpacks5 ? readLength(source) : 0
  for (let left = count; left > 0; left--) unowned.delete(readRawId(source))
  if (unowned.size > 0) throw corrupt('a pending stream entry belongs to no consumer')
  return count
}

/** Minus one, as a 64-bit number, means that the count is unknown. */
function readEntriesRead(source: ByteSource): WideInteger | undefined {
  const entriesRead = BigInt.asIntN(64, readUint64(source))
  return entriesRead === -1n ? undefined : toWide(entriesRead)
}

/** Reads the group's pending entries. Their owners come later in the data. */
function readUnowned(source: ByteSource): IdIndex<UnownedEntry> {
  const entries = new IdIndex<UnownedEntry>()
  for (let left = readLength(source); left > 0; left--) {
    const id = readRawId(source)
    const deliveredAtMs = Number(source.int64LE())
    if (!entries.add({ id, deliveredAtMs, deliveryCount: toWide(readUint64(source)) }))
      throw corrupt('a stream entry is pending twice')
  }
  return entries
}

function readConsumer(source: ByteSource, type: number, group: ConsumerGroup, unowned: IdIndex<UnownedEntry>): void {
  const name = readString(source)
  if (group.consumers.has(name)) throw corrupt('Duplicate stream consumer detected')
  const consumer: Consumer = group.createConsumer(name, Number(source.int64LE()))
  consumer.activeAtMs = type >= OBJECT_TYPE.streamListpacks3 ? Number(source.int64LE()) : consumer.seenAtMs
  for (let left = readLength(source); left > 0; left--) {
    const entry = unowned.delete(readRawId(source))
    if (entry === undefined) throw corrupt('a consumer has a stream entry pending that its group has not')
    group.addPending({ ...entry, consumer })
  }
}

function readRawId(source: ByteSource): StreamId {
  return idFromBytes(source.bytes(ID_BYTES))
}

function readId(source: ByteSource): StreamId {
  return { ms: toWide(readUint64(source)), seq: toWide(readUint64(source)) }
}
