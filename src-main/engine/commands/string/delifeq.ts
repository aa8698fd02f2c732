import { firstKey, type CommandSpec } from '../command.ts'
import { existingString } from './helpers/string-key.ts'

/** From Valkey 9.0; Redis has no such command. Replicas get a DEL, because older versions don't know this command. */
export const delifeq: CommandSpec = {
  name: 'delifeq',
  arity: 3,
  flags: ['write', 'fast'],
  acl: ['string'],
  keys: firstKey('RM', 'delete'),
  doc: {
    summary: 'Removes a string if it has a given value.',
    since: '9.0.0',
    group: 'string',
    complexity: 'O(1)',
    syntax: 'key value',
  },
  run(ctx, args) {
    const key = args[1]!
    if (existingString(ctx.db, key) !== args[2]) return ctx.reply.integer(0)
    ctx.db.deleteAndNotify(key)
    ctx.propagateAs = [['DEL', key]]
    ctx.reply.integer(1)
  },
}
