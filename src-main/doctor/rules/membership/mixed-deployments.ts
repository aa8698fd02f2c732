import { quoteFields } from '../../fields.ts'
import { membershipRuleMessages } from '../../messages/membership.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'

export const mixedDeployments: Rule = {
  name: 'mixed-deployments',
  reference: {
    finds:
      'Sentinels, or servers without cluster mode, that are given together with a cluster. Their replication is not checked then.',
    remedy: 'Run the doctor on each deployment alone.',
  },
  kinds: ['cluster'],
  needs: [],
  backup: 'needless',
  holdsOtherRemedies: true,
  check({ servers, sentinels }) {
    const others = [...sentinels, ...servers.filter(({ info, view }) => !view && info?.get('cluster_enabled') === '0')]
    if (others.length === 0) return []
    return [
      {
        severity: 'error',
        nodes: addressesOf(others),
        summary: membershipRuleMessages.notOfCluster(nodeList(others)),
        impact: membershipRuleMessages.notOfClusterImpact,
        cause: membershipRuleMessages.oneDeploymentOnly,
        evidence: quoteSome(others, (server) => quoteFields(server, 'cluster_enabled', 'sentinel_masters')),
        remedy: [{ text: membershipRuleMessages.diagnoseApart }],
      },
    ]
  },
}
