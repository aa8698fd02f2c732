import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { keyText } from '../transcript/key-text.ts'
import type { OperationContext } from '../operation/operation-context.ts'
import { presentPrimary } from '../operation/present-primary.ts'
import { slotsOf } from '../../shared/slots.ts'
import { importMessages } from '../messages/import.ts'
import { TribRefusal } from '../refusal.ts'

/** Which node serves a key, according to the nodes themselves. */
export class SlotOwners {
  readonly slots: readonly number[]
  private readonly owners: ReadonlyMap<number, string>

  private constructor(owners: ReadonlyMap<number, string>) {
    this.owners = owners
    this.slots = [...owners.keys()]
  }

  /**
   * Asks all primaries of the plan, or the replicas that have taken their place.
   * @throws TribRefusal, ConnectFailure
   */
  static async of(context: Pick<OperationContext, 'nodes' | 'onEvent' | 'signal'>): Promise<SlotOwners> {
    const owners = new Map<number, string>()
    for (const planned of context.nodes.primaryIds) {
      const nodeId = await presentPrimary(planned, context)
      const { myself } = await (await context.nodes.get(nodeId)).view()
      for (const slot of slotsOf(myself.slotRanges)) owners.set(slot, nodeId)
    }
    return new SlotOwners(owners)
  }

  get nodeIds(): readonly string[] {
    return [...new Set(this.owners.values())]
  }

  /** Differs when another node serves a slot. */
  get signature(): string {
    const parts: string[] = []
    let last: string | undefined
    for (const [slot, owner] of this.owners) {
      if (owner !== last) parts.push(`${slot} ${owner}`)
      last = owner
    }
    return parts.join()
  }

  /** The owner's node id. @throws TribRefusal when nobody serves the key's slot */
  ownerOf(key: Bytes): string {
    const slot = keySlot(key)
    const owner = this.owners.get(slot)
    if (owner === undefined) throw new TribRefusal('NEEDS_FIX', [importMessages.slotUnknown(slot, keyText(key))])
    return owner
  }
}
