import type { Bytes } from '../../../shared/bytes.ts'
import { HashValue } from '../../keyspace/types/hash-value.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { hashToChange } from './helpers/hash-key.ts'
import { type HsetexOptions, readHsetex } from './helpers/hsetex-options.ts'
import { replicatedFields } from './helpers/replicated-fields.ts'

export const hsetex: CommandSpec = {
  name: 'hsetex',
  arity: -6,
  flags: ['write', 'denyoom', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'update'),
  doc: {
    summary: 'Sets fields of a hash that run out together.',
    since: '8.0.0',
    group: 'hash',
    complexity: 'O(N) in fields',
    syntax:
      'key [NX | XX]{key-condition} [FNX | FXX]{fields-condition} [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | KEEPTTL]{expiration} FIELDS numfields field value [field value ...]',
  },
  run(ctx, args) {
    const key = args[1]!
    const { options, pairs: operands } = readHsetex(ctx, args)
    const hash = hashToChange(ctx.db, key)
    if (options.key !== undefined && (hash !== undefined) !== (options.key === 'xx')) return ctx.reply.integer(0)
    const { expiry } = options
    const atMs = expiry === 'keepttl' ? undefined : expiry
    if (!allFieldsFit(hash, operands, options)) return ctx.reply.integer(0)
    // A replica never decides that something has expired; its primary does.
    if (atMs !== undefined && atMs <= ctx.nowMs && !ctx.db.isReplica) removeFields(ctx, key, hash, operands)
    else setFields(ctx, key, hash, operands, { atMs, keepsExpiry: expiry === 'keepttl' })
    ctx.reply.integer(1)
  },
}

function allFieldsFit(hash: HashValue | undefined, operands: readonly Bytes[], { fields }: HsetexOptions): boolean {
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
  if (hash === undefined) db.notify('new', 'new', key)
  else db.beforeChange(key)
  hash?.expectExpiries()
  ctx.node.stats.expiredFields += operands.length / 2
  const removed = operands.filter((field, at) => at % 2 === 0 && hash?.delete(field) === true)
  db.touched(key)
  ctx.propagateAs = removed.length === 0 ? [] : [['HDEL', key, ...removed]]
  for (const event of ['hset', 'hdel']) db.notify('hash', event, key)
  if (hash?.size === 0) db.deleteAndNotify(key)
  else if (hash === undefined) db.notify('generic', 'del', key)
}
