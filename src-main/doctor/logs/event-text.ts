import type { Message } from '../../shared/message.ts'
import { logMessages } from '../messages/log.ts'
import type { LogEventKind } from './log-data.ts'
import type { LoggedEvent } from './log-events.ts'
import type { MergedLogs } from './merged-logs.ts'

const TEXTS: Partial<Record<LogEventKind, Message | ((subject: string) => Message)>> = {
  started: logMessages.started,
  ready: logMessages.ready,
  shutdown: logMessages.shutdown,
  crashed: logMessages.crashed,
  'aof-skipped': logMessages.aofSkipped,
  'load-failed': logMessages.loadFailed,
  'out-of-memory': logMessages.outOfMemory,
  'oom-killed': logMessages.oomKilled,
  'slow-script': logMessages.slowScript,
  'slow-fsync': logMessages.slowFsync,
  'tls-failed': logMessages.acceptFailed,
  'accept-failed': logMessages.acceptFailed,
  'save-failed': logMessages.saveFailed,
  'aof-write-failed': logMessages.saveFailed,
  'aof-write-recovered': logMessages.aofRecovered,
  'fork-failed': logMessages.forkFailed,
  'child-killed': logMessages.childKilled,
  'connect-failed': logMessages.connectFailed,
  'primary-lost': logMessages.primaryLost,
  'auth-failed': logMessages.authFailed,
  'full-sync': logMessages.fullSync,
  'sync-write-failed': logMessages.syncWriteFailed,
  'sync-failed': logMessages.syncFailed,
  'rdb-too-new': logMessages.rdbTooNew,
  synced: logMessages.synced,
  'made-primary': logMessages.madePrimary,
  'made-replica': logMessages.madeReplica,
  'backlog-exceeded': logMessages.backlogExceeded,
  'replica-buffer-exceeded': logMessages.replicaBufferExceeded,
  'replica-lost': logMessages.replicaLost,
  'new-identity': logMessages.newIdentity,
  'slot-keys-deleted': logMessages.slotKeysDeleted,
  'hard-reset': logMessages.newIdentity,
  'corrupt-nodes-conf': logMessages.corruptNodesConf,
  'address-updated': logMessages.addressUpdated,
  'id-mismatch': logMessages.idMismatch,
  'bus-buffer-exceeded': logMessages.busBufferExceeded,
  'cluster-down': logMessages.clusterDown,
  'cluster-ok': logMessages.clusterOk,
  'in-minority': logMessages.inMinority,
  'node-back': logMessages.nodeBack,
  'election-delayed': logMessages.electionDelayed,
  'election-started': logMessages.electionStarted,
  'vote-granted': logMessages.voted,
  'no-majority': logMessages.noMajority,
  'election-expired': logMessages.electionExpired,
  'replica-too-stale': logMessages.tooStale,
  'election-won': logMessages.electionWon,
  'manual-failover-asked': logMessages.pausedFor,
  'manual-failover-timeout': logMessages.failoverTimeout,
  reconfigured: logMessages.madeReplica,
  'resolve-failed': logMessages.resolveFailed,
  tilt: logMessages.tilt,
  'tilt-ended': logMessages.tiltEnded,
  'group-reset': logMessages.groupReset,
  'sdown-ended': logMessages.nodeBack,
  rebooted: logMessages.rebooted,
  'try-failover': logMessages.electionStarted,
  'leader-vote': logMessages.voted,
  'leader-elected': logMessages.electionWon,
  'not-elected': logMessages.noMajority,
  'no-good-replica': logMessages.noGoodReplica,
  'promotion-timeout': logMessages.failoverTimeout,
  'replica-promoted': logMessages.promoted,
  converted: logMessages.converted,
  'failover-requested': logMessages.failoverRequested('SENTINEL FAILOVER'),
  'node-failed': (node) => logMessages.marked(node, 'FAIL'),
  sdown: (node) => logMessages.marked(node, 'SDOWN'),
  odown: (node) => logMessages.marked(node, 'ODOWN'),
}

const FAILOVER_COMMANDS = new Map([
  ['Forced', 'CLUSTER FAILOVER FORCE'],
  ['Taking over', 'CLUSTER FAILOVER TAKEOVER'],
])

/** Undefined for routine events, which the timeline leaves out. */
export function eventText(event: LoggedEvent, logs: MergedLogs): Message | undefined {
  const { kind, detail = '', value = 0, successor = '' } = event
  if (kind === 'manual-failover')
    return logMessages.failoverRequested(FAILOVER_COMMANDS.get(detail) ?? 'CLUSTER FAILOVER')
  if (kind === 'vote-denied') return logMessages.voteDenied(logs.subjectOf(event), detail)
  if (kind === 'votes-counted') return logMessages.votesCounted(value, detail)
  if (kind === 'switch-primary') return logMessages.switched(logs.nameOf(successor))
  const text = TEXTS[kind]
  return typeof text === 'function' ? text(logs.subjectOf(event)) : text
}
