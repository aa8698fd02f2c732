import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { groupsOf } from './helpers/groups.ts'
import { changePrimary } from './helpers/monitor-anew.ts'
import { hasFlag, quoteRow } from './helpers/rows.ts'

export const sentinelNamesReplica: Rule = {
  name: 'sentinel-names-replica',
  reference: {
    finds: 'All sentinels name a server as the primary that says it is a replica.',
    remedy: 'Point the sentinels at the real primary, or promote the server with the latest data.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  hides: ['no-good-replica', 'primary-down'],
  check: (deployment) =>
    groupsOf(deployment)
      .filter(({ views }) =>
        views.every(({ primary }) => primary.get('role-reported') === 'slave' && !hasFlag(primary, 'disconnected')),
      )
      .map(({ name, views }) => ({
        severity: 'error',
        nodes: [addressIn(views[0]!.primary)],
        summary: sentinelRuleMessages.namesReplica(name, addressIn(views[0]!.primary)),
        impact: sentinelRuleMessages.namesReplicaImpact,
        cause: sentinelRuleMessages.namesReplicaCause,
        evidence: quoteSome(views, (view) => quoteRow(view, view.primary, 'role-reported', 'role-reported-time')),
        remedy: [sentinelRuleMessages.monitorRealPrimary, ...changePrimary()].map((text) => ({ text })),
      })),
}
