import { report } from './events.ts'
import type { Primary, Replica } from './instance.ts'
import { sendReplicaOf } from './replica-of.ts'
import type { Step } from './step.ts'

/** Points the other replicas to the new primary, at most `parallel-syncs` at a time (sentinelFailoverReconfNextSlave). */
export function reconfigureReplicas(step: Step, primary: Primary): void {
  const promoted = primary.failover.promoted!
  const replicas = [...primary.replicas.values()]
  for (const replica of replicas) giveUpIfLate(step, replica)
  let underWay = replicas.filter(isUnderWay).length
  for (const replica of replicas) {
    if (underWay >= primary.parallelSyncs) break
    if (
      replica === promoted ||
      replica.reconfiguration !== 'none' ||
      replica.link.isDisconnected ||
      !sendReplicaOf(step, replica, promoted.address)
    )
      continue
    replica.reconfiguration = 'sent'
    replica.reconfigurationSentMs = step.nowMs
    report(step, 'notice', '+slave-reconf-sent', replica)
    underWay++
  }
  endIfDone(step, primary, promoted)
}

function isUnderWay({ reconfiguration }: Replica): boolean {
  return reconfiguration === 'sent' || reconfiguration === 'inprog'
}

/** A replica that doesn't obey must not hold up the others. It is put right later (`correctPrimary` in receive-info.ts). */
function giveUpIfLate(step: Step, replica: Replica): void {
  if (
    replica.reconfiguration !== 'sent' ||
    step.nowMs - replica.reconfigurationSentMs <= step.state.periods.replicaReconfiguration
  )
    return
  report(step, 'notice', '-slave-reconf-sent-timeout', replica)
  replica.reconfiguration = 'done'
}

/** The failover ends once all replicas that can be reached follow the new primary, or its time is up (sentinelFailoverDetectEnd). */
function endIfDone(step: Step, primary: Primary, promoted: Replica): void {
  if (promoted.isDown) return
  const { failover } = primary
  const missing = [...primary.replicas.values()].filter(
    (replica) => replica !== promoted && replica.reconfiguration !== 'done',
  )
  const isLate = step.nowMs - failover.stateChangedMs > primary.failoverTimeoutMs
  if (isLate) report(step, 'warning', '+failover-end-for-timeout', primary)
  else if (missing.some((replica) => !replica.isDown)) return
  report(step, 'warning', '+failover-end', primary)
  failover.state = 'update_config'
  failover.stateChangedMs = step.nowMs
  if (isLate) for (const replica of missing) tryOnceMore(step, replica, promoted)
}

function tryOnceMore(step: Step, replica: Replica, promoted: Replica): void {
  if (
    replica.reconfiguration === 'sent' ||
    replica.link.isDisconnected ||
    !sendReplicaOf(step, replica, promoted.address)
  )
    return
  report(step, 'notice', '+slave-reconf-sent-be', replica)
  replica.reconfiguration = 'sent'
}
