import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replicasOf, type LoadedNode } from '../cluster-view.ts'
import { SlotOwners } from '../import/slot-owners.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { slotsOf } from '../../shared/slots.ts'
import { backupMessages } from '../messages/backup.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'

/** The connections to the primaries that serve slots, for sending each key to its owner. */
export class KeyOwners {
  readonly nodes: readonly TribNode[]
  private readonly loaded: readonly Pick<LoadedNode, 'node' | 'myself'>[]
  private readonly bySlot = new Map<number, TribNode>()

  constructor(loaded: readonly Pick<LoadedNode, 'node' | 'myself'>[]) {
    for (const { node, myself } of loaded)
      if (myself.role !== 'replica') for (const slot of slotsOf(myself.slotRanges)) this.bySlot.set(slot, node)
    this.loaded = loaded
    this.nodes = [...new Set(this.bySlot.values())]
  }

  /** As they are now, during an operation. @throws TribRefusal, ConnectFailure */
  static async of(context: Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>): Promise<KeyOwners> {
    const nodes = await context.nodes.all((await SlotOwners.of(context)).nodeIds)
    return new KeyOwners(await Promise.all(nodes.map(async (node) => ({ node, ...(await node.view()) }))))
  }

  replicasOf(owner: TribNode): TribNode[] {
    return replicasOf(owner, this.loaded)
  }

  /** @throws TribRefusal when nobody serves the slot of a key */
  group<Keyed extends { readonly key: Bytes }>(keys: readonly Keyed[]): ReadonlyMap<TribNode, readonly Keyed[]> {
    return Map.groupBy(keys, ({ key }) => {
      const owner = this.bySlot.get(keySlot(key))
      if (owner === undefined) throw new TribRefusal('NEEDS_FIX', [backupMessages.slotNotServed(keySlot(key))])
      return owner
    })
  }
}
