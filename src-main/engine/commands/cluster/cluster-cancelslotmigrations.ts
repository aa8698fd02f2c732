import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'
import { CHANGES, clusterDoc, clusterOf } from './helpers/in-cluster.ts'

/** Valkey 9: cancels all migrations in which this node is the source (clusterCommandCancelSlotMigrations). */
export const clusterCancelslotmigrations: CommandSpec = {
  name: 'cancelslotmigrations',
  arity: 2,
  flags: CHANGES,
  acl: [],
  doc: clusterDoc(
    'Ends the migrations of slots of this node.',
    '9.0.0',
    '',
    'O(N) where N is the number of migrations',
  ),
  run(ctx) {
    clusterOf(ctx)
    const cancelled = ctx.node.slotMigrations.cancel(({ role }) => role === 'export')
    if (cancelled === 0) throw new ReplyError('ERR No migrations ongoing')
    ctx.reply.ok()
  },
}
