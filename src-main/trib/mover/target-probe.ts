import type { Bytes } from '../../shared/bytes.ts'
import { moveMessages } from '../messages/move.ts'
import { tagOf } from '../slot-tag.ts'
import { TribRefusal } from '../refusal.ts'
import type { TribNode } from '../trib-node.ts'
import { LONG_TIMEOUT_MS } from './slot-commands.ts'

/** Refusals of RESTORE that MIGRATE would get as well, and that don't go away by themselves: full memory, a newer payload, no disk. */
const LASTING = /OOM|DUMP payload version|Bad data format|MISCONF|READONLY/

export function isLastingRefusal(error: Bytes): boolean {
  return LASTING.test(error)
}

/** @param error the target's reply */
export function refuseTarget(target: Pick<TribNode, 'name'>, error: Bytes): TribRefusal {
  const hint = error.includes('OOM')
    ? moveMessages.freeMemory
    : /payload|Bad data/.test(error)
      ? moveMessages.updateTarget
      : moveMessages.fixAndContinue
  return new TribRefusal('TARGET_REFUSES', [moveMessages.targetRefuses(target.name, error, hint)])
}

/**
 * Restores a key of the source at the target, under another name in the same slot, as one that has expired long ago: nothing is stored. If the target refuses keys,
 * this shows before the source opens the slot. The target must be importing the slot.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function tryTarget(source: TribNode, target: TribNode, slot: number, key: Bytes): Promise<void> {
  const dump = await source.send(['DUMP', key], LONG_TIMEOUT_MS)
  // The key has expired since it was listed, or this user may not read it. MIGRATE will say more.
  if (dump.type !== 'bulk') return
  const error = await sendProbe(target, slot, dump.bytes)
  if (isLastingRefusal(error)) throw refuseTarget(target, error)
}

/**
 * The same without a value, so it only shows whether the target takes writes. Since 8.6, Redis counts a probe with a value as an expired key,
 * and each of those could excuse a missing one.
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseFullTarget(target: TribNode, slot: number): Promise<void> {
  const error = await sendProbe(target, slot, '')
  if (isLastingRefusal(error) && !error.includes('payload')) throw refuseTarget(target, error)
}

/** A server checks the user's rights first, so the target need not be importing the slot. @throws ConnectFailure */
export async function forbidsRestoring(target: TribNode, slot: number): Promise<boolean> {
  return /^NOPERM .*'restore-asking'/.test(await sendProbe(target, slot, ''))
}

async function sendProbe(target: TribNode, slot: number, dump: Bytes): Promise<Bytes> {
  const reply = await target.send(
    ['RESTORE-ASKING', `slotscope:probe:{${tagOf(slot)}}`, '1', dump, 'ABSTTL'],
    LONG_TIMEOUT_MS,
  )
  return reply.type === 'error' ? reply.message : ''
}
