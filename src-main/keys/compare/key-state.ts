import { REGISTER_COUNT } from '../../engine/keyspace/hyperloglog/element-register.ts'
import { CorruptHyperLogLog, HyperLogLog } from '../../engine/keyspace/hyperloglog/hyperloglog.ts'
import { FOOTER_BYTES, OTHER_TYPE } from '../../engine/replication/rdb/payload-facts.ts'
import { type Bytes, detached } from '../../shared/bytes.ts'
import { formatCount } from '../../shared/format.ts'
import type { Message } from '../../shared/message.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { ABOUT_TO_EXPIRE_MS, Digest, MAX_EXPIRING_FIELDS, type Unlikeness } from '../bulk/digest.ts'
import { valueOfDump } from '../bulk/dump-value.ts'
import { PIECE_BYTES, type Value } from '../bulk/piece.ts'
import { compareMessages } from '../messages/compare.ts'
import type { Finding } from './compare-data.ts'

/** One reading of a key. With neither `dump` nor `digest`, its value was not read. */
export interface FoundKey {
  readonly type: Bytes
  /** By this machine's clock. NaN if it expires, but nobody knows when. */
  readonly expiresAtMs: number | undefined
  readonly dump?: Bytes | undefined
  readonly digest?: Digest | undefined
}

/** Undefined: there is no such key. A finding: why it could not be read. */
export type KeyState = FoundKey | Finding | undefined

const STREAM_PARTS: Partial<Record<Unlikeness, Message>> = {
  'last-id': compareMessages.lastIdsDiffer,
  groups: compareMessages.groupsDiffer,
  pending: compareMessages.pendingDiffer,
}

export function isFound(state: KeyState): state is FoundKey {
  return state !== undefined && 'type' in state
}

/** A dump doesn't name the types of modules. */
export function mayBeOneType(one: FoundKey, other: FoundKey): boolean {
  return one.type === other.type || one.type === OTHER_TYPE || other.type === OTHER_TYPE
}

/** A copy that doesn't keep the whole reply in memory. */
export function keptState(state: KeyState): KeyState {
  return isFound(state) && state.dump !== undefined ? { ...state, dump: detached(state.dump) } : state
}

/** Compares all but the key's own expiry. A key that is about to expire may be gone from either side. */
export function contentDifference(source: KeyState, target: KeyState, toleranceMs: number): Finding | undefined {
  if (isFound(source) && isFound(target)) return valueDifference(source, target, toleranceMs)
  const unread = [source, target].filter((state): state is Finding => state !== undefined && !isFound(state))
  if (unread.length > 0) return unread.find(({ kind }) => kind === 'unchecked') ?? unread[0]
  const only = (source ?? target) as FoundKey | undefined
  if (only === undefined || hasEnded(only, Date.now() + ABOUT_TO_EXPIRE_MS)) return undefined
  return { kind: source === undefined ? 'extra' : 'missing', detail: exactText(only.type) }
}

export function expiryDifference(source: KeyState, target: KeyState, toleranceMs: number): Finding | undefined {
  if (!isFound(source) || !isFound(target)) return undefined
  const { expiresAtMs: one } = source
  const { expiresAtMs: other } = target
  if (one === undefined || other === undefined ? one === other : !areApart(one, other, toleranceMs)) return undefined
  return { kind: 'expiry', detail: compareMessages.sides(expiryWords(one), expiryWords(other)) }
}

/** Times that are over 285,000 years away are all alike, since numbers can't hold them exactly. */
function areApart(oneMs: number, otherMs: number, toleranceMs: number): boolean {
  return Math.abs(oneMs - otherMs) > toleranceMs && Math.min(oneMs, otherMs) <= Number.MAX_SAFE_INTEGER
}

/** Whether it is gone by then, also as a hash whose last field has expired. */
export function hasEnded(key: FoundKey, atMs: number): boolean {
  return (key.expiresAtMs ?? Infinity) <= atMs || (key.type === 'hash' && (digestOf(key)?.endsAtMs ?? Infinity) <= atMs)
}

/** A HyperLogLog has two encodings, and reading it changes its header. */
export function plainValue(value: Value): Value {
  if (value.form !== 'string' || value.bytes.length >= PIECE_BYTES) return value
  const counter = HyperLogLog.from(value.bytes)
  if (counter === undefined) return value
  const registers = Buffer.alloc(REGISTER_COUNT)
  try {
    counter.mergeInto(registers)
  } catch (error) {
    if (error instanceof CorruptHyperLogLog) return value
    throw error
  }
  return { form: 'list', members: [registers.latin1Slice()] }
}

function valueDifference(source: FoundKey, target: FoundKey, toleranceMs: number): Finding | undefined {
  if (source.dump !== undefined && target.dump !== undefined && haveSameBody(source.dump, target.dump)) return undefined
  if (!mayBeOneType(source, target))
    return { kind: 'type', detail: compareMessages.sides(exactText(source.type), exactText(target.type)) }
  if ((source.dump ?? source.digest) === undefined || (target.dump ?? target.digest) === undefined) return undefined
  const [one, other] = [digestOf(source), digestOf(target)]
  if (one === undefined || other === undefined) return { kind: 'unchecked', detail: compareMessages.opaqueType }
  const unlikeness = one.unlike(other, toleranceMs)
  if (unlikeness === undefined) return undefined
  if (unlikeness === 'field-expiries') return { kind: 'expiry', detail: compareMessages.fieldExpiriesDiffer }
  if (unlikeness === 'unknown')
    return { kind: 'unchecked', detail: compareMessages.tooManyExpiries(formatCount(MAX_EXPIRING_FIELDS)) }
  return { kind: 'value', detail: STREAM_PARTS[unlikeness] ?? lengthWords(source.type, one.count, other.count) }
}

/** The footer has the server's RDB version. */
function haveSameBody(one: Bytes, other: Bytes): boolean {
  return one === other || (one.length === other.length && one.slice(0, -FOOTER_BYTES) === other.slice(0, -FOOTER_BYTES))
}

function digestOf({ dump, digest }: FoundKey): Digest | undefined {
  const value = dump === undefined ? undefined : valueOfDump(dump)
  if (value === undefined) return digest
  const made = new Digest()
  made.add(plainValue(value))
  return made
}

function lengthWords(type: Bytes, sourceCount: number, targetCount: number): Message {
  if (sourceCount === targetCount) return compareMessages.contentDiffers(exactText(type))
  return compareMessages.lengthsDiffer(exactText(type), formatCount(sourceCount), formatCount(targetCount))
}

function expiryWords(expiresAtMs: number | undefined): Message {
  if (expiresAtMs === undefined) return compareMessages.noExpiry
  if (Number.isNaN(expiresAtMs)) return compareMessages.someExpiry
  return compareMessages.secondsLeft(formatCount(Math.round((expiresAtMs - Date.now()) / 1000)))
}
