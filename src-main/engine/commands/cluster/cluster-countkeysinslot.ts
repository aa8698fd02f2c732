import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { ReplyError } from '../../reply-error.ts'
import { readInteger } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import { clusterDoc, clusterOf, TELLS } from './helpers/in-cluster.ts'

export const clusterCountkeysinslot: CommandSpec = {
  name: 'countkeysinslot',
  arity: 3,
  flags: TELLS,
  acl: [],
  doc: clusterDoc('Returns how many keys this node holds in a hash slot.', '3.0.0', 'slot'),
  run(ctx, args) {
    clusterOf(ctx)
    const slot = readInteger(args[2] ?? '')
    if (slot < 0 || slot >= SLOT_COUNT) throw new ReplyError('ERR Invalid slot')
    ctx.reply.integer(ctx.db.slots.countIn(slot))
  },
}
