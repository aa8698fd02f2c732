import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { blocksFailover, type Group, groupsOf } from './helpers/groups.ts'
import { lacksRights, quoteRow } from './helpers/rows.ts'

export const sentinelRights: Rule = {
  name: 'sentinel-rights',
  reference: {
    finds:
      'A replica that has sent NOPERM errors and answers a sentinel’s PING, but at which that sentinel has no subscription, or has got no INFO for 30 s.',
    remedy: 'Give the sentinels’ user INFO and the channel `__sentinel__:hello`.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS', 'INFO'],
  explains: ['primary-down', 'no-good-replica'],
  check: (deployment) => groupsOf(deployment).flatMap(problemsOf),
}

function problemsOf({ name, views, serverOf, isPrimaryDown, dataNodes }: Group): Problem[] {
  const refused = views.flatMap((view) =>
    view.replicas.filter((row) => lacksRights(row, serverOf(row))).map((row) => ({ view, row })),
  )
  if (refused.length === 0) return []
  return [
    {
      ...blocksFailover(isPrimaryDown, dataNodes),
      nodes: addressesOf(refused.map(({ view }) => view)),
      summary: sentinelRuleMessages.cannotMonitor(
        name,
        shortList([...new Set(refused.map(({ row }) => addressIn(row)))]),
      ),
      cause: sentinelRuleMessages.rightsCause,
      evidence: quoteSome(refused, ({ view, row }) => quoteRow(view, row, 'last-ok-ping-reply', 'info-refresh')),
      remedy: [{ text: sentinelRuleMessages.grantMonitoring }],
    },
  ]
}
