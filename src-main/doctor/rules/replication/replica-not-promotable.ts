import { joinMessages } from '../../../shared/message.ts'
import { hasEvictedOrSkipped } from '../../../topology/replication/sync-loss.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import type { Problem } from '../../finding.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { isWorking } from '../cluster/helpers/members.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { toldBy } from './helpers/links.ts'
import { hasSurplus } from './replica-diverged.ts'

const IN_CLUSTER = { name: 'cluster-replica-no-failover', barring: 'yes', allowing: 'no' }
const WITH_SENTINEL = { name: 'replica-priority', barring: '0', allowing: '100' }
const SYNC_FIRST = {
  text: joinMessages([replicationRuleMessages.mayBeIncomplete, replicationRuleMessages.forceFullSync]),
  needsDecision: true,
}

export const replicaNotPromotable: Rule = {
  name: 'replica-not-promotable',
  reference: {
    finds:
      'A replica with `cluster-replica-no-failover yes` or, outside a cluster, `replica-priority 0`. It is a warning if its primary has no other replica to take over. A cluster’s primary that alone in its shard has that setting gets a note.',
    remedy: 'Change the setting, or add another replica.',
  },
  needs: ['INFO'],
  check: (deployment) => deployment.shards.flatMap((shard) => problemOf(shard, deployment) ?? []),
}

function problemOf({ primary, replicas }: Shard, { kind, sentinels }: Deployment): Problem | undefined {
  const { name, barring, allowing } = kind === 'cluster' ? IN_CLUSTER : WITH_SENTINEL
  const isBarred = (replica: Member): boolean => {
    const value = replica.server?.config?.get(name)
    if (value !== undefined) return value === barring
    return kind === 'cluster' ? hasNoFailoverFlag(replica) : priorityOf(replica, sentinels) === barring
  }
  const barred = replicas.filter((replica) => !replica.isDown && isBarred(replica)).map(toldBy)
  if (barred.length === 0)
    return kind === 'cluster' && isWorking(primary) && isBarred(primary) ? barredPrimary(toldBy(primary)) : undefined
  // The primary is a replica after the next failover.
  const toChange = isBarred(primary) ? [...barred, toldBy(primary)] : barred
  const hasOther = replicas.some((replica) => !replica.isDown && !isBarred(replica))
  // Once the primary counts as failed, changing the setting is a promotion that nothing checks.
  const mayPromoteStale = !isWorking(primary) || barred.some((replica) => mayLackWrites(replica, toldBy(primary)))
  return {
    severity: hasOther ? 'info' : 'warning',
    nodes: addressesOf(barred),
    mark: 'cannot-take-over',
    summary: replicationRuleMessages.neverPromoted(nodeList(barred), nodeList([primary])),
    impact: hasOther ? replicationRuleMessages.otherTakesOver : replicationRuleMessages.noneTakesOver,
    cause: replicationRuleMessages.barredBy(`${name} ${barring}`),
    evidence: barred.map(({ address }) => `${address} ${name}:${barring}`),
    remedy: mayPromoteStale
      ? [{ text: replicationRuleMessages.allowPromotionLater }]
      : [
          ...(barred.some(({ info }) => hasEvictedOrSkipped(info)) ? [SYNC_FIRST] : []),
          { text: replicationRuleMessages.allowPromotion, commands: configSet(toChange, name, allowing) },
          KEEP_SETTINGS,
        ],
  }
}

function mayLackWrites(replica: ServerSnapshot, primary: ServerSnapshot): boolean {
  return replica.info?.get('master_link_status') === 'down' || hasSurplus(primary, replica)
}

/** As a remedy leaves one that it has barred and later promoted. */
function barredPrimary(primary: ServerSnapshot): Problem {
  const { name, barring, allowing } = IN_CLUSTER
  return {
    severity: 'info',
    nodes: [primary.address],
    summary: replicationRuleMessages.barredLater(primary.address),
    impact: clusterRuleMessages.noImpact,
    cause: replicationRuleMessages.barredBy(`${name} ${barring}`),
    evidence: [`${primary.address} ${name}:${barring}`],
    remedy: [
      { text: replicationRuleMessages.allowPromotion, commands: configSet([primary], name, allowing) },
      KEEP_SETTINGS,
    ],
  }
}

function hasNoFailoverFlag({ listings }: Member): boolean {
  const listing = listings.find(({ line }) => line.flags.has('myself')) ?? listings[0]
  return listing?.line.flags.has('nofailover') ?? false
}

function priorityOf({ server, address }: Member, sentinels: readonly ServerSnapshot[]): string | undefined {
  if (server?.info?.has('slave_priority')) return server.info.get('slave_priority')
  const rows = sentinels.flatMap(({ groups = [] }) => groups.flatMap(({ replicas }) => replicas))
  return rows.find((row) => addressIn(row) === address)?.get('slave-priority')
}
