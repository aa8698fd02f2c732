import { skipProducerIds } from './skipped-hints.ts'
import type { ByteSource } from './byte-source.ts'
import { skipForeignObject, skipModuleValue } from './foreign-object.ts'
import { readLength } from './length.ts'
import { OBJECT_TYPE as TYPE } from './object-type.ts'
import { corrupt, RdbFormatError } from './rdb-format-error.ts'
import { skipString } from './string-encoding.ts'

/* The layout of each type, as far as it takes to find where a value ends and how large it is. */

export interface ObjectSize {
  /** The size of its strings and packed structures, unpacked; 0 for a module's value. */
  textBytes: number
  /** Bytes of a string, elements of the other types; NaN if the data doesn't tell without being decoded. */
  length: number
  /** Elements that a server allocates one by one, and a stream's pending entries. */
  looseCount: number
  /** Only of a module's value. */
  moduleType: string | undefined
}

type Skip = (source: ByteSource, size: ObjectSize) => unknown

const text: Skip = (source, size) => (size.textBytes += skipString(source))
const number: Skip = (source) => readLength(source)
const length: Skip = (source, size) => (size.length = readLength(source))
const loose: Skip = (_source, size) => size.looseCount++
const element: Skip = (_source, size) => size.length++
const raw =
  (sizeBytes: number): Skip =>
  (source) =>
    source.skip(sizeBytes)
const all =
  (...parts: readonly Skip[]): Skip =>
  (source, size) => {
    for (const part of parts) part(source, size)
  }
const numbers = (count: number): Skip => all(...Array.from({ length: count }, () => number))

/** A count, and so many times these parts. */
function list(...parts: readonly Skip[]): Skip {
  const each = all(...parts)
  return (source, size) => {
    for (let left = readLength(source); left > 0; left--) each(source, size)
  }
}

const table = (...parts: readonly Skip[]): Skip => list(element, loose, ...parts)

/** Where the header of a packed structure counts its entries, and the count that stands for "more". */
const HEADERS = {
  zipmap: { at: 0, sizeBytes: 1, unknown: 254 },
  ziplist: { at: 8, sizeBytes: 2, unknown: 65_535 },
  listpack: { at: 4, sizeBytes: 2, unknown: 65_535 },
  intset: { at: 4, sizeBytes: 4, unknown: Infinity },
} as const

function packed(format: keyof typeof HEADERS, entriesAnElement = 1): Skip {
  const { at, sizeBytes, unknown } = HEADERS[format]
  const head = Buffer.alloc(at + sizeBytes)
  return (source, size) => {
    size.textBytes += skipString(source, head)
    const count = head.readUIntLE(at, sizeBytes)
    size.length += count >= unknown ? NaN : count / entriesAnElement
  }
}

const PLAIN_NODE = 1
const [plainNode, packedNode] = [all(element, text), packed('listpack')]
const quicklistNode: Skip = (source, size) => (readLength(source) === PLAIN_NODE ? plainNode : packedNode)(source, size)

/** Lengths from 253 on stand for NaN and the infinities. */
const scoreText: Skip = (source) => {
  const length = source.byte()
  source.skip(length < 253 ? length : 0)
}

const TIME = raw(8)
const STREAM_ID = raw(16)

function stream(revision: 1 | 2 | 3 | 4 | 5): Skip {
  const since = (first: number, part: Skip): Skip => (revision >= first ? part : all())
  const consumers = list(text, TIME, since(3, TIME), list(STREAM_ID))
  const releasedByNack = since(5, list(STREAM_ID))
  const pending = list(loose, STREAM_ID, TIME, number)
  const groups = list(text, numbers(2), since(2, number), pending, consumers, releasedByNack)
  return all(list(text, text), length, numbers(2), since(2, numbers(5)), groups, since(4, skipProducerIds))
}

/** By their tags: string, integer, float, short string (AR_RDB_TAG_*). */
const ARRAY_ELEMENTS: readonly Skip[] = [text, raw(8), raw(8), text]

/** The number of elements, the position of ARINSERT if there is one, and each element with its index and its tag. */
const array: Skip = (source, size) => {
  size.length = size.looseCount = readLength(source)
  if (readLength(source) !== 0) readLength(source)
  for (let left = size.length; left > 0; left--) {
    readLength(source)
    const tag = readLength(source)
    const value = ARRAY_ELEMENTS[tag]
    if (value === undefined) throw corrupt(`unknown array element ${tag}`)
    value(source, size)
  }
}

const LAYOUTS: ReadonlyMap<number, Skip> = new Map<number, Skip>([
  [TYPE.string, (source, size) => (size.length = size.textBytes = skipString(source))],
  [TYPE.list, list(element, text)],
  [TYPE.listZiplist, packed('ziplist')],
  [TYPE.listQuicklist, list(packed('ziplist'))],
  [TYPE.listQuicklist2, list(quicklistNode)],
  [TYPE.set, table(text)],
  [TYPE.setIntset, packed('intset')],
  [TYPE.setListpack, packed('listpack')],
  [TYPE.zset, table(text, scoreText)],
  [TYPE.zset2, table(text, raw(8))],
  [TYPE.zsetZiplist, packed('ziplist', 2)],
  [TYPE.zsetListpack, packed('listpack', 2)],
  [TYPE.hash, table(text, text)],
  [TYPE.hashZipmap, packed('zipmap')],
  [TYPE.hashZiplist, packed('ziplist', 2)],
  [TYPE.hashListpack, packed('listpack', 2)],
  [TYPE.hashMetadata, all(TIME, table(number, text, text))],
  [TYPE.hashListpackEx, all(TIME, packed('listpack', 3))],
  [TYPE.valkeyHash, table(text, text, TIME)],
  [TYPE.streamListpacks, stream(1)],
  [TYPE.streamListpacks2, stream(2)],
  [TYPE.streamListpacks3, stream(3)],
  [TYPE.streamListpacks4, stream(4)],
  [TYPE.streamListpacks5, stream(5)],
  [TYPE.array, array],
])

/**
 * Reads past a value of any type, a module's too, without building or unpacking it.
 * @throws RdbFormatError
 */
export function skipObject(source: ByteSource, type: number): ObjectSize {
  const layout = LAYOUTS.get(type)
  const size: ObjectSize = { textBytes: 0, length: layout ? 0 : NaN, looseCount: 0, moduleType: undefined }
  if (layout !== undefined) layout(source, size)
  else if (type === TYPE.module2) size.moduleType = skipModuleValue(source)
  else if (skipForeignObject(source, type) === undefined)
    throw new RdbFormatError('unsupported', `it has a value of the unknown type ${type}`)
  return size
}
