import { isStoppedByDisk } from '../../../trib/preflight/takes-writes.ts'
import type { Problem } from '../../finding.ts'
import { sentinelRuleMessages } from '../../messages/sentinel.ts'
import { refusalBy } from '../../refusal.ts'
import { addressIn } from '../../replication-members.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { commandAt } from '../server/helpers/steps.ts'
import { type Group, groupsOf } from './helpers/groups.ts'
import { getsErrors, hasFlag, quoteRow, rowsOf } from './helpers/rows.ts'

export const sentinelAuth: Rule = {
  name: 'sentinel-auth',
  reference: {
    finds: 'Servers or sentinels that keep replying to a sentinel’s PING with an error.',
    remedy: 'Set `auth-pass` for the servers, or `sentinel-pass` for the other sentinels.',
  },
  kinds: ['sentinel'],
  needs: ['SENTINEL MASTERS'],
  // Sentinels find each other and the replicas through the primary.
  hides: ['too-few-sentinels', 'sentinel-quorum', 'primary-down', 'node-down'],
  check: (deployment) => groupsOf(deployment).flatMap(problemsOf),
}

function problemsOf({ name, views, serverOf }: Group): Problem[] {
  const refused = views.flatMap((view) =>
    rowsOf(view)
      .filter((row) => getsErrors(row) && !refusesEverybody(serverOf(row)))
      .map((row) => ({ view, row })),
  )
  return [...Map.groupBy(refused, ({ row }) => hasFlag(row, 'sentinel'))].map(([isAtSentinels, alike]) => {
    const sentinels = alike.map(({ view }) => view)
    const affected = [...new Set(alike.map(({ row }) => addressIn(row)))]
    return {
      severity: !isAtSentinels && views.every(({ primary }) => getsErrors(primary)) ? 'error' : 'warning',
      nodes: addressesOf(sentinels),
      affected,
      summary: sentinelRuleMessages.cannotLogIn(name, shortList(affected)),
      impact: sentinelRuleMessages.seenAsDown,
      cause: sentinelRuleMessages.loginCause,
      evidence: quoteSome(alike, ({ view, row }) => quoteRow(view, row, 'last-ping-reply', 'last-ok-ping-reply')),
      remedy: isAtSentinels
        ? [{ text: sentinelRuleMessages.setSentinelPassword }]
        : [
            {
              text: sentinelRuleMessages.setPassword,
              commands: commandAt(sentinels, 'SENTINEL', 'SET', name, 'auth-pass', '<password>'),
            },
          ],
    }
  })
}

function refusesEverybody(server: ServerSnapshot | undefined): boolean {
  if (server && refusalBy(server) !== undefined) return true
  const { info, config } = server ?? {}
  return info !== undefined && isStoppedByDisk(info, config?.get('save'), config?.get('stop-writes-on-bgsave-error'))
}
