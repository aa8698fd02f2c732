import { wouldSkipWrites } from '../../../topology/replication/aof-rights.ts'
import { numberAt } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { recentEvents } from '../../logs/log-events.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import { userLine } from '../replication/helpers/users.ts'
import { type Logged, quoteLogged, withEvents } from './helpers/logged.ts'
import { nodeList } from './helpers/node-list.ts'
import { persistenceAt } from './helpers/persistence.ts'
import { addressesOf, isReplica } from './helpers/servers.ts'

const SKIPPED = 'unexpected_error_replies'

export const aofSkipsWrites: Rule = {
  name: 'aof-skips-writes',
  reference: {
    finds:
      'An append-only file on a server whose `default` user may not run every write, and SELECT, on every key. From Redis 7.0 until 8.6, and on Valkey until 9.1.2, loading it can skip the writes of transactions and scripts. Later releases of Redis still skip SORT with BY or GET. It is an error if a log or a primary’s INFO shows that a start has skipped commands.',
    remedy: 'Give `default` all rights and turn it off. Recover skipped writes from a copy of the file.',
  },
  needs: ['INFO', 'CONFIG GET', 'ACL LIST'],
  check(deployment) {
    const found = withEvents(deployment, recentEvents(deployment, 'aof-skipped')).filter(
      ({ server, events }) => events.length > 0 || (persistenceAt(server) === 'AOF' && wouldSkipWrites(server)),
    )
    return [...Map.groupBy(found, hasSkipped)].map(([isPast, group]) => problemOf(group, isPast))
  },
}

function hasSkipped({ server, events }: Logged): boolean {
  return events.length > 0 || (!isReplica(server) && Boolean(numberAt(server.info, SKIPPED)))
}

function problemOf(found: readonly Logged[], isPast: boolean): Problem {
  const servers = found.map(({ server }) => server)
  return {
    severity: isPast ? 'error' : 'warning',
    nodes: addressesOf(servers),
    summary: (isPast ? serverRuleMessages.hasSkippedWrites : serverRuleMessages.wouldSkipWrites)(nodeList(servers)),
    impact: serverRuleMessages.skippedWritesImpact,
    cause: serverRuleMessages.loadsAsDefault,
    evidence: found.flatMap((each) => [
      ...quoteLogged(each, 'appendonly', SKIPPED),
      ...(each.server.users ? [userLine(each.server, 'default')] : []),
    ]),
    remedy: [...(isPast ? [{ text: serverRuleMessages.recoverSkipped }] : []), { text: serverRuleMessages.letAofLoad }],
  }
}
