import type { Bytes } from '../shared/bytes.ts'
import { least } from '../shared/extremes.ts'
import { briefPortions, portionsOf } from './mover/brief-portions.ts'
import { keySizes } from './mover/key-sizes.ts'
import { settingOf } from './node-settings.ts'
import { roomAt } from './preflight/room.ts'
import type { TribNode } from './trib-node.ts'

/** A reply may be larger than its value is in memory, and buffers grow in steps. */
export const SHARE_OF_ROOM = 1 / 8
const MIN_BYTES = 16_000
/** Where sizes are not known, this many keys are read at a time. */
const UNMEASURED_KEYS = 4

/** How many bytes of values may be read at once. Replies count as a node's memory until they are sent, and it may evict keys for them. @throws ConnectFailure */
export async function readableBytes(node: TribNode): Promise<number> {
  const room = await roomAt(node)
  return room?.evicts === true ? Math.max(MIN_BYTES, room.freeBytes * SHARE_OF_ROOM) : Infinity
}

/** The size of its replies at which a node may close a connection. A share of `maxmemory` counts as the smallest. */
export async function replyLimitBytes(node: TribNode): Promise<number> {
  const [ofOne = '', ofAll = ''] = await Promise.all(
    ['client-output-buffer-limit', 'maxmemory-clients'].map((name) => settingOf(node, name)),
  )
  const limits = [...(/^normal (\d+) (\d+)/.exec(ofOne)?.slice(1) ?? []), ofAll]
  return least([Infinity, ...limits.map((text) => parseInt(text)).filter((bytes) => bytes > 0)])
}

/**
 * Cuts a list of keys into portions whose values can be read at once, in order. A key that is larger than that comes alone.
 * @throws ConnectFailure
 */
export async function readPortions(node: TribNode, keys: readonly Bytes[]): Promise<(readonly Bytes[])[]> {
  const mostBytes = keys.length > 1 ? await readableBytes(node) : Infinity
  const brief = await briefPortions(node, keys, (key) => key)
  if (mostBytes === Infinity) return brief
  const portions: Bytes[][] = []
  for (const some of brief)
    portions.push(
      ...portionsOf(
        some,
        (await keySizes(node, some)).map((size) => size || mostBytes / UNMEASURED_KEYS),
        mostBytes,
      ),
    )
  return portions
}
