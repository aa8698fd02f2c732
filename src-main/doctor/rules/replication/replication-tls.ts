import { quoteFields } from '../../fields.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { quoteSome } from '../cluster/helpers/evidence.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf, serversOf } from '../server/helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'

const SETTING = 'tls-replication'

export const replicationTls: Rule = {
  name: 'replication-tls',
  reference: {
    finds: `A node with \`${SETTING} no\` in a shard whose other nodes accept only TLS. Its next link as a replica will fail.`,
    remedy: `Set \`${SETTING} yes\`.`,
  },
  needs: ['INFO', 'CONFIG GET'],
  check({ shards }) {
    const plain = shards.flatMap(({ primary, replicas }) => lackingTls(serversOf([primary, ...replicas])))
    if (plain.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(plain),
        summary: replicationRuleMessages.willNotConnect(nodeList(plain)),
        impact: replicationRuleMessages.copyLostLater,
        cause: replicationRuleMessages.othersNeedTls,
        evidence: quoteSome(plain, (server) => quoteFields(server, SETTING)),
        remedy: [
          { text: replicationRuleMessages.replicateWithTls, commands: configSet(plain, SETTING, 'yes') },
          KEEP_SETTINGS,
        ],
      },
    ]
  },
}

/** A link that is down already is left to replica-link-down. */
function lackingTls(shard: readonly ServerSnapshot[]): ServerSnapshot[] {
  return shard.filter(
    (server) =>
      shard.length > 1 &&
      server.config?.get(SETTING) === 'no' &&
      server.info?.get('master_link_status') !== 'down' &&
      shard.every((other) => other === server || other.config?.get('port') === '0'),
  )
}
