import { ReplyError } from '../../reply-error.ts'
import { addLongDoubles, formatLongDouble, longDoubleFromText } from '../arguments/long-double.ts'
import { firstKey, type CommandSpec } from '../command.ts'
import { notAFloat } from '../reply-errors.ts'
import { hashToChange, setFields } from './helpers/hash-key.ts'
import { replicatedFields } from './helpers/replicated-fields.ts'

export const hincrbyfloat: CommandSpec = {
  name: 'hincrbyfloat',
  arity: 4,
  flags: ['write', 'denyoom', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'access', 'update'),
  doc: {
    summary: 'Adds to the floating-point number in a field, which starts at 0.',
    since: '2.6.0',
    group: 'hash',
    complexity: 'O(1)',
    syntax: 'key field increment{double}',
  },
  run(ctx, args) {
    const key = args[1]!
    const increment = longDoubleFromText(args[3]!)
    if (increment === undefined) throw notAFloat()
    if (increment === 'infinite') throw new ReplyError('ERR value is NaN or Infinity')
    const hash = hashToChange(ctx.db, key)
    const before = longDoubleFromText(hash?.get(args[2]!) ?? '0')
    if (before === undefined) throw new ReplyError('ERR hash value is not a float')
    if (before === 'infinite') throw new ReplyError('ERR increment would produce NaN or Infinity')
    const after = formatLongDouble(addLongDoubles(before, increment))
    setFields(ctx.db, key, hash, [args[2]!, after], 0, 'hincrbyfloat')
    ctx.reply.bulk(after)
    // Send the result, not the increment, because a replica's long double may have another precision (hincrbyfloatCommand).
    ctx.propagateAs =
      hash === undefined ? [['HSET', key, args[2]!, after]] : replicatedFields(key, hash, [args[2]!, after])
  },
}
