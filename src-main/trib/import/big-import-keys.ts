import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { BigKey } from '../event.ts'
import { importMessages } from '../messages/import.ts'
import { tribMessages } from '../messages/trib.ts'
import { BigKeyWatch, bigKeySentence } from '../mover/big-keys.ts'
import { keySizes } from '../mover/key-sizes.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import type { SlotOwners } from './slot-owners.ts'

/** Holds back keys that would stop their new owner for so long that a replica could replace it. */
export class BigImportKeys {
  private readonly source: TribNode
  private readonly watch: BigKeyWatch | undefined
  private readonly found = new Map<Bytes, BigKey>()

  private constructor(source: TribNode, watch: BigKeyWatch | undefined) {
    this.source = source
    this.watch = watch
  }

  /** @throws TribRefusal, ConnectFailure */
  static async of(
    source: TribNode,
    owners: SlotOwners,
    { nodes, settings }: Pick<OperationContext, 'nodes' | 'settings'>,
  ): Promise<BigImportKeys> {
    const isGuarded = !settings.moveBigKeys && nodes.members.some(({ role }) => role === 'replica')
    return new BigImportKeys(
      source,
      isGuarded ? await BigKeyWatch.of(source, await nodes.get(owners.nodeIds[0]!)) : undefined,
    )
  }

  /** The keys that may be sent. @throws ConnectFailure */
  async without(keys: readonly Bytes[]): Promise<readonly Bytes[]> {
    if (this.watch?.isNeeded !== true) return keys
    for (const big of this.watch.bigOf(0, keys, await keySizes(this.source, keys)))
      this.found.set(big.key, { ...big, slot: keySlot(big.key) })
    return keys.filter((key) => !this.found.has(key))
  }

  /** @throws TribRefusal BIG_KEYS if any were held back */
  refuse(): void {
    if (this.found.size === 0) return
    const lines = [...this.found.values()].map((key) => tribMessages.error(bigKeySentence(key, this.source.name)))
    throw new TribRefusal('BIG_KEYS', [...lines, importMessages.bigKeysLeft])
  }
}
