import { least } from '../../../shared/extremes.ts'
import { SLOT_COUNT } from '../../../shared/key-slot.ts'
import type { Message } from '../../../shared/message.ts'
import { countSlots } from '../../../shared/slots.ts'
import { ownLine } from '../../cluster-members.ts'
import type { Deployment } from '../../deployment.ts'
import type { Problem } from '../../finding.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { assignedSlotCount, withOnlyClusterInfo } from './helpers/cluster-info.ts'
import { type Cluster, clustersOf, commonRanges, gapsOf, isWhole, seedOf } from './helpers/clusters.ts'
import { quoteSlots, quoteState } from './helpers/evidence.ts'

export const slotsUncovered: Rule = {
  name: 'slots-uncovered',
  reference: {
    finds:
      'Slots that no primary claims. It is no error if a line that is missing from the text could account for them.',
    remedy: 'Bring back the node that has their keys. Otherwise `trib fix`.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES'],
  explains: ['cluster-down', 'views-differ'],
  check(deployment) {
    const witness = withOnlyClusterInfo(deployment).find(lacksSlots)
    if (witness) return [problemOf(SLOT_COUNT - assignedSlotCount(witness)!, [quoteState(witness)])]
    return clustersOf(deployment).flatMap((cluster) => inCluster(cluster, deployment))
  },
}

function lacksSlots(server: ServerSnapshot): boolean {
  const count = assignedSlotCount(server) ?? 0
  return count > 0 && count < SLOT_COUNT
}

function inCluster(cluster: Cluster, deployment: Deployment): Problem[] {
  // Nodes answer at different moments, so a slot that moves can be missing from all own lines. It is missing from no view.
  const unlisted = cluster.servers.flatMap((server) =>
    assignedSlotCount(server) === SLOT_COUNT ? [] : gapsOf(server.view!),
  )
  // The `myself` lines of several nodes share no id, but are of one cluster.
  const isOneLine = cluster.members.size === 1 && !isWhole(cluster)
  const gaps = commonRanges(gapsOf((isOneLine ? deployment : cluster).members.values()), unlisted)
  if (gaps.length === 0 || cluster.serving.length === 0) return []
  const count = countSlots(gaps)
  const problem = problemOf(count, [quoteSlots(gaps)], seedOf(cluster))
  // A node that starts without nodes.conf claims the slots of its keys. With all slots it would be a second cluster.
  if (cluster.members.size === 1 && !isOneLine && clustersOf(deployment).some(({ members }) => members.size > 1))
    return [{ ...problem, remedy: [{ text: clusterRuleMessages.joinLoneNode(cluster.servers[0]!.address) }] }]
  const isLessThanShard = count < least(cluster.serving.map(({ primary }) => countSlots(primary.slotRanges))) / 2
  if (
    isWhole(cluster) ||
    cluster.servers.some(lacksSlots) ||
    ((isLessThanShard || hasFailedShard(cluster)) && !isExcerpt(cluster))
  )
    return [problem]
  const remedy = [{ text: clusterRuleMessages.giveAllViews }]
  if (cluster.servers.some(({ hasUncoveredSlots }) => hasUncoveredSlots))
    return [{ ...problem, cause: clusterRuleMessages.uncoveredInCheck, remedy }]
  return [
    {
      ...problem,
      severity: isExcerpt(cluster) ? 'info' : 'warning',
      summary: clusterRuleMessages.uncoveredInText(count),
      impact: clusterRuleMessages.noImpactIfPartial,
      remedy,
    },
  ]
}

/** In CLUSTER SHARDS, Redis can list a failed shard without its slots. */
function hasFailedShard({ servers, members }: Cluster): boolean {
  return (
    servers.every(({ viewSource }) => viewSource === 'shards') &&
    [...members.values()].some(
      ({ role, isDown, slotRanges }) => role === 'primary' && isDown && slotRanges.length === 0,
    )
  )
}

function isExcerpt({ servers, members }: Cluster): boolean {
  return (
    members.size === 1 ||
    servers.every(({ isViewPartial }) => isViewPartial) ||
    !servers.some((server) => server.viewSource === 'shards' || ownLine(server)) ||
    [...members.values()].some(({ primaryId }) => primaryId !== undefined && !members.has(primaryId))
  )
}

function problemOf(count: number, evidence: Message[], seed?: string): Problem {
  return {
    severity: 'error',
    nodes: [],
    summary: clusterRuleMessages.uncovered(count),
    impact: clusterRuleMessages.slotsFail,
    cause: clusterRuleMessages.uncoveredCause,
    evidence,
    remedy: [
      { text: clusterRuleMessages.bringOwnerBack, startsServer: true },
      { text: clusterRuleMessages.coverSlots, plan: { kind: 'fix' }, seed },
    ],
    value: count,
  }
}
