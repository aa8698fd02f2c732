import { asciiLower } from '../../../shared/ascii.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'
import { checkClientName } from '../../client/client-name.ts'

export const clientSetinfo: CommandSpec = {
  name: 'setinfo',
  arity: 4,
  flags: ['noscript', 'loading', 'stale'],
  acl: ['connection'],
  tips: ['request_policy:all_nodes', 'response_policy:all_succeeded'],
  doc: {
    summary: 'Names the client library and its version.',
    since: '7.2.0',
    group: 'connection',
    complexity: 'O(1)',
    syntax: '<LIB-NAME libname | LIB-VER libver>{attr}',
  },
  run(ctx, args) {
    const [attribute, value] = [asciiLower(args[2]!), args[3]!]
    if (attribute !== 'lib-name' && attribute !== 'lib-ver')
      throw new ReplyError(`ERR Unrecognized option '${args[2]}'`)
    checkClientName(value, attribute)
    if (attribute === 'lib-name') ctx.client.libName = value
    else ctx.client.libVersion = value
    ctx.reply.ok()
  },
}
