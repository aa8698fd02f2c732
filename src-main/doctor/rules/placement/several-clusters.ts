import { placementMessages } from '../../messages/placement.ts'
import type { Rule } from '../../rule.ts'
import { separateClusters } from '../cluster/helpers/clusters.ts'
import { quoteMember, quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'

export const severalClusters: Rule = {
  name: 'several-clusters',
  reference: {
    finds: 'Nodes of separate clusters that are given together. Hosts and zones are not checked then.',
    remedy: 'Run the doctor on each cluster alone.',
  },
  kinds: ['cluster'],
  needs: [],
  backup: 'needless',
  check(deployment) {
    const apart = separateClusters(deployment)
    if (apart.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(apart),
        summary: placementMessages.severalClusters(nodeList(apart)),
        impact: placementMessages.severalClustersImpact,
        cause: placementMessages.noCommonNode,
        evidence: quoteSome(apart, quoteMember),
        remedy: [{ text: placementMessages.oneClusterOnly }],
      },
    ]
  },
}
