import type { Bytes } from '../../../shared/bytes.ts'
import { announcedHost } from './address.ts'
import { type Instance, isFailingOver, type OtherSentinel, type Primary, type Replica } from './instance.ts'
import { pendingCount } from './instance-link.ts'
import type { SentinelState } from './state.ts'

type Field = readonly [name: Bytes, value: Bytes | number | bigint]

/** What SENTINEL MASTER, REPLICAS and SENTINELS tell of an instance, in Redis's order (addReplySentinelRedisInstance). */
export function describeInstance(state: SentinelState, instance: Instance, nowMs: number): readonly Field[] {
  const { link } = instance
  return [
    ['name', instance.name],
    ['ip', announcedHost(state.settings, instance.address)],
    ['port', instance.address.port],
    ['runid', instance.runId],
    ['flags', flagsOf(instance).join(',')],
    ['link-pending-commands', pendingCount(link)],
    ['link-refcount', link.owners],
    ...(instance.kind === 'primary' && isFailingOver(instance)
      ? [['failover-state', instance.failover.state] as const]
      : []),
    ['last-ping-sent', link.pingWaitsSinceMs === 0 ? 0 : nowMs - link.pingWaitsSinceMs],
    ['last-ok-ping-reply', nowMs - link.availableMs],
    ['last-ping-reply', nowMs - link.pongMs],
    ...(instance.isDown ? [['s-down-time', nowMs - instance.downSinceMs] as const] : []),
    ...(instance.kind === 'primary' && instance.isObjectivelyDown
      ? [['o-down-time', nowMs - instance.objectivelyDownSinceMs] as const]
      : []),
    ['down-after-milliseconds', instance.downAfterMs],
    ...(instance.kind === 'sentinel'
      ? sentinelFields(instance, nowMs)
      : [
          ...serverFields(instance, nowMs),
          ...(instance.kind === 'primary' ? primaryFields(instance) : replicaFields(instance)),
        ]),
  ]
}

function flagsOf(instance: Instance): Bytes[] {
  const primary = instance.kind === 'primary' ? instance : undefined
  const replica = instance.kind === 'replica' ? instance : undefined
  const flags: readonly (readonly [Bytes, boolean])[] = [
    ['s_down', instance.isDown],
    ['o_down', primary?.isObjectivelyDown === true],
    ['master', primary !== undefined],
    ['slave', replica !== undefined],
    ['sentinel', instance.kind === 'sentinel'],
    ['disconnected', instance.link.isDisconnected],
    ['master_down', instance.kind === 'sentinel' && instance.findsPrimaryDown],
    ['failover_in_progress', primary !== undefined && isFailingOver(primary)],
    ['promoted', replica !== undefined && replica === replica.primary.failover.promoted],
    ['reconf_sent', replica?.reconfiguration === 'sent'],
    ['reconf_inprog', replica?.reconfiguration === 'inprog'],
    ['reconf_done', replica?.reconfiguration === 'done'],
    ['force_failover', primary?.failover.isForced === true],
    ['script_kill_sent', instance.isScriptKillSent],
  ]
  return flags.filter(([, isSet]) => isSet).map(([name]) => name)
}

function serverFields({ infoMs, reportedRole, roleReportedMs }: Primary | Replica, nowMs: number): Field[] {
  return [
    ['info-refresh', infoMs === 0 ? 0 : nowMs - infoMs],
    ['role-reported', reportedRole],
    ['role-reported-time', nowMs - roleReportedMs],
  ]
}

function primaryFields(primary: Primary): Field[] {
  const { notificationScript, clientReconfigScript } = primary
  return [
    ['config-epoch', primary.configEpoch],
    ['num-slaves', primary.replicas.size],
    ['num-other-sentinels', primary.sentinels.size],
    ['quorum', primary.quorum],
    ['failover-timeout', primary.failoverTimeoutMs],
    ['parallel-syncs', primary.parallelSyncs],
    ...(notificationScript === '' ? [] : [['notification-script', notificationScript] as const]),
    ...(clientReconfigScript === '' ? [] : [['client-reconfig-script', clientReconfigScript] as const]),
  ]
}

function replicaFields(replica: Replica): Field[] {
  return [
    ['master-link-down-time', replica.primaryLinkDownMs],
    ['master-link-status', replica.isPrimaryLinkUp ? 'ok' : 'err'],
    ['master-host', replica.primaryHost || '?'],
    ['master-port', replica.primaryPort],
    ['slave-priority', replica.priority],
    ['slave-repl-offset', replica.offset],
    ['replica-announced', replica.isAnnounced ? 1 : 0],
  ]
}

function sentinelFields({ helloMs, leader, leaderEpoch }: OtherSentinel, nowMs: number): Field[] {
  return [
    ['last-hello-message', nowMs - helloMs],
    ['voted-leader', leader || '?'],
    ['voted-leader-epoch', leaderEpoch],
  ]
}

/** Whether enough sentinels can be reached to agree that a primary is down, and to elect one of them (sentinelIsQuorumReachable). */
export function quorumState(primary: Primary): {
  readonly usable: number
  readonly hasQuorum: boolean
  readonly hasMajority: boolean
} {
  const sentinels = [...primary.sentinels.values()]
  const usable = 1 + sentinels.filter((sentinel) => !sentinel.isDown).length
  return {
    usable,
    hasQuorum: usable >= primary.quorum,
    hasMajority: usable >= Math.floor((sentinels.length + 1) / 2) + 1,
  }
}
