import { quoteFields } from '../../fields.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { keyspaceCount } from '../server/helpers/counters.ts'
import { dataServers, isReplica } from '../server/helpers/servers.ts'

const PENDING = ['aof_rewrite_in_progress', 'aof_rewrite_scheduled']

export const aofNotReady: Rule = {
  name: 'aof-not-ready',
  reference: {
    finds:
      'A primary with keys whose append-only file has no base while a rewrite is pending, as just after `appendonly` was turned on.',
    remedy: 'Restart nothing until the rewrite has succeeded.',
  },
  backup: 'needless',
  needs: ['INFO'],
  hiddenBy: ['save-failed', 'save-stalled'],
  check: (deployment) =>
    dataServers(deployment)
      .filter((server) => !isReplica(server) && awaitsFirstRewrite(server))
      .map((server) => ({
        severity: 'warning',
        nodes: [server.address],
        summary: replicationRuleMessages.aofNotReady(server.address),
        impact: replicationRuleMessages.restartLosesKeys,
        cause: replicationRuleMessages.aofNeedsRewrite,
        evidence: [quoteFields(server, 'aof_base_size', ...PENDING)],
        remedy: [{ text: replicationRuleMessages.waitForRewrite }],
      })),
}

function awaitsFirstRewrite({ info }: ServerSnapshot): boolean {
  return (
    info?.get('aof_base_size') === '0' &&
    PENDING.some((field) => info.get(field) === '1') &&
    keyspaceCount(info, 'keys') !== 0
  )
}
