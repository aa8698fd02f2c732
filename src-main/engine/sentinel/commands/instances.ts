import type { CommandSpec } from '../../commands/command.ts'
import type { CommandContext } from '../../commands/context.ts'
import type { Instance } from '../core/instance.ts'
import { primaryNamed, sentinelOf, sentinelSubcommand, writeInstance, writeInstances } from './subcommand.ts'
import type { Bytes } from '../../../shared/bytes.ts'

const lists =
  (of: (ctx: CommandContext, name: Bytes) => Iterable<Instance>) =>
  (ctx: CommandContext, args: readonly Bytes[]): void =>
    writeInstances(ctx, of(ctx, args[2]!))
const replicas = lists((ctx, name) => primaryNamed(ctx, name).replicas.values())

/** The subcommands that show what is watched, and in which state it is. */
export const instanceCommands: readonly CommandSpec[] = [
  sentinelSubcommand({
    name: 'masters',
    arity: 2,
    since: '2.8.4',
    syntax: '',
    complexity: 'O(N) where N is the number of primaries',
    summary: 'Shows all watched primaries and their state.',
    run: lists((ctx) => sentinelOf(ctx).core.state.primaries.values()),
  }),
  sentinelSubcommand({
    name: 'master',
    arity: 3,
    since: '2.8.4',
    syntax: 'master-name',
    complexity: 'O(1)',
    summary: 'Shows a primary and its state.',
    run: (ctx, args) => writeInstance(ctx, primaryNamed(ctx, args[2]!)),
  }),
  sentinelSubcommand({
    name: 'replicas',
    arity: 3,
    since: '5.0.0',
    syntax: 'master-name',
    complexity: 'O(N) where N is the number of replicas',
    summary: 'Shows the replicas of a primary and their state.',
    run: replicas,
  }),
  sentinelSubcommand({
    name: 'slaves',
    arity: 3,
    since: '2.8.0',
    syntax: 'master-name',
    complexity: 'O(N) where N is the number of replicas',
    summary: 'The older name of SENTINEL REPLICAS.',
    deprecated: { since: '5.0.0', replacedBy: '`SENTINEL REPLICAS`' },
    run: replicas,
  }),
  sentinelSubcommand({
    name: 'sentinels',
    arity: 3,
    since: '2.8.4',
    syntax: 'master-name',
    complexity: 'O(N) where N is the number of sentinels',
    summary: 'Shows the other sentinels of a primary and their state.',
    run: lists((ctx, name) => primaryNamed(ctx, name).sentinels.values()),
  }),
]
