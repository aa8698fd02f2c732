import type { Bytes } from '../../../shared/bytes.ts'
import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { ReplyError } from '../../reply-error.ts'
import { readInteger } from '../arguments/integer.ts'
import type { CommandSpec } from '../command.ts'
import { clusterDoc, clusterOf, TELLS } from './helpers/in-cluster.ts'

export const clusterGetkeysinslot: CommandSpec = {
  name: 'getkeysinslot',
  arity: 4,
  flags: TELLS,
  acl: [],
  tips: ['nondeterministic_output'],
  doc: clusterDoc(
    'Returns names of keys this node holds in a hash slot.',
    '3.0.0',
    'slot count',
    'O(N) where N is the number of keys returned',
  ),
  run(ctx, args) {
    clusterOf(ctx)
    const slot = readInteger(args[2] ?? '')
    const limit = readInteger(args[3] ?? '')
    if (slot < 0 || slot >= SLOT_COUNT || limit < 0) throw new ReplyError('ERR Invalid slot or number of keys')
    const count = Math.min(limit, ctx.db.slots.countIn(slot))
    const keys: Bytes[] = []
    for (const key of ctx.db.slots.keysIn(slot)) {
      if (keys.length === count) break
      keys.push(key)
    }
    ctx.reply.bulks(keys)
  },
}
