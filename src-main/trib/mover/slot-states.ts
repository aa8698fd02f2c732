import { setTimeout as delay } from 'node:timers/promises'
import type { Bytes } from '../../shared/bytes.ts'
import { moveMessages } from '../messages/move.ts'
import type { Ends } from '../operation/present-primary.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { takeSlots } from './hand-over.ts'
import { countKeys, setSlots } from './slot-commands.ts'

const TRIM_MS = 60_000
const TRIM_POLL_MS = 100

/** Opens and closes slots at the two ends of a move, and leaves none open without need when a node refuses. */
export class SlotStates {
  private readonly source: TribNode
  private readonly target: TribNode
  private readonly ids: Ends
  private readonly signal: AbortSignal | undefined

  constructor(source: TribNode, target: TribNode, ids: Ends, signal: AbortSignal | undefined) {
    this.source = source
    this.target = target
    this.ids = ids
    this.signal = signal
  }

  /**
   * Opens slots at the target. That comes before MIGRATING at the source: the other way round, a client redirected by ASK would be sent
   * back by MOVED.
   * @param halfMoved stay open whatever happens
   * @returns the slots that the target owns already
   */
  async import(slots: readonly number[], halfMoved: ReadonlySet<number>): Promise<ReadonlySet<number>> {
    const atTarget = await this.setImporting(slots)
    const owned = new Set(slots.filter((_, i) => atTarget[i]?.includes('already the owner') === true))
    const refusedAt = slots.findIndex((slot, i) => atTarget[i] !== undefined && !owned.has(slot))
    if (refusedAt === -1) return owned
    await this.closeUnused(slots.filter((slot, i) => atTarget[i] === undefined && !halfMoved.has(slot)))
    throw refusalOf(atTarget[refusedAt]!, this.target, slots[refusedAt]!)
  }

  /**
   * Redis refuses a slot while it deletes what an atomic migration has left of it, so this waits for that.
   * @returns the error of each slot, if any
   */
  private async setImporting(slots: readonly number[]): Promise<(Bytes | undefined)[]> {
    const endsAt = performance.now() + TRIM_MS
    for (;;) {
      const errors = await setSlots(this.target, slots, ['IMPORTING', this.ids.sourceId])
      if (
        !errors.some((error) => error?.includes('pending trim job')) ||
        performance.now() > endsAt ||
        this.signal?.aborted === true
      )
        return errors
      await delay(TRIM_POLL_MS)
    }
  }

  /**
   * Tells the source to redirect clients. It refuses slots that it no longer owns; these are closed at the target again.
   * @returns the refused slots and why, if there are any
   */
  async migrate(
    slots: readonly number[],
  ): Promise<{ readonly slots: ReadonlySet<number>; readonly refusal: TribRefusal } | undefined> {
    const errors = await setSlots(this.source, slots, ['MIGRATING', this.ids.targetId])
    const refused = slots.filter((_, i) => errors[i] !== undefined)
    if (refused.length === 0) return undefined
    await this.closeUnused(refused)
    return {
      slots: new Set(refused),
      refusal: refusalOf(errors[slots.indexOf(refused[0]!)]!, this.source, refused[0]!),
    }
  }

  /**
   * Closes slots at the target. A slot of which it has keys stays open, even if they are only copies that could not be deleted because the
   * source didn't confirm that it has the keys: resume and rollback look for such keys in open slots.
   */
  async closeUnused(slots: readonly number[]): Promise<void> {
    const counts = await countKeys(this.target, slots)
    await setSlots(
      this.target,
      slots.filter((_, i) => counts[i] === 0),
      ['STABLE'],
    )
  }

  /** Makes the target the owner. @throws TribRefusal */
  async take(slots: readonly number[]): Promise<void> {
    const errors = await takeSlots(this.target, slots, this.ids.targetId)
    const refusedAt = errors.findIndex((error) => error !== undefined)
    if (refusedAt !== -1) throw refusalOf(errors[refusedAt]!, this.target, slots[refusedAt]!)
  }
}

function refusalOf(error: Bytes, node: TribNode, slot: number): TribRefusal {
  return new TribRefusal('MOVE_FAILED', [moveMessages.slotChangeRefused(node.name, slot, error)])
}
