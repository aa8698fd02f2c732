import { announcedHost } from './address.ts'
import { isFailingOver, type Primary } from './instance.ts'
import { request } from './links.ts'
import type { Step } from './step.ts'

/** An answer counts for this many ask periods. */
const ANSWER_VALIDITY = 5

/**
 * Asks the other sentinels whether they find a primary down, too. During a failover this also asks for their votes
 * (sentinelAskMasterStateToOtherSentinels).
 * @param isAtOnce ask even those that answered a moment ago
 */
export function askOthers(step: Step, primary: Primary, isAtOnce: boolean): void {
  const {
    nowMs,
    state: { currentEpoch, myId, periods, settings },
  } = step
  for (const sentinel of primary.sentinels.values()) {
    const ageMs = nowMs - sentinel.answeredMs
    if (ageMs > periods.ask * ANSWER_VALIDITY) Object.assign(sentinel, { findsPrimaryDown: false, leader: '' })
    if (!primary.isDown || sentinel.link.isDisconnected || (!isAtOnce && ageMs < periods.ask)) continue
    // Votes are for the epoch of our failover. If others have passed it, they have none left for us, and we must not win a later one by chance.
    const [candidate, epoch] = isFailingOver(primary) ? [myId, primary.failover.epoch] : ['*', currentEpoch]
    const { address } = primary
    request(step, sentinel, 'primary-state', [
      'SENTINEL',
      'is-master-down-by-addr',
      announcedHost(settings, address),
      String(address.port),
      String(epoch),
      candidate,
    ])
  }
}
