import { firstKey, type CommandSpec } from '../command.ts'
import { expireFields } from './helpers/field-expiring.ts'

export const hexpireat: CommandSpec = {
  name: 'hexpireat',
  arity: -6,
  flags: ['write', 'fast'],
  acl: ['hash'],
  keys: firstKey('RW', 'update'),
  doc: {
    summary: 'Lets fields of a hash run out at a Unix time in seconds.',
    since: '7.4.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax: 'key unix-time-seconds [NX | XX | GT | LT]{condition} <FIELDS numfields field [field ...]>{fields}',
  },
  run: (ctx, args) => expireFields(ctx, args, { seconds: true, absolute: true }, 'hexpireat'),
}
