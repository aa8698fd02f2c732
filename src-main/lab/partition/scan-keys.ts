import { ConnectFailure, refusalFailure, foreignFailure } from '../../client/connect-failure.ts'
import { clientMessages } from '../../client/messages.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { mapConcurrently } from '../../shared/concurrency.ts'
import { NodeConnection, type NodeConnectionOptions } from '../../client/node-connection.ts'
import { scanNode } from '../../client/scan.ts'
import { MAX_KEYS } from './key-set.ts'

const KEYS_PER_CALL = 1000
/** A table that was once large is mostly empty, so the calls are limited, too. */
const MAX_CALLS = 1000
const NODES_AT_ONCE = 8
const ASK_TIMEOUT_MS = 10_000
const MAX_KEY_BYTES = 1024

/**
 * Names of keys from all primaries. If there are more than the lab takes, each primary gives its share, so that the sample is as uneven as
 * the cluster. @throws ConnectFailure
 */
export async function scanKeys(
  primaries: readonly (NodeConnectionOptions & { readonly keyCount: number | undefined })[],
): Promise<{ readonly keys: Bytes[]; readonly isSample: boolean }> {
  const total = primaries.reduce((sum, { keyCount }) => sum + (keyCount ?? MAX_KEYS), 0)
  const limitOf = (keyCount = MAX_KEYS): number =>
    total <= MAX_KEYS ? MAX_KEYS : Math.floor((keyCount * MAX_KEYS) / total)
  const scans = await mapConcurrently(primaries, NODES_AT_ONCE, (primary) =>
    sampleNode(primary, limitOf(primary.keyCount)),
  )
  const keys = scans.flatMap((scan) => scan.keys)
  return { keys: keys.slice(0, MAX_KEYS), isSample: keys.length > MAX_KEYS || scans.some(({ isWhole }) => !isWhole) }
}

async function sampleNode(
  options: NodeConnectionOptions,
  limit: number,
): Promise<{ readonly keys: Bytes[]; readonly isWhole: boolean }> {
  const { address, path } = options
  if (path?.isForeign(address) === true) throw foreignFailure(address)
  const connection = await NodeConnection.open({ ...options, commandTimeoutMs: ASK_TIMEOUT_MS })
  const keys: Bytes[] = []
  const refuse = (reply: RespValue): never => {
    throw reply.type === 'error'
      ? refusalFailure(reply.message, address)
      : new ConnectFailure('refused', address, clientMessages.badScanReply)
  }
  let cursor = '0'
  let callCount = 0
  try {
    for await (const page of scanNode((args) => connection.send(args), { count: KEYS_PER_CALL }, refuse)) {
      cursor = page.cursor
      for (const key of page.keys) keys.push(key.slice(0, MAX_KEY_BYTES))
      if (keys.length >= limit || ++callCount >= MAX_CALLS) break
    }
  } finally {
    connection.close()
  }
  return { keys: keys.slice(0, limit), isWhole: cursor === '0' && keys.length <= limit }
}
