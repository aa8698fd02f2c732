import type { CommandSpec } from '../command.ts'
import { checkFlushMode, flush } from './helpers/flushing.ts'

export const flushdb: CommandSpec = {
  name: 'flushdb',
  arity: -1,
  flags: ['write'],
  acl: ['keyspace', 'dangerous'],
  tips: ['request_policy:all_shards', 'response_policy:all_succeeded'],
  doc: {
    summary: 'Removes all keys of the database.',
    since: '1.0.0',
    group: 'server',
    complexity: 'O(N) in keys',
    syntax: '[ASYNC{4.0.0} | SYNC{6.2.0}]{flush-type}',
    history: [
      ['4.0.0', 'Takes `ASYNC`.'],
      ['6.2.0', 'Takes `SYNC`.'],
    ],
  },
  run(ctx, args) {
    checkFlushMode(args)
    ctx.node.tracking.flushing(() => flush(ctx, ctx.db, args))
    // Replicas must flush even if this node was empty, because they may still have keys (flushdbCommand, forceCommandPropagation).
    ctx.propagateAs = [args]
    ctx.reply.ok()
  },
}
