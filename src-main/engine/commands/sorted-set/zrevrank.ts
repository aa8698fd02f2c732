import { firstKey, type CommandSpec } from '../command.ts'
import { replyRank } from './helpers/rank-reply.ts'

export const zrevrank: CommandSpec = {
  name: 'zrevrank',
  arity: -3,
  flags: ['readonly', 'fast'],
  acl: ['sortedset'],
  keys: firstKey('RO', 'access'),
  doc: {
    summary: 'Tells how many members stand after one.',
    since: '2.0.0',
    group: 'sorted-set',
    complexity: 'O(log(N))',
    syntax: 'key member [WITHSCORE]',
    history: [['7.2.0', 'Takes `WITHSCORE`.']],
  },
  run: (ctx, args) => replyRank(ctx, args, 'zrevrank', (rank, size) => size - 1 - rank),
}
