import type { CommandSpec } from '../command.ts'
import { clusterDoc, clusterOf, TELLS } from './helpers/in-cluster.ts'

export const clusterMyshardid: CommandSpec = {
  name: 'myshardid',
  arity: 2,
  flags: TELLS,
  acl: [],
  tips: ['nondeterministic_output'],
  doc: clusterDoc('Returns the id of the shard this node belongs to.', '7.2.0', ''),
  run(ctx) {
    ctx.reply.bulk(clusterOf(ctx).core.shardId())
  },
}
