import type { Bytes } from '../../shared/bytes.ts'
import { isNoPermission, replyBytes, replyItems } from '../../resp/reply-value.ts'
import { lookAtKeys, type SampledKey } from '../key-sample.ts'
import { LONG_TIMEOUT_MS } from '../mover/slot-commands.ts'
import type { TribNode } from '../trib-node.ts'

/** Redis 6.2 closes the connection at a million arguments. */
const FIELDS_PER_COMMAND = 10_000
/** The two nodes are asked at different moments, and MIGRATE sends a time that is older when it arrives. */
export const EXPIRY_SLACK_MS = 2000

/**
 * The keys that both have, and that live longer at the first, as it shows them. Equal values don't show that a client has renewed a key.
 * @throws ConnectFailure
 */
export async function longerLivedKeys(node: TribNode, other: TribNode, keys: readonly Bytes[]): Promise<SampledKey[]> {
  const [own, theirs] = await Promise.all([lookAtKeys(node, keys), lookAtKeys(other, keys)])
  return own.filter(
    (one, i): one is SampledKey =>
      one !== undefined &&
      one.type !== 'none' &&
      (one.endsAtMs ?? Infinity) > (theirs[i]?.endsAtMs ?? Infinity) + EXPIRY_SLACK_MS,
  )
}

/**
 * Whether the fields of a hash expire at the same times at both nodes. True of other types, and false if the user may not ask.
 * @throws ConnectFailure
 */
export async function haveSameFieldExpiries(node: TribNode, other: TribNode, key: Bytes): Promise<boolean> {
  const listed = await node.send(['HKEYS', key], LONG_TIMEOUT_MS)
  if (isNoPermission(listed)) return (replyBytes(await node.send(['TYPE', key])) ?? 'hash') !== 'hash'
  const fields = replyItems(listed)?.map((field) => replyBytes(field) ?? '') ?? []
  for (let at = 0; at < fields.length; at += FIELDS_PER_COMMAND)
    if (!(await expireAlike([node, other], key, fields.slice(at, at + FIELDS_PER_COMMAND)))) return false
  return true
}

async function expireAlike(nodes: readonly TribNode[], key: Bytes, fields: readonly Bytes[]): Promise<boolean> {
  const replies = await Promise.all(
    nodes.map((one) => one.send(['HPEXPIRETIME', key, 'FIELDS', String(fields.length), ...fields], LONG_TIMEOUT_MS)),
  )
  if (replies.some(isNoPermission)) return false
  // A server that lacks the command has no such expiries.
  const [own, theirs] = replies.map((reply) => replyItems(reply)?.map(replyBytes))
  return fields.every((_, i) => (own?.[i] ?? '-1') === (theirs?.[i] ?? '-1'))
}
