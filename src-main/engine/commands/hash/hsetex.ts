import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { readFieldDeadlineMs } from './helpers/field-deadline.ts'
import { type FieldOptions, readFieldRequest } from './helpers/field-options.ts'
import { hashToChange } from './helpers/hash-key.ts'
import { replicatedFields } from './helpers/replicated-fields.ts'

/** From Redis 8.0 and Valkey 9.0, which also has NX and XX. Key events are Valkey's; for expired fields, Redis sends `hdel`. */
export const hsetex: CommandSpec = {
  name: 'hsetex',
  arity: -6,
  flags: ['write', 'denyoom', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'insert'),
  doc: {
    summary: 'Sets fields of a hash that run out together.',
    since: '9.0.0',
    group: 'hash',
    complexity: 'O(N) in fields',
    syntax:
      'key [NX | XX]{key-condition} [FNX | FXX]{fields-condition} [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]{expiration} FIELDS numfields field value [field value ...]',
  },
  run(ctx, args) {
    const key = args[1]!
    const { options, operands } = readFieldRequest(args, 2, ['nx', 'xx', 'fnx', 'fxx', 'keepttl'])
    const hash = hashToChange(ctx.db, key)
    if (options.key !== undefined && (hash !== undefined) !== (options.key === 'xx')) return ctx.reply.integer(0)
    const { expiry } = options
    const atMs =
      typeof expiry === 'object' ? readFieldDeadlineMs(expiry.text, expiry.unit, ctx.nowMs, 'hsetex') : undefined
    if (!allFieldsFit(hash, operands, options)) return ctx.reply.integer(0)
    // A replica never decides that something has expired; its primary does.
    if (atMs !== undefined && atMs <= ctx.nowMs && !ctx.db.isReplica) removeFields(ctx, key, hash, operands)
    else setFields(ctx, key, hash, operands, { atMs, keepsExpiry: expiry === 'keepttl' })
    ctx.reply.integer(1)
  },
}

function allFieldsFit(hash: HashValue | undefined, operands: readonly Bytes[], { fields }: FieldOptions): boolean {
  return (
    fields === undefined ||
    operands.every((field, at) => at % 2 === 1 || (hash?.has(field) ?? false) === (fields === 'fxx'))
  )
}

function setFields(
  ctx: CommandContext,
  key: Bytes,
  existing: HashValue | undefined,
  operands: readonly Bytes[],
  { atMs, keepsExpiry }: { atMs: number | undefined; keepsExpiry: boolean },
): void {
  const { db } = ctx
  const hash = existing ?? new HashValue([], db.encodingLimits)
  if (existing !== undefined) db.beforeChange(key)
  for (let at = 0; at < operands.length; at += 2) {
    hash.set(operands[at]!, operands[at + 1]!, keepsExpiry)
    if (atMs !== undefined) hash.setExpiry(operands[at]!, atMs)
  }
  if (existing === undefined) db.set(key, hash)
  else db.touched(key)
  if (atMs !== undefined) db.fields.remember(key)
  db.notify('hash', 'hset', key)
  if (atMs !== undefined) db.notify('hash', 'hexpire', key)
  ctx.propagateAs = replicatedFields(key, hash, operands)
}

/** Handles an expiry in the past: fields that exist are removed. */
function removeFields(ctx: CommandContext, key: Bytes, hash: HashValue | undefined, operands: readonly Bytes[]): void {
  const { db } = ctx
  if (hash !== undefined) db.beforeChange(key)
  const removed = operands.filter((field, at) => at % 2 === 0 && hash?.delete(field) === true)
  if (removed.length > 0) db.touched(key)
  ctx.propagateAs = removed.length === 0 ? [] : [['HDEL', key, ...removed]]
  for (const event of ['hset', 'hexpire', 'hexpired']) db.notify('hash', event, key)
  if (hash?.size === 0) db.deleteAndNotify(key)
  else if (hash === undefined) db.notify('generic', 'del', key)
}
