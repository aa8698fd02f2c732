import type { Bytes } from '../../../shared/bytes.ts'
import type { EncodingLimits } from '../../keyspace/encoding-limits.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { ListValue } from '../../keyspace/types/list-value.ts'
import { SetValue } from '../../keyspace/types/set-value.ts'
import { SortedSetValue } from '../../keyspace/types/sorted-set-value.ts'
import type { Value } from '../../keyspace/value.ts'
import type { ByteSource } from './byte-source.ts'
import { readScoreText } from './double-text.ts'
import { readEarliest, readLaterField, readTimedField } from './expiring-hash.ts'
import { readLength } from './length.ts'
import { readQuicklistNode } from './object-reader.ts'
import { OBJECT_TYPE, STREAM_TYPES } from './object-type.ts'
import { corrupt } from './rdb-format-error.ts'
import { StreamInProgress } from './stream-reader.ts'
import { readBlob, readString } from './string-encoding.ts'
import { decodeZiplist } from './ziplist.ts'

/** A value with fewer parts is read in one go. If it is cut short, starting again costs little. */
const MIN_PARTS = 256

/**
 * A value that is read part by part, one element or packed node at a time. Parts that have been read are kept while the
 * rest is still to come, and other work can run in between.
 */
export interface ObjectInProgress {
  /**
   * Reads the next part. If a part is cut short, it can be read again.
   * @returns the value once the last part has been read
   * @throws RdbFormatError
   */
  next(source: ByteSource): Value | undefined
}

type Begin = (source: ByteSource, limits: Readonly<EncodingLimits>, type: number) => ObjectInProgress

const BEGINNINGS: ReadonlyMap<number, Begin> = new Map<number, Begin>([
  [OBJECT_TYPE.list, (source, limits) => listOf(source, limits, (from) => [readString(from)])],
  [OBJECT_TYPE.listQuicklist, (source, limits) => listOf(source, limits, (from) => decodeZiplist(readBlob(from)))],
  [OBJECT_TYPE.listQuicklist2, (source, limits) => listOf(source, limits, readQuicklistNode)],
  [
    OBJECT_TYPE.set,
    (source, limits) =>
      partsOf(source, new SetValue([], limits), (from, set) => set.add(readString(from)), 'set holds a member twice'),
  ],
  [
    OBJECT_TYPE.hash,
    (source, limits) =>
      partsOf(
        source,
        new HashValue([], limits),
        (from, hash) => hash.set(readString(from), readString(from)),
        'listpack with dup elements',
      ),
  ],
  [
    OBJECT_TYPE.zset,
    (source, limits) =>
      partsOf(
        source,
        new SortedSetValue([], limits),
        (from, set) => addScored(set, readString(from), readScoreText(from)),
        'sorted set holds a member twice',
      ),
  ],
  [
    OBJECT_TYPE.zset2,
    (source, limits) =>
      partsOf(
        source,
        new SortedSetValue([], limits),
        (from, set) => addScored(set, readString(from), from.doubleLE()),
        'sorted set holds a member twice',
      ),
  ],
  [
    OBJECT_TYPE.valkeyHash,
    (source, limits) => partsOf(source, new HashValue([], limits), readTimedField, 'a hash has a field twice'),
  ],
  [OBJECT_TYPE.hashMetadata, beginExpiringHash],
  ...STREAM_TYPES.map((type): [number, Begin] => [
    type,
    (source, limits) => new StreamInProgress(source, limits, type),
  ]),
])

/** Starts to read a value that has many parts. For any other value, reads nothing and returns undefined: it must be read as a whole. */
export function beginLargeObject(
  source: ByteSource,
  type: number,
  limits: Readonly<EncodingLimits>,
): ObjectInProgress | undefined {
  const begin = BEGINNINGS.get(type)
  if (begin === undefined) return undefined
  const start = source.at
  if (type === OBJECT_TYPE.hashMetadata) source.int64LE()
  const count = readLength(source)
  source.returnTo(start)
  return count < MIN_PARTS ? undefined : begin(source, limits, type)
}

/** `add` returns whether the part was new. */
function partsOf<T extends Value>(
  source: ByteSource,
  value: T,
  add: (source: ByteSource, value: T) => boolean,
  refusal: string,
): ObjectInProgress {
  let left = readLength(source)
  return {
    next(from) {
      if (!add(from, value)) throw corrupt(refusal)
      return --left === 0 ? value : undefined
    },
  }
}

function listOf(
  source: ByteSource,
  limits: Readonly<EncodingLimits>,
  readNode: (source: ByteSource) => readonly Bytes[],
): ObjectInProgress {
  return partsOf(
    source,
    new ListValue([], limits),
    (from, list) => {
      const elements = readNode(from)
      list.expect(elements)
      for (const element of elements) list.pushTail(element)
      return true
    },
    '',
  )
}

function addScored(set: SortedSetValue, member: Bytes, score: number): boolean {
  if (Number.isNaN(score)) throw corrupt('score is NaN')
  return set.score(member) === undefined && set.add(member, score)
}

function beginExpiringHash(source: ByteSource, limits: Readonly<EncodingLimits>): ObjectInProgress {
  const earliestMs = readEarliest(source)
  return partsOf(
    source,
    new HashValue([], limits),
    (from, hash) => readLaterField(from, hash, earliestMs),
    'a hash has a field twice',
  )
}
