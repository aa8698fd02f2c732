import * as v from 'valibot'
import type {
  EditOutcome,
  GroupDetail,
  KeyHead,
  MemberPage,
  OpenedValue,
  StreamGroups,
  ValuePiece,
  VectorElement,
} from '../keys/values/value-data.ts'
import type { TypedForm } from '../keys/formats/format-data.ts'
import { id, key, keyspace, scanSpeed } from './fields.ts'

/* Reading and editing the value of one key. */

export type * from '../keys/formats/format-data.ts'
export type * from '../keys/values/value-data.ts'

const count = v.pipe(v.number(), v.integer(), v.minValue(0), v.maxValue(2 ** 48))
const ttlMs = v.optional(v.pipe(count, v.minValue(1)))
/** 64 KB, each byte as an escape. */
const name = v.pipe(v.string(), v.maxLength(4 * 65536 + 2))
const short = v.pipe(v.string(), v.maxLength(400))
const entryId = v.pipe(v.string(), v.regex(/^\d{1,20}-\d{1,20}$/))
const position = v.pipe(v.string(), v.regex(/^\d{1,20}(-\d{1,20})?$/))
const lastReadId = v.union([v.literal('$'), position])
const cursor = v.optional(position)
const ofKey = { connectionId: id, keyspace, key }

const place = v.variant('type', [
  v.object({ type: v.literal('string') }),
  v.object({ type: v.literal('ReJSON-RL') }),
  v.object({ type: v.picklist(['hash', 'set', 'zset']), name }),
  v.object({ type: v.literal('vectorset'), name }),
  v.object({ type: v.literal('array'), index: v.pipe(v.string(), v.regex(/^\d{1,20}$/)) }),
  v.object({ type: v.literal('list'), index: count }),
  v.object({ type: v.literal('stream'), id: entryId, fieldIndex: count }),
])

const form = {
  as: v.picklist(['text', 'json', 'exact']),
  hasBom: v.optional(v.boolean()),
  isCrlf: v.optional(v.boolean()),
  oneLine: v.optional(v.picklist(['compact', 'spaced'])),
  isGzip: v.optional(v.boolean()),
}
const value = v.object({
  text: v.pipe(v.string(), v.maxLength(1_000_000, 'a typed value has at most 1,000,000 characters')),
  ...form,
})
export const transfer = v.object({ transferId: id, sizeBytes: count })

/** Bytes that wait in the services. */
export type Transfer = v.InferOutput<typeof transfer>

/** A text for the editor, in UTF-8, which `values.receive` fetches. */
export interface EditorText {
  readonly form: TypedForm
  readonly transfer: Transfer
}

const member = v.variant('type', [
  v.object({ type: v.picklist(['string', 'set']), value }),
  v.object({ type: v.literal('hash'), name, value }),
  v.object({ type: v.literal('list'), end: v.picklist(['head', 'tail']), value }),
  v.object({ type: v.literal('zset'), score: short, value }),
  v.object({
    type: v.literal('stream'),
    id: v.pipe(v.string(), v.regex(/^(\*|\d{1,20}(-(\d{1,20}|\*))?)$/)),
    fields: v.pipe(v.array(v.object({ name, value })), v.minLength(1), v.maxLength(100)),
  }),
])

const edit = v.variant('kind', [
  v.object({ kind: v.literal('create'), member, ttlMs }),
  v.object({ kind: v.literal('add'), member }),
  v.object({ kind: v.literal('change'), place, version: short, value }),
  v.object({ kind: v.literal('remove'), place, version: short, seenScore: v.optional(short) }),
  v.object({ kind: v.literal('score'), name, seenScore: short, score: short }),
  v.object({ kind: v.literal('expire'), field: v.optional(name), ttlMs }),
  v.object({ kind: v.literal('acknowledge'), group: name, id: entryId, seenConsumer: v.optional(name) }),
  v.object({ kind: v.literal('createGroup'), group: name, id: lastReadId }),
  v.object({ kind: v.literal('moveGroup'), group: name, id: lastReadId, seenId: entryId }),
  v.object({ kind: v.literal('destroyGroup'), group: name, seenPendingCount: count }),
  v.object({ kind: v.literal('removeConsumer'), group: name, consumer: name }),
  v.object({
    kind: v.literal('claim'),
    group: name,
    id: entryId,
    seenIdleMs: count,
    seenConsumer: v.optional(name),
    consumer: name,
  }),
  v.object({
    kind: v.literal('trim'),
    by: v.picklist(['MAXLEN', 'MINID']),
    threshold: position,
    seenLength: v.optional(count),
  }),
  v.object({ kind: v.literal('rename'), to: key }),
  v.object({ kind: v.literal('duplicate'), to: key }),
  v.object({ kind: v.literal('delete') }),
])

export const valueSchemas = {
  'values.head': v.object(ofKey),
  /** A name that was typed for a new key, as the list of keys spells it. */
  'values.exactName': v.object({ typed: key }),
  /** One page of a collection. */
  'values.members': v.object({
    ...ofKey,
    type: v.picklist(['hash', 'list', 'set', 'zset', 'stream', 'array', 'vectorset']),
    cursor: v.optional(v.union([position, v.pipe(name, v.startsWith('>'))])),
    scores: v.optional(v.object({ min: short, max: short })),
    pattern: v.optional(key),
    isReversed: v.optional(v.boolean()),
    speed: v.optional(scanSpeed),
  }),
  /** One part of a string or of a member, in a format. */
  'values.open': v.object({
    ...ofKey,
    place,
    format: v.optional(
      v.picklist([
        'auto',
        'text',
        'exact',
        'hex',
        'bits',
        'hll',
        'json',
        'msgpack',
        'gzip',
        'zstd',
        'java',
        'php',
        'pickle',
      ]),
    ),
    part: v.optional(v.pipe(count, v.maxValue(2 ** 24))),
  }),
  /** The next bytes of a value that is being saved to a file. */
  'values.piece': v.object({ ...ofKey, place, startByte: count }),
  'values.vector': v.object({ ...ofKey, name }),
  /** The commands that make the key anew, as a text that `values.receive` fetches. */
  'values.asCommands': v.object(ofKey),
  'values.groups': v.object(ofKey),
  /** A group's consumers, and one page of its pending entries. */
  'values.group': v.object({ ...ofKey, group: name, cursor }),
  /** After a refusal, nothing has changed. */
  'values.edit': v.object({ ...ofKey, edit }),
  /** All of a value for the editor, in the format in which it is shown. */
  'values.beginEdit': v.object({ ...ofKey, place, as: form.as, isGzip: v.boolean() }),
  /** The same for the bytes of a file, which `values.send` has brought. */
  'values.readFile': v.object({ transfer, isGzip: v.boolean() }),
  /** The next piece of an editor's text, in Base64. */
  'values.receive': v.object({ transferId: id, startByte: count }),
  /** The next piece of a text or a file. The first has no id yet. */
  'values.send': v.object({ transferId: v.optional(id), base64: v.pipe(v.string(), v.maxLength(1_000_000)) }),
  /** The edit `change`, with a text that `values.send` has brought. */
  'values.save': v.object({ ...ofKey, place, version: short, form: v.object(form), transfer }),
} as const

export const valueTimeLimitsS = { 'values.edit': 90, 'values.save': 90 } as const

export interface ValueAnswers {
  'values.head': KeyHead
  'values.exactName': string
  'values.members': MemberPage
  /** Null if nothing is at that place. */
  'values.open': OpenedValue | null
  'values.piece': ValuePiece | null
  'values.vector': VectorElement | null
  /** `isLacking`: they leave out some of a stream's state. */
  'values.asCommands': Transfer & { readonly isLacking: boolean }
  'values.groups': StreamGroups
  'values.group': GroupDetail
  'values.edit': EditOutcome
  'values.beginEdit': (EditorText & { readonly version: string }) | null
  'values.readFile': EditorText
  'values.receive': string
  'values.send': string
  'values.save': EditOutcome
}

export type ValueEvents = Record<never, never>
