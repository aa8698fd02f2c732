import type { Bytes } from '../../engine/bytes.ts'
import { replyBytes, type RespValue } from '../../engine/resp/reply-value.ts'
import type { TribListener } from '../event.ts'
import { TribRefusal } from '../refusal.ts'
import { dropUnlessChanged, whatIsThere } from '../safe-deletion.ts'
import type { TribNode } from '../trib-node.ts'

/** A client may delete the first copy before it is seen. */
const ATTEMPTS = 2

export interface FirstKey {
  readonly sender: TribNode
  readonly receiver: TribNode
  readonly key: Bytes
  /** The key is to stay at the sender, too. */
  readonly isCopied: boolean
  /** Sends MIGRATE for the key to the sender. */
  readonly migrate: (how: { readonly copy?: boolean; readonly replace?: boolean }) => Promise<RespValue>
  /** Throws if the receiver has been replaced by a replica. */
  readonly confirm?: () => Promise<void>
  /** What to tell the user if the sender reaches another server. */
  readonly advice: string
  readonly onEvent: TribListener
}

/**
 * Sends the first key from one server to another. The receiver's address is the one that works from this machine. From another host, or
 * behind a forwarded port, it may lead to another server. So a copy goes first, and must be seen to arrive.
 * @returns the reply to MIGRATE
 * @throws TribRefusal, ConnectFailure
 */
export async function sendFirstKey(request: FirstKey): Promise<RespValue> {
  const { sender, receiver, key, isCopied, migrate, onEvent } = request
  if (isCopied) return copyAndLook(request)
  let reply!: RespValue
  const isDropped = await dropUnlessChanged({ holder: sender, owner: receiver, onEvent }, key, async () => {
    reply = await copyAndLook(request)
    await request.confirm?.()
    return replyBytes(reply) === 'OK'
  })
  // The copy is out of date if a client has written to the key at the sender.
  return isDropped === true || replyBytes(reply) !== 'OK' ? reply : migrate({ replace: true })
}

/** Whether the receiver has refused a key because it has one of that name. */
export function isBusy(reply: RespValue): boolean {
  return reply.type === 'error' && reply.message.includes('BUSYKEY')
}

async function copyAndLook({ sender, receiver, key, migrate, advice }: FirstKey): Promise<RespValue> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const reply = await migrate({ copy: true })
    const isAtReceiver = isBusy(reply) || replyBytes(reply) === 'OK'
    if (!isAtReceiver || (await whatIsThere(receiver, [key])).length === 1) return reply
    // It may have expired at both, which shows nothing.
    if ((await whatIsThere(sender, [key])).length === 0) return { type: 'simple', text: 'NOKEY' }
  }
  throw new TribRefusal('MOVE_FAILED', [`[ERR] ${sender.name} reaches another server at ${receiver.name} than this machine does. A copy of one key may have gone there.`, `      ${advice}`])
}
