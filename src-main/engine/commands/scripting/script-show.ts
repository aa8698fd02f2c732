import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'

/** From Valkey 8.0. */
export const scriptShow: CommandSpec = {
  name: 'show',
  arity: 3,
  flags: ['noscript', 'stale'],
  acl: ['scripting'],
  doc: {
    summary: 'Gives the text of a cached script.',
    since: '8.0.0',
    group: 'scripting',
    complexity: 'O(1)',
    syntax: 'sha1',
  },
  run(ctx, args) {
    const text = ctx.node.scripting.scripts.textOf(args[2]!)
    if (text === undefined) throw new ReplyError('NOSCRIPT No matching script.')
    ctx.reply.bulk(text)
  },
}
