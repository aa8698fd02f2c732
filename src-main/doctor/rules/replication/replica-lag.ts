import { formatAddress } from '../../../shared/address.ts'
import { formatBytes } from '../../../shared/format.ts'
import type { Message } from '../../../shared/message.ts'
import { PING_BYTES } from '../../../topology/replication/sync-loss.ts'
import { preflightMessages } from '../../../trib/messages/preflight.ts'
import { listedReplicas } from '../../../trib/mover/replicas-word.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { Fields, ServerSnapshot } from '../../snapshot.ts'
import { dataServers } from '../server/helpers/servers.ts'
import { commandAt, MB } from '../server/helpers/steps.ts'
import { type Link, linksOf, sharesHistory } from './helpers/links.ts'

const MUCH_LAG_BYTES = MB
/** A replica acknowledges once a second. */
const SILENT_S = 5
const CUT_OFF_S = 15
const STALL_MS = 500

export const replicaLag: Rule = {
  name: 'replica-lag',
  reference: {
    finds:
      'A replica that is 1 MB behind its primary in two samples, or that far behind and silent for 5 s, or behind at all and silent for 15 s. Also one that is paused, or is behind and applies nothing between the samples.',
    remedy: 'Find what holds up the replica or the network.',
  },
  backup: 'needless',
  needs: ['INFO'],
  check(deployment) {
    const problems = [...dataServers(deployment).flatMap(silentReplicas), ...linksOf(deployment).flatMap(lastingLag)]
    return [...new Map(problems.map((problem) => [problem.nodes[0], problem])).values()]
  },
}

function lastingLag({ replica, primary }: Link): Problem[] {
  const lagBytes = lastingGapBytes({ replica, primary })
  if (replica.info?.get('master_link_status') === 'down') return []
  const isStalled = replica.info?.get('paused_reason') === 'client_pause' || appliesNothing({ replica, primary })
  if (lagBytes < MUCH_LAG_BYTES && !isStalled) return []
  const problem = problemOf(
    Math.max(0, lagBytes),
    replica.address,
    primary,
    quoteFields(replica, 'slave_repl_offset', 'paused_reason'),
  )
  return [isStalled ? { ...problem, cause: preflightMessages.appliesNothing(replica.address) } : problem]
}

/** The lesser of two samples, since one large write on its way is no trouble. */
function lastingGapBytes({ replica, primary }: Link): number {
  return Math.min(gapBytes(replica.info, primary.info), gapBytes(replica.earlier?.info, primary.earlier?.info))
}

export function appliesNothing(link: Link, forMs = STALL_MS): boolean {
  return lastingGapBytes(link) > PING_BYTES && standsStill(link.replica, forMs)
}

function standsStill({ info, earlier }: ServerSnapshot, forMs: number): boolean {
  return (
    (earlier?.elapsedMs ?? 0) >= forMs && info?.get('slave_repl_offset') === earlier?.info?.get('slave_repl_offset')
  )
}

function gapBytes(replica: Fields | undefined, primary: Fields | undefined): number {
  const [copied, written] = [numberAt(replica, 'slave_repl_offset'), numberAt(primary, 'master_repl_offset')]
  return copied !== undefined && written !== undefined && sharesHistory(replica, primary) ? written - copied : 0
}

/** One that is still loading its first copy is listed with offset 0. */
function silentReplicas(primary: ServerSnapshot): Problem[] {
  const written = numberAt(primary.info, 'master_repl_offset') ?? 0
  return listedReplicas(primary.info ?? new Map())
    .filter(({ isOnline, lagS, offset }) => isOnline && lagS >= SILENT_S && offset > 0)
    .filter(({ lagS, offset }) => written - offset >= (lagS >= CUT_OFF_S ? 1 : MUCH_LAG_BYTES))
    .map((listed) =>
      problemOf(
        written - listed.offset,
        formatAddress(listed),
        primary,
        replicationRuleMessages.silentFor(listed.lagS),
      ),
    )
}

function problemOf(lagBytes: number, address: string, primary: ServerSnapshot, evidence: Message): Problem {
  return {
    severity: 'warning',
    nodes: [address],
    value: lagBytes,
    summary: replicationRuleMessages.lagging(address, formatBytes(lagBytes), primary.address),
    impact: replicationRuleMessages.staleReplica,
    cause: replicationRuleMessages.slowerThanWrites,
    evidence: [quoteFields(primary, 'master_repl_offset'), evidence],
    remedy: [{ text: replicationRuleMessages.findSlowness, commands: commandAt([{ address }], 'SLOWLOG', 'GET') }],
  }
}
