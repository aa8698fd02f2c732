/* Tells by its keys whether a node was emptied. Counters may not: Redis doesn't count a flush whose client has left before the answer. */
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import { sameAddress } from '../../shared/address.ts'
import type { RetryingSender } from './retrying-sender.ts'
import type { SourceState } from './source-state.ts'

/** A smaller fall is put down to clients. */
export const MIN_KEPT_SHARE = 0.9
const NEARLY_ALL_SHARE = 0.9
/** So few keys come and go on any busy server. */
const FEW_KEYS = 100

/**
 * Whether many keys went at once, and with them nearly all of a sample. Clients that delete some keys leave more of it, and keys that
 * have moved are found at their new node.
 * @param sample keys that were seen early in the job
 * @returns undefined if many keys went, but no key of the sample belongs to this node
 */
export async function wasEmptied(
  sender: RetryingSender,
  before: SourceState,
  now: SourceState,
  sample: readonly Bytes[],
): Promise<boolean | undefined> {
  const { keyCount = NaN } = before
  // A flush frees as many objects as there were keys, also where clients have filled the database again.
  const freedCount = (now.freedCount ?? NaN) - (before.freedCount ?? NaN)
  if (!(
    keyCount >= FEW_KEYS &&
    (unexpiredFall(before, now) > keyCount * (1 - MIN_KEPT_SHARE) || freedCount >= keyCount * NEARLY_ALL_SHARE)
  ))
    return false
  const deliveries = await sender.deliver(sample.map((key) => ({ key, commands: [['PTTL', key]] })))
  const own = deliveries.filter(({ at }) => at === undefined || sameAddress(at, before.node))
  const goneCount = own.filter(({ replies: [ttl] }) => (replyBytes(ttl) ?? '-2') === '-2').length
  return own.length === 0 ? undefined : goneCount >= own.length * NEARLY_ALL_SHARE
}

/** Whether a node has lost nearly all its keys, and neither to expiries nor to other nodes. */
export function hasLostNearlyAll(before: SourceState, now: SourceState): boolean {
  const hasMovedKeys = [...(now.callCounts ?? [])].some(
    ([name, count]) => /migrat|syncslots/.test(name) && count > (before.callCounts?.get(name) ?? 0),
  )
  return !hasMovedKeys && unexpiredFall(before, now) >= (before.keyCount ?? NaN) * NEARLY_ALL_SHARE
}

function unexpiredFall(before: SourceState, now: SourceState): number {
  return (
    (before.keyCount ?? NaN) - (now.keyCount ?? NaN) - Math.max(0, (now.expiredCount ?? 0) - (before.expiredCount ?? 0))
  )
}
