import type { Bytes } from '../../engine/bytes.ts'
import { replyBytes, type RespValue } from '../../engine/resp/reply-value.ts'
import { TribRefusal } from '../refusal.ts'
import { whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'

/** A client may delete the first copy before it is seen. */
const ATTEMPTS = 2

/**
 * A node's address is the one that works from this machine. From a source on another host, or behind a forwarded port, it may lead to another server. So a copy of one
 * key goes first, and must be seen to arrive.
 * @param sendCopy sends MIGRATE with COPY to the source
 * @returns its reply
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseMisdirection(source: TribNode, owner: TribNode, key: Bytes, sendCopy: () => Promise<RespValue>): Promise<RespValue> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const reply = await sendCopy()
    const isAtTarget = reply.type === 'error' ? reply.message.includes('BUSYKEY') : replyBytes(reply) === 'OK'
    // A key that the source lacks by now may have expired at both.
    if (!isAtTarget || (await whatIsThere(owner, [key])).length === 1 || (await whatIsThere(source, [key])).length === 0) return reply
  }
  throw new TribRefusal('MOVE_FAILED', [
    `[ERR] ${source.name} reaches another server at ${owner.name} than this machine does. A copy of one key may have gone there.`,
    '      Use --live, which copies the keys through this machine.',
  ])
}
