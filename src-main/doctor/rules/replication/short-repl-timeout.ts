import { numberAt, quoteFields } from '../../fields.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { type Link, linksOf, replicasOf } from './helpers/links.ts'

const [TIMEOUT, PERIOD] = ['repl-timeout', 'repl-ping-replica-period']
/** As between the defaults. */
const PINGS_PER_TIMEOUT = 6

export const shortReplTimeout: Rule = {
  name: 'short-repl-timeout',
  reference: {
    finds: `A replica whose \`${TIMEOUT}\` is no longer than its primary’s \`${PERIOD}\`.`,
    remedy: `Raise \`${TIMEOUT}\`.`,
  },
  backup: 'needless',
  needs: ['CONFIG GET'],
  check(deployment) {
    const links = linksOf(deployment).filter(
      (link) => (numberAt(link.replica.config, TIMEOUT) ?? Infinity) <= periodS(link),
    )
    if (links.length === 0) return []
    const replicas = replicasOf(links)
    const commands = links.flatMap((link) =>
      configSet([link.replica], TIMEOUT, String(PINGS_PER_TIMEOUT * periodS(link))),
    )
    return [
      {
        severity: 'warning',
        nodes: addressesOf(replicas),
        summary: replicationRuleMessages.dropsQuietLink(nodeList(replicas)),
        impact: replicationRuleMessages.staleReplica,
        cause: replicationRuleMessages.timeoutBeforePing,
        evidence: quoteSome(links, ({ replica, primary }) => [
          quoteFields(replica, TIMEOUT),
          quoteFields(primary, PERIOD),
        ]),
        remedy: [{ text: replicationRuleMessages.outlastPings, commands }, KEEP_SETTINGS],
      },
    ]
  },
}

function periodS({ primary }: Link): number {
  return numberAt(primary.config, PERIOD) ?? 0
}
