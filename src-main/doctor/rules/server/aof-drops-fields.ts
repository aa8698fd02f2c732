import { joinMessages } from '../../../shared/message.ts'
import { quoteFields } from '../../fields.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { countIn, keyspaceCount } from './helpers/counters.ts'
import { nodeList } from './helpers/node-list.ts'
import { persistenceAt } from './helpers/persistence.ts'
import { addressesOf, dataServers } from './helpers/servers.ts'
import { commandAt } from './helpers/steps.ts'

/** A field that was made permanent no longer shows in the keyspace. */
const PERSISTING = ['cmdstat_hpersist', 'cmdstat_hgetex']

export const aofDropsFields: Rule = {
  name: 'aof-drops-fields',
  reference: {
    finds:
      'An append-only file on a Redis server that has hashes with expiring fields, or has run HPERSIST or HGETEX. Loading it can drop a field whose earlier expiry has passed, although that was extended or removed.',
    remedy: 'Rewrite the file before a planned restart, with writes stopped. Check such hashes after a crash.',
  },
  needs: ['INFO', 'CONFIG GET'],
  check(deployment) {
    const servers = dataServers(deployment).filter((server) => persistenceAt(server) === 'AOF' && isAffected(server))
    if (servers.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(servers),
        summary: serverRuleMessages.wouldDropFields(nodeList(servers)),
        impact: serverRuleMessages.droppedFieldsImpact,
        cause: serverRuleMessages.expiresWhileLoading,
        evidence: servers.map((server) => quoteFields(server, 'redis_version', 'appendonly', 'db0', ...PERSISTING)),
        remedy: [
          {
            text: joinMessages([serverRuleMessages.rewriteBeforeRestart, replicationRuleMessages.waitForRewrite]),
            commands: commandAt(servers, 'BGREWRITEAOF'),
          },
        ],
      },
    ]
  },
}

function isAffected({ info }: ServerSnapshot): boolean {
  if (info?.has('valkey_version') || info?.get('server_name') === 'slotscope') return false
  return Boolean(keyspaceCount(info, 'subexpiry')) || PERSISTING.some((field) => countIn(info, field, 'calls') > 0)
}
