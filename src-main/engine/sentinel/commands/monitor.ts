import { integerFromText } from '../../keyspace/integer-text.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import type { CommandContext } from '../../commands/context.ts'
import { isIp } from '../core/address.ts'
import type { SentinelCommand } from '../core/commands.ts'
import { obey, sentinelOf, sentinelSubcommand } from './subcommand.ts'

type Monitor = Extract<SentinelCommand, { kind: 'monitor' }>

export const monitorCommand = sentinelSubcommand({
  name: 'monitor',
  arity: 6,
  since: '2.8.4',
  syntax: 'name ip port quorum{integer}',
  complexity: 'O(1)',
  summary: 'Starts to watch a primary.',
  run(ctx, args) {
    const [name, host, port, quorum] = [args[2]!, args[3]!, args[4]!, args[5]!]
    const command: Monitor = {
      kind: 'monitor',
      name,
      host,
      quorum: integer(quorum, 'Invalid quorum'),
      port: integer(port, 'Invalid port'),
    }
    if (command.quorum <= 0) throw new ReplyError('ERR Quorum must be 1 or greater.')
    if (isIp(host)) return obey(ctx, command)
    if (!sentinelOf(ctx).core.state.settings.resolvesHostnames) throw unknownHost()
    monitorByName(ctx, command)
  },
})

const unknownHost = (): ReplyError => new ReplyError('ERR Invalid IP address or hostname specified')

function integer(text: Bytes, refusal: string): number {
  const value = integerFromText(text)
  if (typeof value !== 'number') throw new ReplyError(`ERR ${refusal}`)
  return value
}

/** The client waits until the name is resolved. */
function monitorByName(ctx: CommandContext, command: Monitor): void {
  const { client, reply } = ctx
  const sentinel = sentinelOf(ctx)
  const resume = client.suspend()
  void sentinel.resolve(command.host).then((isKnown) => {
    try {
      if (!isKnown) throw unknownHost()
      obey(ctx, command)
    } catch (error) {
      if (!(error instanceof ReplyError)) throw error
      reply.error(error.message)
    } finally {
      client.scheduleFlush()
      resume()
    }
  })
}
