import type { CommandSpec } from '../command.ts'
import { syntaxError } from '../reply-errors.ts'
import { isFlushMode } from '../scripting/helpers/flush-mode.ts'
import { clusterDoc, clusterOf, readSlot } from './helpers/in-cluster.ts'

const KEYS_PER_COMMAND = 1000

/** From Valkey 9.0. Replicas get a DEL of the keys, because older versions don't know this command. */
export const clusterFlushslot: CommandSpec = {
  name: 'flushslot',
  arity: -3,
  flags: ['write', 'admin', 'no_async_loading'],
  acl: ['keyspace'],
  doc: clusterDoc(
    'Removes all keys of a hash slot.',
    '9.0.0',
    'slot [ASYNC | SYNC]{flush-type}',
    'O(N) in keys of the slot',
  ),
  run(ctx, args) {
    clusterOf(ctx)
    const slot = readSlot(args[2])
    if (args.length > 4 || !isFlushMode(args[3])) throw syntaxError()
    const keys = [...ctx.db.slots.keysIn(slot)]
    for (const key of keys) ctx.db.deleteAndNotify(key)
    ctx.propagateAs = []
    for (let at = 0; at < keys.length; at += KEYS_PER_COMMAND)
      ctx.propagateAs.push(['DEL', ...keys.slice(at, at + KEYS_PER_COMMAND)])
    ctx.reply.ok()
  },
}
