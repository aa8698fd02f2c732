import { asciiLower } from '../../../shared/ascii.ts'
import type { CommandSpec } from '../../commands/command.ts'
import type { CommandContext } from '../../commands/context.ts'
import { publishCommand } from '../../commands/pubsub/publish.ts'
import { roleCommand } from '../../commands/replication/role.ts'
import { infoText } from '../../commands/server/helpers/info/info-text.ts'
import { infoCommand } from '../../commands/server/info.ts'
import { ReplyError } from '../../reply-error.ts'
import { addressText } from '../core/address.ts'
import { HELLO_CHANNEL } from '../core/links.ts'
import { runningCount } from '../core/scripts.ts'
import { sentinelOf } from './subcommand.ts'

/** The sections that a sentinel has in common with other nodes. */
const SHARED_SECTIONS = ['server', 'clients', 'stats', 'cpu']
const ALL = ['default', 'all', 'everything']

/** Other sentinels send their hello with this. Clients can't publish anything. */
const sentinelPublish: CommandSpec = {
  ...publishCommand,
  run(ctx, args) {
    if (args[1] !== HELLO_CHANNEL) throw new ReplyError('ERR Only HELLO messages are accepted by Sentinel instances.')
    sentinelOf(ctx).step({ kind: 'hello', message: args[2]! })
    ctx.reply.integer(1)
  },
}

const sentinelRole: CommandSpec = {
  ...roleCommand,
  run(ctx) {
    const names = [...sentinelOf(ctx).core.state.primaries.keys()]
    ctx.reply.array(2)
    ctx.reply.bulk('sentinel')
    ctx.reply.bulks(names)
  },
}

const sentinelInfo: CommandSpec = {
  ...infoCommand,
  run(ctx, args) {
    const asked = args.slice(1).map((name) => asciiLower(name))
    const isAll = asked.length === 0 || asked.some((name) => ALL.includes(name))
    const shared = SHARED_SECTIONS.filter((name) => isAll || asked.includes(name))
    const parts = [
      ...(shared.length === 0 ? [] : [infoText(ctx, shared)]),
      ...(isAll || asked.includes('sentinel') ? [sentinelSection(ctx)] : []),
    ]
    // Of other nodes, RESP3 clients get a verbatim string.
    ctx.reply.bulk(parts.join('\r\n'))
  },
}

function sentinelSection(ctx: CommandContext): string {
  const {
    core: { state },
    nowMs,
  } = sentinelOf(ctx)
  const { isTilted, tiltedMs, scripts, simulated, primaries, settings } = state
  const lines = [
    '# Sentinel',
    `sentinel_masters:${primaries.size}`,
    `sentinel_tilt:${isTilted ? 1 : 0}`,
    `sentinel_tilt_since_seconds:${isTilted ? Math.floor((nowMs - tiltedMs) / 1000) : -1}`,
    `sentinel_running_scripts:${runningCount(state)}`,
    `sentinel_scripts_queue_length:${scripts.length}`,
    `sentinel_simulate_failure_flags:${(simulated.afterElection ? 1 : 0) + (simulated.afterPromotion ? 2 : 0)}`,
    ...[...primaries.values()].map(({ name, isDown, isObjectivelyDown, address, replicas, sentinels }, index) => {
      const status = isObjectivelyDown ? 'odown' : isDown ? 'sdown' : 'ok'
      return `master${index}:name=${name},status=${status},address=${addressText(settings, address)},slaves=${replicas.size},sentinels=${sentinels.size + 1}`
    }),
  ]
  return lines.map((line) => `${line}\r\n`).join('')
}

/** Commands that a sentinel has like every node, but which do something else there. */
export const ownVersions: readonly CommandSpec[] = [sentinelInfo, sentinelPublish, sentinelRole]
