import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import type { HashValue } from '../../keyspace/types/hash-value.ts'
import { notedKey, type CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { FIELD_EXPIRY_UNITS, readFieldDeadlineMs, readFields } from './helpers/field-arguments.ts'
import { hashShrunk, hashToChange } from './helpers/hash-key.ts'

export const hgetex: CommandSpec = {
  name: 'hgetex',
  arity: -5,
  flags: ['write', 'fast'],
  acl: ['hash'],
  keys: notedKey('A changed expiry is a change of the key.', 'RW', 'access', 'update'),
  doc: {
    summary: 'Reads fields of a hash and may change or take off their expiry.',
    since: '8.0.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax:
      'key [EX seconds | PX milliseconds | EXAT unix-time-seconds | PXAT unix-time-milliseconds | PERSIST]{expiration} <FIELDS numfields field [field ...]>{fields}',
  },
  run(ctx, args) {
    const key = args[1]!
    const hash = hashToChange(ctx.db, key)
    const word = asciiLower(args[2]!)
    const unit = FIELD_EXPIRY_UNITS.get(word)
    const atMs = unit && readFieldDeadlineMs(ctx, args[3]!, unit, 'hgetex')
    const hasOption = unit !== undefined || word === 'persist'
    const fields = readFields(args, unit !== undefined ? 4 : hasOption ? 3 : 2)
    if (hash !== undefined && hasOption) {
      ctx.db.beforeChange(key)
      hash.expectExpiries()
    }
    ctx.propagateAs = []
    ctx.reply.array(fields.length)
    const isPast = atMs !== undefined && atMs <= ctx.nowMs && !ctx.db.isReplica
    const changed = fields.filter((field) => {
      ctx.reply.bulkOrNil(hash?.get(field))
      return hash?.has(field) === true && hasOption && change(hash, field, isPast ? 'remove' : atMs)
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
    ctx.node.stats.expiredFields += fields.length
    return hashShrunk(db, key, hash, 'hdel')
  }
  ctx.propagateAs = [what === undefined ? ['HPERSIST', key, ...named] : ['HPEXPIREAT', key, String(what), ...named]]
  if (what === undefined) db.touched(key)
  else db.fields.wasSet(key)
  db.notify('hash', what === undefined ? 'hpersist' : 'hexpire', key)
}
