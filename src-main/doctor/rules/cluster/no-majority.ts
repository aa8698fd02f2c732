import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import { isCurrentView } from '../../cluster-members.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { failingSlotCount, isReportedOk, withOnlyClusterInfo } from './helpers/cluster-info.ts'
import { type Cluster, clustersOf, gapsOf, hasMajority, isWhole } from './helpers/clusters.ts'
import { quoteLoss, quoteSome, quoteState } from './helpers/evidence.ts'
import { isWorking, linkDownSeconds, promotionOf, successorIn } from './helpers/members.ts'
import { RESTART_WITH_DATA } from './helpers/saving.ts'

export const noMajority: Rule = {
  name: 'no-majority',
  reference: {
    finds:
      'At least half of the primaries with slots are down or cut off, so no replica can be elected. Without CLUSTER NODES: half of the slots are failing, or a log ends while it waits for votes.',
    remedy:
      'Repair the network, or start the primaries with their data. Only if they have stopped for good, CLUSTER FAILOVER TAKEOVER at as few replicas as a majority needs.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES'],
  explains: ['cluster-down', 'primary-down', 'node-down', 'replica-link-down', 'stale-replica', 'no-replica'],
  check(deployment) {
    const clusters = clustersOf(deployment).filter(
      (cluster) => hasAllVoters(cluster) && cluster.servers.some(isCurrentView),
    )
    if (clusters.length === 0) return withoutViews(deployment)
    return clusters.filter((cluster) => cluster.serving.length > 0 && !hasMajority(cluster)).map(inCluster)
  },
}

const OUTAGE = {
  severity: 'error',
  impact: clusterRuleMessages.noMajorityImpact,
  cause: clusterRuleMessages.noMajorityCause,
} as const
const FIRST_STEPS = [{ text: clusterRuleMessages.excludePartition }, RESTART_WITH_DATA]

function hasAllVoters(cluster: Cluster): boolean {
  return isWhole(cluster) || gapsOf(cluster.members.values()).length === 0
}

function inCluster({ serving, members }: Cluster): Problem {
  const lost = serving.filter(({ primary }) => !isWorking(primary))
  const [leftCount, neededCount] = [serving.length - lost.length, Math.floor(serving.length / 2) + 1]
  const stopped = lost.filter(({ primary }) => primary.isDown)
  const isPartition = serving.length - stopped.length >= neededCount
  return {
    ...OUTAGE,
    nodes: addressesOf(lost.map(({ primary }) => primary)),
    affected: addressesOf([...members.values()]),
    summary: clusterRuleMessages.noMajority(leftCount, serving.length, neededCount),
    evidence: quoteSome(lost, ({ primary }) => quoteLoss(primary)),
    remedy: isPartition
      ? [{ text: clusterRuleMessages.repairBus }]
      : [...FIRST_STEPS, ...takeovers(stopped, neededCount - leftCount)],
    value: lost.length,
  }
}

/** One more than needed would race with the election that the others make possible. */
function takeovers(stopped: readonly Shard[], count: number): RemedyStep[] {
  // The replica that had its link last has missed the least.
  const ageOf = (shard: Shard): number =>
    Math.min(linkDownSeconds(successorIn(shard) ?? shard.primary), Number.MAX_VALUE)
  const steps = stopped
    .toSorted((a, b) => ageOf(a) - ageOf(b))
    .flatMap((shard): RemedyStep[] => {
      const successor = successorIn(shard)
      return successor
        ? [
            {
              text: clusterRuleMessages.takeOver(shard.primary.address, successor.address),
              ...promotionOf(successor, 'takeover'),
              isFallback: true,
            },
          ]
        : []
    })
  return steps.length < count
    ? [...steps, { text: clusterRuleMessages.giveUpSlots, isFallback: true }]
    : steps.slice(0, count)
}

function withoutViews(deployment: Deployment): Problem[] {
  const servers = withOnlyClusterInfo(deployment).filter(suspectsHalf)
  const events = isReportedOk(deployment) ? [] : unresolvedEvents(deployment, 'no-majority')
  const nodes = [...new Set([...addressesOf(servers), ...events.map(({ node }) => node)])]
  if (nodes.length === 0) return []
  return [
    {
      ...OUTAGE,
      nodes,
      summary: clusterRuleMessages.probablyNoMajority(shortList(nodes)),
      evidence: [...quoteSome(servers, quoteState), ...quoteSome(events, quoteEvent)],
      remedy: [...FIRST_STEPS, { text: clusterRuleMessages.takeOverByHand, isFallback: true }],
    },
  ]
}

/** It takes a majority to turn `fail?` into `fail`. */
function suspectsHalf(server: ServerSnapshot): boolean {
  const { clusterInfo } = server
  return (
    clusterInfo?.get('cluster_state') === 'fail' &&
    clusterInfo.get('cluster_slots_pfail') !== '0' &&
    failingSlotCount(server) >= SLOT_COUNT / 2
  )
}
