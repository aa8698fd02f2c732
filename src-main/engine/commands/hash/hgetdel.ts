import { isKeyword } from '../arguments/keyword.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import { syntaxError } from '../reply-errors.ts'
import { readFieldRequest } from './helpers/field-options.ts'
import { hashShrunk, hashToChange } from './helpers/hash-key.ts'

/** From Redis 8.0 and Valkey 9.1. Replicas get an HDEL, because older versions don't know this command. */
export const hgetdel: CommandSpec = {
  name: 'hgetdel',
  arity: -5,
  flags: ['write', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'access', 'delete'),
  doc: {
    summary: 'Reads fields of a hash and removes them.',
    since: '9.1.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax: 'key FIELDS numfields field [field ...]',
  },
  run(ctx, args) {
    const key = args[1]!
    if (!isKeyword(args[2], 'fields')) throw syntaxError()
    const { operands: fields } = readFieldRequest(args, 1, [])
    const hash = hashToChange(ctx.db, key)
    if (hash !== undefined) ctx.db.beforeChange(key)
    ctx.reply.array(fields.length)
    const removed = fields.filter((field) => {
      ctx.reply.bulkOrNil(hash?.get(field))
      return hash?.delete(field) === true
    })
    ctx.propagateAs = removed.length === 0 ? [] : [['HDEL', key, ...removed]]
    if (removed.length > 0) hashShrunk(ctx.db, key, hash!, 'hdel')
  },
}
