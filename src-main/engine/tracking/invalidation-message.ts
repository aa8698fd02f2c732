import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'

/** The channel on which RESP2 clients hear of changes, on a connection of their own. */
const CHANNEL = '__redis__:invalidate'

/**
 * Tells a client that keys it may have cached have changed; undefined means that all may have. Writes a push message for RESP3. A
 * RESP2 client can only be told if it is a subscriber that another client redirects to (sendTrackingMessage).
 */
export function writeInvalidation(receiver: Client, keys: readonly Bytes[] | undefined, isRedirected: boolean): void {
  const { reply } = receiver
  if (reply.protocol === 3) {
    reply.push(2)
    reply.bulk('invalidate')
  } else if (isRedirected && receiver.subscriptionCount > 0) {
    reply.push(3)
    reply.bulk('message')
    reply.bulk(CHANNEL)
  } else return
  if (keys === undefined) reply.nil()
  else reply.bulks(keys)
  receiver.scheduleFlush()
}

/** Tells a client that the one it redirects to is gone. RESP2 clients are not told. */
export function writeBrokenRedirect(client: Client, redirectTo: number): void {
  if (client.reply.protocol !== 3) return
  client.reply.push(2)
  client.reply.bulk('tracking-redir-broken')
  client.reply.integer(redirectTo)
  client.scheduleFlush()
}
