import { joinMessages, type Message } from '../../../shared/message.ts'
import { isCurrentView } from '../../cluster-members.ts'
import type { Deployment } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { type LoggedEvent, quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { importMarksOf } from '../membership/helpers/strangers.ts'
import { nodeList, shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { quoteSome } from './helpers/evidence.ts'

const REMOVE_SHARD_IDS = { text: clusterRuleMessages.removeShardIds("sed -i.bak 's/,shard-id=[0-9a-f]*//' nodes.conf") }
/** A line that has all its fields was not rejected for its form. */
const WHOLE_LINE_WITH_SHARD_ID = /,shard-id=\w+[^ ]* (?:[^ ]+ ){5}(?:dis)?connected/
/** A server cuts the message at 255 bytes and adds its place in the source. Only a line with all its addresses and ids is that long. */
const CUT_BY_SERVER = /^[\da-f]{40} .{150,} #\w+\.c:\d+$/

export const corruptNodesConf: Rule = {
  name: 'corrupt-nodes-conf',
  reference: {
    finds:
      'A log that ends with `corrupted cluster config file`. Also, as a warning, a nodes.conf in which a replica and its primary have different shard ids.',
    remedy: 'Remove the `shard-id` fields, or repair the damaged line. Do not delete the file.',
  },
  kinds: ['cluster'],
  needs: [],
  explains: ['node-down', 'primary-down', 'node-unreachable', 'no-replica'],
  check(deployment) {
    const running = new Set(addressesOf(deployment.servers.filter(({ info }) => deployment.source === 'live' && info)))
    const events = unresolvedEvents(deployment, 'corrupt-nodes-conf').filter(({ node }) => !running.has(node))
    const files = deployment.servers.filter((server) => !isCurrentView(server) && shardIdConflicts(server).length > 0)
    const conflicts = quoteSome(files, shardIdConflicts)
    if (events.length > 0)
      return [
        ...Map.groupBy(
          events,
          ({ detail = '' }) => WHOLE_LINE_WITH_SHARD_ID.test(detail) || CUT_BY_SERVER.test(detail),
        ),
      ].map(([isShardId, alike]) => ({
        ...refusalOf(alike, isShardId, conflicts),
        remedy: remedyWith(isShardId ? REMOVE_SHARD_IDS : replaceLine(deployment)),
      }))
    if (files.length === 0) return []
    return [
      {
        severity: 'warning',
        nodes: addressesOf(files),
        summary: clusterRuleMessages.riskyConf(nodeList(files)),
        impact: clusterRuleMessages.corruptImpact,
        cause: clusterRuleMessages.shardIdsDiffer(true),
        evidence: conflicts,
        remedy: remedyWith(REMOVE_SHARD_IDS),
      },
    ]
  },
}

function refusalOf(
  events: readonly LoggedEvent[],
  isShardId: boolean,
  conflicts: readonly Message[],
): Omit<Problem, 'remedy'> {
  const nodes = [...new Set(events.map(({ node }) => node))]
  return {
    severity: 'error',
    nodes,
    summary: clusterRuleMessages.corruptConf(shortList(nodes)),
    impact: clusterRuleMessages.corruptImpact,
    cause: isShardId ? clusterRuleMessages.shardIdsDiffer(conflicts.length > 0) : clusterRuleMessages.confDamaged,
    evidence: [...quoteSome(events, quoteEvent), ...conflicts],
  }
}

/** A log may not say whose it is, so this names the imports of every node that did not answer. */
function replaceLine({ members }: Deployment): RemedyStep {
  const known = [...members.values()]
    .filter((member) => !member.server?.info && importMarksOf(member) !== '')
    .map((member) => clusterRuleMessages.knownImports(member.id, importMarksOf(member)))
  return { text: joinMessages([clusterRuleMessages.repairConf, clusterRuleMessages.restoreImports, ...known]) }
}

function remedyWith(repair: RemedyStep): RemedyStep[] {
  return [
    { text: clusterRuleMessages.keepConf },
    repair,
    { text: joinMessages([clusterRuleMessages.startRepaired, clusterRuleMessages.checkDeleted]), startsServer: true },
  ]
}

function shardIdConflicts({ address, view = [], shardIds }: ServerSnapshot): Message[] {
  const differing = view.filter(
    ({ nodeId, primaryId = '' }) =>
      shardIds?.has(nodeId) && shardIds.has(primaryId) && shardIds.get(nodeId) !== shardIds.get(primaryId),
  )
  return quoteSome(differing, ({ nodeId, primaryId }) =>
    [nodeId, primaryId!].map((id) => clusterRuleMessages.listed(address, `${id} shard-id=${shardIds!.get(id)}`)),
  )
}
