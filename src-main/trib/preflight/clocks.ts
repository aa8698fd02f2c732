import { unixTimeMs } from '../../client/server-time.ts'
import type { Message } from '../../shared/message.ts'
import { preflightMessages } from '../messages/preflight.ts'
import { clockDifferenceMs } from '../mover/clock-difference.ts'
import { TribRefusal } from '../refusal.ts'
import { durationText } from '../transcript/lines.ts'
import type { TribNode } from '../trib-node.ts'
import { readActivity } from '../verify/activity.ts'

const MAX_AHEAD_MS = 2000
/** For checks that would hold up a repair, or that go by this machine's clock. */
export const MAX_SKEW_MS = 30_000

/** A replica has its primary's expiry times, and goes by its own clock once it has taken over. @throws ConnectFailure */
export async function clockAhead(
  replica: TribNode,
  primary: TribNode | undefined,
  limitMs = primary ? MAX_AHEAD_MS : MAX_SKEW_MS,
): Promise<TribRefusal | undefined> {
  const aheadMs = primary
    ? ((await clockDifferenceMs(primary, replica)) ?? 0)
    : (unixTimeMs(await replica.send(['TIME'])) ?? 0) - Date.now()
  if (aheadMs <= limitMs) return undefined
  return new TribRefusal('NOT_SYNCED', [
    preflightMessages.replicaClockAhead(
      replica.name,
      durationText(aheadMs),
      primary?.name ?? preflightMessages.thisMachine,
    ),
    preflightMessages.setClocks,
  ])
}

/**
 * However a hash moves, its fields keep their absolute expiry times, and the target reads those by its own clock.
 * @returns a warning if the clocks cannot be compared
 * @throws TribRefusal TARGET_REFUSES, ConnectFailure
 */
export async function refuseEarlyFieldExpiry(source: TribNode, target: TribNode): Promise<Message | undefined> {
  const aheadMs = await clockDifferenceMs(source, target)
  if (aheadMs !== undefined && aheadMs <= MAX_AHEAD_MS) return undefined
  const reading = await readActivity(source)
  if (reading !== undefined && reading.volatileHashes + reading.activity.fieldExpiries === 0) return undefined
  if (aheadMs !== undefined) refuseFieldsAt(target, aheadMs, source.name)
  return reading && preflightMessages.clocksUnknownForFields(source.name, target.name)
}

/** The same for hashes with expiring fields from a backup, whose other expiries go by this machine's clock. @throws TribRefusal TARGET_REFUSES, ConnectFailure */
export async function refuseEarlyRestoredFields(target: TribNode): Promise<void> {
  const thereMs = unixTimeMs(await target.send(['TIME']))
  if (thereMs !== undefined) refuseFieldsAt(target, thereMs - Date.now(), preflightMessages.thisMachine)
}

/** Call it before a hash with expiring fields is sent. @throws TribRefusal TARGET_REFUSES */
export function refuseFieldsAt(target: Pick<TribNode, 'name'>, aheadMs: number, sourceName: Message): void {
  if (aheadMs <= MAX_AHEAD_MS) return
  throw new TribRefusal('TARGET_REFUSES', [
    preflightMessages.clockAheadForFields(target.name, durationText(aheadMs), sourceName),
    preflightMessages.setClocks,
  ])
}
