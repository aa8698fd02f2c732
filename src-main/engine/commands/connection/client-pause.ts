import { asciiLower } from '../../../shared/ascii.ts'
import { ReplyError } from '../../reply-error.ts'
import { readMillisecondTimeout } from '../arguments/blocking-timeout.ts'
import type { CommandSpec } from '../command.ts'
import { subcommandSyntax } from '../reply-errors.ts'

export const clientPause: CommandSpec = {
  name: 'pause',
  arity: -3,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: ['connection'],
  doc: {
    summary: 'Makes commands wait: all, or those that may write.',
    since: '3.0.0',
    group: 'connection',
    complexity: 'O(1)',
    syntax: 'timeout{integer} [WRITE | ALL]{mode 6.2.0}',
    history: [['6.2.0', 'Takes a mode, of which `WRITE` is new.']],
  },
  run(ctx, args) {
    const mode = asciiLower(args[3]) ?? 'all'
    if (args.length > 4) throw subcommandSyntax(args)
    if (mode !== 'all' && mode !== 'write') throw new ReplyError('ERR CLIENT PAUSE mode must be WRITE or ALL')
    ctx.node.clientPause.start(mode, readMillisecondTimeout(args[2]!, ctx.nowMs))
    ctx.reply.ok()
  },
}
