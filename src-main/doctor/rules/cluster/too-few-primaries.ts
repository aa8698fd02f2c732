import type { Problem } from '../../finding.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Cluster, clustersOf, isSettled } from './helpers/clusters.ts'
import { quoteMember, quoteSome } from './helpers/evidence.ts'

const MIN_PRIMARIES = 3

export const tooFewPrimaries: Rule = {
  name: 'too-few-primaries',
  reference: {
    finds:
      'Replicas in a cluster in which only one or two primaries have slots. Without one of those no majority is left, so no replica is ever elected.',
    remedy: 'Give slots to three primaries. A managed service or an operator may do the failover itself.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES'],
  check: (deployment) => clustersOf(deployment).filter(isSettled).flatMap(inCluster),
}

function inCluster({ serving }: Cluster): Problem[] {
  const replicas = serving.flatMap((shard) => shard.replicas)
  if (serving.length >= MIN_PRIMARIES || replicas.length === 0) return []
  return [
    {
      severity: 'warning',
      nodes: addressesOf(replicas),
      mark: 'cannot-take-over',
      summary: clusterRuleMessages.tooFewPrimaries(nodeList(replicas), serving.length),
      impact: clusterRuleMessages.staysDown,
      cause: clusterRuleMessages.tooFewPrimariesCause,
      evidence: quoteSome(serving, ({ primary }) => quoteMember(primary)),
      remedy: [{ text: clusterRuleMessages.addPrimaries }],
      value: serving.length,
    },
  ]
}
