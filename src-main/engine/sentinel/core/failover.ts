import { announcedHost } from './address.ts'
import { announce, report } from './events.ts'
import { abandonFailover, enter } from './failover-state.ts'
import { isFailingOver, type Primary } from './instance.ts'
import { reconfigureReplicas } from './reconfiguration.ts'
import { chooseReplica } from './replica-choice.ts'
import { sendReplicaOf } from './replica-of.ts'
import { moveTo } from './reset.ts'
import type { Step } from './step.ts'
import { DESYNC_MS, electedLeader } from './voting.ts'

/** Starts a failover in a new epoch, for which we ask the others to elect us (sentinelStartFailover). */
export function startFailover(step: Step, primary: Primary, { isForced }: { readonly isForced: boolean }): void {
  const { state, nowMs, random } = step
  state.currentEpoch++
  // Saved, so that after a restart we neither use the epoch again nor vote in it twice.
  step.save()
  Object.assign(primary.failover, { isForced, epoch: state.currentEpoch, startedMs: nowMs + random.below(DESYNC_MS) })
  enter(step, primary, 'wait_start')
  announce(step, 'warning', '+new-epoch', primary, String(state.currentEpoch))
  report(step, 'warning', '+try-failover', primary)
}

/** Starts a failover if enough sentinels find the primary down and the last attempt is long enough ago. @returns whether it did */
export function startFailoverIfNeeded(step: Step, primary: Primary): boolean {
  if (!primary.isObjectivelyDown || isFailingOver(primary)) return false
  const { startedMs, delayLoggedMs } = primary.failover
  const notBeforeMs = startedMs + primary.failoverTimeoutMs * 2
  if (step.nowMs < notBeforeMs) {
    if (delayLoggedMs !== startedMs)
      step.log('warning', 'Next failover delay: I will not start a failover before', notBeforeMs)
    primary.failover.delayLoggedMs = startedMs
    return false
  }
  startFailover(step, primary, { isForced: false })
  return true
}

/** Does what is next in a failover under way. One call takes one step at most (sentinelFailoverStateMachine). */
export function continueFailover(step: Step, primary: Primary): void {
  switch (primary.failover.state) {
    case 'wait_start':
      return waitForElection(step, primary)
    case 'select_slave':
      return selectReplica(step, primary)
    case 'send_slaveof_noone':
      return promote(step, primary)
    case 'wait_promotion':
      // INFO of the promoted replica ends this state.
      return abortIfLate(step, primary)
    case 'reconf_slaves':
      return reconfigureReplicas(step, primary)
    case 'none':
    case 'update_config':
      return undefined
  }
}

/** Watches the promoted replica as the primary from now on (sentinelFailoverSwitchToPromotedSlave). */
export function switchToPromoted(step: Step, primary: Primary): void {
  const { settings } = step.state
  const from = primary.address
  const to = (primary.failover.promoted ?? primary).address
  announce(
    step,
    'warning',
    '+switch-master',
    primary,
    `${primary.name} ${announcedHost(settings, from)} ${from.port} ${announcedHost(settings, to)} ${to.port}`,
  )
  moveTo(step, primary, to.hostname, to.port)
}

function waitForElection(step: Step, primary: Primary): void {
  const { state, nowMs } = step
  const { failover } = primary
  const isElected = electedLeader(step, primary, failover.epoch) === state.myId
  if (!isElected && !failover.isForced) {
    if (nowMs - failover.startedMs <= Math.min(state.periods.election, primary.failoverTimeoutMs)) return
    report(step, 'warning', '-failover-abort-not-elected', primary)
    return abandonFailover(step, primary)
  }
  report(step, 'warning', '+elected-leader', primary)
  if (state.simulated.afterElection) step.crash()
  enter(step, primary, 'select_slave')
  report(step, 'warning', '+failover-state-select-slave', primary)
}

function selectReplica(step: Step, primary: Primary): void {
  const replica = chooseReplica(step, primary)
  if (replica === undefined) {
    report(step, 'warning', '-failover-abort-no-good-slave', primary)
    return abandonFailover(step, primary)
  }
  report(step, 'warning', '+selected-slave', replica)
  primary.failover.promoted = replica
  enter(step, primary, 'send_slaveof_noone')
  report(step, 'notice', '+failover-state-send-slaveof-noone', replica)
}

function promote(step: Step, primary: Primary): void {
  const promoted = primary.failover.promoted!
  if (promoted.link.isDisconnected) return abortIfLate(step, primary)
  sendReplicaOf(step, promoted, undefined)
  report(step, 'notice', '+failover-state-wait-promotion', promoted)
  enter(step, primary, 'wait_promotion')
}

function abortIfLate(step: Step, primary: Primary): void {
  if (step.nowMs - primary.failover.stateChangedMs <= primary.failoverTimeoutMs) return
  report(step, 'warning', '-failover-abort-slave-timeout', primary)
  abandonFailover(step, primary)
}
