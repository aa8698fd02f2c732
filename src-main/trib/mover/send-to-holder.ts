import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import type { TribNode } from '../trib-node.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'

/** Sends commands on keys to a node that has them. If it only imports their slot, it answers after ASKING. @throws ConnectFailure */
export async function sendToHolder(node: TribNode, commands: readonly Bytes[][]): Promise<RespValue[]> {
  const replies = await node.sendAll(commands, LONG_TIMEOUT_MS)
  const redirected = replies.flatMap((reply, i) =>
    reply.type === 'error' && reply.message.startsWith('MOVED') ? [i] : [],
  )
  if (redirected.length === 0) return replies
  const asked = await node.sendAll(
    redirected.flatMap((i) => [['ASKING'], commands[i]!]),
    LONG_TIMEOUT_MS,
  )
  for (const [at, i] of redirected.entries())
    replies[i] = asked[2 * at]!.type === 'error' ? asked[2 * at]! : asked[2 * at + 1]!
  return replies
}
