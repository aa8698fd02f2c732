import { numberAt } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { recentEvents } from '../../logs/log-events.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { type Logged, quoteLogged, withEvents } from './helpers/logged.ts'
import { nodeList } from './helpers/node-list.ts'
import { addressesOf } from './helpers/servers.ts'
import { commandAt, configSet, KEEP_SETTINGS, MB } from './helpers/steps.ts'

const LIMIT = 'cluster-link-sendbuf-limit'
const DROPS = 'total_cluster_links_buffer_limit_exceeded'
const LARGE_BYTES = 8 * MB
const USUAL_BYTES_PER_NODE = 64 * 1024
const LARGE_SHARE = 0.1

export const busBuffers: Rule = {
  name: 'bus-buffers',
  reference: {
    finds:
      'Nodes whose cluster bus buffers take a tenth of their memory and more than 8 MB, or that drop bus links at `cluster-link-sendbuf-limit`. Servers before Redis 7.0 tell neither.',
    remedy: 'Find the node that reads slowly, use sharded pub/sub, and limit the buffers.',
  },
  backup: 'needless',
  needs: ['INFO'],
  explains: ['memory-full', 'evictions'],
  check(deployment) {
    const found = withEvents(deployment, recentEvents(deployment, 'bus-buffer-exceeded')).filter(
      (each) => hasLargeBuffers(each.server, deployment.members.size) || dropsLinks(each),
    )
    return found.length === 0 ? [] : [problemOf(found)]
  },
}

function bufferBytesOf({ info }: ServerSnapshot): number {
  return numberAt(info, 'mem_cluster_links') ?? 0
}

function hasLargeBuffers(server: ServerSnapshot, nodeCount: number): boolean {
  const shareBytes = (numberAt(server.info, 'used_memory') ?? 0) * LARGE_SHARE
  return bufferBytesOf(server) >= Math.max(shareBytes, LARGE_BYTES + nodeCount * USUAL_BYTES_PER_NODE)
}

function dropsLinks({ server, events }: Logged): boolean {
  const before = numberAt(server.earlier?.clusterInfo, DROPS)
  return before === undefined ? events.length > 0 : (numberAt(server.clusterInfo, DROPS) ?? 0) > before
}

function problemOf(found: readonly Logged[]): Problem {
  const servers = found.map(({ server }) => server)
  const unlimited = found
    .filter((each) => !dropsLinks(each) && !numberAt(each.server.config, LIMIT))
    .map(({ server }) => server)
  return {
    severity: 'warning',
    nodes: addressesOf(servers),
    summary: serverRuleMessages.busBacksUp(nodeList(servers)),
    impact: serverRuleMessages.busTakesMemory,
    cause: serverRuleMessages.publishBroadcasts,
    evidence: found.flatMap((each) =>
      quoteLogged(each, 'mem_cluster_links', 'used_memory', 'cluster_stats_messages_publish_sent', LIMIT, DROPS),
    ),
    remedy: [
      { text: serverRuleMessages.findSlowLink, commands: commandAt(servers.slice(0, 1), 'CLUSTER', 'LINKS') },
      { text: serverRuleMessages.shardPubSub },
      ...(unlimited.length > 0
        ? [{ text: serverRuleMessages.limitBus, commands: configSet(unlimited, LIMIT, '<size>') }, KEEP_SETTINGS]
        : []),
    ],
  }
}
