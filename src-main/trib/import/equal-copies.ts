import type { Bytes } from '../../shared/bytes.ts'
import { compareBusyKeys } from '../mover/busy-keys.ts'
import { dropCopies, dropUnlessChanged, type CopiesToDrop } from '../safe-deletion.ts'
import { haveSameFieldExpiries, longerLivedKeys } from './later-expiries.ts'

/**
 * For keys that an interrupted MIGRATE may have left at both ends, where clients can write to either. Deletes those at `holder` that have
 * the same value at `owner`. If one lives longer at `holder`, a client has renewed it, and the other gets that expiry first.
 * @returns the keys that were deleted
 * @throws TribRefusal, ConnectFailure
 */
export async function dropEqualCopies({ keys, ...ends }: CopiesToDrop): Promise<Bytes[]> {
  const dropped: Bytes[] = []
  for (const key of (await compareBusyKeys(ends.holder, ends.owner, keys)).same) {
    const isDropped = await dropUnlessChanged(ends, key, () => levelEqualCopy(ends, key))
    if (isDropped ?? (await dropCopies({ ...ends, keys: [key] })).dropped.length === 1) dropped.push(key)
  }
  return dropped
}

/** Whether both have the same value. Then the key lives no shorter at `owner` afterwards. @throws TribRefusal, ConnectFailure */
export async function levelEqualCopy(
  { holder, owner }: Pick<CopiesToDrop, 'holder' | 'owner'>,
  key: Bytes,
): Promise<boolean> {
  const { same } = await compareBusyKeys(holder, owner, [key])
  if (same.length === 0 || !(await haveSameFieldExpiries(holder, owner, key))) return false
  for (const { endsAtMs } of await longerLivedKeys(holder, owner, same))
    await owner.run(endsAtMs === undefined ? ['PERSIST', key] : ['PEXPIRE', key, String(endsAtMs - Date.now())])
  return true
}
