import { FOOTER_BYTES } from '../../engine/replication/rdb/payload-facts.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { valueOfDump } from '../bulk/dump-value.ts'
import { isWhole, type Piece, type Value } from '../bulk/piece.ts'
import { seededHash } from '../compare/hash-set.ts'
import { plainValue } from '../compare/key-state.ts'

/** A hash of a key's name and value, as `HashSet` takes it. */
export type Mark = readonly [first: number, second: number]

const SEED = 0x2f693b1d
/** A dump has a shorter string as it is, after one byte with its length. */
const PLAIN_LENGTH_BELOW = 64
const STRING_HEAD_BYTES = 2
const PLAIN_TYPES = ['string', 'hash', 'zset', 'list', 'set']

/**
 * Recognizes a value that was written, on any server and in any encoding. It proves no equality: it leaves out what changes by itself or can't
 * always be written, which is fields that expire, and the consumers and pending entries of streams.
 */
export class Seal {
  #sum = 0
  #inOrder = SEED

  /** @returns the mark after the last piece */
  add(piece: Piece): Mark | undefined {
    const value = elementsOf(piece.value)
    this.#addValue(isWhole(piece) ? plainValue(value) : value)
    if (piece.hasMore) return undefined
    const seal = seededHash(
      piece.expiresAtMs === undefined ? '+' : '-',
      seededHash(value.form, this.#sum ^ this.#inOrder),
    )
    return markOf(piece.key, seal)
  }

  #addValue(value: Value): void {
    if ('bytes' in value) this.#inOrder = seededHash(value.bytes, this.#inOrder)
    else if (value.form === 'list') for (const member of value.members) this.#inOrder = hashOf([member], this.#inOrder)
    else if (value.form === 'set') for (const member of value.members) this.#addElement([member])
    else if (value.form === 'zset')
      for (const [member, score] of value.scored)
        this.#addElement([member, String(Number(score.replace('inf', 'Infinity')))])
    else if (value.form === 'hash')
      for (const [name, content] of value.fields.filter((field) => field[2] === undefined))
        this.#addElement([name, content])
    else if (value.form === 'stream') {
      for (const [id, pairs] of value.entries) this.#addElement([id, ...pairs])
      for (const { name, lastId } of value.state?.groups ?? []) this.#addElement([name, lastId])
    }
  }

  #addElement(words: readonly Bytes[]): void {
    this.#sum = (this.#sum + hashOf(words, SEED)) | 0
  }
}

/** A mark that says something of a key, whatever its value. */
export function markOfName(key: Bytes, fact: string): Mark {
  return markOf(key, seededHash(fact, ~SEED))
}

/** Whether only its server can read it. Its copy may then have another dump, or get one with time. */
export function isOpaque({ type, value }: Piece): boolean {
  return value.form === 'dump' && !PLAIN_TYPES.includes(type) && valueOfDump(value.bytes) === undefined
}

function markOf(key: Bytes, seal: number): Mark {
  return [seededHash(key, seal), seededHash(key, Math.imul(seal, SEED) ^ SEED) | 1]
}

/** Takes the pieces of any keys, in the order of each. */
export class Seals {
  readonly #open = new Map<Bytes, Seal>()

  add(piece: Piece): Mark | undefined {
    if (isWhole(piece)) return new Seal().add(piece)
    if (piece.part === 1) this.#open.set(piece.key, new Seal())
    const mark = this.#open.get(piece.key)!.add(piece)
    if (mark !== undefined) this.#open.delete(piece.key)
    return mark
  }
}

function elementsOf(value: Value): Value {
  if (value.form !== 'dump') return value
  const { bytes } = value
  if (bytes.charCodeAt(0) === 0 && bytes.charCodeAt(1) < PLAIN_LENGTH_BELOW)
    return { form: 'string', bytes: bytes.slice(STRING_HEAD_BYTES, -FOOTER_BYTES) }
  return valueOfDump(bytes) ?? { form: 'dump', bytes: bytes.slice(0, -FOOTER_BYTES) }
}

/** The last rounds spread small changes, so that those of two elements don't cancel out in a sum. */
function hashOf(words: readonly Bytes[], seed: number): number {
  let hash = seed
  for (const word of words) hash = seededHash(word, seededHash(':', hash + word.length))
  return seededHash('..', hash)
}
