import type { CommandContext } from '../../commands/context.ts'
import type { Primary, Replica } from '../core/instance.ts'
import { sentinelOf, sentinelSubcommand } from './subcommand.ts'

export const infoCacheCommand = sentinelSubcommand({
  name: 'info-cache',
  arity: -3,
  since: '3.2.0',
  syntax: 'nodename [nodename ...]',
  complexity: 'O(N) where N is the number of instances',
  summary: 'The last INFO of primaries and their replicas, each with its age in milliseconds.',
  run(ctx, args) {
    const { primaries } = sentinelOf(ctx).core.state
    const asked = [...new Set(args.slice(2))].flatMap((name) => primaries.get(name) ?? [])
    ctx.reply.array(asked.length * 2)
    for (const primary of asked) {
      ctx.reply.bulk(primary.name)
      ctx.reply.array(primary.replicas.size + 1)
      for (const server of [primary, ...primary.replicas.values()]) writeInfo(ctx, server)
    }
  },
})

function writeInfo(ctx: CommandContext, { info, infoMs }: Primary | Replica): void {
  ctx.reply.array(2)
  ctx.reply.integer(infoMs === 0 ? 0 : sentinelOf(ctx).nowMs - infoMs)
  ctx.reply.bulkOrNil(info)
}
