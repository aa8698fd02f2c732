import { asciiLower } from '../shared/ascii.ts'
import { replyBytes, replyItems } from '../resp/reply-value.ts'
import { callsIn, parseInfoFields } from '../client/replies/info.ts'
import type { TribNode } from './trib-node.ts'

/** The fields of INFO commandstats. Undefined if this user may not ask. @throws ConnectFailure */
export async function commandStatsOf(node: TribNode): Promise<ReadonlyMap<string, string> | undefined> {
  const reply = await node.send(['INFO', 'commandstats'])
  // Modules may name their commands in upper case.
  return reply.type === 'error' ? undefined : parseInfoFields(asciiLower(replyBytes(reply) ?? ''))
}

export function successfulCallsIn(field = ''): number {
  return callsIn(field) - Number(/failed_calls=(\d+)/.exec(field)?.[1] ?? 0)
}

/**
 * How often a server has run a command without an error since its start. Undefined if this user may not ask.
 * @param command in lower case
 * @throws ConnectFailure
 */
export async function countCalls(node: TribNode, command: string): Promise<number | undefined> {
  const stats = await commandStatsOf(node)
  return stats && successfulCallsIn(stats.get(`cmdstat_${command}`))
}

/** @throws ConnectFailure */
export async function describesCommands(node: TribNode): Promise<boolean> {
  return (await node.send(['COMMAND', 'INFO', 'set'])).type !== 'error'
}

/** None if this user may not ask. @throws ConnectFailure */
export async function lackingCommands(node: Pick<TribNode, 'send'>, names: readonly string[]): Promise<string[]> {
  const infos = replyItems(await node.send(['COMMAND', 'INFO', ...names]))
  return infos?.length === names.length ? names.filter((_, i) => (replyItems(infos[i]!)?.length ?? 0) === 0) : []
}
