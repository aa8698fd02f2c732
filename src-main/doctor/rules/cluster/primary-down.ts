import type { ClusterNodeLine } from '../../../client/replies/nodes.ts'
import { least } from '../../../shared/extremes.ts'
import { countSlots } from '../../../shared/slots.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { hasFailoverOff } from '../../placement.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { quoteLink, toldBy } from '../replication/helpers/links.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf, serversOf } from '../server/helpers/servers.ts'
import { failingSlotCount, withOnlyClusterInfo } from './helpers/cluster-info.ts'
import { type Cluster, clustersOf, hasMajority, isForgotten } from './helpers/clusters.ts'
import { quoteLoss, quoteSome, quoteState } from './helpers/evidence.ts'
import {
  isWorking,
  keyCountOf,
  hadLinkToTheEnd,
  promotionByHand,
  promotionOf,
  historyOf,
  successorIn,
} from './helpers/members.ts'
import { RESTART_WITH_DATA, restartSteps } from './helpers/saving.ts'

const WITHOUT_DETAILS = [RESTART_WITH_DATA, { text: clusterRuleMessages.giveAllViews }]

export const primaryDown: Rule = {
  name: 'primary-down',
  reference: {
    finds:
      'A primary that the other nodes or the sentinels have lost, and that no replica has replaced. In a cluster, only one with slots.',
    remedy:
      'Promote the replica with the latest data, or start the primary with its data. A primary that restarts empty empties its replicas.',
  },
  needs: [],
  explains: ['cluster-down', 'replica-link-down', 'node-down', 'replica-not-promotable'],
  check(deployment) {
    if (deployment.kind !== 'cluster')
      return deployment.shards.filter(({ primary }) => primary.isDown).map((shard) => withoutCluster(shard, deployment))
    const clusters = clustersOf(deployment)
    if (clusters.length === 0) return withoutViews(deployment)
    const found = clusters.flatMap(inCluster)
    // Pasted CLUSTER INFO can be later than the view beside it.
    const later = deployment.servers.filter(({ isPasted, view }) => isPasted && view && !view.some(hasFailedSlots))
    return found.length > 0 ? found : failedSlotsAt(later)
  },
}

function inCluster(cluster: Cluster): Problem[] {
  const canElect = hasMajority(cluster)
  return cluster.serving
    .filter(({ primary }) => !isWorking(primary))
    .map((shard) => {
      const { primary } = shard
      const value = countSlots(primary.slotRanges)
      const problem = { ...outageOf(shard), impact: clusterRuleMessages.slotsFail, value }
      if (!primary.isDown)
        return {
          ...problem,
          summary: clusterRuleMessages.cutOff(primary.address),
          cause: clusterRuleMessages.cutOffCause,
          remedy: [{ text: clusterRuleMessages.repairBus }],
        }
      return {
        ...problem,
        summary: clusterRuleMessages.slotPrimaryDown(nodeList([primary]), value, primary.flagged === 'failed'),
        remedy: clusterRemedy(shard, canElect && !isForgotten(primary, cluster)),
      }
    })
}

function outageOf(shard: Shard): Omit<Problem, 'remedy'> {
  return {
    severity: 'error',
    nodes: [shard.primary.address],
    affected: addressesOf(shard.replicas),
    summary: clusterRuleMessages.primaryDown(shard.primary.address),
    impact: clusterRuleMessages.writesFail,
    cause: causeOf(shard),
    evidence: quoteLoss(shard.primary),
  }
}

function causeOf(shard: Shard): Problem['cause'] {
  if (successorIn(shard) === undefined) return clusterRuleMessages.noSuccessor
  const working = shard.replicas.filter(isWorking)
  return working.every(hasFailoverOff)
    ? clusterRuleMessages.failoverOff(nodeList(working))
    : clusterRuleMessages.notReplaced
}

function clusterRemedy(shard: Shard, canElect: boolean): RemedyStep[] {
  const successor = successorIn(shard)
  if (successor === undefined)
    return [...restartSteps(shard), { text: clusterRuleMessages.giveUpSlots, isFallback: true }]
  const isKnownBest =
    hadLinkToTheEnd(successor, shard.primary) &&
    shard.replicas.filter(isWorking).every((replica) => keyCountOf(replica) !== undefined)
  const promotion: RemedyStep = isKnownBest
    ? {
        text: clusterRuleMessages.promote(successor.address),
        ...promotionOf(successor, 'force'),
      }
    : { text: clusterRuleMessages.promoteBest, plan: { kind: 'fix' } }
  return [RESTART_WITH_DATA, ...(canElect ? [{ ...promotion, seed: successor.address }] : [])]
}

function withoutCluster(shard: Shard, { kind, shards }: Deployment): Problem {
  const { primary, replicas } = shard
  const outage = outageOf(shard)
  const links = serversOf(replicas).map((replica) => ({ replica, primary: toldBy(primary) }))
  const ids = new Set(replicas.flatMap(historyOf))
  const promoted = shards.find(
    (other) => other !== shard && historyOf(other.primary).some((id) => ids.has(id)),
  )?.primary
  const ifPromoted =
    kind === 'replication' && promoted
      ? [{ text: clusterRuleMessages.promotedAlready(promoted.address), needsDecision: true }]
      : []
  const ifFrozen = primary.failure?.reason === 'timeout' ? [{ text: replicationRuleMessages.checkFrozen }] : []
  return {
    ...outage,
    evidence: [...outage.evidence, ...quoteSome(links, quoteLink)],
    ...(ifPromoted.length > 0 && { cause: clusterRuleMessages.downCause }),
    remedy: [...ifPromoted, ...ifFrozen, ...restartOrPromote(shard, kind)],
  }
}

function restartOrPromote(shard: Shard, kind: Deployment['kind']): RemedyStep[] {
  const node = successorIn(shard)?.address
  // Text can name a primary without its replicas.
  if (shard.replicas.length === 0 && shard.primary.failure === undefined) return [RESTART_WITH_DATA]
  if (node === undefined) return restartSteps(shard)
  const promotion =
    kind === 'sentinel'
      ? { text: clusterRuleMessages.awaitSentinels }
      : {
          text: clusterRuleMessages.promoteByHand(node),
          commands: promotionByHand(node, shard),
          isFallback: true,
        }
  return [RESTART_WITH_DATA, promotion]
}

function hasFailedSlots({ slotRanges, flags }: ClusterNodeLine): boolean {
  return slotRanges.length > 0 && (flags.has('fail') || flags.has('fail?'))
}

function withoutViews(deployment: Deployment): Problem[] {
  const down = deployment.shards.filter(({ primary }) => primary.isDown)
  if (down.length > 0) return down.map((shard) => ({ ...outageOf(shard), remedy: WITHOUT_DETAILS }))
  return failedSlotsAt(withOnlyClusterInfo(deployment))
}

function failedSlotsAt(servers: readonly ServerSnapshot[]): Problem[] {
  const witnesses = servers.filter((server) => failingSlotCount(server) > 0)
  if (witnesses.length === 0) return []
  const value = least(witnesses.map(failingSlotCount))
  return [
    {
      severity: 'error',
      nodes: [],
      summary: clusterRuleMessages.failedSlots(value),
      impact: clusterRuleMessages.slotsFail,
      cause: clusterRuleMessages.notReplaced,
      evidence: quoteSome(witnesses, quoteState),
      remedy: WITHOUT_DETAILS,
      value,
    },
  ]
}
