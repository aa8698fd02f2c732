import type { ByteSource } from './byte-source.ts'
import { skipForeignObject } from './foreign-object.ts'
import { readLength } from './length.ts'
import { OBJECT_TYPE as TYPE } from './object-type.ts'
import { corrupt, RdbFormatError } from './rdb-format-error.ts'
import { readBlob } from './string-encoding.ts'

/* The layout of each type, as far as it takes to find where a value ends. */

/** @returns the size of the strings that it has read past, unpacked */
type Skip = (source: ByteSource) => number

const text: Skip = (source) => readBlob(source).length
const number: Skip = (source) => {
  readLength(source)
  return 0
}
const raw =
  (sizeBytes: number): Skip =>
  (source) => {
    source.skip(sizeBytes)
    return 0
  }
const all =
  (...parts: readonly Skip[]): Skip =>
  (source) =>
    parts.reduce((sizeBytes, part) => sizeBytes + part(source), 0)
const numbers = (count: number): Skip => all(...Array.from({ length: count }, () => number))

function times(count: number, part: Skip, source: ByteSource): number {
  let sizeBytes = 0
  for (let left = count; left > 0; left--) sizeBytes += part(source)
  return sizeBytes
}

/** A count, and so many times these parts. */
const list =
  (...parts: readonly Skip[]): Skip =>
  (source) =>
    times(readLength(source), all(...parts), source)

/** Lengths from 253 on stand for NaN and the infinities. */
const scoreText: Skip = (source) => {
  const length = source.byte()
  return raw(length < 253 ? length : 0)(source)
}

const TIME = raw(8)
const STREAM_ID = raw(16)

/** Since 8.6, for XADD IDMP: two settings, the ids that each producer has sent lately with their entries, and two counters. */
const PRODUCER_IDS = all(numbers(2), list(text, list(text, numbers(2))), numbers(2))

function stream(revision: 1 | 2 | 3 | 4 | 5): Skip {
  const since = (first: number, part: Skip): Skip => (revision >= first ? part : all())
  const consumers = list(text, TIME, since(3, TIME), list(STREAM_ID))
  const releasedByNack = since(5, list(STREAM_ID))
  const groups = list(text, numbers(2), since(2, number), list(STREAM_ID, TIME, number), consumers, releasedByNack)
  return all(list(text, text), numbers(3), since(2, numbers(5)), groups, since(4, PRODUCER_IDS))
}

/** By their tags: string, integer, float, short string (AR_RDB_TAG_*). */
const ARRAY_ELEMENTS: readonly Skip[] = [text, raw(8), raw(8), text]

/** Its index, its tag and its value. */
const arrayElement: Skip = (source) => {
  number(source)
  const tag = readLength(source)
  const value = ARRAY_ELEMENTS[tag]
  if (value === undefined) throw corrupt(`unknown array element ${tag}`)
  return value(source)
}

/** The number of elements, the position of ARINSERT if there is one, and the elements. */
const array: Skip = (source) => {
  const count = readLength(source)
  if (readLength(source) !== 0) number(source)
  return times(count, arrayElement, source)
}

const PACKED = [
  TYPE.string,
  TYPE.hashZipmap,
  TYPE.listZiplist,
  TYPE.setIntset,
  TYPE.zsetZiplist,
  TYPE.hashZiplist,
  TYPE.hashListpack,
  TYPE.zsetListpack,
  TYPE.setListpack,
]

const LAYOUTS: ReadonlyMap<number, Skip> = new Map([
  ...PACKED.map((type): [number, Skip] => [type, text]),
  [TYPE.list, list(text)],
  [TYPE.set, list(text)],
  [TYPE.listQuicklist, list(text)],
  [TYPE.listQuicklist2, list(number, text)],
  [TYPE.zset, list(text, scoreText)],
  [TYPE.zset2, list(text, raw(8))],
  [TYPE.hash, list(text, text)],
  [TYPE.hashMetadata, all(TIME, list(number, text, text))],
  [TYPE.hashListpackEx, all(TIME, text)],
  [TYPE.valkeyHash, list(text, text, TIME)],
  [TYPE.streamListpacks, stream(1)],
  [TYPE.streamListpacks2, stream(2)],
  [TYPE.streamListpacks3, stream(3)],
  [TYPE.streamListpacks4, stream(4)],
  [TYPE.streamListpacks5, stream(5)],
  [TYPE.array, array],
])

/**
 * Reads past a value of any type, a module's too, without building it.
 * @returns the size of its strings, unpacked; 0 for a module's value
 * @throws RdbFormatError
 */
export function skipObject(source: ByteSource, type: number): number {
  const layout = LAYOUTS.get(type)
  if (layout !== undefined) return layout(source)
  if (skipForeignObject(source, type) === undefined)
    throw new RdbFormatError('unsupported', `it has a value of the unknown type ${type}`)
  return 0
}
