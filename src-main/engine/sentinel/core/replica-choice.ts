import { asciiLower } from '../../../shared/ascii.ts'
import type { Primary, Replica } from './instance.ts'
import type { Step } from './step.ts'

/** A replica must have answered a PING, and while the primary is down also an INFO, within this many ping periods. */
const FRESH_PINGS = 5
/** While the primary is up, INFO comes less often. */
const FRESH_INFOS = 3
/** A replica that had lost its primary for more than this many `down-after-milliseconds` before we did is too old. */
const MAX_DOWN_TIMES = 10

/**
 * The replica to promote: the one with the lowest priority number, then with the most data, then with the smallest run id. Undefined if none is
 * fit (sentinelSelectSlave).
 */
export function chooseReplica(step: Step, primary: Primary): Replica | undefined {
  return [...primary.replicas.values()].filter((replica) => isFit(step, replica)).sort(byFitness)[0]
}

function isFit(
  { nowMs, state: { periods } }: Step,
  { primary, isDown, link, priority, infoMs, primaryLinkDownMs }: Replica,
): boolean {
  if (isDown || link.isDisconnected || priority === 0 || nowMs - link.availableMs > periods.ping * FRESH_PINGS)
    return false
  const infoValidityMs = primary.isDown ? periods.ping * FRESH_PINGS : periods.info * FRESH_INFOS
  const downMs = primary.isDown ? nowMs - primary.downSinceMs : 0
  return nowMs - infoMs <= infoValidityMs && primaryLinkDownMs <= downMs + primary.downAfterMs * MAX_DOWN_TIMES
}

function byFitness(one: Replica, other: Replica): number {
  if (one.priority !== other.priority) return one.priority - other.priority
  if (one.offset !== other.offset) return one.offset > other.offset ? -1 : 1
  // Old servers don't tell their run id. They come last.
  const [first, second] = [one, other].map(({ runId }) => (runId === '' ? '~' : asciiLower(runId))) as [string, string]
  return first < second ? -1 : first > second ? 1 : 0
}
