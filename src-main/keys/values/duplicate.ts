import { formatAddress } from '../../shared/address.ts'
import { formatBytes } from '../../shared/format.ts'
import { keySlot } from '../../shared/key-slot.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { memoryOf } from '../bulk/evictions.ts'
import { valueMessages } from '../messages/value.ts'
import { copyByElements } from './copy-by-elements.ts'
import { readHead } from './key-head.ts'
import { type KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'

const SPARE_BYTES = 1024 * 1024

/** COPY takes only one slot, and holds a server up for as long as a large key takes. Never overwrites a key. @throws ValueRefusal */
export async function duplicate(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { type } = await readHead(source)
  if (type === 'none') return 'gone'
  const there = await readHead(target)
  if (there.type !== 'none') return 'exists'
  if (isMoving(target)) throw new ValueRefusal(valueMessages.slotMoving)
  await requireRoom(source, there.node)
  const outcome = await copyByElements(source, target, valueMessages.notDuplicated)
  if (outcome !== 'done') return outcome
  const copy = await readHead(target).catch((error: unknown) => {
    // A refusal would say that nothing was written.
    if (!(error instanceof ValueRefusal)) throw error
  })
  return copy?.type === type ? 'done' : 'unknown'
}

/** The copy would wait for the end of the move, which may never come. */
function isMoving({ cluster, key }: KeyLine): boolean {
  return cluster.topology.nodes.some(({ migrating }) => migrating.some(({ slot }) => slot === keySlot(key)))
}

/** The usual sample can be far below a key's size, so all of it is measured. The commands take memory too. @throws ValueRefusal */
export async function requireRoom(source: KeyLine, node: NodeLabel): Promise<void> {
  const { freeBytes, policy = 'noeviction' } = (await memoryOf(source.cluster, node)).memory ?? {}
  if (freeBytes === undefined || policy === 'noeviction') return
  const [usage] = await source.ask(['MEMORY', 'USAGE', source.key, 'SAMPLES', '0'])
  if (freeBytes < 3 * (numberOf(usage) ?? Infinity) + SPARE_BYTES)
    throw new ValueRefusal(valueMessages.wouldEvict(formatAddress(node), formatBytes(freeBytes), policy))
}
