import { uncoverSlots } from '../../support/uncover-slots.ts'
import { Complained } from '../complaint.ts'
import type { Primary } from '../kind-cluster.ts'
import type { Operation } from '../operation.ts'

const LOOKED_AT_SLOTS = 30
const MIGRATE_TIMEOUT_MS = 5000

/** A slot that somebody's own script left half moved, and one that nobody serves; both have keys. */
export const fix: Operation = {
  name: 'fix',
  async run(cluster) {
    const [source, target] = (await cluster.primaries()).filter(({ slotCount }) => slotCount > 0) as [Primary, Primary]
    const [halfMoved, unserved] = (await fullestSlots(source)) as [number, number]
    await leaveHalfMoved(halfMoved, source, target)
    await cluster.succeed('fix', '--yes', cluster.seed)
    await uncoverSlots([...cluster.members], [unserved])
    await cluster.succeed('fix', '--yes', cluster.seed)
  },
}

/** Of the first slots of a primary, those with the most keys first. */
export async function fullestSlots({ node, slotRanges }: Primary): Promise<number[]> {
  const first = slotRanges[0]![0]
  const slots = Array.from({ length: LOOKED_AT_SLOTS }, (_, i) => first + i)
  const counts = await Promise.all(
    slots.map(async (slot) => ({ slot, count: Number(await node.text('cluster', 'countkeysinslot', slot)) })),
  )
  return counts.sort((a, b) => b.count - a.count).map(({ slot }) => slot)
}

export async function openSlot(slot: number, source: Primary, target: Primary): Promise<void> {
  await target.node.call('cluster', 'setslot', slot, 'importing', source.id)
  await source.node.call('cluster', 'setslot', slot, 'migrating', target.id)
}

export async function leaveHalfMoved(slot: number, source: Primary, target: Primary): Promise<void> {
  await openSlot(slot, source, target)
  const keys = (await source.node.call('cluster', 'getkeysinslot', slot, 10_000)) as string[]
  const moved = keys.filter((key) => /^[\x21-\x7e]+$/.test(key)).slice(0, Math.ceil(keys.length / 2))
  if (moved.length === 0)
    throw new Complained(
      'no key to move by hand',
      `Slot ${slot} on port ${source.node.port} has ${keys.length} keys, none of them in ASCII.`,
    )
  await source.node.call('migrate', '127.0.0.1', target.node.port, '', 0, MIGRATE_TIMEOUT_MS, 'keys', ...moved)
}
