import { releaseOf } from '../../../client/server-facts.ts'
import { greatest } from '../../../shared/extremes.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import { numberAt } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { hasFailoverOff, placementOf } from '../../placement.ts'
import type { Rule } from '../../rule.ts'
import { toldBy } from '../replication/helpers/links.ts'
import { hasDiverged } from '../replication/replica-diverged.ts'
import { hasLikeSettings } from '../replication/settings-differ.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Cluster, clustersOf, gapsOf, isWhole } from './helpers/clusters.ts'
import { quoteMember, quoteSome } from './helpers/evidence.ts'
import { isWorking, linkDownSeconds } from './helpers/members.ts'

export const noReplica: Rule = {
  name: 'no-replica',
  reference: {
    finds:
      'Primaries with slots and no working replica. It is only a note if text lists no replica at all, as after `grep master`.',
    remedy:
      'Move a spare replica with `trib replicate` if its shard is healthy and the nodes are set up alike, or add one with `trib add-node`.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES'],
  check: (deployment) => clustersOf(deployment).flatMap((cluster) => inCluster(cluster, deployment)),
}

function inCluster(cluster: Cluster, deployment: Deployment): Problem[] {
  const working = cluster.serving.filter(({ primary }) => isWorking(primary))
  const bare = working.filter(({ replicas }) => replicas.every(({ isDown }) => isDown)).map(({ primary }) => primary)
  if (bare.length === 0 || (!isWhole(cluster) && gapsOf(cluster.members.values()).length > 0)) return []
  const isSure = isWhole(cluster) || cluster.members.size > cluster.shards.length
  const moves = movesTo(bare, working, deployment)
  return [
    {
      severity: isSure ? 'warning' : 'info',
      nodes: addressesOf(bare),
      summary: isSure
        ? clusterRuleMessages.noReplica(nodeList(bare), bare.length)
        : clusterRuleMessages.noReplicaInText,
      impact: clusterRuleMessages.noReplicaImpact,
      cause: clusterRuleMessages.noReplicaCause,
      evidence: quoteSome(bare, quoteMember),
      remedy: moves.length < bare.length ? [...moves, { text: clusterRuleMessages.addReplica }] : moves,
      value: bare.length,
    },
  ]
}

/** A shard keeps its farthest replica, and a primary gets the farthest of those that are spare. */
function movesTo(bare: readonly Member[], donors: readonly Shard[], deployment: Deployment): RemedyStep[] {
  const places = new Map(placementOf(deployment).nodes.map((node) => [node.id, node]))
  const distance = (a: Member, b: Member): number =>
    (['host', 'zone'] as const).filter((kind) => places.get(a.id)?.[kind] !== places.get(b.id)?.[kind]).length
  const spares = donors
    .filter(canSpare)
    .flatMap((shard) =>
      shard.replicas
        .toSorted((a, b) => distance(a, shard.primary) - distance(b, shard.primary))
        .slice(0, -1 - replicasToWrite(shard)),
    )
  return bare.flatMap((primary) => {
    const spare = spares.sort((a, b) => distance(b, primary) - distance(a, primary)).find((one) => isLike(one, primary))
    if (spare) spares.splice(spares.indexOf(spare), 1)
    return spare ? [moveStep(spare, primary)] : []
  })
}

/** Otherwise the one that moves may be the one that its shard depends on. */
function canSpare({ primary, replicas }: Shard): boolean {
  return replicas.every((replica) => isFit(replica, primary) && isLike(replica, primary) && isLike(primary, replica))
}

function isFit(replica: Member, primary: Member): boolean {
  return (
    isWorking(replica) &&
    replica.failure === undefined &&
    linkDownSeconds(replica) === 0 &&
    !hasFailoverOff(replica) &&
    !hasDiverged({ replica: toldBy(replica), primary: toldBy(primary) })
  )
}

function isLike(one: Member, other: Member): boolean {
  const [own, theirs] = [one, other].map(({ server }) => server?.info && releaseOf(server.info))
  return (!own || !theirs || own === theirs) && hasLikeSettings({ replica: toldBy(one), primary: toldBy(other) })
}

/** A shard needs these beside the replica that takes over. */
function replicasToWrite({ primary, replicas }: Shard): number {
  return greatest([primary, ...replicas].map(({ server }) => numberAt(server?.config, 'min-replicas-to-write') ?? 0))
}

function moveStep(replica: Member, primary: Member): RemedyStep {
  return {
    text: clusterRuleMessages.moveReplica(replica.address, primary.address),
    plan: { kind: 'replicate', nodeId: replica.id, primaryId: primary.id },
    seed: primary.address,
  }
}
