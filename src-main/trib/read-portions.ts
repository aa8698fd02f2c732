import type { Bytes } from '../engine/bytes.ts'
import { keySizes } from './mover/key-sizes.ts'
import { roomAt } from './preflight/room.ts'
import type { TribNode } from './trib-node.ts'

/** A reply may be larger than its value is in memory, and buffers grow in steps. */
const SHARE_OF_ROOM = 1 / 8
const LEAST_BYTES = 16_000
/** Where sizes are not known, this many keys are read at a time. */
const UNMEASURED_KEYS = 4

/** How many bytes of values may be read at once. Replies count as a node's memory until they are sent, and it may evict keys for them. @throws ConnectFailure */
export async function readableBytes(node: TribNode): Promise<number> {
  const room = await roomAt(node)
  return room?.evicts === true ? Math.max(LEAST_BYTES, room.freeBytes * SHARE_OF_ROOM) : Infinity
}

/**
 * Cuts a list of keys into portions whose values can be read at once, in order. A key that is larger than that comes alone.
 * @throws ConnectFailure
 */
export async function readPortions(node: TribNode, keys: readonly Bytes[]): Promise<(readonly Bytes[])[]> {
  const mostBytes = keys.length > 1 ? await readableBytes(node) : Infinity
  if (mostBytes === Infinity) return [keys]
  const sizes = await keySizes(node, keys, true)
  const portions: Bytes[][] = []
  let leftBytes = 0
  for (const [i, key] of keys.entries()) {
    const sizeBytes = sizes[i] || mostBytes / UNMEASURED_KEYS
    if (sizeBytes > leftBytes) {
      portions.push([])
      leftBytes = mostBytes
    }
    portions.at(-1)!.push(key)
    leftBytes -= sizeBytes
  }
  return portions
}
