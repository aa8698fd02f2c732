import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import { ConnectFailure, failureOfReply } from '../../client/connect-failure.ts'
import { inTurns } from '../../shared/concurrency.ts'
import { NodeConnection, type NodeConnectionOptions } from '../../client/node-connection.ts'
import { MOST_KEYS } from './key-set.ts'

const KEYS_PER_CALL = '1000'
const NODES_AT_ONCE = 8
const ASK_TIMEOUT_MS = 10_000
const MOST_KEY_BYTES = 1024

/**
 * Names of keys from all primaries. If there are more than the lab takes, each primary gives its share, so that the sample is as uneven as
 * the cluster. @throws ConnectFailure
 */
export async function scanKeys(
  primaries: readonly (NodeConnectionOptions & { readonly keyCount: number | undefined })[],
): Promise<{ readonly keys: Bytes[]; readonly isSample: boolean }> {
  const total = primaries.reduce((sum, { keyCount }) => sum + (keyCount ?? MOST_KEYS), 0)
  const limitOf = (keyCount = MOST_KEYS): number =>
    total <= MOST_KEYS ? MOST_KEYS : Math.floor((keyCount * MOST_KEYS) / total)
  const scans = await inTurns(primaries, NODES_AT_ONCE, (primary) => scanNode(primary, limitOf(primary.keyCount)))
  const keys = scans.flatMap((scan) => scan.keys)
  return { keys: keys.slice(0, MOST_KEYS), isSample: keys.length > MOST_KEYS || scans.some(({ isWhole }) => !isWhole) }
}

async function scanNode(
  options: NodeConnectionOptions,
  limit: number,
): Promise<{ readonly keys: Bytes[]; readonly isWhole: boolean }> {
  const { address, path } = options
  if (path?.isForeign(address) === true) throw new ConnectFailure('foreign', address, '')
  const connection = await NodeConnection.open({ ...options, commandTimeoutMs: ASK_TIMEOUT_MS })
  const keys: Bytes[] = []
  let cursor = '0'
  try {
    // A table that was once large is mostly empty, so the calls are limited, too.
    for (let calls = 0; calls === 0 || (cursor !== '0' && keys.length < limit && calls < 1000); calls++) {
      const reply = await connection.send(['SCAN', cursor, 'COUNT', KEYS_PER_CALL])
      if (reply.type === 'error')
        throw failureOfReply(reply.message, address) ?? new ConnectFailure('refused', address, reply.message)
      const [next, names] = replyItems(reply) ?? []
      cursor = replyBytes(next) ?? '0'
      for (const name of replyItems(names) ?? []) keys.push((replyBytes(name) ?? '').slice(0, MOST_KEY_BYTES))
    }
  } finally {
    connection.close()
  }
  return { keys: keys.slice(0, limit), isWhole: cursor === '0' && keys.length <= limit }
}
