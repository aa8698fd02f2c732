import { firstKey, type CommandSpec } from '../command.ts'
import { replyFieldTimes } from './helpers/field-expiring.ts'

export const hpttl: CommandSpec = {
  name: 'hpttl',
  arity: -5,
  flags: ['readonly', 'fast'],
  acl: ['hash'],
  tips: ['nondeterministic_output'],
  keys: firstKey('RO', 'access'),
  doc: {
    summary: 'Tells in how many milliseconds fields of a hash run out.',
    since: '7.4.0',
    group: 'hash',
    complexity: 'O(N) in fields named',
    syntax: 'key <FIELDS numfields field [field ...]>{fields}',
  },
  run: (ctx, args) => replyFieldTimes(ctx, args, (atMs) => atMs - ctx.nowMs),
}
