import { rangesHave } from '../../../shared/slots.ts'
import { ownLine } from '../../cluster-members.ts'
import type { Problem } from '../../finding.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Cluster, clustersOf, seedOf } from './helpers/clusters.ts'
import { quoteMember, quoteSome } from './helpers/evidence.ts'
import { hasSlots, openSlotsOf } from './helpers/members.ts'

export const slotsOpen: Rule = {
  name: 'slots-open',
  reference: {
    finds:
      'Slots that are migrating or importing while no reshard is seen. Text cannot tell whether one is under way. It is an error if the node at the other end has become a replica, does not have the slot open, or is down and has no slots.',
    remedy: '`trib fix`, once no tool is moving slots.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES', 'CLIENT LIST'],
  explains: ['cluster-down'],
  check: (deployment) => clustersOf(deployment).flatMap(inCluster),
}

function inCluster(cluster: Cluster): Problem[] {
  // Valkey's replicas repeat the open slots of their primaries.
  const open = [...cluster.members.values()].filter(
    (member) => openSlotsOf(member).length > 0 && !cluster.members.get(member.primaryId ?? '')?.server?.view,
  )
  if (open.length === 0) return []
  const value = new Set(open.flatMap(openSlotsOf)).size
  const peers = open.flatMap(peerIdsOf).flatMap((id) => cluster.members.get(id) ?? [])
  // The loss of one with slots is an error of another rule.
  const down = peers.filter((peer) => peer.isDown && !hasSlots(peer))
  const isBroken = peers.some(({ role }) => role === 'replica')
  const isCircular = cluster.source === 'live' && open.some((member) => lacksImporter(member, cluster))
  const mayHideKeys = cluster.source === 'live' && open.some((member) => lacksSource(member, cluster))
  const harm = [
    down.length > 0 && clusterRuleMessages.openEndDown(nodeList(down)),
    isBroken && clusterRuleMessages.openAfterFailover,
    isCircular && clusterRuleMessages.openWithoutImporter,
    mayHideKeys && clusterRuleMessages.openWithoutSource,
  ].find((impact) => impact !== false)
  return [
    {
      severity: harm ? 'error' : 'warning',
      nodes: addressesOf(open),
      explainsNothing: !areOnlyImportersDown(cluster),
      summary: clusterRuleMessages.slotsOpen(value),
      impact: harm ?? clusterRuleMessages.openImpact,
      cause: open.every(({ server }) => server?.earlier?.view !== undefined)
        ? clusterRuleMessages.abandoned
        : clusterRuleMessages.openUndecided,
      evidence: quoteSome(open, quoteMember),
      remedy: [{ text: clusterRuleMessages.closeSlots, plan: { kind: 'fix' }, seed: seedOf(cluster) }],
      value,
    },
  ]
}

/** An importer ignores gossip about its slot, so it misses a failover of the source. */
function areOnlyImportersDown({ servers }: Cluster): boolean {
  const { ok = [], fail = [] } = Object.groupBy(servers, ({ clusterInfo }) => clusterInfo?.get('cluster_state') ?? '')
  return ok.length > 0 && fail.every((server) => ownLine(server)?.importing.length)
}

function lacksImporter({ listings }: Member, { members }: Cluster): boolean {
  return listings
    .flatMap(({ line }) => line.migrating)
    .some(({ slot, toNodeId }) => {
      const target = members.get(toNodeId)
      return (
        target?.server?.view !== undefined &&
        !openSlotsOf(target).includes(slot) &&
        !rangesHave(target.slotRanges, slot)
      )
    })
}

function lacksSource({ listings }: Member, { members }: Cluster): boolean {
  return listings
    .flatMap(({ line }) => line.importing)
    .some(({ slot, fromNodeId }) => {
      const source = members.get(fromNodeId)
      return source?.server?.view !== undefined && !openSlotsOf(source).includes(slot)
    })
}

function peerIdsOf({ listings }: Member): string[] {
  return listings.flatMap(({ line }) => [
    ...line.migrating.map(({ toNodeId }) => toNodeId),
    ...line.importing.map(({ fromNodeId }) => fromNodeId),
  ])
}
