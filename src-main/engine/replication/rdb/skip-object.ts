import type { ByteSource } from './byte-source.ts'
import { skipForeignObject } from './foreign-object.ts'
import { readLength } from './length.ts'
import { OBJECT_TYPE as TYPE } from './object-type.ts'
import { RdbFormatError } from './rdb-format-error.ts'
import { readBlob } from './string-encoding.ts'

/* The layout of each type, as far as it takes to find where a value ends. */

type Skip = (source: ByteSource) => unknown

const text: Skip = readBlob
const number: Skip = readLength
const raw = (sizeBytes: number): Skip => (source) => source.skip(sizeBytes)
const all = (...parts: readonly Skip[]): Skip => (source) => parts.forEach((part) => part(source))
const numbers = (count: number): Skip => all(...Array.from({ length: count }, () => number))

/** A count, and so many times these parts. */
const list = (...parts: readonly Skip[]): Skip => (source) => {
  for (let left = readLength(source); left > 0; left--) for (const part of parts) part(source)
}

/** Lengths from 253 on stand for NaN and the infinities. */
const scoreText: Skip = (source) => {
  const length = source.byte()
  if (length < 253) source.skip(length)
}

const TIME = raw(8)
const STREAM_ID = raw(16)

function stream(revision: 1 | 2 | 3): Skip {
  const consumers = list(text, TIME, ...(revision === 3 ? [TIME] : []), list(STREAM_ID))
  const groups = list(text, numbers(revision === 1 ? 2 : 3), list(STREAM_ID, TIME, number), consumers)
  return all(list(text, text), numbers(revision === 1 ? 3 : 8), groups)
}

const PACKED = [TYPE.string, TYPE.hashZipmap, TYPE.listZiplist, TYPE.setIntset, TYPE.zsetZiplist, TYPE.hashZiplist, TYPE.hashListpack, TYPE.zsetListpack, TYPE.setListpack]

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
])

/** Reads past a value of any type, a module's too, without building it. @throws RdbFormatError */
export function skipObject(source: ByteSource, type: number): void {
  const layout = LAYOUTS.get(type)
  if (layout !== undefined) layout(source)
  else if (skipForeignObject(source, type) === undefined) throw new RdbFormatError('unsupported', `it has a value of the unknown type ${type}`)
}
