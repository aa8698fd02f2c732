import type { Message } from '../../../shared/message.ts'
import { isCurrentView, unansweredMs } from '../../cluster-members.ts'
import type { Shard } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { type LoggedEvent, quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import { linkState, toldBy } from '../replication/helpers/links.ts'
import { nodeList, shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { isReportedOk } from './helpers/cluster-info.ts'
import { type Cluster, clustersOf, hasMajority } from './helpers/clusters.ts'
import { quoteLoss, quoteSome } from './helpers/evidence.ts'
import { isStale, isWorking, promotionOf, successorIn } from './helpers/members.ts'
import { RESTART_WITH_DATA, quoteKeyCount, restartSteps } from './helpers/saving.ts'

/** With default settings, two elections would have been held by then. */
const OVERDUE_MS = 120_000

export const staleReplica: Rule = {
  name: 'stale-replica',
  reference: {
    finds:
      'A replica that would start no election: it has not synced since its start, or its link has been down for longer than `cluster-replica-validity-factor` allows (175 s by default). It is an error once its primary is down and no other replica can take over.',
    remedy:
      'Restore the link, or start the primary with its data. Otherwise CLUSTER FAILOVER FORCE, unless the replica is empty. A validity factor of 0 avoids the wait, but also lets an empty replica take over.',
  },
  kinds: ['cluster'],
  needs: ['INFO', 'CONFIG GET'],
  explains: ['primary-down'],
  check(deployment) {
    const events = unresolvedEvents(deployment, 'replica-too-stale')
    const clusters = clustersOf(deployment).filter(({ servers }) => servers.some(isCurrentView))
    if (clusters.length > 0) return clusters.flatMap((cluster) => inCluster(cluster, events))
    if (events.length > 0 && !isReportedOk(deployment)) return [fromLogs(events)]
    return riskOf([...deployment.members.values()].filter(isStale))
  },
}

const STALE = { mark: 'cannot-take-over', cause: clusterRuleMessages.staleCause } as const

function inCluster(cluster: Cluster, events: readonly LoggedEvent[]): Problem[] {
  const canElect = hasMajority(cluster)
  const addresses = new Set(addressesOf([...cluster.members.values()]))
  const byNode = Map.groupBy(events, ({ node }) => (addresses.has(node) ? node : undefined))
  return cluster.serving.flatMap((shard) => {
    const replicas = shard.replicas.filter(isWorking)
    const isSuspect = (replica: Member): boolean =>
      !replica.server?.info?.has('role') && !isBarred(replica) && (byNode.has(undefined) || isOverdue(shard.primary))
    const isProven = (replica: Member): boolean => isStale(replica) || byNode.has(replica.address)
    const isStuck =
      canElect &&
      shard.primary.isDown &&
      replicas.length > 0 &&
      replicas.every((replica) => isProven(replica) || isSuspect(replica))
    if (!isStuck) return riskOf(replicas.filter(isStale), shard.primary)
    const logged = [...addressesOf(replicas), undefined].flatMap((node) => byNode.get(node) ?? [])
    return [outageOf(shard, replicas.every(isProven), logged)]
  })
}

function isBarred({ listings }: Member): boolean {
  return listings.some(({ line }) => line.flags.has('nofailover'))
}

function isOverdue({ flagged, listings }: Member): boolean {
  return flagged === 'failed' && listings.some((listing) => unansweredMs(listing) > OVERDUE_MS)
}

function outageOf(shard: Shard, isSure: boolean, events: readonly LoggedEvent[]): Problem {
  const [primary, replicas] = [shard.primary, shard.replicas.filter(isWorking)]
  const successor = successorIn(shard)
  return {
    ...STALE,
    severity: 'error',
    nodes: addressesOf(replicas),
    affected: [primary.address],
    summary: clusterRuleMessages.tooStale(nodeList(replicas), isSure),
    impact: clusterRuleMessages.slotsFail,
    evidence: [...quoteLoss(primary), ...quoteSome(replicas, quoteAge), ...quoteSome(events, quoteEvent)],
    remedy: successor
      ? [
          RESTART_WITH_DATA,
          {
            text: clusterRuleMessages.forceStale(successor.address),
            ...promotionOf(successor, 'force'),
            isFallback: true,
          },
        ]
      : [...restartSteps(shard), { text: clusterRuleMessages.forceEmpty(replicas[0]!.address), isFallback: true }],
  }
}

function riskOf(stale: readonly Member[], primary?: Member): Problem[] {
  if (stale.length === 0) return []
  const isStuck = stale.some(
    (replica) =>
      linkState({ replica: toldBy(replica), primary: primary ? toldBy(primary) : { address: '' } }) === 'down',
  )
  return [
    {
      ...STALE,
      severity: isStuck ? 'warning' : 'info',
      nodes: addressesOf(stale),
      summary: clusterRuleMessages.wouldBeTooStale(nodeList(stale)),
      impact: clusterRuleMessages.staleImpact,
      evidence: quoteSome(stale, quoteAge),
      remedy: isStuck && !primary?.isDown ? [{ text: clusterRuleMessages.restoreLink }] : [],
    },
  ]
}

function quoteAge(replica: Member): Message[] {
  if (replica.server?.info === undefined) return []
  return [
    quoteFields(
      replica.server,
      'master_link_down_since_seconds',
      'cluster-node-timeout',
      'cluster-replica-validity-factor',
    ),
    ...quoteKeyCount(replica),
  ]
}

function fromLogs(events: readonly LoggedEvent[]): Problem {
  const nodes = [...new Set(events.map(({ node }) => node))]
  const node = nodes[0]!
  // The logs do not tell which replicas share a primary, nor which has the latest data.
  const force =
    nodes.length === 1
      ? {
          text: clusterRuleMessages.forceStale(node),
          commands: [{ node, args: ['CLUSTER', 'FAILOVER', 'FORCE'] }],
          isFallback: true,
        }
      : { text: clusterRuleMessages.giveAllViews }
  return {
    ...STALE,
    severity: 'error',
    nodes,
    summary: clusterRuleMessages.tooStale(shortList(nodes), true),
    impact: clusterRuleMessages.slotsFail,
    evidence: quoteSome(events, quoteEvent),
    remedy: [RESTART_WITH_DATA, force],
  }
}
