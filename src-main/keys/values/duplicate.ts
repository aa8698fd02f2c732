import { formatAddress } from '../../shared/address.ts'
import { formatBytes } from '../../shared/format.ts'
import { memoryOf } from '../bulk/evictions.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'
import { valueMessages } from '../messages/value.ts'
import { copyByElements } from './copy-by-elements.ts'
import { readHead } from './key-head.ts'
import { type KeyLine, ValueRefusal } from './key-line.ts'
import type { EditOutcome, KeyHead } from './value-data.ts'

/** COPY takes only one slot, and holds a server up for as long as a large key takes. Never overwrites a key. @throws ValueRefusal */
export async function duplicate(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { type, memoryBytes = WHOLE_BYTES } = await readHead(source)
  if (type === 'none') return 'gone'
  const there = await readHead(target)
  if (there.type !== 'none') return 'exists'
  await requireRoom(target, there, memoryBytes)
  const outcome = await copyByElements(source, target, valueMessages.notDuplicated)
  if (outcome !== 'done') return outcome
  const copy = await readHead(target).catch((error: unknown) => {
    // A refusal would say that nothing was written.
    if (!(error instanceof ValueRefusal)) throw error
  })
  return copy?.type === type ? 'done' : 'unknown'
}

/** Twice the size, since that is estimated from a sample, and the commands take memory too. @throws ValueRefusal */
async function requireRoom({ cluster }: KeyLine, { node }: KeyHead, sizeBytes: number): Promise<void> {
  const { freeBytes = Infinity, policy = 'noeviction' } = (await memoryOf(cluster, node)).memory ?? {}
  if (policy !== 'noeviction' && freeBytes < 2 * sizeBytes)
    throw new ValueRefusal(valueMessages.wouldEvict(formatAddress(node), formatBytes(freeBytes), policy))
}
