import type { Bytes } from '../../../../shared/bytes.ts'
import { ROLE_CHANGED } from '../../../blocking/blocked-clients.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { CommandContext } from '../../context.ts'

/** Reads the timeout of WAIT or WAITAOF in milliseconds; 0 means no limit. @throws ReplyError (getTimeoutFromObjectOrReply) */
export function readWaitMs(text: Bytes): number {
  const timeoutMs = integerFromText(text)
  if (timeoutMs === undefined) throw new ReplyError('ERR timeout is not an integer or out of range')
  if (timeoutMs < 0) throw new ReplyError('ERR timeout is negative')
  // Longer than a timer can run, which is 25 days. That counts as no limit.
  return timeoutMs > 0x7fffffff ? 0 : Number(timeoutMs)
}

/**
 * Ends the wait of a client because this node has become a replica. Like any other blocked client, it gets an error and is disconnected
 * (disconnectAllBlockedClients).
 */
export function sendAway(client: CommandContext['client'], reply: CommandContext['reply']): void {
  reply.error(ROLE_CHANGED)
  client.closeAfterReply = true
}
