import { formatAddress } from '../../shared/address.ts'
import { formatBytes } from '../../shared/format.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { memoryOf } from '../bulk/evictions.ts'
import { valueMessages } from '../messages/value.ts'
import { readHead } from './key-head.ts'
import { type KeyLine, numberOf, ValueRefusal } from './key-line.ts'

/* A node that evicts makes room for a write by deleting other keys. The commands take memory too. */

const SPARE_BYTES = 1024 * 1024
/** A cache is always full, and its smaller values must stay editable. */
const SMALL_VALUE_BYTES = 256 * 1024

/**
 * The usual sample can be far below a key's size, so all of it is measured.
 * @param guessedBytes counts for a user who may not run MEMORY USAGE
 * @throws ValueRefusal
 */
export function requireRoomForCopy(source: KeyLine, node: NodeLabel, guessedBytes = Infinity): Promise<void> {
  return requireRoom(source, node, valueMessages.wouldEvict, async () => {
    const [usage] = await source.ask(['MEMORY', 'USAGE', source.key, 'SAMPLES', '0'])
    return numberOf(usage) ?? guessedBytes
  })
}

/** @throws ValueRefusal */
export async function requireRoomForValue(line: KeyLine, sizeBytes: number): Promise<void> {
  if (sizeBytes <= SMALL_VALUE_BYTES) return
  await requireRoom(line, (await readHead(line)).node, valueMessages.saveWouldEvict, () => Promise.resolve(sizeBytes))
}

async function requireRoom(
  { cluster }: KeyLine,
  node: NodeLabel,
  refusal: typeof valueMessages.wouldEvict,
  sizeBytes: () => Promise<number>,
): Promise<void> {
  const { freeBytes, policy = 'noeviction' } = (await memoryOf(cluster, node)).memory ?? {}
  if (freeBytes === undefined || policy === 'noeviction') return
  if (freeBytes < 3 * (await sizeBytes()) + SPARE_BYTES)
    throw new ValueRefusal(refusal(formatAddress(node), formatBytes(freeBytes), policy))
}
