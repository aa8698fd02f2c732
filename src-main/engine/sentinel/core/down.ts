import { report } from './events.ts'
import type { Instance, Primary } from './instance.ts'
import { closeConnection } from './links.ts'
import type { Step } from './step.ts'

/** Decides whether this sentinel alone finds an instance down: SDOWN (sentinelCheckSubjectivelyDown). */
export function checkDown(step: Step, instance: Instance): void {
  closeSilentConnections(step, instance)
  const isDown =
    isSilentForTooLong(step, instance) ||
    (instance.kind === 'primary' && (claimsToBeReplica(step, instance) || isRebootingForTooLong(step, instance)))
  if (isDown === instance.isDown) return
  instance.isDown = isDown
  if (isDown) instance.downSinceMs = step.nowMs
  else instance.isScriptKillSent = false
  report(step, 'warning', isDown ? '+sdown' : '-sdown', instance)
}

function isSilentForTooLong({ nowMs }: Step, { link, downAfterMs }: Instance): boolean {
  const silentMs =
    link.pingWaitsSinceMs !== 0 ? nowMs - link.pingWaitsSinceMs : link.isDisconnected ? nowMs - link.availableMs : 0
  return silentMs > downAfterMs
}

function claimsToBeReplica({ nowMs, state }: Step, { reportedRole, roleReportedMs, downAfterMs }: Primary): boolean {
  return reportedRole === 'slave' && nowMs - roleReportedMs > downAfterMs + state.periods.info * 2
}

function isRebootingForTooLong({ nowMs }: Step, { isRebooting, rebootedMs, rebootDownAfterMs }: Primary): boolean {
  return isRebooting && nowMs - rebootedMs > rebootDownAfterMs
}

/** A connection may look open although nothing comes through. So one that was silent for long is replaced. */
function closeSilentConnections(step: Step, { link, downAfterMs }: Instance): void {
  const {
    nowMs,
    state: { periods },
  } = step
  const { commands, pubsub } = link
  const isOld = (connection: typeof commands): boolean =>
    connection !== undefined && nowMs - connection.openedMs > periods.minReconnect
  const isPingLate =
    link.pingWaitsSinceMs !== 0 &&
    nowMs - link.pingWaitsSinceMs > downAfterMs / 2 &&
    nowMs - link.pongMs > downAfterMs / 2
  if (isOld(commands) && isPingLate) closeConnection(step, commands)
  if (isOld(pubsub) && nowMs - link.pubsubHeardMs > periods.publish * 3) closeConnection(step, pubsub)
}

/** Decides whether enough sentinels find a primary down: ODOWN (sentinelCheckObjectivelyDown). */
export function checkObjectivelyDown(step: Step, primary: Primary): void {
  const agreeing = 1 + [...primary.sentinels.values()].filter((sentinel) => sentinel.findsPrimaryDown).length
  const isDown = primary.isDown && agreeing >= primary.quorum
  if (isDown === primary.isObjectivelyDown) return
  primary.isObjectivelyDown = isDown
  if (isDown) primary.objectivelyDownSinceMs = step.nowMs
  report(step, 'warning', isDown ? '+odown' : '-odown', primary, isDown ? ` #quorum ${agreeing}/${primary.quorum}` : '')
}
