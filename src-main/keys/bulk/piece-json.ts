import { isUtf8 } from 'node:buffer'
import * as v from 'valibot'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText } from '../../shared/text.ts'
import { fileMessages } from '../messages/file.ts'
import { type Field, fieldExpiriesOf, LATEST_EXPIRY_MS, type Piece, type StreamState, type Value } from './piece.ts'
import { KeyTrouble } from './trouble.ts'

/* Keys as JSON. Bytes that are UTF-8 are a string, and all others are {"base64": "…"}. */

export const MAX_LINE_CHARS = 16 * 1024 * 1024
const ASCII = /^[\0-\x7f]*$/
/** They would end a line or turn its text around in an editor. */
const UNSEEN = /[\x7f-\x9f\xad\u061c\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff]/g

const base64 = v.pipe(
  v.string(),
  v.check((text) => text.length % 4 === 0 && /^[A-Za-z0-9+/]*={0,2}$/.test(text)),
  v.transform((text) => Buffer.from(text, 'base64').latin1Slice()),
)
const bytes = v.union([
  v.pipe(
    v.string(),
    v.check((text) => text.isWellFormed()),
    v.transform(bytesFromText),
  ),
  v.pipe(
    v.strictObject({ base64 }),
    v.transform((wrapped) => wrapped.base64),
  ),
])
const whole = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(2 ** 63))
const digits = v.pipe(v.string(), v.regex(/^-?\d{1,20}$/))
const id = v.pipe(v.string(), v.regex(/^\d{1,20}-\d{1,20}$/))
const score = v.union([v.pipe(v.string(), v.regex(/^[-+.\w]{1,400}$/)), v.pipe(v.number(), v.transform(String))])
/** As a number, the highest count of a server is rounded up to one that it refuses. */
const deliveryCount = v.union([
  digits,
  v.pipe(
    whole,
    v.transform((count) => String(count === 2 ** 63 ? 2n ** 63n - 1n : BigInt(count))),
  ),
])
const group = v.strictObject({
  name: bytes,
  lastId: id,
  entriesRead: v.optional(digits),
  consumers: v.array(bytes),
  pending: v.array(v.strictTuple([id, bytes, whole, deliveryCount])),
})
const idmp = v.strictObject({ durationS: digits, maxSize: digits })
const state = v.strictObject({
  lastId: id,
  entriesAdded: v.optional(digits),
  maxDeletedId: v.optional(id),
  idmp: v.optional(idmp),
  idmpIdCount: v.optional(whole),
  groups: v.array(group),
})
const fields = v.array(v.union([v.strictTuple([bytes, bytes]), v.strictTuple([bytes, bytes, whole])]))

const VALUES = new Map<string, v.GenericSchema<unknown, Value>>([
  [
    'string',
    v.pipe(
      bytes,
      v.transform((read) => ({ form: 'string', bytes: read }) as const),
    ),
  ],
  [
    'list',
    v.pipe(
      v.array(bytes),
      v.transform((members) => ({ form: 'list', members }) as const),
    ),
  ],
  [
    'set',
    v.pipe(
      v.array(bytes),
      v.transform((members) => ({ form: 'set', members }) as const),
    ),
  ],
  [
    'hash',
    v.pipe(
      fields,
      v.transform((read) => ({ form: 'hash', fields: read as Field[] }) as const),
    ),
  ],
  [
    'zset',
    v.pipe(
      v.array(v.strictTuple([bytes, score])),
      v.transform((scored) => ({ form: 'zset', scored }) as const),
    ),
  ],
  [
    'stream',
    v.pipe(
      v.strictObject({ entries: v.array(v.strictTuple([id, v.array(bytes)])), state: v.optional(state) }),
      v.transform((read) => ({ form: 'stream', ...read }) as const),
    ),
  ],
])
const EXAMPLES: Readonly<Record<string, string>> = {
  string: '"text"',
  list: '["a","b"]',
  set: '["a","b"]',
  hash: '[["field","value"]]',
  zset: '[["member","1.5"]]',
  stream: '{"entries":[["1-0",["field","value"]]]}',
}
/** In 1973. A Unix time in seconds, or a TTL, is less. */
const MIN_EXPIRY_MS = 1e11
const DUMP = v.pipe(
  v.strictObject({ dump: base64 }),
  v.transform(({ dump }) => ({ form: 'dump', bytes: dump }) as const),
)
const LINE = v.strictObject({
  key: bytes,
  type: v.optional(v.string(), 'string'),
  expiresAtMs: v.nullish(whole),
  part: v.optional(v.pipe(whole, v.minValue(1)), 1),
  more: v.optional(v.boolean(), false),
  value: v.unknown(),
})

export function jsonText(data: unknown): string {
  return JSON.stringify(data).replace(
    UNSEEN,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}

/** @throws KeyTrouble if no import would take the line */
export function lineOfPiece({ key, type, expiresAtMs, part, hasMore, value }: Piece): string {
  const line = jsonText({
    key: jsonOf(key),
    type,
    expiresAtMs,
    ...(part > 1 || hasMore ? { part, more: hasMore } : {}),
    value: jsonOfValue(value),
  })
  if (line.length > MAX_LINE_CHARS) throw new KeyTrouble(fileMessages.elementsTooLarge)
  return `${line}\n`
}

/** @throws KeyTrouble */
export function pieceOfJson(data: unknown): Piece {
  const parsed = v.safeParse(LINE, data, { abortEarly: true })
  if (!parsed.success)
    throw new KeyTrouble(fileMessages.badField((v.getDotPath(parsed.issues[0]) ?? 'key').slice(0, 40)))
  const { key, type, expiresAtMs, part, more, value } = parsed.output
  refuseAncient([expiresAtMs ?? Infinity])
  return {
    key,
    type,
    value: valueOfJson(asciiLower(type), value, part === 1 && !more),
    expiresAtMs: typeof expiresAtMs === 'number' ? Math.min(expiresAtMs, LATEST_EXPIRY_MS) : undefined,
    part,
    hasMore: more,
  }
}

/** @param isWhole a part of a value may be empty, but not all of it @throws KeyTrouble */
export function valueOfJson(type: string, data: unknown, isWhole: boolean): Value {
  const parsed = v.safeParse(VALUES.get(type) ?? DUMP, data, { abortEarly: true })
  if (!parsed.success)
    throw new KeyTrouble(VALUES.has(type) ? fileMessages.badForm(type, EXAMPLES[type]) : fileMessages.unknownType)
  if (isWhole && Array.isArray(data) && data.length === 0) throw new KeyTrouble(fileMessages.noElements)
  refuseAncient(fieldExpiriesOf(parsed.output))
  refuseTwins(parsed.output)
  return parsed.output
}

/** Such a key would count as expired, and be left out. */
function refuseAncient(expiriesMs: readonly number[]): void {
  if (expiriesMs.some((expiresAtMs) => expiresAtMs < MIN_EXPIRY_MS)) throw new KeyTrouble(fileMessages.badExpiry)
}

/** The server would keep only the last. A scan may give an element twice, but then with the same value. */
function refuseTwins(value: Value): void {
  const pairs = value.form === 'hash' ? value.fields : value.form === 'zset' ? value.scored : []
  const last = new Map(pairs.map(([name, content]) => [name, content]))
  if (pairs.some(([name, content]) => last.get(name) !== content)) throw new KeyTrouble(fileMessages.memberTwice)
}

export function jsonOfValue(value: Value): unknown {
  switch (value.form) {
    case 'string':
      return jsonOf(value.bytes)
    case 'dump':
      return { dump: Buffer.from(value.bytes, 'latin1').toString('base64') }
    case 'list':
    case 'set':
      return value.members.map(jsonOf)
    case 'hash':
      return value.fields.map(([name, content, ...expiry]) => [jsonOf(name), jsonOf(content), ...expiry])
    case 'zset':
      return value.scored.map(([member, text]) => [jsonOf(member), text])
    case 'stream':
      return {
        entries: value.entries.map(([entryId, flat]) => [entryId, flat.map(jsonOf)]),
        state: value.state && jsonOfState(value.state),
      }
  }
}

function jsonOfState({ groups, ...rest }: StreamState): unknown {
  return {
    ...rest,
    groups: groups.map((each) => ({
      ...each,
      name: jsonOf(each.name),
      consumers: each.consumers.map(jsonOf),
      pending: each.pending.map(([entryId, consumer, atMs, count]) => [
        entryId,
        jsonOf(consumer),
        atMs,
        Number.isSafeInteger(Number(count)) ? Number(count) : count,
      ]),
    })),
  }
}

function jsonOf(content: Bytes): string | { base64: string } {
  if (ASCII.test(content)) return content
  const buffer = Buffer.from(content, 'latin1')
  return isUtf8(buffer) ? buffer.toString('utf8') : { base64: buffer.toString('base64') }
}
