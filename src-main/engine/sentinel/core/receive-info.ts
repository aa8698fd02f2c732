import { type Bytes, detached } from '../../../shared/bytes.ts'
import { report } from './events.ts'
import { addressOf, leadsTo } from './find-address.ts'
import { type InfoFacts, readInfo } from './info-facts.ts'
import type { Primary, Replica } from './instance.ts'
import { addReplica } from './instances.ts'
import { confirmPromotion } from './promotion.ts'
import { sendReplicaOf } from './replica-of.ts'
import type { Step } from './step.ts'

/** Takes in what a server says of itself, and puts right a replica that follows the wrong primary (sentinelRefreshInstanceInfo). */
export function receiveInfo(step: Step, server: Primary | Replica, text: Bytes): void {
  const facts = readInfo(text)
  server.info = text
  noteRunId(step, server, facts.runId)
  if (server.kind === 'primary') addListedReplicas(step, server, facts)
  else if (facts.role === 'slave') noteReplication(step, server, facts)
  server.infoMs = step.nowMs
  noteRole(step, server, facts)
  // A primary that says it is a replica counts as down after a while.
  if (step.state.isTilted || server.kind === 'primary') return
  if (facts.role === 'master') onPrimaryRole(step, server)
  else if (facts.role === 'slave') {
    correctPrimary(step, server)
    followReconfiguration(step, server)
  }
}

function noteRunId(step: Step, server: Primary | Replica, runId: Bytes | undefined): void {
  if (runId === undefined || runId === server.runId) return
  const hasRestarted = server.runId !== ''
  server.runId = detached(runId)
  if (!hasRestarted) return
  report(step, 'notice', '+reboot', server)
  if (server.kind === 'primary' && server.rebootDownAfterMs !== 0)
    Object.assign(server, { isRebooting: true, rebootedMs: step.nowMs })
}

/** Adds the replicas that a primary lists. One whose host name is still unknown waits until that is resolved. */
export function addListedReplicas(step: Step, primary: Primary, { replicas }: InfoFacts): void {
  for (const { host, port } of replicas) {
    if (addressOf(step, host, port)?.ip === '') continue
    const replica = addReplica(step, primary, detached(host), port)
    if (typeof replica === 'string') continue
    report(step, 'notice', '+slave', replica)
    step.save()
  }
}

function noteReplication(step: Step, replica: Replica, facts: InfoFacts): void {
  const primaryHost = facts.primaryHost ?? replica.primaryHost
  const primaryPort = facts.primaryPort ?? replica.primaryPort
  if (primaryHost !== replica.primaryHost || primaryPort !== replica.primaryPort) replica.primaryChangedMs = step.nowMs
  replica.primaryHost = detached(primaryHost)
  replica.primaryPort = primaryPort
  replica.isPrimaryLinkUp = facts.isPrimaryLinkUp ?? replica.isPrimaryLinkUp
  replica.priority = facts.priority ?? replica.priority
  replica.offset = facts.offset ?? replica.offset
  replica.isAnnounced = facts.isAnnounced ?? replica.isAnnounced
}

function noteRole(step: Step, server: Primary | Replica, { role, primaryLinkDownMs }: InfoFacts): void {
  if (server.kind === 'replica') server.primaryLinkDownMs = primaryLinkDownMs
  if (role === undefined || role === server.reportedRole) return
  server.roleReportedMs = step.nowMs
  server.reportedRole = role
  if (server.kind === 'replica' && role === 'slave') server.primaryChangedMs = step.nowMs
  const isExpected = role === (server.kind === 'primary' ? 'master' : 'slave')
  report(step, 'verbose', isExpected ? '+role-change' : '-role-change', server, ` new reported role is ${role}`)
}

/** A replica has become a primary: either we promoted it, or somebody else did. In the second case a hello may still explain it, so we wait before we undo it. */
function onPrimaryRole(step: Step, replica: Replica): void {
  const { primary } = replica
  const waitMs = step.state.periods.publish * 4
  if (replica === primary.failover.promoted) {
    if (primary.failover.state === 'wait_promotion') confirmPromotion(step, replica)
  } else if (
    looksSane(step, primary) &&
    wasUpFor(step, replica, waitMs) &&
    step.nowMs - replica.roleReportedMs > waitMs
  ) {
    if (sendReplicaOf(step, replica, primary.address)) report(step, 'notice', '+convert-to-slave', replica)
  }
}

function correctPrimary(step: Step, replica: Replica): void {
  const { primary, primaryHost, primaryPort } = replica
  if (leadsTo(step, primary.address, primaryHost, primaryPort)) return
  const waitMs = primary.failoverTimeoutMs
  if (!looksSane(step, primary) || !wasUpFor(step, replica, waitMs) || step.nowMs - replica.primaryChangedMs <= waitMs)
    return
  if (sendReplicaOf(step, replica, primary.address)) report(step, 'notice', '+fix-slave-config', replica)
}

/** Whether a primary is one by our configuration and in its own words, is up, and was heard of lately (sentinelMasterLooksSane). */
function looksSane({ nowMs, state }: Step, { reportedRole, isDown, isObjectivelyDown, infoMs }: Primary): boolean {
  return reportedRole === 'master' && !isDown && !isObjectivelyDown && nowMs - infoMs < state.periods.info * 2
}

function wasUpFor({ nowMs }: Step, { downSinceMs }: Replica, ms: number): boolean {
  return downSinceMs === 0 || nowMs - downSinceMs > ms
}

/** A replica on its way to the new primary first follows it, and is done once its link is up. */
function followReconfiguration(step: Step, replica: Replica): void {
  const { promoted } = replica.primary.failover
  if (
    replica.reconfiguration === 'sent' &&
    promoted !== undefined &&
    leadsTo(step, promoted.address, replica.primaryHost, replica.primaryPort)
  ) {
    replica.reconfiguration = 'inprog'
    report(step, 'notice', '+slave-reconf-inprog', replica)
  }
  if (replica.reconfiguration === 'inprog' && replica.isPrimaryLinkUp) {
    replica.reconfiguration = 'done'
    report(step, 'notice', '+slave-reconf-done', replica)
  }
}
