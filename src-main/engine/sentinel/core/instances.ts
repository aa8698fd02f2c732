import type { Bytes } from '../../../shared/bytes.ts'
import { type Address, addressText } from './address.ts'
import { addressOf } from './find-address.ts'
import { createLink } from './instance-link.ts'
import type { OtherSentinel, Primary, Replica, ServerRole } from './instance.ts'
import { leaveLink } from './links.ts'
import type { Step } from './step.ts'

/** Why an instance can't be added. */
export type Refusal = 'duplicate' | 'unknown-host' | 'bad-port'

/** Starts to watch a primary. */
export function addPrimary(step: Step, name: Bytes, host: Bytes, port: number, quorum: number): Primary | Refusal {
  const { state, nowMs } = step
  const address = checkedAddress(step, host, port)
  if (typeof address === 'string') return address
  if (state.primaries.has(name)) return 'duplicate'
  const primary: Primary = {
    ...watched(step, name, address, state.periods.defaultDownAfter),
    ...unseenServer(nowMs, 'master'),
    kind: 'primary',
    replicas: new Map(),
    sentinels: new Map(),
    quorum,
    parallelSyncs: 1,
    failoverTimeoutMs: state.periods.defaultFailoverTimeout,
    authUser: '',
    authPassword: '',
    renamedCommands: new Map(),
    notificationScript: '',
    clientReconfigScript: '',
    isObjectivelyDown: false,
    objectivelyDownSinceMs: 0,
    configEpoch: 0n,
    leader: '',
    leaderEpoch: 0n,
    rebootDownAfterMs: 0,
    isRebooting: false,
    rebootedMs: 0,
    failover: {
      state: 'none',
      isForced: false,
      epoch: 0n,
      stateChangedMs: 0,
      startedMs: 0,
      delayLoggedMs: 0,
      promoted: undefined,
    },
  }
  state.primaries.set(name, primary)
  return primary
}

/** Starts to watch a replica. Its name is its address. */
export function addReplica(step: Step, primary: Primary, host: Bytes, port: number): Replica | Refusal {
  const { state, nowMs } = step
  const address = checkedAddress(step, host, port)
  if (typeof address === 'string') return address
  const name = addressText(state.settings, address)
  if (primary.replicas.has(name)) return 'duplicate'
  const replica: Replica = {
    ...watched(step, name, address, primary.downAfterMs),
    ...unseenServer(nowMs, 'slave'),
    kind: 'replica',
    primary,
    reconfiguration: 'none',
    reconfigurationSentMs: 0,
    priority: 100,
    isAnnounced: true,
    offset: 0n,
    primaryHost: '',
    primaryPort: 0,
    isPrimaryLinkUp: false,
    primaryLinkDownMs: 0,
    primaryChangedMs: nowMs,
  }
  primary.replicas.set(name, replica)
  return replica
}

/** Starts to watch another sentinel of a primary. */
export function addSentinel(
  step: Step,
  primary: Primary,
  runId: Bytes,
  host: Bytes,
  port: number,
): OtherSentinel | Refusal {
  const address = checkedAddress(step, host, port)
  if (typeof address === 'string') return address
  if (primary.sentinels.has(runId)) return 'duplicate'
  const sentinel: OtherSentinel = {
    ...watched(step, runId, address, primary.downAfterMs),
    kind: 'sentinel',
    primary,
    runId,
    helloMs: step.nowMs,
    findsPrimaryDown: false,
    answeredMs: step.nowMs,
    leader: '',
    leaderEpoch: 0n,
  }
  primary.sentinels.set(runId, sentinel)
  shareLink(step, sentinel)
  return sentinel
}

/** Stops watching a primary, with its replicas and sentinels. */
export function removePrimary(step: Step, primary: Primary): void {
  step.state.primaries.delete(primary.name)
  removeReplicas(step, primary)
  for (const runId of [...primary.sentinels.keys()]) removeSentinel(step, primary, runId)
  leaveLink(step, primary)
}

export function removeReplicas(step: Step, primary: Primary): void {
  for (const replica of primary.replicas.values()) leaveLink(step, replica)
  primary.replicas.clear()
  primary.failover.promoted = undefined
}

/** @returns whether the primary had a sentinel of this id */
export function removeSentinel(step: Step, primary: Primary, runId: Bytes): boolean {
  const sentinel = primary.sentinels.get(runId)
  if (sentinel === undefined) return false
  primary.sentinels.delete(runId)
  leaveLink(step, sentinel)
  return true
}

/** The words of Redis for a refusal (sentinelCheckCreateInstanceErrors). */
export function refusalText(refusal: Refusal, kind: 'primary' | 'replica' | 'sentinel'): Bytes {
  if (refusal === 'unknown-host') return "Can't resolve instance hostname."
  if (refusal === 'bad-port') return 'Invalid port number.'
  return {
    primary: 'Duplicate master name.',
    replica: 'Duplicate hostname and port for replica.',
    sentinel: 'Duplicate runid for sentinel.',
  }[kind]
}

function checkedAddress(step: Step, host: Bytes, port: number): Address | Refusal {
  if (!(port >= 0 && port <= 65535)) return 'bad-port'
  return addressOf(step, host, port) ?? 'unknown-host'
}

function watched({ nowMs }: Step, name: Bytes, address: Address, downAfterMs: number) {
  return {
    name,
    address,
    downAfterMs,
    runId: '',
    link: createLink(nowMs),
    helloSentMs: nowMs,
    isDown: false,
    downSinceMs: 0,
    isScriptKillSent: false,
  }
}

function unseenServer(nowMs: number, reportedRole: ServerRole) {
  return { infoMs: 0, info: undefined, reportedRole, roleReportedMs: nowMs }
}

/** The same sentinel, seen from another primary, has a link already: one connection and one ping are enough (sentinelTryConnectionSharing). */
function shareLink(step: Step, sentinel: OtherSentinel): void {
  for (const primary of step.state.primaries.values()) {
    const same = primary === sentinel.primary ? undefined : primary.sentinels.get(sentinel.runId)
    if (same === undefined) continue
    leaveLink(step, sentinel)
    sentinel.link = same.link
    same.link.owners++
    return
  }
}
