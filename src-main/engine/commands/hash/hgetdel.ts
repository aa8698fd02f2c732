import { firstKey, type CommandSpec } from '../command.ts'
import { readFields } from './helpers/field-arguments.ts'
import { hashShrunk, hashToChange } from './helpers/hash-key.ts'

/** Replicas get an HDEL, because older versions don't know this command. */
export const hgetdel: CommandSpec = {
  name: 'hgetdel',
  arity: -5,
  flags: ['write', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'access', 'delete'),
  doc: {
    summary: 'Reads fields of a hash and removes them.',
    since: '8.0.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax: 'key <FIELDS numfields field [field ...]>{fields}',
  },
  run(ctx, args) {
    const key = args[1]!
    const hash = hashToChange(ctx.db, key)
    const fields = readFields(args, 2)
    if (hash !== undefined) ctx.db.beforeChange(key)
    ctx.reply.array(fields.length)
    const removed = fields.filter((field) => {
      ctx.reply.bulkOrNil(hash?.get(field))
      return hash?.delete(field) === true
    })
    ctx.propagateAs = removed.length === 0 ? [] : [['HDEL', key, ...fields]]
    if (removed.length > 0) hashShrunk(ctx.db, key, hash!, 'hdel')
  },
}
