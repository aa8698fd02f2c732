import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { usualMemoryBytes } from '../../engine/replication/rdb/payload-facts.ts'
import { infoOf } from '../import/live/info-of.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { bigKey, bigKeyLimitBytes } from '../mover/big-keys.ts'
import { keySizes } from '../mover/key-sizes.ts'
import type { MoveSettings } from '../mover/move-settings.ts'
import { TribRefusal } from '../refusal.ts'
import { keyText } from '../transcript/key-text.ts'
import type { TribNode } from '../trib-node.ts'

/** No value takes more than so many times its payload, so most payloads need not be read. */
const GREATEST_GROWTH = 200

/**
 * A primary that loads one value for longer than the node timeout is replaced by its replica, and then drops the writes that it acknowledges
 * when it wakes up. This refuses such values, wherever they come from.
 */
export class BigValues {
  private readonly limitBytes: number

  private constructor(limitBytes: number) {
    this.limitBytes = limitBytes
  }

  /** @param member any node of the cluster that gets the values @throws ConnectFailure */
  static async at(member: TribNode, settings: Pick<MoveSettings, 'moveBigKeys'> | undefined): Promise<BigValues> {
    const isGuarded = settings?.moveBigKeys !== true && (await knowsOfReplicas(member))
    return new BigValues(isGuarded ? await bigKeyLimitBytes(member) : Infinity)
  }

  /** @param slowness how many times as long as for a RESTORE the node is busy with each @throws TribRefusal BIG_KEYS */
  refusePayloads(values: readonly { readonly key: Bytes; readonly dump: Bytes }[], slowness = 1): void {
    for (const { key, dump } of values)
      if (dump.length * GREATEST_GROWTH * slowness > this.limitBytes) this.refuse(key, usualMemoryBytes(dump), slowness)
  }

  /** For keys at a node that may not serve their slot. @throws TribRefusal BIG_KEYS, ConnectFailure */
  async refuseKeysAt(holder: TribNode, keys: readonly Bytes[]): Promise<void> {
    if (this.limitBytes === Infinity) return
    for (const [i, sizeBytes] of (await keySizes(holder, keys)).entries()) this.refuse(keys[i]!, sizeBytes)
  }

  private refuse(key: Bytes, sizeBytes: number, slowness = 1): void {
    if (sizeBytes * slowness <= this.limitBytes) return
    const { slot, stopMs } = bigKey(key, keySlot(key), sizeBytes * slowness)
    throw new TribRefusal('BIG_KEYS', [
      preflightMessages.bigValue(
        keyText(key),
        slot,
        Math.round(sizeBytes / 1e6),
        (stopMs / 1000).toFixed(1),
        Math.ceil(stopMs / 200) * 1000,
      ),
    ])
  }
}

/** A new replica is connected some time before gossip tells of its role. */
async function knowsOfReplicas(node: TribNode): Promise<boolean> {
  return (
    (await node.view()).lines.some(({ role }) => role === 'replica') ||
    Number((await infoOf(node, 'replication')).get('connected_slaves') ?? 0) > 0
  )
}
