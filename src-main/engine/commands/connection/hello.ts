import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { authenticate } from '../../client/authentication.ts'
import { checkClientName } from '../../client/client-name.ts'
import { integerFromText } from '../../keyspace/integer-text.ts'
import { modeOf } from '../../node-mode.ts'
import { REDIS_VERSION } from '../../version.ts'

export const helloCommand: CommandSpec = {
  name: 'hello',
  arity: -1,
  flags: ['noscript', 'loading', 'stale', 'fast', 'no_auth', 'allow_busy'],
  acl: ['connection'],
  doc: {
    summary:
      'Introduces the client: chooses the protocol version, authenticates, names the connection, and tells of the server.',
    since: '6.0.0',
    group: 'connection',
    complexity: 'O(1)',
    syntax: '[protover [AUTH username password]{auth} [SETNAME clientname]]{arguments}',
    history: [['6.2.0', 'May be called without a version, and then only tells about the connection.']],
  },
  run(ctx, args) {
    const protocol = args.length > 1 ? readProtocol(args[1]!) : undefined
    obeyOptions(ctx, args)
    if (protocol !== undefined) ctx.reply.protocol = protocol
    writeServerFacts(ctx)
  },
}

const NOT_AUTHENTICATED =
  'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> <pass> option ' +
  'can be used to authenticate the client and select the RESP protocol version at the same time'

function readProtocol(text: Bytes): 2 | 3 {
  const version = integerFromText(text)
  if (version === undefined) throw new ReplyError('ERR Protocol version is not an integer or out of range')
  if (version !== 2 && version !== 3) throw new ReplyError('NOPROTO unsupported protocol version')
  return version
}

/** Checks all options before any takes effect. The name is only set for a client that is logged in (helloCommand). */
function obeyOptions({ client, node }: CommandContext, args: readonly Bytes[]): void {
  let login: readonly [user: Bytes, password: Bytes] | undefined
  let name: Bytes | undefined
  for (let at = 2; at < args.length; at++) {
    const word = asciiLower(args[at]!)
    if (word === 'auth' && at + 2 < args.length) login = [args[++at]!, args[++at]!]
    else if (word === 'setname' && at + 1 < args.length) checkClientName((name = args[++at]!), 'Client names')
    else throw new ReplyError(`ERR Syntax error in HELLO option '${args[at]}'`)
  }
  if (login !== undefined) authenticate(client, node, ...login, args[0]!)
  if (!client.isAuthenticated) throw new ReplyError(NOT_AUTHENTICATED)
  if (name !== undefined) client.name = name
}

function writeServerFacts({ client, node, reply }: CommandContext): void {
  const facts: readonly (readonly [string, Bytes | number])[] = [
    ['server', 'redis'],
    ['version', REDIS_VERSION],
    ['proto', reply.protocol],
    ['id', client.id],
    ['mode', modeOf(node)],
    ...(node.sentinel === undefined
      ? [['role', node.replication.role === 'replica' ? 'replica' : 'master'] as const]
      : []),
  ]
  reply.map(facts.length + 1)
  for (const [name, value] of facts) {
    reply.bulk(name)
    if (typeof value === 'number') reply.integer(value)
    else reply.bulk(value)
  }
  reply.bulk('modules')
  reply.array(0)
}
