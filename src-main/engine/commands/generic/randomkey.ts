import type { CommandSpec } from '../command.ts'

/** Without a limit, the search would never end where all keys have expired and none may be removed (dbRandomKey). */
const MAX_TRIES = 100

export const randomkey: CommandSpec = {
  name: 'randomkey',
  arity: 1,
  flags: ['touches_arbitrary_keys', 'readonly'],
  acl: ['keyspace'],
  tips: ['request_policy:all_shards', 'response_policy:special', 'nondeterministic_output'],
  doc: {
    summary: 'Names a key drawn at random.',
    since: '1.0.0',
    group: 'generic',
    complexity: 'O(1) in the number of keys',
    syntax: '',
  },
  run(ctx) {
    let key = ctx.db.slots.randomKey(ctx.node.random)
    for (
      let tries = 1;
      key !== undefined && !ctx.db.has(key) && !(ctx.db.onlyHidesExpired && tries === MAX_TRIES);
      tries++
    ) {
      key = ctx.db.slots.randomKey(ctx.node.random)
    }
    ctx.reply.bulkOrNil(key)
  },
}
