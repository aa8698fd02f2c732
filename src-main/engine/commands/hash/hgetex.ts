import type { Bytes } from '../../../shared/bytes.ts'
import type { HashValue } from '../../keyspace/types/hash-value.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { readFieldDeadlineMs } from './helpers/field-deadline.ts'
import { readFieldRequest } from './helpers/field-options.ts'
import { hashShrunk, hashToChange } from './helpers/hash-key.ts'

/** From Redis 8.0 and Valkey 9.0. Key events are Valkey's; for expired fields, Redis sends `hdel`. */
export const hgetex: CommandSpec = {
  name: 'hgetex',
  arity: -5,
  flags: ['write', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'access', 'update'),
  doc: {
    summary: 'Reads fields of a hash and may change or take off their expiry.',
    since: '9.0.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax:
      'key [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | PERSIST]{expiration} FIELDS numfields field [field ...]',
  },
  run(ctx, args) {
    const key = args[1]!
    const { options, operands: fields } = readFieldRequest(args, 1, ['persist'])
    const hash = hashToChange(ctx.db, key)
    const { expiry } = options
    const atMs =
      typeof expiry === 'object' ? readFieldDeadlineMs(expiry.text, expiry.unit, ctx.nowMs, 'hgetex') : undefined
    if (hash !== undefined && expiry !== undefined) ctx.db.beforeChange(key)
    ctx.propagateAs = []
    ctx.reply.array(fields.length)
    const isPast = atMs !== undefined && atMs <= ctx.nowMs && !ctx.db.isReplica
    const changed = fields.filter((field) => {
      ctx.reply.bulkOrNil(hash?.get(field))
      return hash?.has(field) === true && expiry !== undefined && change(hash, field, isPast ? 'remove' : atMs)
    })
    if (changed.length > 0) tell(ctx, key, hash!, changed, isPast ? 'remove' : atMs)
  },
}

/** Removes a field, or sets or clears (undefined) its expiry. Returns false if there was nothing to do. */
function change(hash: HashValue, field: Bytes, what: number | 'remove' | undefined): boolean {
  if (what === 'remove') return hash.delete(field)
  if (what === undefined && hash.expiresAtMs(field) === undefined) return false
  hash.setExpiry(field, what)
  return true
}

function tell(
  ctx: CommandContext,
  key: Bytes,
  hash: HashValue,
  fields: readonly Bytes[],
  what: number | 'remove' | undefined,
): void {
  const { db } = ctx
  const named = ['FIELDS', String(fields.length), ...fields]
  if (what === 'remove') {
    ctx.propagateAs = [['HDEL', key, ...fields]]
    return hashShrunk(db, key, hash, 'hexpired')
  }
  ctx.propagateAs = [what === undefined ? ['HPERSIST', key, ...named] : ['HPEXPIREAT', key, String(what), ...named]]
  if (what === undefined) db.touched(key)
  else db.fields.wasSet(key)
  db.notify('hash', what === undefined ? 'hpersist' : 'hexpire', key)
}
