import type { Bytes } from '../../../shared/bytes.ts'
import type { CommandSpec } from '../../commands/command.ts'
import type { CommandContext } from '../../commands/context.ts'
import { ReplyError } from '../../reply-error.ts'
import { describeInstance } from '../core/describe.ts'
import type { Instance, Primary } from '../core/instance.ts'
import type { CommandReply, SentinelCommand } from '../core/commands.ts'
import type { SentinelRuntime } from '../runtime.ts'

/** A subcommand of SENTINEL. All of them are for operators. */
export function sentinelSubcommand(opts: {
  readonly name: string
  readonly arity: number
  readonly since: string
  readonly summary: string
  readonly syntax: string
  readonly complexity?: string
  readonly deprecated?: { readonly since: string; readonly replacedBy: string }
  readonly run: (ctx: CommandContext, args: readonly Bytes[]) => void
}): CommandSpec {
  const { name, arity, run, ...doc } = opts
  return { name, arity, flags: ['admin'], acl: [], doc: { ...doc, group: 'sentinel' }, run }
}

/** The sentinel of a node. Only a sentinel has these commands. */
export function sentinelOf({ node }: CommandContext): SentinelRuntime {
  if (node.sentinel === undefined) throw new Error('This node is not a sentinel.')
  return node.sentinel
}

/** @throws ReplyError if no primary has this name */
export function primaryNamed(ctx: CommandContext, name: Bytes): Primary {
  const primary = sentinelOf(ctx).core.state.primaries.get(name)
  if (primary === undefined) throw new ReplyError('ERR No such master with that name')
  return primary
}

/** Lets the core carry out a command, and answers OK. @throws ReplyError if the core refuses it */
export function obey(ctx: CommandContext, command: SentinelCommand): void {
  accepted(sentinelOf(ctx).command(command))
  ctx.reply.ok()
}

/** @throws ReplyError for a refusal */
export function accepted(reply: CommandReply): CommandReply {
  if (reply.kind === 'error')
    throw new ReplyError(/^[A-Z]+ /.test(reply.message) ? reply.message : `ERR ${reply.message}`)
  return reply
}

export function writeInstance(ctx: CommandContext, instance: Instance): void {
  const { core, nowMs } = sentinelOf(ctx)
  const fields = describeInstance(core.state, instance, nowMs)
  ctx.reply.map(fields.length)
  for (const [name, value] of fields) {
    ctx.reply.bulk(name)
    ctx.reply.bulk(String(value))
  }
}

/** An array of instances, without replicas that don't want to be announced. */
export function writeInstances(ctx: CommandContext, instances: Iterable<Instance>): void {
  const announced = [...instances].filter((instance) => instance.kind !== 'replica' || instance.isAnnounced)
  ctx.reply.array(announced.length)
  for (const instance of announced) writeInstance(ctx, instance)
}
