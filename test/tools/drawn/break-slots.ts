import type { Seeded } from '../fuzz/seeded.ts'
import { keyId } from '../support/people-data/compare-keys.ts'
import { keyState, type KeyState } from '../support/people-data/key-state.ts'
import { tagOfSlot } from '../support/people-data/slot-tags.ts'
import { uncoverSlots } from '../support/uncover-slots.ts'
import type { DrawnCluster } from './drawn-cluster.ts'
import type { Strays } from './drawn-hazards.ts'

const MAX_KEYS = 1000

/** What other tools and people leave behind: slots half moved, closed at one end or both, keys astray, slots that nobody serves. */
export async function breakSlots(
  random: Seeded,
  { nodes, ids }: DrawnCluster,
  slots: readonly number[],
): Promise<void> {
  const [source, target] = [nodes[0]!, nodes[1]!]
  for (const slot of slots.slice(0, 1 + random.below(4))) {
    await target.call('cluster', 'setslot', slot, 'importing', ids[0]!)
    await source.call('cluster', 'setslot', slot, 'migrating', ids[1]!)
    const keys = (await source.call('cluster', 'getkeysinslot', slot, MAX_KEYS)) as string[]
    const moved = keys.filter((key) => /^[\x21-\x7e]+$/.test(key)).slice(0, random.below(keys.length + 1))
    if (moved.length > 0) await source.call('migrate', '127.0.0.1', target.port, '', 0, 5000, 'keys', ...moved)
    const closed = random.below(4)
    if (closed === 1 || closed === 3) await source.call('cluster', 'setslot', slot, 'stable')
    if (closed === 2 || closed === 3) await target.call('cluster', 'setslot', slot, 'stable')
  }
  if (random.below(2) === 0) await uncoverSlots(nodes.slice(0, 3), slots.slice(-2))
}

/** As a move leaves them that was cut off and closed by hand. Gives what must be found at their owner in the end. @param slots of the owner */
export async function leaveStrays(
  random: Seeded,
  { nodes, ids }: DrawnCluster,
  { holder, owner }: Strays,
  slots: readonly number[],
): Promise<Map<string, KeyState>> {
  const strays = new Map<string, KeyState>()
  for (const slot of slots.slice(0, 1 + random.below(3))) {
    await nodes[holder]!.call('cluster', 'setslot', slot, 'importing', ids[owner]!)
    for (let i = random.below(8); i >= 0; i--) {
      const [name, value] = [`{${tagOfSlot(slot)}}:stray:${i}`, random.hex(20)]
      await nodes[holder]!.callAsking('set', name, value)
      strays.set(keyId(Buffer.from(name)), keyState('string', value, undefined))
    }
    await nodes[holder]!.call('cluster', 'setslot', slot, 'stable')
  }
  return strays
}
