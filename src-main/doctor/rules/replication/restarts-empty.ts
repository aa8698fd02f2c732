import type { Shard } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import { keyspaceCount } from '../server/helpers/counters.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { persistenceAt } from '../server/helpers/persistence.ts'
import { addressesOf, serversOf } from '../server/helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { toldBy } from './helpers/links.ts'

export const restartsEmpty: Rule = {
  name: 'restarts-empty',
  reference: {
    finds:
      'Primaries with keys and neither AOF nor save points. It is a warning if they have replicas, which a quick restart would empty too, unless an `allkeys` policy shows that they are a cache.',
    remedy: 'Turn on the append-only file while they run, or keep them from restarting before a failover.',
  },
  needs: ['INFO', 'CONFIG GET'],
  check({ shards }) {
    const unsaved = shards.filter(
      ({ primary: { server } }) =>
        server && persistenceAt(server) === 'none' && keyspaceCount(server.info, 'keys') !== 0,
    )
    return unsaved.length === 0 ? [] : [problemOf(unsaved)]
  },
}

function reliesOnReplicas({ primary, replicas }: Shard): boolean {
  return replicas.length > 0 && !primary.server?.config?.get('maxmemory-policy')?.startsWith('allkeys')
}

function problemOf(shards: readonly Shard[]): Problem {
  const primaries = shards.map(({ primary }) => toldBy(primary))
  const nodes = serversOf(shards.flatMap(({ primary, replicas }) => [primary, ...replicas])).filter(
    (node) => persistenceAt(node) === 'none',
  )
  const hasReplicas = shards.some(({ replicas }) => replicas.length > 0)
  return {
    severity: shards.some(reliesOnReplicas) ? 'warning' : 'info',
    nodes: addressesOf(primaries),
    summary: replicationRuleMessages.wouldRestartEmpty(nodeList(primaries)),
    impact: hasReplicas ? replicationRuleMessages.restartEmptiesReplicas : replicationRuleMessages.restartLosesKeys,
    cause: replicationRuleMessages.noPersistence,
    evidence: primaries.map((primary) => quoteFields(primary, 'appendonly', 'save')),
    remedy: [
      { text: replicationRuleMessages.turnOnAof, commands: configSet(nodes, 'appendonly', 'yes') },
      KEEP_SETTINGS,
      ...(hasReplicas ? [{ text: replicationRuleMessages.restartAfterFailover, isFallback: true }] : []),
    ],
  }
}
