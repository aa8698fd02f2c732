import type { Problem } from '../../finding.ts'
import type { LoggedEvent } from '../../logs/log-events.ts'
import { logRuleMessages } from '../../messages/log-rules.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import { copyAt } from '../cluster/helpers/members.ts'
import { lineCountOf, quoteLatest } from '../server/helpers/logged.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { isUnlinked, type Link, linksOf, linkState, loggedLinks, quoteLink } from './helpers/links.ts'
import { beforeSync } from './helpers/only-copy.ts'

const FAILED_ATTEMPTS = 3
const LOGGED_CAUSES = [
  [/not connected with my/, logRuleMessages.primaryIsReplica],
  [/Connection refused/, logRuleMessages.nobodyListens],
  [/Timeout connecting|timed out|No route|unreachable/, logRuleMessages.noAnswer],
  [/Timeout receiving|no data nor PING/, logRuleMessages.primarySilent],
  [/certificate|unknown ca/, logRuleMessages.certificateCause],
  [/reset by peer|did not respond|SSL routines/, logRuleMessages.closedByPrimary],
  [/DENIED/, logRuleMessages.protectedMode],
] as const

export const replicaLinkDown: Rule = {
  name: 'replica-link-down',
  reference: {
    finds:
      'A replica without a link to its primary. While it syncs, loads its own file, or has only just lost the link, this is only information, unless it has keys and its primary has none, or no data has arrived and the primary’s INFO is missing. In a log alone, a failure with no sync after it is a warning, and three failed connections are an error.',
    remedy: 'That of its cause, if another rule finds one. Otherwise the replica’s log has the reason.',
  },
  needs: ['INFO'],
  check(deployment) {
    const logged = loggedLinks(deployment, 'connect-failed', 'sync-failed', 'primary-lost').filter(
      ({ link, events }) => linkState(link) === 'unknown' && !events.every(isPlainLoss),
    )
    return [
      ...linksOf(deployment).filter(isUnlinked).map(problemOf),
      ...logged.map(({ link, events }) => fromLog(link, events)),
    ]
  },
}

/** Every planned failover logs this too. */
function isPlainLoss({ kind, detail }: LoggedEvent): boolean {
  return kind === 'primary-lost' && detail === undefined
}

function fromLog(link: Link, events: readonly LoggedEvent[]): Problem {
  const problem = problemOf(link)
  const isLasting = lineCountOf(events.filter(({ kind }) => kind === 'connect-failed')) >= FAILED_ATTEMPTS
  return {
    ...problem,
    ...(!isLasting && { severity: 'warning', summary: logRuleMessages.notSyncedSince(link.replica.address) }),
    cause: LOGGED_CAUSES.find(([words]) => words.test(events.at(-1)!.line))?.[1] ?? problem.cause,
    evidence: quoteLatest(events),
    remedy: [{ text: logRuleMessages.confirmPrimary }, ...problem.remedy],
  }
}

function problemOf(link: Link): Problem {
  const [replica, primary] = [link.replica.address, link.primary.address]
  const state = linkState(link)
  const found = {
    nodes: [replica],
    mark: 'no-link',
    impact: replicationRuleMessages.staleReplica,
    evidence: [quoteLink(link)],
  } as const
  const hasKeys = state === 'loading' || (state === 'syncing' && Boolean(copyAt(link.replica)?.keyCount))
  if (hasKeys && copyAt(link.primary)?.keyCount === 0)
    return {
      ...found,
      severity: 'warning',
      summary: replicationRuleMessages.willCopyEmpty(replica, primary),
      cause: replicationRuleMessages.needsFullSync,
      remedy: [{ text: replicationRuleMessages.copyFilesNow(replica) }],
    }
  if (state === 'syncing')
    return {
      ...found,
      severity: 'info',
      summary: replicationRuleMessages.syncing(replica, primary),
      cause: replicationRuleMessages.needsFullSync,
      remedy: [],
      ...(mayBeRefused(link) && { severity: 'warning', cause: replicationRuleMessages.syncMayBeRefused }),
    }
  if (state === 'loading')
    return {
      ...found,
      severity: 'info',
      summary: replicationRuleMessages.loadingOwnFile(replica),
      impact: replicationRuleMessages.answersLoading,
      cause: replicationRuleMessages.connectsAfterLoading,
      remedy: [],
    }
  if (state === 'changing')
    return {
      ...found,
      severity: 'info',
      summary: replicationRuleMessages.connecting(replica, primary),
      cause: replicationRuleMessages.linkJustChanged,
      remedy: [],
    }
  return { ...found, severity: 'error', summary: replicationRuleMessages.linkDown(replica, primary), ...repairOf(link) }
}

function repairOf(link: Link): Pick<Problem, 'cause' | 'remedy'> {
  const lacksTls = link.replica.config?.get('tls-replication') === 'no' && link.primary.config?.get('port') === '0'
  // The primary is a replica after the next failover.
  const nodes = [link.replica, link.primary].filter(({ config }) => config?.get('tls-replication') === 'no')
  const repair = lacksTls
    ? [
        {
          text: replicationRuleMessages.replicateWithTls,
          commands: configSet(nodes, 'tls-replication', 'yes'),
        },
        KEEP_SETTINGS,
      ]
    : [{ text: replicationRuleMessages.readReplicaLog(link.primary.address) }]
  return {
    cause: lacksTls ? replicationRuleMessages.primaryNeedsTls : replicationRuleMessages.unreachableOrRefused,
    remedy: [...beforeSync([link]), ...repair],
  }
}

/** Valkey 9 shows a sync in progress for as long as it is turned away. */
function mayBeRefused({ replica: { info }, primary }: Link): boolean {
  return primary.info === undefined && info?.get('master_sync_read_bytes') === '0' && info.get('loading') !== '1'
}
