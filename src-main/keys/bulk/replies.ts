import { clientMessages } from '../../client/messages.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { hasCode, type Message } from '../../shared/message.ts'
import { bulkMessages } from '../messages/bulk.ts'
import type { Command } from './retrying-sender.ts'
import { type Field, LATEST_EXPIRY_MS, pairsOf, PIECE_BYTES, type Value } from './piece.ts'
import { KeyTrouble } from './trouble.ts'

/** Sends commands about the key that is being read. @throws KeyTrouble for an error */
export interface Ask {
  (command: Command): Promise<RespValue>
  /** In one pipeline, so that other clients hardly get between them. */
  together(commands: readonly Command[]): Promise<RespValue[]>
}

export const FIRST_COUNT = 16
const MAX_COUNT = 2000
/** The TTL of a key or field that doesn't exist. */
/** Both clocks count whole milliseconds. */
const CLOCK_STEP_MS = 2
const MISSING = '-2'
/** By how much an expiry that was read may be later than the key's own. */
const READ_TOLERANCE_MS = 2000

export function itemsIn(reply: RespValue | undefined): readonly RespValue[] {
  return replyItems(reply) ?? senseless()
}

export function bytesIn(reply: RespValue | undefined): Bytes {
  return replyBytes(reply) ?? senseless()
}

export function listIn(reply: RespValue | undefined): Bytes[] {
  return itemsIn(reply).map(bytesIn)
}

export function collectionOf(type: string, flat: readonly Bytes[]): Value {
  if (type === 'hash') return { form: 'hash', fields: pairsOf(flat) }
  return type === 'zset'
    ? { form: 'zset', scored: pairsOf(flat) }
    : { form: type === 'set' ? 'set' : 'list', members: flat }
}

/** @throws KeyTrouble if the key is gone */
export function expiryIn(pttl: RespValue | undefined, answeredAtMs = Date.now()): number | undefined {
  if (bytesIn(pttl) === MISSING) throw new KeyTrouble('', 'gone')
  const ttlMs = Number(bytesIn(pttl))
  return ttlMs < 0 ? undefined : Math.min(answeredAtMs + ttlMs, LATEST_EXPIRY_MS)
}

/** A TTL counts from some time between the question and the answer. @param reply to PTTL or HPTTL */
export function isExpiryVague(reply: RespValue | undefined, tookMs: number): boolean {
  return tookMs > READ_TOLERANCE_MS && (replyItems(reply) ?? [reply]).some((ttl) => Number(replyBytes(ttl)) >= 0)
}

/** Fields of a hash can expire from Redis 7.4 and Valkey 9 on. */
export function fieldExpiryCommand(key: Bytes, fields: readonly Field[]): Command {
  return ['HPTTL', key, 'FIELDS', String(fields.length), ...fields.map(([name]) => name)]
}

/** Whether two replies to the same HPTTL differ by no more than the time between them. A field that has gone counts as expired. */
export function areSameExpiries(
  first: RespValue | undefined,
  second: RespValue | undefined,
  betweenMs: number,
): boolean {
  const leftMsOf = (ttl: Bytes): number => (ttl === MISSING ? 0 : ttl === '-1' ? Infinity : Number(ttl))
  const later = listIn(second).map(leftMsOf)
  return listIn(first)
    .map(leftMsOf)
    .every((leftMs, index) => leftMs === later[index] || Math.abs(leftMs - later[index]!) <= betweenMs + CLOCK_STEP_MS)
}

/** Leaves out the fields that have expired or were deleted since they were read. */
export function withFieldExpiries(
  fields: readonly Field[],
  hpttl: RespValue | undefined,
  answeredAtMs = Date.now(),
): Field[] {
  const ttls = itemsIn(hpttl)
  return fields.flatMap(([name, value], index): Field[] => {
    if ((replyBytes(ttls[index]) ?? MISSING) === MISSING) return []
    const expiresAtMs = expiryIn(ttls[index], answeredAtMs)
    return [expiresAtMs === undefined ? [name, value] : [name, value, expiresAtMs]]
  })
}

/** Only a server's own words can match. */
export function isServerError(failure: Message | undefined, pattern: RegExp): boolean {
  return typeof failure === 'string' && pattern.test(failure)
}

/** The node says so itself. A read-only connection doesn't even send such a command. */
export function isUnknownCommand(failure: Message | undefined): boolean {
  return isServerError(failure, /^ERR unknown command/) || hasCode(failure, clientMessages.effectUnknown)
}

export function isUnavailable(failure: Message | undefined): boolean {
  return isUnknownCommand(failure) || isServerError(failure, /^NOPERM.* to run /)
}

/** How many elements to ask for next, so that they make about one piece. */
export function nextCount(count: number, got: readonly Bytes[]): number {
  const sizeBytes = got.reduce((sum, { length }) => sum + length, 1)
  return Math.max(1, Math.min(MAX_COUNT, 4 * count, Math.floor((count * PIECE_BYTES) / sizeBytes)))
}

function senseless(): never {
  throw new KeyTrouble(bulkMessages.badReply)
}
