import { asciiLower } from '../engine/ascii.ts'
import { replyBytes } from '../engine/resp/reply-value.ts'
import { parseInfoFields } from '../explorer/cluster-nodes-text.ts'
import type { TribNode } from './trib-node.ts'

/**
 * How often a server has run a command without an error since its start. Undefined if this user may not ask.
 * @param command in lower case
 * @throws ConnectFailure
 */
export async function countCalls(node: TribNode, command: string): Promise<number | undefined> {
  const reply = await node.send(['INFO', 'commandstats'])
  if (reply.type === 'error') return undefined
  // Modules may name their commands in upper case.
  const stats = parseInfoFields(asciiLower(replyBytes(reply) ?? '')).get(`cmdstat_${command}`) ?? ''
  return Number(/^calls=(\d+)/.exec(stats)?.[1] ?? 0) - Number(/failed_calls=(\d+)/.exec(stats)?.[1] ?? 0)
}
