import { failed, OK, type Reply } from './reply.ts'

const SLOT_COUNT = 16384

/** What one node believes about all slots, and which of them it has open; changed by the rules of CLUSTER SETSLOT. */
export class ModelSlots {
  /** Of each slot that has one, as far as this node knows. */
  readonly owners = new Map<number, string>()
  readonly migrating = new Map<number, string>()
  readonly importing = new Map<number, string>()
  private readonly nodeId: string

  constructor(nodeId: string) {
    this.nodeId = nodeId
  }

  owns(slot: number): boolean {
    return this.owners.get(slot) === this.nodeId
  }

  /** @param keyCount how many keys the node has of the slot */
  set(slot: number, [state, nodeId = '']: readonly string[], keyCount: number): Reply {
    if (state === 'STABLE') {
      this.migrating.delete(slot)
      this.importing.delete(slot)
    } else if (state === 'MIGRATING') {
      if (!this.owns(slot)) return failed(`ERR I'm not the owner of hash slot ${slot}`)
      this.migrating.set(slot, nodeId)
    } else if (state === 'IMPORTING') {
      if (this.owns(slot)) return failed(`ERR I'm already the owner of hash slot ${slot}`)
      this.importing.set(slot, nodeId)
    } else
      return state === 'NODE'
        ? this.give(slot, nodeId, keyCount)
        : failed('ERR Invalid CLUSTER SETSLOT action or number of arguments.')
    return OK
  }

  /** `5 7-9 [5->-ID]`, as the node's own line of CLUSTER NODES ends. */
  wordsOf(nodeId: string): string {
    const slots = [...this.owners].flatMap(([slot, owner]) => (owner === nodeId ? [slot] : [])).sort((a, b) => a - b)
    const isLast = (slot: number, i: number): boolean => slots[i + 1] !== slot + 1
    let first: number | undefined
    const words = slots.flatMap((slot, i) => {
      first ??= slot
      if (!isLast(slot, i)) return []
      const word = first === slot ? String(slot) : `${first}-${slot}`
      first = undefined
      return [word]
    })
    if (nodeId === this.nodeId)
      words.push(
        ...[...this.migrating].map(([slot, to]) => `[${slot}->-${to}]`),
        ...[...this.importing].map(([slot, from]) => `[${slot}-<-${from}]`),
      )
    return words.join(' ')
  }

  private give(slot: number, nodeId: string, keyCount: number): Reply {
    if (slot >= SLOT_COUNT) return failed('ERR Invalid or out of range slot')
    if (this.owns(slot) && nodeId !== this.nodeId) {
      if (keyCount > 0)
        return failed(
          `ERR Can't assign hashslot ${slot} to a different node while I still hold keys for this hash slot.`,
        )
      this.migrating.delete(slot)
    }
    if (nodeId === this.nodeId) this.importing.delete(slot)
    this.owners.set(slot, nodeId)
    return OK
  }
}
