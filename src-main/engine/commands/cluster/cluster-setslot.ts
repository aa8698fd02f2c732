import type { Bytes } from '../../../shared/bytes.ts'
import type { AdminCommand } from '../../cluster/admin/command.ts'
import { isReplica } from '../../cluster/node.ts'
import { ReplyError } from '../../reply-error.ts'
import { rangesHave } from '../../../shared/slots.ts'
import { isKeyword } from '../arguments/keyword.ts'
import type { CommandSpec } from '../command.ts'
import { CHANGES, clusterDoc, clusterOf, readSlot, runAdmin } from './helpers/in-cluster.ts'

export const clusterSetslot: CommandSpec = {
  name: 'setslot',
  arity: -4,
  flags: CHANGES,
  acl: [],
  doc: clusterDoc(
    'Opens, closes or ends the migration of a hash slot.',
    '3.0.0',
    'slot <IMPORTING node-id{importing} | MIGRATING node-id{migrating} | NODE node-id{node} | STABLE>{subcommand}',
  ),
  run(ctx, args) {
    const cluster = clusterOf(ctx)
    if (isReplica(cluster.core.myself)) throw new ReplyError('ERR Please use SETSLOT only with masters.')
    const slot = readSlot(args[2])
    if (ctx.node.slotMigrations.pending().some(({ isPulled, spans }) => isPulled && rangesHave(spans, slot))) {
      throw new ReplyError(
        `ERR Slot ${slot} is currently in an active atomic slot migration. CLUSTER SETSLOT cannot be used at this time. To perform a legacy slot migration instead, first cancel the ongoing task with CLUSTER MIGRATION CANCEL`,
      )
    }
    runAdmin(ctx, readAction(slot, args))
  },
}

function readAction(slot: number, args: readonly Bytes[]): AdminCommand {
  const [, , , action, nodeId = ''] = args
  if (args.length === 4 && isKeyword(action, 'stable')) return { kind: 'set-slot-stable', slot }
  if (args.length === 5) {
    if (isKeyword(action, 'migrating')) return { kind: 'set-slot-migrating', slot, nodeId }
    if (isKeyword(action, 'importing')) return { kind: 'set-slot-importing', slot, nodeId }
    if (isKeyword(action, 'node')) return { kind: 'set-slot-node', slot, nodeId }
  }
  throw new ReplyError('ERR Invalid CLUSTER SETSLOT action or number of arguments. Try CLUSTER HELP')
}
