import { formatCount } from '../../../shared/format.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { NodeCommand, Problem, RemedyStep } from '../../finding.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { Fields, ServerSnapshot } from '../../snapshot.ts'
import { clustersOf, hasMajority } from '../cluster/helpers/clusters.ts'
import { hasSlots, hostAndPort, isWorking, latestOf, promotionByHand } from '../cluster/helpers/members.ts'
import { keyspaceCount } from '../server/helpers/counters.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { quoteLink, replicasOf, toldBy } from './helpers/links.ts'
import { linksWithOnlyCopy } from './helpers/only-copy.ts'

const QUOTED = ['role', 'uptime_in_seconds', 'rdb_last_load_keys_loaded', 'master_replid', 'db0']

export const primaryLostData: Rule = {
  name: 'primary-lost-data',
  reference: {
    finds:
      'A primary that has restarted empty, from an old snapshot or without most of its keys, while a replica without a link still has the data. Findings whose remedy could bring up that link are left out until this is repaired.',
    remedy: 'Save both, and promote the replica before it syncs.',
  },
  needs: ['INFO'],
  hides: [
    'replica-link-down',
    'stale-replica',
    'old-primary-address',
    'full-sync-loop',
    'min-replicas',
    'max-clients',
    'rejected-connections',
    'save-failed',
    'fork-memory',
    'certificate-expiry',
    'bus-blocked',
  ],
  check(deployment) {
    const holders = new Set(replicasOf(linksWithOnlyCopy(deployment)))
    return deployment.shards.flatMap((shard) => {
      const latest = latestOf(shard.replicas.filter(({ server }) => server && holders.has(server)))
      return latest === undefined ? [] : [problemOf(shard, latest, deployment)]
    })
  },
}

function problemOf(shard: Shard, holder: Member, deployment: Deployment): Problem {
  const [primary, replica] = [toldBy(shard.primary), toldBy(holder)]
  const keysAt = ({ info }: ServerSnapshot): string => formatCount(keyspaceCount(info, 'keys') ?? 0)
  return {
    severity: 'error',
    nodes: [primary.address],
    affected: addressesOf(shard.replicas),
    summary: replicationRuleMessages.lostData(primary.address, replica.address),
    impact: replicationRuleMessages.nextSyncDeletes,
    cause: replicationRuleMessages.restartedEmpty(keysAt(primary), keysAt(replica)),
    evidence: [quoteFields(primary, ...QUOTED), quoteFields(replica, ...QUOTED), quoteLink({ primary, replica })],
    remedy: [
      {
        text: replicationRuleMessages.saveHolder,
        commands: commandAt([replica], 'BGSAVE', 'SCHEDULE'),
      },
      ...(deployment.kind === 'cluster'
        ? promoteInCluster(shard, holder, deployment)
        : promoteByHand(shard, holder, deployment.sentinels)),
    ],
  }
}

function promoteInCluster({ primary }: Shard, holder: Member, deployment: Deployment): RemedyStep[] {
  if (primary.listings.length > 0 && !hasSlots(primary))
    return [{ text: replicationRuleMessages.restartWithFiles(primary.address, holder.address) }]
  const cluster = clustersOf(deployment).find(({ members }) => members.has(holder.id))
  // Unless it reaches a majority, FORCE answers OK and does nothing.
  const canElect = isWorking(holder) && (cluster === undefined || hasMajority(cluster))
  return [
    ...(canElect ? [] : [{ text: clusterRuleMessages.excludePartition }]),
    { text: replicationRuleMessages.checkShardOfKeys(holder.address) },
    {
      text: replicationRuleMessages.promoteHolder(holder.address),
      commands: commandAt([holder], 'CLUSTER', 'FAILOVER', canElect ? 'FORCE' : 'TAKEOVER'),
    },
  ]
}

/** Sentinels would undo the promotion, and SENTINEL FAILOVER may choose a replica that is already empty. */
function promoteByHand(
  { primary, replicas }: Shard,
  holder: Member,
  sentinels: readonly ServerSnapshot[],
): RemedyStep[] {
  const commands = promotionByHand(holder.address, { primary, replicas })
  const promotion = [
    { text: replicationRuleMessages.promoteHolder(holder.address), commands },
    { text: replicationRuleMessages.keepRoles },
  ]
  const addresses = [primary.address, ...(primary.server?.aliases ?? [])]
  const watchers = sentinels.flatMap(({ address, groups = [] }) =>
    groups
      .filter((group) => addresses.includes(addressIn(group.primary)))
      .map((group) => ({ node: address, row: group.primary })),
  )
  if (watchers.length === 0) return [{ text: replicationRuleMessages.removeUnseenGroup }, ...promotion]
  const tell = (subcommand: string, more: (row: Fields) => string[]): NodeCommand[] =>
    watchers.map(({ node, row }) => ({
      node,
      args: ['SENTINEL', subcommand, row.get('name') ?? '<name>', ...more(row)],
    }))
  return [
    { text: replicationRuleMessages.allOrNone, needsDecision: true },
    { text: replicationRuleMessages.removeGroup, commands: tell('REMOVE', () => []) },
    ...promotion,
    {
      text: replicationRuleMessages.monitorAgain,
      commands: tell('MONITOR', (row) => [
        ...hostAndPort(holder.address, [primary, ...replicas, ...sentinels]),
        row.get('quorum') ?? '<quorum>',
      ]),
    },
  ]
}
