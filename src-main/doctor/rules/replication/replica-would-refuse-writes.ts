import { roomIn } from '../../../trib/preflight/room.ts'
import { exceedsLimit } from '../../../trib/preflight/successor.ts'
import { settingsBeforeBlock } from '../../../trib/switchover/write-block.ts'
import type { Deployment } from '../../deployment.ts'
import { numberAt, quoteFields } from '../../fields.ts'
import type { Problem } from '../../finding.ts'
import { replicationRuleMessages } from '../../messages/replication.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import { wantedMaxmemory } from '../server/helpers/memory-limits.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { addressesOf, serversOf } from '../server/helpers/servers.ts'
import { configSet, KEEP_SETTINGS } from '../server/helpers/steps.ts'
import { type Link, linksOf } from './helpers/links.ts'

const MIN_REPLICAS = 'min-replicas-to-write'

export const replicaWouldRefuseWrites: Rule = {
  name: 'replica-would-refuse-writes',
  reference: {
    finds:
      'A replica that holds more than its `maxmemory`, or whose `min-replicas-to-write` is more than the replicas that it would have after its primary has failed.',
    remedy: 'Raise its `maxmemory`; add a replica, or lower `min-replicas-to-write`.',
  },
  backup: 'needless',
  needs: ['INFO', 'CONFIG GET'],
  hides: ['memory-full'],
  check: (deployment) => [...overLimit(linksOf(deployment)), ...withTooFewReplicas(deployment)],
}

/** The `maxmemory` that a replica needs before it takes over. Undefined if its own will do. */
export function neededMaxmemory({ replica, primary }: Link): string | undefined {
  const [own, theirs] = [roomIn(replica.info), roomIn(primary.info)]
  // A primary that has told nothing is assumed to be set up like its replica.
  if (own === undefined || !exceedsLimit(own, primary.info ? theirs : own)) return undefined
  return wantedMaxmemory({ replica, primary })
}

function overLimit(links: readonly Link[]): Problem[] {
  const full = links.flatMap(({ replica, primary }) => {
    const wanted = neededMaxmemory({ replica, primary })
    return wanted === undefined ? [] : [{ replica, evicts: roomIn(replica.info)!.evicts, wanted }]
  })
  return [...Map.groupBy(full, ({ evicts }) => evicts)].map(([evicts, group]) => {
    const replicas = group.map(({ replica }) => replica)
    const commands = group.flatMap(({ replica, wanted }) => configSet([replica], 'maxmemory', wanted))
    return {
      severity: 'warning',
      nodes: addressesOf(replicas),
      mark: 'cannot-take-over',
      summary: evicts
        ? replicationRuleMessages.wouldEvict(nodeList(replicas))
        : replicationRuleMessages.wouldRefuse(nodeList(replicas)),
      impact: evicts
        ? replicationRuleMessages.evictionAfterFailover
        : replicationRuleMessages.errorAfterFailover('OOM'),
      cause: replicationRuleMessages.overMaxmemory,
      evidence: replicas.map((replica) => quoteFields(replica, 'used_memory', 'maxmemory', 'maxmemory_policy')),
      remedy: [{ text: serverRuleMessages.raiseMaxmemory, commands }, KEEP_SETTINGS],
    }
  })
}

function withTooFewReplicas({ shards }: Deployment): Problem[] {
  // A replica's own INFO does not name its siblings.
  const known = shards.filter(({ primary }) => primary.server !== undefined || primary.listings.length > 0)
  const lacking = known.flatMap(({ replicas }) => {
    const leftCount = Math.max(0, replicas.filter(({ isDown }) => !isDown).length - 1)
    return serversOf(replicas)
      .filter(
        ({ config }) =>
          (numberAt(config, MIN_REPLICAS) ?? 0) > leftCount && config?.get('min-replicas-max-lag') !== '0',
      )
      .map((replica) => ({ replica, leftCount }))
  })
  if (lacking.length === 0) return []
  const replicas = lacking.map(({ replica }) => replica)
  const commands = lacking.flatMap(({ replica, leftCount }) => configSet([replica], MIN_REPLICAS, String(leftCount)))
  const isBlocked = replicas.some(({ config }) => settingsBeforeBlock(numberAt(config, MIN_REPLICAS) ?? 0))
  return [
    {
      severity: 'warning',
      nodes: addressesOf(replicas),
      summary: replicationRuleMessages.wouldRefuse(nodeList(replicas)),
      impact: replicationRuleMessages.errorAfterFailover('NOREPLICAS'),
      cause: isBlocked ? replicationRuleMessages.blockedBySwitchover : replicationRuleMessages.tooFewLeft,
      evidence: replicas.map((replica) => quoteFields(replica, MIN_REPLICAS)),
      remedy: [
        { text: isBlocked ? replicationRuleMessages.finishSwitchover : replicationRuleMessages.addReplicas },
        { text: replicationRuleMessages.acceptFewerCopies, commands, isFallback: true },
        { ...KEEP_SETTINGS, isFallback: true },
      ],
    },
  ]
}
