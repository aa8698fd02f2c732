import { countKeys } from '../mover/slot-commands.ts'
import { slotsOf } from '../../shared/slots.ts'
import type { Step } from '../plan/step.ts'
import type { OperationContext } from './operation-context.ts'

/** Tells the meter the total of all moves in an operation. Keys of a node that can't be asked now are added when its turn comes. */
export async function foreseeMoves(
  steps: readonly Step[],
  { nodes, meter }: Pick<OperationContext, 'nodes' | 'meter'>,
): Promise<void> {
  const moves = steps.filter((step) => step.do === 'move-slots')
  if (moves.length < 2) return
  const keysIn = new Map<number, number>()
  let [slotCount, keyCount] = [0, 0]
  for (const { sourceId, ranges } of moves) {
    const slots = slotsOf(ranges)
    const counts = await nodes
      .get(sourceId)
      .then((source) => countKeys(source, slots))
      .catch(() => [])
    // If a slot moves more than once, its keys are not at the later source yet.
    slots.forEach((slot, i) => keysIn.set(slot, Math.max(keysIn.get(slot) ?? 0, counts[i] ?? 0)))
    slotCount += slots.length
    keyCount += slots.reduce((sum, slot) => sum + keysIn.get(slot)!, 0)
  }
  meter.foresee(slotCount, keyCount)
}
