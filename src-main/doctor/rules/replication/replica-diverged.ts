import { surplusKeyCount } from '../../../topology/replication/key-gap.ts'
import { hasEvictedAsReplica, hasEvictedOrSkipped } from '../../../topology/replication/sync-loss.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { copyAt } from '../cluster/helpers/members.ts'
import { commandAt, configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { type Link, linksOf, linkState } from './helpers/links.ts'

const SKIPPED = 'unexpected_error_replies'

export const replicaDiverged: Rule = {
  name: 'replica-diverged',
  reference: {
    finds:
      'A replica with a link that has failed to run its primary’s commands, has evicted keys, or has fewer or more keys in a database than its lag explains, such as a writable replica with keys of its own. It is an error if its counters confirm that it lacks keys.',
    remedy: 'Save any keys that only it has, remove the cause, and give it a full sync.',
  },
  needs: ['INFO'],
  explains: ['evictions'],
  check: (deployment) => linksOf(deployment).filter(hasDiverged).map(problemOf),
}

export function hasDiverged(link: Link): boolean {
  const { replica, primary } = link
  if (linkState(link) !== 'up') return false
  if (hasEvictedAsReplica(replica.info, replica.config?.get('replica-ignore-maxmemory'))) return true
  return Boolean(numberAt(replica.info, SKIPPED)) || hasSurplus(primary, replica) || hasSurplus(replica, primary)
}

function hasOwnKeys({ replica, primary }: Link): boolean {
  return replica.info?.get('slave_read_only') === '0' && hasSurplus(replica, primary)
}

function causeOf(link: Link): Problem['cause'] {
  if (numberAt(link.replica.info, SKIPPED)) return replicationRuleMessages.skippedCommands
  return hasOwnKeys(link) ? replicationRuleMessages.writtenByClients : replicationRuleMessages.divergedEarlier
}

export function hasSurplus(server: ServerSnapshot, other: ServerSnapshot): boolean {
  const [own, theirs] = [copyAt(server), copyAt(other)]
  return (
    own !== undefined &&
    theirs !== undefined &&
    surplusKeyCount(own.info, theirs.info, [server.earlier?.info, other.earlier?.info]) > 0
  )
}

function problemOf(link: Link): Problem {
  const { replica, primary } = link
  const quote = (server: ServerSnapshot): string =>
    quoteFields(
      server,
      'evicted_keys',
      SKIPPED,
      'slave_read_only',
      'master_repl_offset',
      ...[...(server.info?.keys() ?? [])].filter((name) => /^db\d+$/.test(name)).slice(0, 16),
    )
  const save = {
    text: replicationRuleMessages.saveSurplus(replica.address),
    commands: commandAt([replica], 'BGSAVE', 'SCHEDULE'),
  }
  return {
    severity: hasEvictedOrSkipped(replica.info) && hasSurplus(primary, replica) ? 'error' : 'warning',
    nodes: [replica.address],
    summary: replicationRuleMessages.diverged(replica.address, primary.address),
    impact: hasOwnKeys(link) ? replicationRuleMessages.ownKeysImpact : replicationRuleMessages.divergedImpact,
    cause: causeOf(link),
    evidence: [replica, primary].map(quote),
    remedy: [
      ...(hasOwnKeys(link) ? [{ text: replicationRuleMessages.stopOwnWrites }] : []),
      ...(hasSurplus(replica, primary) ? [save] : []),
      ...(hasOwnKeys(link) && !hasEvictedOrSkipped(replica.info) ? [] : removeCause(replica)),
      { text: replicationRuleMessages.forceFullSync },
    ],
  }
}

function removeCause(replica: ServerSnapshot): RemedyStep[] {
  if (replica.config?.get('replica-ignore-maxmemory') !== 'no') return [{ text: replicationRuleMessages.matchPrimary }]
  const commands = configSet([replica], 'replica-ignore-maxmemory', 'yes')
  return [{ text: replicationRuleMessages.stopReplicaEvictions, commands }, KEEP_SETTINGS]
}
