import type { Deployment } from '../../deployment.ts'
import { numberAt } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Group, groupsOf } from './helpers/groups.ts'
import { quoteRow } from './helpers/rows.ts'

export const unlistedReplica: Rule = {
  name: 'unlisted-replica',
  reference: {
    finds:
      'Sentinels that count more replicas than they and the primary list. Such a replica has `replica-announced no` and no link, and can still be promoted. Not in pasted text.',
    remedy: 'Find it in sentinel.conf, and bar it from failovers until it has synced.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  check: (deployment) =>
    deployment.source === 'live' ? groupsOf(deployment).flatMap((group) => problemsOf(group, deployment)) : [],
}

function problemsOf({ name, views: all, dataNodes }: Group, { members }: Deployment): Problem[] {
  const foundCount = [...members.values()].filter(
    ({ address, primaryId = '' }) => dataNodes.includes(primaryId) && !dataNodes.includes(address),
  ).length
  const views = all.filter(
    ({ sentinel, primary }) =>
      sentinel.groups !== undefined && (numberAt(primary, 'num-slaves') ?? 0) > dataNodes.length - 1 + foundCount,
  )
  if (views.length === 0) return []
  return [
    {
      severity: 'warning',
      nodes: addressesOf(views),
      summary: sentinelRuleMessages.unlisted(name),
      impact: sentinelRuleMessages.unlistedImpact,
      cause: sentinelRuleMessages.unlistedCause,
      evidence: quoteSome(views, (view) => quoteRow(view, view.primary, 'num-slaves')),
      remedy: [{ text: sentinelRuleMessages.findUnlisted }],
    },
  ]
}
