import type { Bytes } from '../../shared/bytes.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes } from '../../resp/reply-value.ts'
import type { Credentials } from '../../client/credentials.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { commandStatsOf } from '../command-calls.ts'
import { slotsOf } from '../../shared/slots.ts'
import { moveMessages } from '../messages/move.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { keySizes } from './key-sizes.ts'
import { migrateCommand } from './migrate-command.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'

const DRAWS = 20
const MAX_BYTES = 1_000_000
/** A source that reaches itself answers nobody for this long. */
const TIMEOUT_MS = 1500

/**
 * Has the source send a copy of a key that the target must refuse, as it neither serves nor imports its slot. Another server would take it,
 * or the target's count of refused commands would stay as it is. Does nothing if the source has no such key.
 * @throws TribRefusal, ConnectFailure
 */
export async function refuseOtherRoute(
  source: TribNode,
  target: TribNode,
  address: NodeAddress,
  credentials: Credentials | undefined,
): Promise<void> {
  const key = await foreignKey(source, target)
  if (key === undefined) return
  const before = await restoreStats(target)
  const reply = await source.send(
    migrateCommand({ target: address, keys: [key], timeoutMs: TIMEOUT_MS, copy: true, credentials }),
    LONG_TIMEOUT_MS,
  )
  const words = reply.type === 'error' ? reply.message : replyBytes(reply)
  if (!/^(OK|IOERR)|Target instance/.test(words ?? '')) return
  if (before === undefined ? !/^(OK|IOERR)|BUSYKEY/.test(words!) : (await restoreStats(target)) !== before) return
  throw new TribRefusal('MOVE_FAILED', [moveMessages.wrongRoute(source.name, target.name, formatAddress(address))])
}

async function foreignKey(source: TribNode, target: TribNode): Promise<Bytes | undefined> {
  const [{ myself: own }, { myself: theirs }] = await Promise.all([source.view(), target.view()])
  const taken = new Set([...slotsOf(theirs.slotRanges), ...theirs.importing.map(({ slot }) => slot)])
  const slots = new Set(slotsOf(own.slotRanges).filter((slot) => !taken.has(slot)))
  const drawn = await source.sendAll(
    Array.from({ length: DRAWS }, () => ['RANDOMKEY']),
    LONG_TIMEOUT_MS,
  )
  const keys = drawn.flatMap((reply) => (reply.type === 'bulk' && slots.has(keySlot(reply.bytes)) ? [reply.bytes] : []))
  const sizes = await keySizes(source, keys)
  return keys.find((_, i) => sizes[i]! <= MAX_BYTES)
}

/** Undefined if this user may not ask. */
async function restoreStats(target: TribNode): Promise<string | undefined> {
  const stats = await commandStatsOf(target)
  return stats && (stats.get('cmdstat_restore-asking') ?? '')
}
