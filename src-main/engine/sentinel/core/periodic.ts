import { sendHello } from './hello.ts'
import { type Instance, isFailingOver } from './instance.ts'
import { pendingCount } from './instance-link.ts'
import { ping, request } from './links.ts'
import type { Step } from './step.ts'

/** How many requests may wait for their replies before no more are sent, for each entry that shares the link. */
const MAX_PENDING = 100

/** Sends the PING, INFO and hello that are due (sentinelSendPeriodicCommands). */
export function sendPeriodicRequests(step: Step, instance: Instance): void {
  const {
    nowMs,
    state: { periods },
  } = step
  const { link } = instance
  if (link.isDisconnected || pendingCount(link) >= MAX_PENDING * link.owners) return
  if (instance.kind !== 'sentinel' && (instance.infoMs === 0 || nowMs - instance.infoMs > infoPeriod(step, instance)))
    request(step, instance, 'info', ['INFO'])
  const pingPeriodMs = Math.min(instance.downAfterMs, periods.ping)
  if (nowMs - link.pongMs > pingPeriodMs && nowMs - link.pingSentMs > pingPeriodMs / 2) ping(step, instance)
  if (nowMs - instance.helloSentMs > periods.publish) sendHello(step, instance)
}

/** Replicas are asked every second while their primary is down, fails over, or is out of their reach: one of them may become the new primary. */
function infoPeriod({ state: { periods } }: Step, instance: Exclude<Instance, { kind: 'sentinel' }>): number {
  if (instance.kind === 'primary') return periods.info
  const { primary, primaryLinkDownMs } = instance
  const isUrgent = primary.isObjectivelyDown || isFailingOver(primary) || primaryLinkDownMs !== 0
  return isUrgent ? Math.min(1000, periods.info) : periods.info
}
