import { releaseOf } from '../../../client/server-facts.ts'
import type { Problem } from '../../finding.ts'
import type { LoggedEvent } from '../../logs/log-events.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import { quoteLatest } from '../server/helpers/logged.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { isUnlinked, type Link, linkState, loggedLinks, replicasOf } from './helpers/links.ts'
import { beforeSync, repairableLinks } from './helpers/only-copy.ts'
import { refusesFormat } from './helpers/rdb-versions.ts'

export const incompatibleVersions: Rule = {
  name: 'incompatible-versions',
  reference: {
    finds:
      'Replicas that cannot load their primary’s RDB format, which is an error once the link is down, and primaries that could not load that of a replica that takes over.',
    remedy: 'Bring the shard to one version, replicas first.',
  },
  needs: ['INFO'],
  explains: ['replica-link-down', 'stale-replica'],
  hides: ['full-sync-loop'],
  check(deployment) {
    const links = repairableLinks(deployment)
    const refusing = links.filter(refusesFormat)
    const logged = loggedLinks(deployment, 'rdb-too-new').filter(
      ({ link, events }) => isOfSync(events[0]!) && !refusesFormat(link),
    )
    const older = links.filter(
      (link) =>
        linkState(link) === 'up' &&
        !refusesFormat(link) &&
        refusesFormat({ replica: link.primary, primary: link.replica }),
    )
    return [
      ...[...Map.groupBy(refusing, isUnlinked)].map(([isDown, group]) => olderReplicas(group, isDown)),
      ...logged.map(({ link, events }) => ({ ...olderReplicas([link], true), evidence: quoteLatest(events) })),
      ...(older.length > 0 ? [olderPrimaries(older)] : []),
    ]
  },
}

/** A server logs the same of its own file when it starts. Old logs and quoted messages do not tell the role. */
function isOfSync({ role, log }: LoggedEvent): boolean {
  return role === undefined
    ? log.events.some(({ kind }) => kind === 'sync-failed' || kind === 'made-replica')
    : role === 'replica'
}

export function quoteVersions({ replica, primary }: Link): string {
  return [replica, primary].map(({ address, info }) => `${address} ${(info && releaseOf(info)) ?? '?'}`).join(', ')
}

function olderReplicas(links: readonly Link[], isDown: boolean): Problem {
  return {
    severity: isDown ? 'error' : 'warning',
    nodes: addressesOf(replicasOf(links)),
    affected: addressesOf(links.map(({ primary }) => primary)),
    summary: replicationRuleMessages.cannotLoadFormat(nodeList(replicasOf(links))),
    impact: isDown ? replicationRuleMessages.forksAndNoCopy : replicationRuleMessages.nextSyncFails,
    cause: replicationRuleMessages.rdbFormats,
    evidence: links.map(quoteVersions),
    remedy: [...beforeSync(links), { text: replicationRuleMessages.upgradeReplicas, startsServer: true }],
  }
}

function olderPrimaries(links: readonly Link[]): Problem {
  const primaries = links.map(({ primary }) => primary)
  return {
    severity: 'warning',
    nodes: addressesOf(primaries),
    summary: replicationRuleMessages.couldNotRejoin(nodeList(primaries)),
    impact: replicationRuleMessages.copyLostLater,
    cause: replicationRuleMessages.rdbFormats,
    evidence: links.map(quoteVersions),
    remedy: [{ text: replicationRuleMessages.finishUpgrade }],
  }
}
