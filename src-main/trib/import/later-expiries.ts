import type { Bytes } from '../../engine/bytes.ts'
import { lookAtKeys, type SampledKey } from '../key-sample.ts'
import type { TribNode } from '../trib-node.ts'

/** The two nodes are asked at different moments, and MIGRATE sends a time that is older when it arrives. */
const SLACK_MS = 2000

/**
 * The keys that both have, and that live longer at the first, as it shows them. Equal values don't show that a client has renewed a key.
 * @throws ConnectFailure
 */
export async function longerLivedKeys(node: TribNode, other: TribNode, keys: readonly Bytes[]): Promise<SampledKey[]> {
  const [own, theirs] = await Promise.all([lookAtKeys(node, keys), lookAtKeys(other, keys)])
  return own.filter((one, i): one is SampledKey => one !== undefined && one.type !== 'none' && (one.endsAtMs ?? Infinity) > (theirs[i]?.endsAtMs ?? Infinity) + SLACK_MS)
}
