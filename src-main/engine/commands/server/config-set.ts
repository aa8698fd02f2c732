import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { bytesFromText } from '../../../shared/text.ts'
import type { CommandSpec } from '../command.ts'
import type { CommandContext } from '../context.ts'
import { syntaxError } from '../reply-errors.ts'
import { isLoopback } from '../../client/loopback.ts'

export const configSet: CommandSpec = {
  name: 'set',
  arity: -4,
  flags: ['admin', 'noscript', 'loading', 'stale'],
  acl: [],
  tips: ['request_policy:all_nodes', 'response_policy:all_succeeded'],
  doc: {
    summary: 'Changes settings, all or none.',
    since: '2.0.0',
    group: 'server',
    complexity: 'O(N) when N is the number of configuration parameters provided',
    syntax: 'parameter value [parameter value ...]{data}',
    history: [['7.0.0', 'Sets several parameters at once.']],
  },
  run(ctx, args) {
    const { client, node, reply } = ctx
    if (args.length % 2 !== 0) throw syntaxError()
    const pairs: (readonly [Bytes, Bytes])[] = []
    for (let i = 2; i < args.length; i += 2) pairs.push([args[i]!, args[i + 1]!])
    const conditions = {
      isLoading: node.isLoading || node.replication.isLoadingAside,
      isLocalClient: isLoopback(client.ip),
    }
    const moved = asciiLower(pairs.find(([name]) => MOVES_SOCKETS.has(asciiLower(name)))?.[0])
    const ofTls = pairs.map(([name]) => asciiLower(name)).find((name) => name.startsWith('tls-'))
    if (moved !== undefined && node.isInTransaction)
      throw new ReplyError(failureText(moved, 'sockets do not move inside a transaction'))
    const before = pairs
      .filter(([name]) => node.config.has(name))
      .map(([name]) => [name, node.config.get(asciiLower(name))] as const)
    const rollBack = (): void => node.config.set(before, conditions)
    node.config.set(pairs, conditions)
    // Also if no value has changed: that is how a renewed certificate is read from the same path (applyTlsCfg).
    if (ofTls !== undefined && !loadsTls(node)) {
      rollBack()
      throw new ReplyError(failureText(ofTls, 'Unable to update TLS configuration. Check server logs.'))
    }
    if (moved === undefined) return reply.ok()
    moveSockets(ctx, moved, () => {
      rollBack()
      if (ofTls !== undefined) loadsTls(node)
    })
  },
}

const MOVES_SOCKETS: ReadonlySet<string> = new Set(['port', 'tls-port', 'bind'])

function failureText(name: string, reason: string): string {
  return `ERR CONFIG SET failed (possibly related to argument '${name}') - ${reason}`
}

function loadsTls(node: CommandContext['node']): boolean {
  try {
    node.tls.load()
    return true
  } catch (error) {
    node.log('warning', bytesFromText(error instanceof Error ? error.message : String(error)))
    return false
  }
}

/**
 * Replies when the node listens on the new port or address. If it can't, restores the old settings and replies
 * with an error (updatePort, updateBindAddr).
 */
function moveSockets({ client, node }: CommandContext, name: string, rollBack: () => void): void {
  const resume = client.suspend({ isAtomic: true })
  const { isSilenced } = client
  const failed = (error: unknown): void => {
    rollBack()
    node.log('warning', error instanceof Error ? error.message : String(error))
    const text = failureText(
      name,
      name === 'bind' ? 'Failed to bind to specified addresses.' : 'Unable to listen on this port. Check server logs.',
    )
    node.stats.countError(text)
    if (!isSilenced) client.reply.error(text)
  }
  const done = node
    .listenAnew()
    .then(() => (isSilenced ? undefined : client.reply.ok()), failed)
    .finally(() => {
      client.scheduleFlush()
      resume()
    })
  void done
}
