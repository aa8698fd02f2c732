import type { Bytes } from '../../../shared/bytes.ts'
import { type Address, isSameAddress } from './address.ts'
import { report } from './events.ts'
import { addressOf } from './find-address.ts'
import type { Primary } from './instance.ts'
import { addReplica, removeReplicas, removeSentinel } from './instances.ts'
import { closeLink } from './links.ts'
import type { Step } from './step.ts'

/** Forgets what was learned about a primary: replicas, a failover under way and, unless they are kept, the other sentinels (sentinelResetMaster). */
export function resetPrimary(
  step: Step,
  primary: Primary,
  { keepsSentinels }: { readonly keepsSentinels: boolean },
): void {
  const { nowMs } = step
  removeReplicas(step, primary)
  if (!keepsSentinels) for (const runId of [...primary.sentinels.keys()]) removeSentinel(step, primary, runId)
  closeLink(step, primary.link)
  Object.assign(primary, {
    isDown: false,
    isObjectivelyDown: false,
    isRebooting: false,
    isScriptKillSent: false,
    leader: '',
    runId: '',
    reportedRole: 'master',
    roleReportedMs: nowMs,
  })
  Object.assign(primary.failover, {
    state: 'none',
    isForced: false,
    stateChangedMs: 0,
    startedMs: 0,
    promoted: undefined,
  })
  Object.assign(primary.link, { pingWaitsSinceMs: nowMs, pingSentMs: 0, availableMs: nowMs, pongMs: nowMs })
}

/**
 * Watches the same primary at another address. The old one becomes a replica, so that it is reconfigured once it is back
 * (sentinelResetMasterAndChangeAddress).
 */
export function moveTo(step: Step, primary: Primary, host: Bytes, port: number): void {
  const address = addressOf(step, host, port)
  if (address === undefined) return
  const others: Address[] = [...primary.replicas.values()]
    .map((replica) => replica.address)
    .filter((other) => !isSameAddress(other, address))
  if (!isSameAddress(address, primary.address)) others.push(primary.address)
  resetPrimary(step, primary, { keepsSentinels: true })
  Object.assign(primary, { address, objectivelyDownSinceMs: 0, downSinceMs: 0 })
  for (const other of others) {
    const replica = addReplica(step, primary, other.hostname, other.port)
    if (typeof replica !== 'string') report(step, 'notice', '+slave', replica)
  }
  step.save()
}
