import { keySlot } from '../../shared/key-slot.ts'
import { valueMessages } from '../messages/value.ts'
import { copyByElements } from './copy-by-elements.ts'
import { outlives } from './copy-expiry.ts'
import { readHead } from './key-head.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'
import { requireRoomForCopy } from './room.ts'
import type { EditOutcome } from './value-data.ts'

/** COPY takes only one slot, and holds a server up for as long as a large key takes. Never overwrites a key. @throws ValueRefusal */
export async function duplicate(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { type, ttlMs = -1 } = await readHead(source)
  const askedAtMs = performance.now()
  if (type === 'none') return 'gone'
  const there = await readHead(target)
  if (there.type !== 'none') return 'exists'
  if (isMoving(target)) throw new ValueRefusal(valueMessages.slotMoving)
  await requireRoomForCopy(source, there.node)
  const outcome = await copyByElements(source, target, valueMessages.notDuplicated)
  if (outcome !== 'done') return outcome
  const copy = await readHead(target).catch((error: unknown) => {
    // A refusal would say that nothing was written.
    if (!(error instanceof ValueRefusal)) throw error
  })
  if (copy?.type !== type) return 'unknown'
  return outlives(copy, { ttlMs, askedAtMs }) ? 'outlives' : 'done'
}

/** The copy would wait for the end of the move, which may never come. */
function isMoving({ cluster, key }: KeyLine): boolean {
  return cluster.topology.nodes.some(({ migrating }) => migrating.some(({ slot }) => slot === keySlot(key)))
}
