import { firstKey, type CommandSpec } from '../command.ts'
import { addToInteger } from './helpers/counting.ts'

export const decr: CommandSpec = {
  name: 'decr',
  arity: 2,
  flags: ['write', 'denyoom', 'fast'],
  acl: ['string'],
  keys: firstKey('RW', 'access', 'update'),
  doc: {
    summary: 'Takes one from an integer, which starts at 0.',
    since: '1.0.0',
    group: 'string',
    complexity: 'O(1)',
    syntax: 'key',
  },
  run: (ctx, args) => addToInteger(ctx, args[1]!, -1),
}
