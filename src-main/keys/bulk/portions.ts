import type { Bytes } from '../../shared/bytes.ts'
import { type Piece, PIECE_BYTES, type Value } from './piece.ts'

/** Replies of the usual size are left as they are. */
const MAX_BYTES = 4 * PIECE_BYTES
/** Redis 6.2 takes a million arguments, and an element may need two. */
const MAX_ELEMENTS = 250_000

/** How many elements are asked for goes by the size of earlier ones, so a reply can be far larger than a piece. This cuts it up. */
export async function* inPortions(values: AsyncIterable<Value>): AsyncGenerator<Value> {
  for await (const value of values) yield* portionsOf(value)
}

export function portionsOf(value: Value): Value[] {
  if (value.form === 'string' && value.bytes.length > MAX_BYTES)
    return Array.from({ length: Math.ceil(value.bytes.length / MAX_BYTES) }, (_, at) => ({
      form: 'string',
      bytes: value.bytes.slice(at * MAX_BYTES, (at + 1) * MAX_BYTES),
    }))
  if ('members' in value) return cut(value.members, ({ length }) => length).map((members) => ({ ...value, members }))
  if (value.form === 'hash')
    return cut(value.fields, ([name, content]) => name.length + content.length).map((fields) => ({ ...value, fields }))
  if (value.form === 'zset') return cut(value.scored, bytesOf).map((scored) => ({ ...value, scored }))
  if (value.form !== 'stream') return [value]
  return cut(value.entries, ([, fields]) => bytesOf(fields)).map((entries, index, all) =>
    index === all.length - 1 ? { ...value, entries } : { form: 'stream', entries },
  )
}

/** A whole value as the pieces of a large one. */
export async function* piecesOf(whole: Piece, parts = portionsOf(whole.value)): AsyncGenerator<Piece> {
  yield* parts.map((value, index) => ({ ...whole, value, part: index + 1, hasMore: index + 1 < parts.length }))
}

function cut<T>(elements: readonly T[], sizeOf: (element: T) => number): T[][] {
  const portions: T[][] = [[]]
  let sizeBytes = 0
  for (const element of elements) {
    if ((sizeBytes > 0 && sizeBytes + sizeOf(element) > MAX_BYTES) || portions.at(-1)!.length === MAX_ELEMENTS) {
      portions.push([])
      sizeBytes = 0
    }
    portions.at(-1)!.push(element)
    sizeBytes += sizeOf(element)
  }
  return portions
}

function bytesOf(texts: readonly Bytes[]): number {
  return texts.reduce((sum, { length }) => sum + length, 0)
}
