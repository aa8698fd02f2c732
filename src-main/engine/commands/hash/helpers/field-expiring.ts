import type { Bytes } from '../../../../shared/bytes.ts'
import type { HashValue } from '../../../keyspace/types/hash-value.ts'
import type { ExpiryUnit } from '../../arguments/expiry-time.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import type { CommandContext } from '../../context.ts'
import { readFieldDeadlineMs, readFields } from './field-arguments.ts'
import { existingHash, hashShrunk, hashToChange } from './hash-key.ts'

/**
 * The result for a field: it doesn't exist, the condition isn't met, the expiry is set, or the field was deleted because the expiry is in the past.
 */
const OUTCOME = { missing: -2, refused: 0, set: 1, removed: 2 } as const
type Outcome = (typeof OUTCOME)[keyof typeof OUTCOME]

type Condition = 'nx' | 'xx' | 'gt' | 'lt'
const CONDITIONS: readonly Condition[] = ['nx', 'xx', 'gt', 'lt']

/**
 * Runs HEXPIRE, HPEXPIRE, HEXPIREAT or HPEXPIREAT; `unit` says how to read the number (hexpireGenericCommand).
 * Replicas get the expiry as a Unix time, or an HDEL if it is in the past.
 */
export function expireFields(ctx: CommandContext, args: readonly Bytes[], unit: ExpiryUnit, commandName: string): void {
  const key = args[1]!
  const hash = hashToChange(ctx.db, key)
  const atMs = readFieldDeadlineMs(ctx, args[2]!, unit, commandName)
  const condition = CONDITIONS.find((word) => isKeyword(args[3], word))
  const fields = readFields(args, condition === undefined ? 3 : 4, 'ERR Parameter `numFields` should be greater than 0')
  ctx.reply.array(fields.length)
  if (hash === undefined) {
    for (let left = fields.length; left > 0; left--) ctx.reply.integer(OUTCOME.missing)
    return
  }
  ctx.db.beforeChange(key)
  hash.expectExpiries()
  const outcomes = fields.map((field) => expireField(ctx, hash, field, atMs, condition))
  for (const outcome of outcomes) ctx.reply.integer(outcome)
  finish(ctx, key, hash, atMs, (wanted) => fields.filter((_, index) => outcomes[index] === wanted))
}

function expireField(
  ctx: CommandContext,
  hash: HashValue,
  field: Bytes,
  atMs: number,
  condition: Condition | undefined,
): Outcome {
  if (!hash.has(field)) return OUTCOME.missing
  if (!allows(condition, hash.expiresAtMs(field), atMs)) return OUTCOME.refused
  if (atMs > ctx.nowMs || ctx.db.isReplica) {
    hash.setExpiry(field, atMs)
    return OUTCOME.set
  }
  hash.delete(field)
  return OUTCOME.removed
}

/** No expiry counts as later than any time. */
function allows(condition: Condition | undefined, currentMs: number | undefined, atMs: number): boolean {
  switch (condition) {
    case 'nx':
      return currentMs === undefined
    case 'xx':
      return currentMs !== undefined
    case 'gt':
      return currentMs !== undefined && atMs > currentMs
    case 'lt':
      return currentMs === undefined || atMs < currentMs
    case undefined:
      return true
  }
}

function finish(
  ctx: CommandContext,
  key: Bytes,
  hash: HashValue,
  atMs: number,
  fieldsWith: (outcome: Outcome) => readonly Bytes[],
): void {
  const set = fieldsWith(OUTCOME.set)
  const removed = fieldsWith(OUTCOME.removed)
  ctx.propagateAs = []
  if (set.length > 0) {
    ctx.db.fields.wasSet(key)
    ctx.db.notify('hash', 'hexpire', key)
    ctx.propagateAs.push(['HPEXPIREAT', key, String(atMs), 'FIELDS', String(set.length), ...set])
  }
  if (removed.length > 0) {
    ctx.node.stats.expiredFields += removed.length
    hashShrunk(ctx.db, key, hash, 'hdel')
    ctx.propagateAs.push(['HDEL', key, ...removed])
  }
}

/** Runs HTTL and its variants. Replies for each field with `shown` of its expiry, with -1 if it has none, or with -2 if the field doesn't exist. */
export function replyFieldTimes(ctx: CommandContext, args: readonly Bytes[], shown: (atMs: number) => number): void {
  const hash = existingHash(ctx.db, args[1]!)
  const fields = readFields(args, 2)
  ctx.reply.array(fields.length)
  for (const field of fields) {
    const atMs = hash?.expiresAtMs(field)
    if (hash?.has(field) !== true) ctx.reply.integer(-2)
    else ctx.reply.integer(atMs === undefined ? -1 : shown(atMs))
  }
}
