import { PING_BYTES } from '../../../topology/replication/sync-loss.ts'
import type { Deployment } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import { primaryIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { Sample, ServerSnapshot } from '../../snapshot.ts'
import { toldBy } from '../replication/helpers/links.ts'
import { appliesNothing } from '../replication/replica-lag.ts'
import { countIn } from './helpers/counters.ts'
import { beforeWrites } from './helpers/disk-errors.ts'
import { dataServers, isFailingOver, isReplica, replicasAt } from './helpers/servers.ts'
import { commandAt } from './helpers/steps.ts'

/** A replica acknowledges every second. */
const SILENT_S = 3
/** About the default time between two samples. A shorter stall is no reason to abort a failover. */
const STALL_MS = 900
const QUOTED = ['master_failover_state', 'connected_slaves', 'paused_reason', 'paused_timeout_milliseconds']

export const writesPaused: Rule = {
  name: 'writes-paused',
  reference: {
    finds:
      'A primary that holds back writes in both samples: for a FAILOVER whose replica is gone, silent, stalled or out of its reach, or after CLIENT PAUSE, which only Valkey 8.1 and later report.',
    remedy: 'FAILOVER ABORT, or CLIENT UNPAUSE.',
  },
  needs: ['INFO'],
  hides: ['failover-running', 'primary-down', 'replica-link-down'],
  check: (deployment) => dataServers(deployment).flatMap((server) => problemAt(server, deployment) ?? []),
}

function problemAt(server: ServerSnapshot, deployment: Deployment): Problem | undefined {
  const samples = server.earlier?.info ? [server, server.earlier] : [server]
  const isStuck = samples.every(isFailingOver) && lacksSuccessor(server, deployment)
  if (!isStuck && (isReplica(server) || !samples.every(isPausedByClient))) return undefined
  const successor = primaryIn(server.info)
  return {
    severity: 'error',
    nodes: [server.address],
    affected: successor === undefined ? [] : [successor],
    explainsNothing: !isStuck,
    mark: 'refuses-writes',
    summary: serverRuleMessages.paused(server.address),
    impact: serverRuleMessages.pausedImpact,
    cause: isStuck ? serverRuleMessages.failoverWaits : serverRuleMessages.pausedByClient,
    evidence: [quoteFields(server, ...QUOTED, ...replicaFieldsOf(server))],
    remedy: [
      ...beforeWrites(server, deployment),
      ...(successor === undefined ? [] : [{ text: serverRuleMessages.fenceSuccessor(successor) }]),
      isStuck
        ? { text: serverRuleMessages.abortFailover, commands: commandAt([server], 'FAILOVER', 'ABORT') }
        : { text: serverRuleMessages.unpause, commands: commandAt([server], 'CLIENT', 'UNPAUSE') },
    ],
  }
}

function isPausedByClient({ info }: Sample): boolean {
  return info?.get('paused_reason') === 'client_pause'
}

/** Once a replica has caught up, the server names that one as its primary. */
function lacksSuccessor(server: ServerSnapshot, deployment: Deployment): boolean {
  const { address, info } = server
  if (isReplica(server)) {
    const successor = deployment.members.get(primaryIn(info) ?? '')
    // It is promoted by the first command on the new link, so one that stays a replica was not reached.
    const isWaiting = server.earlier?.info?.get('role') === 'slave' && successor?.server && isReplica(successor.server)
    return successor?.isDown === true || isWaiting === true
  }
  return (
    info?.get('connected_slaves') === '0' ||
    (server.earlier !== undefined && [server, server.earlier].every(waitsForUnlisted)) ||
    replicaFieldsOf(server).some((field) => countIn(info, field, 'lag') >= SILENT_S) ||
    replicasAt(deployment, address).some(
      (each) =>
        each.failure?.reason === 'timeout' || appliesNothing({ replica: toldBy(each), primary: server }, STALL_MS),
    )
  )
}

/** All replicas that are connected have caught up but for a ping, so the one that FAILOVER TO has named is not among them. */
function waitsForUnlisted(sample: Sample): boolean {
  const written = Number(sample.info?.get('master_repl_offset'))
  return replicaFieldsOf(sample).every((field) => countIn(sample.info, field, 'offset') >= written - PING_BYTES)
}

function replicaFieldsOf({ info }: Sample): string[] {
  return [...(info?.keys() ?? [])].filter((name) => /^slave\d+$/.test(name))
}
