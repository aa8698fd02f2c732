import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { type Group, groupsOf } from './helpers/groups.ts'
import { monitorAnew } from './helpers/monitor-anew.ts'
import { differsByIp, quoteRow } from './helpers/rows.ts'

export const sentinelAddressesDiffer: Rule = {
  name: 'sentinel-addresses-differ',
  reference: {
    finds: 'Sentinels that monitor one primary at different IP addresses, and so cannot agree that it is down.',
    remedy: 'Monitor it at one address that all sentinels and clients reach.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  check: (deployment) => groupsOf(deployment).flatMap(problemsOf),
}

function problemsOf({ name, views }: Group): Problem[] {
  const runIds = new Set(views.map(({ primary }) => primary.get('runid') || undefined))
  const differ = views.some(({ primary }) => differsByIp(primary, views[0]!.primary))
  if (!differ || runIds.size > 1 || runIds.has(undefined)) return []
  return [
    {
      severity: 'warning',
      nodes: addressesOf(views),
      summary: sentinelRuleMessages.addressesDiffer(name, shortList(views.map(({ primary }) => addressIn(primary)))),
      impact: sentinelRuleMessages.noFailover,
      cause: sentinelRuleMessages.addressesDifferCause,
      evidence: views.map((view) => quoteRow(view, view.primary, 'runid')),
      remedy: [sentinelRuleMessages.monitorAlike, ...monitorAnew()].map((text) => ({ text })),
    },
  ]
}
