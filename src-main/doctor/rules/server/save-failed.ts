import { joinMessages } from '../../../shared/message.ts'
import { failedDiskStates, hasDiskError } from '../../../trib/preflight/nodes-file.ts'
import { isStoppedByDisk } from '../../../trib/preflight/takes-writes.ts'
import type { Deployment } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { type LoggedEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { Fields, ServerSnapshot } from '../../snapshot.ts'
import { beforeWrites, keepRunning, repairDisk } from './helpers/disk-errors.ts'
import { type Logged, quoteLogged, withEvents } from './helpers/logged.ts'
import { persistenceAt } from './helpers/persistence.ts'
import { hasLostDirectory, isReplica, replicasAt } from './helpers/servers.ts'
import { commandAt, configSet } from './helpers/steps.ts'

const RDB = 'rdb_last_bgsave_status'
const REWRITE = 'aof_last_bgrewrite_status'
const APPEND = 'aof_last_write_status'

export const saveFailed: Rule = {
  name: 'save-failed',
  reference: {
    finds:
      'A node whose last snapshot, AOF write or AOF rewrite failed, or whose data directory was removed. It is an error if a primary therefore refuses writes with MISCONF, which causes no failover in a cluster, or if a replica would exit at the next write.',
    remedy:
      'Keep such replicas running with `replica-ignore-disk-write-errors`. Repair the disk without a restart, and save again. Failing that, fail over to a replica that can save.',
  },
  needs: ['INFO', 'CONFIG GET'],

  check(deployment) {
    const logged = unresolvedEvents(deployment, 'save-failed', 'aof-write-failed')
    return withEvents(deployment, logged).flatMap((each) => problemAt(each, deployment) ?? [])
  },
}

/** What INFO would say, going by the log. */
function statesIn(events: readonly LoggedEvent[]): Fields {
  return new Map([
    ['aof_enabled', '1'],
    ...events.map(({ kind }) => [kind === 'save-failed' ? RDB : APPEND, 'err'] as const),
  ])
}

function problemAt({ server, events }: Logged, deployment: Deployment): Problem | undefined {
  const { address, config } = server
  const info = server.info?.has(RDB) || server.info?.has(APPEND) ? server.info : statesIn(events)
  const failed = failedDiskStates(info)
  const hasLostFiles = hasLostDirectory(server) && (persistenceAt(server) !== 'none' || server.view !== undefined)
  if (failed.length === 0 && !hasLostFiles) return undefined
  const reason = events.findLast(({ detail }) => detail)?.detail
  const failure = failed.includes(APPEND) ? serverRuleMessages.appendFailed : serverRuleMessages.snapshotFailed
  const likelyCause = hasLostFiles ? serverRuleMessages.noDirectory : failure
  const found: Problem = {
    severity: 'warning',
    nodes: [address],
    value: 1,
    summary: serverRuleMessages.cannotSave(address),
    impact: server.view
      ? joinMessages([serverRuleMessages.restartLosesWrites, serverRuleMessages.mayExitAtChange])
      : serverRuleMessages.restartLosesWrites,
    cause: reason === undefined ? likelyCause : serverRuleMessages.writeRefused(reason),
    evidence: quoteLogged({ server, events }, ...failed, 'errorstat_MISCONF', 'stop-writes-on-bgsave-error', 'dir'),
    remedy: saveAgain(server, failed),
  }
  if (!isStoppedByDisk(info, config?.get('save'), config?.get('stop-writes-on-bgsave-error'))) return found
  if (isReplica(server) || (!info.has('role') && events[0]?.log.role === 'replica')) return ofReplica(server, found)
  const isSure = failed.includes(APPEND) || config?.has('save') || info.has('errorstat_MISCONF')
  return {
    ...found,
    severity: 'error',
    mark: 'refuses-writes',
    summary: isSure ? serverRuleMessages.refusesUnsaved(address) : serverRuleMessages.probablyRefusesUnsaved(address),
    impact: deployment.kind === 'sentinel' ? serverRuleMessages.misconfUnderSentinel : serverRuleMessages.misconf,
    remedy: [...beforeWrites(server, deployment), ...found.remedy, ...withoutDisk(server, failed, deployment)],
  }
}

function ofReplica(server: ServerSnapshot, found: Problem): Problem {
  const urgent = keepRunning([server])
  return {
    ...found,
    severity: urgent.length > 0 ? 'error' : 'warning',
    mark: 'cannot-take-over',
    impact: serverRuleMessages.replicaWithoutDisk,
    remedy: [...urgent, ...found.remedy],
  }
}

function saveAgain(server: ServerSnapshot, failed: readonly string[]): RemedyStep[] {
  // The server goes on appending to a deleted file without an error.
  const lostFile = hasLostDirectory(server) ? persistenceAt(server) : undefined
  const commands = [
    ...(failed.includes(RDB) || lostFile === 'RDB' ? commandAt([server], 'BGSAVE', 'SCHEDULE') : []),
    ...(failed.includes(REWRITE) || lostFile === 'AOF' ? commandAt([server], 'BGREWRITEAOF') : []),
  ]
  if (commands.length + failed.length === 0) return [repairDisk(server)]
  return [
    repairDisk(server),
    commands.length > 0 ? { text: serverRuleMessages.saveAgain, commands } : { text: serverRuleMessages.appendsAgain },
  ]
}

function withoutDisk(server: ServerSnapshot, failed: readonly string[], deployment: Deployment): RemedyStep[] {
  const successor = replicasAt(deployment, server.address).find(
    (replica) => replica.server?.info?.get('master_link_status') === 'up' && !hasDiskError(replica.server.info),
  )
  if (successor !== undefined && successor.listings.length > 0) {
    const plan = { kind: 'failover', nodeId: successor.id, mode: 'plain' } as const
    return [
      { text: serverRuleMessages.failOverFromDisk(successor.address), plan, seed: successor.address, isFallback: true },
    ]
  }
  if (failed.includes(APPEND))
    return successor ? [{ text: serverRuleMessages.switchFromDisk(successor.address), isFallback: true }] : []
  return [
    {
      text: serverRuleMessages.writeUnsaved,
      commands: configSet([server], 'stop-writes-on-bgsave-error', 'no'),
      isFallback: true,
    },
  ]
}
