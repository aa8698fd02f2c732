import { firstKey, type CommandSpec } from '../command.ts'
import { replyRank } from './helpers/rank-reply.ts'

export const zrank: CommandSpec = {
  name: 'zrank',
  arity: -3,
  flags: ['readonly', 'fast'],
  acl: ['sortedset'],
  keys: firstKey('RO', 'access'),
  doc: {
    summary: 'Tells how many members stand before one.',
    since: '2.0.0',
    group: 'sorted-set',
    complexity: 'O(log(N))',
    syntax: 'key member [WITHSCORE]',
    history: [['7.2.0', 'Takes `WITHSCORE`.']],
  },
  run: (ctx, args) => replyRank(ctx, args, 'zrank', (rank) => rank),
}
