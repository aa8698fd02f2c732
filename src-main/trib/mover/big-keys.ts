import type { Bytes } from '../../shared/bytes.ts'
import type { Message } from '../../shared/message.ts'
import type { BigKey } from '../event.ts'
import { moveMessages } from '../messages/move.ts'
import { tribMessages } from '../messages/trib.ts'
import { nodeTimeoutMsOf } from '../node-settings.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { datasetBytes, keySizes } from './key-sizes.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'

/** How much of a large value DUMP, transfer and RESTORE get done, in bytes of memory per millisecond. A cautious estimate. */
const BYTES_PER_MS = 50_000
/** A node that is silent for the node timeout is suspected. A quarter of it leaves room for the node's other work. */
const SHARE_OF_NODE_TIMEOUT = 1 / 4
const USUAL_NODE_TIMEOUT_MS = 15_000

/** Knows from which size on a key of one node is too big to be moved without asking. */
export class BigKeyWatch {
  readonly limitBytes: number
  /** Of all the node's data; Infinity if it doesn't say. */
  readonly usedBytes: number

  private constructor(limitBytes: number, usedBytes: number) {
    this.limitBytes = limitBytes
    this.usedBytes = usedBytes
  }

  /** False if all data of the node together is below the limit. Then none of its keys needs checking. */
  get isNeeded(): boolean {
    return this.usedBytes > this.limitBytes
  }

  /** @param member the node of the cluster whose timeout counts */
  static async of(node: TribNode, member = node): Promise<BigKeyWatch> {
    const [limitBytes, info] = await Promise.all([
      bigKeyLimitBytes(member),
      node.send(['INFO', 'memory'], LONG_TIMEOUT_MS),
    ])
    return new BigKeyWatch(limitBytes, datasetBytes(info))
  }

  /** The keys that are too big, with their sizes. */
  async find(node: TribNode, slot: number, keys: readonly Bytes[]): Promise<BigKey[]> {
    return this.bigOf(slot, keys, await keySizes(node, keys))
  }

  /** The same as `find`, for sizes that are known already. */
  bigOf(slot: number, keys: readonly Bytes[], sizes: readonly number[]): BigKey[] {
    return keys.flatMap((key, i) => (sizes[i]! > this.limitBytes ? [bigKey(key, slot, sizes[i]!)] : []))
  }
}

/** @param member a node of the cluster @throws ConnectFailure */
export async function bigKeyLimitBytes(member: TribNode): Promise<number> {
  return (
    ((await nodeTimeoutMsOf(member, LONG_TIMEOUT_MS)) ?? USUAL_NODE_TIMEOUT_MS) * SHARE_OF_NODE_TIMEOUT * BYTES_PER_MS
  )
}

export function bigKey(key: Bytes, slot: number, sizeBytes: number): BigKey {
  return { key, slot, sizeBytes, stopMs: Math.round(sizeBytes / BYTES_PER_MS) }
}

export function bigKeySentence({ key, slot, sizeBytes, stopMs }: BigKey, nodeName: string): Message {
  return moveMessages.bigKey(
    JSON.stringify(key),
    slot,
    nodeName,
    Math.round(sizeBytes / 1e6),
    (stopMs / 1000).toFixed(1),
  )
}

export function refuseBigKeys(keys: readonly BigKey[], nodeName: string): TribRefusal {
  return new TribRefusal('BIG_KEYS', [
    ...keys.map((key) => tribMessages.error(bigKeySentence(key, nodeName))),
    moveMessages.bigKeysNotMoved,
  ])
}
