import type { Bytes } from '../../shared/bytes.ts'
import type { TribListener } from '../event.ts'
import { infoOf } from '../import/live/info-of.ts'
import { moveMessages } from '../messages/move.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'
import { sendToHolder } from './send-to-holder.ts'

/** A year before the greatest expiry time that servers take. A JavaScript number holds it exactly. */
export const LATEST_END_MS = 9_223_372_000_000_000_000

const withExpiries = new WeakSet<TribNode>()
const warned = new WeakSet<TribNode>()

export class ExpiryUnknown extends TribRefusal {
  /** The node's error reply to PTTL. */
  readonly reply: Bytes

  constructor(node: TribNode, key: Bytes, reply: Bytes) {
    super('MOVE_FAILED', [moveMessages.expiryUnknown(keyText(key), node.name, reply)])
    this.reply = reply
  }
}

/**
 * Call it before MIGRATE. That sends the time which a key has left, and the target adds its own clock. For the greatest expiry time, which
 * some clients use for "never", the sum overflows: the target drops the key and says OK. So such keys get an earlier time first.
 * @throws ExpiryUnknown, TribRefusal, ConnectFailure
 */
export async function shortenFarExpiries(node: TribNode, keys: readonly Bytes[], onEvent: TribListener): Promise<void> {
  if (keys.length === 0 || !(await mayHaveExpiries(node))) return
  const ttls = await sendToHolder(
    node,
    keys.map((key) => ['PTTL', key]),
  )
  // ASK means that the key has gone.
  for (const [i, ttl] of ttls.entries())
    if (ttl.type === 'error' && !ttl.message.startsWith('ASK ')) throw new ExpiryUnknown(node, keys[i]!, ttl.message)
  // Half a year to spare, so that keys which were shortened before are left alone.
  const mostMs = BigInt(LATEST_END_MS) - BigInt(Date.now()) + 15_000_000_000n
  const far = keys.filter((_, i) => ttls[i]!.type === 'integer' && ttls[i]!.value > mostMs)
  if (far.length === 0) return
  const replies = await sendToHolder(
    node,
    far.map((key) => ['PEXPIREAT', key, String(LATEST_END_MS)]),
  )
  for (const [i, reply] of replies.entries()) {
    if (reply.type === 'error')
      throw new TribRefusal('MOVE_FAILED', [moveMessages.expiryTooLate(keyText(far[i]!), node.name, reply.message)])
  }
  if (!warned.has(node))
    onEvent({
      kind: 'warning',
      text: moveMessages.expiryShortened(node.name, keyText(far[0]!)),
    })
  warned.add(node)
}

/** Only a yes is remembered: a client may set the node's first expiry at any moment. */
export async function mayHaveExpiries(node: TribNode): Promise<boolean> {
  if (withExpiries.has(node)) return true
  if ((await infoOf(node, 'keyspace')).get(`db${node.database}`)?.includes('expires=0,') === true) return false
  withExpiries.add(node)
  return true
}
