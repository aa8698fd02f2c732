import type { Bytes } from '../../engine/bytes.ts'
import { keySlot } from '../../engine/key-slot.ts'
import { ConnectFailure } from '../../explorer/connect-failure.ts'
import { WHOLE_BYTES } from '../formats/limits.ts'
import { replyIs, writeChecked, writeOnce } from './checked-write.ts'
import { clipOf, isWhole, readClipped } from './clipped-read.ts'
import { readHead } from './key-head.ts'
import { accepted, bytesOf, KeyLine, numberOf, ValueRefusal } from './key-line.ts'
import type { EditOutcome } from './value-data.ts'

/** DUMP holds the server up while it runs, so a key that is clearly too large is not even tried. */
const MOST_MEMORY_BYTES = 8 * WHOLE_BYTES
const TOO_LARGE = `The new name is in another slot, and only keys of up to ${WHOLE_BYTES / 1024 / 1024} MB are moved there. A name with the same hash tag works for any size.`

/** Never overwrites a key. @throws ValueRefusal */
export async function rename(line: KeyLine, to: Bytes): Promise<EditOutcome> {
  if (line.reach.topology.kind === 'cluster' && keySlot(line.key) !== keySlot(to)) return moveToSlot(line, new KeyLine(line.reach, to))
  return writeOnce(line, ['RENAMENX', line.key, to], (reply) => {
    if (reply.type === 'error' && reply.message.startsWith('ERR no such key')) return 'gone'
    return numberOf(accepted(reply)) === 1 ? 'done' : 'exists'
  })
}

/** No command does this. So the key is copied, and deleted only if the copy is there and the key is still the same. */
async function moveToSlot(source: KeyLine, target: KeyLine): Promise<EditOutcome> {
  const { key } = source
  const head = await readHead(source)
  if (Math.max(head.memoryBytes ?? 0, head.length ?? 0) > MOST_MEMORY_BYTES) throw new ValueRefusal(TOO_LARGE)
  const [expiry, ttl] = await source.ask(['PEXPIRETIME', key], ['PTTL', key])
  const ttlMs = numberOf(accepted(ttl!)) ?? -2
  const dump = clipOf(await readClipped(source, ['DUMP', key], { wanted: 1 }))
  if (dump === undefined || ttlMs === -2 || ttlMs === 0) return 'gone'
  if (!isWhole(dump)) throw new ValueRefusal(TOO_LARGE)
  const copied = await writeOnce(target, ['RESTORE', target.key, String(Math.max(0, ttlMs)), dump.bytes], (reply) => {
    if (reply.type === 'error' && reply.message.startsWith('BUSYKEY')) return 'exists'
    accepted(reply)
    return 'done'
  })
  if (copied !== 'done') return copied
  // Servers before 7.0 have no PEXPIRETIME.
  const sameExpiry = expiry!.type === 'integer' ? [replyIs(['PEXPIRETIME', key], bytesOf(expiry), 'both')] : []
  try {
    const copy = await readHead(target)
    if (copy.type !== head.type || copy.length !== head.length) return 'both'
    return await writeChecked(source, { checks: [...sameExpiry, { command: ['DUMP', key], version: dump.version, otherwise: 'both' }], writes: [['UNLINK', key]] })
  } catch (error) {
    // The user must hear of the copy, whatever has kept the old key from being deleted.
    if (error instanceof ValueRefusal || error instanceof ConnectFailure) return 'both'
    throw error
  }
}
