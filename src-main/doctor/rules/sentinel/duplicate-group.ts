import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { groupsOf } from './helpers/groups.ts'
import { quoteRow } from './helpers/rows.ts'

export const duplicateGroup: Rule = {
  name: 'duplicate-group',
  reference: {
    finds: 'Groups with different names that monitor the same primary.',
    remedy: 'Move the clients to one name, and remove the others.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  check(deployment) {
    const views = groupsOf(deployment).flatMap(({ views }) => views.filter(({ primary }) => primary.has('ip')))
    return [...Map.groupBy(views, ({ primary }) => addressIn(primary))].flatMap(([address, same]) => {
      const names = [...new Set(same.map(({ primary }) => primary.get('name') ?? ''))]
      if (names.length < 2) return []
      return {
        severity: 'warning',
        nodes: addressesOf(same),
        summary: sentinelRuleMessages.monitoredTwice(address, shortList(names)),
        impact: sentinelRuleMessages.rivalFailovers,
        cause: sentinelRuleMessages.groupsActAlone,
        evidence: quoteSome(same, (view) => quoteRow(view, view.primary, 'name')),
        remedy: [{ text: sentinelRuleMessages.keepOneGroup }],
      }
    })
  },
}
