import { GlobPattern } from '../../commands/arguments/glob-pattern.ts'
import type { CommandSpec } from '../../commands/command.ts'
import { announcedHost } from '../core/address.ts'
import { currentAddress } from '../core/instance.ts'
import { obey, sentinelOf, sentinelSubcommand } from './subcommand.ts'

/** Short subcommands that do one thing. */
export const operationCommands: readonly CommandSpec[] = [
  sentinelSubcommand({
    name: 'get-master-addr-by-name',
    arity: 3,
    since: '2.8.4',
    syntax: 'master-name',
    complexity: 'O(1)',
    summary: 'Tells clients where a primary is now.',
    run(ctx, args) {
      const { settings, primaries } = sentinelOf(ctx).core.state
      const primary = primaries.get(args[2]!)
      if (primary === undefined) return ctx.reply.nilArray()
      const address = currentAddress(primary)
      ctx.reply.bulks([announcedHost(settings, address), String(address.port)])
    },
  }),
  sentinelSubcommand({
    name: 'failover',
    arity: 3,
    since: '2.8.4',
    syntax: 'master-name',
    summary: 'Promotes a replica although the primary is up, without asking other sentinels.',
    run: (ctx, args) => obey(ctx, { kind: 'failover', name: args[2]! }),
  }),
  sentinelSubcommand({
    name: 'flushconfig',
    arity: 2,
    since: '2.8.4',
    syntax: '',
    complexity: 'O(1)',
    summary: 'Writes the configuration file with all that this sentinel knows.',
    run: (ctx) => obey(ctx, { kind: 'save' }),
  }),
  sentinelSubcommand({
    name: 'myid',
    arity: 2,
    since: '6.2.0',
    syntax: '',
    complexity: 'O(1)',
    summary: 'The id of this sentinel.',
    run: (ctx) => ctx.reply.bulk(sentinelOf(ctx).core.state.myId),
  }),
  sentinelSubcommand({
    name: 'remove',
    arity: 3,
    since: '2.8.4',
    syntax: 'master-name',
    complexity: 'O(1)',
    summary: 'Stops watching a primary.',
    run: (ctx, args) => obey(ctx, { kind: 'remove', name: args[2]! }),
  }),
  sentinelSubcommand({
    name: 'reset',
    arity: 3,
    since: '2.8.4',
    syntax: 'pattern{pattern}',
    complexity: 'O(N) where N is the number of primaries',
    summary: 'Forgets replicas, other sentinels and failovers of the primaries whose names match.',
    run(ctx, args) {
      const sentinel = sentinelOf(ctx)
      const glob = new GlobPattern(args[2]!)
      const names = [...sentinel.core.state.primaries.keys()].filter((name) => glob.matches(name))
      sentinel.command({ kind: 'reset', names })
      ctx.reply.integer(names.length)
    },
  }),
]
