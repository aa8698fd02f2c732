import { formatBytes, formatShare } from '../../../shared/format.ts'
import type { Message } from '../../../shared/message.ts'
import { type Room, roomIn } from '../../../trib/preflight/room.ts'
import type { Deployment } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { serverRuleMessages } from '../../messages/server.ts'
import type { Rule } from '../../rule.ts'
import type { ServerSnapshot } from '../../snapshot.ts'
import { type Link, linksOf, replicasOf } from '../replication/helpers/links.ts'
import { isReplyingWith, keyspaceCount, NEARLY_FULL_SHARE, raisedLimitBytes, usedBytesOf } from './helpers/counters.ts'
import { beforeWrites } from './helpers/disk-errors.ts'
import { canEvict, canGrow, isInImportMode, wantedMaxmemory } from './helpers/memory-limits.ts'
import { dataServers, isReplica } from './helpers/servers.ts'
import { configSet, KEEP_SETTINGS, MB, megabytes } from './helpers/steps.ts'

/** A full node drops just below its limit whenever a client's buffers are freed. */
const HOVER_SHARE = 0.02
const HOVER_BYTES = MB
/** Eviction does not keep up, or cannot free that much. */
const FAR_OVER_SHARE = 1.5
const FEW_SHARE = 0.05
const MANY_BUFFER_BYTES = 10 * MB
const QUOTED = ['used_memory', 'mem_clients_normal', 'maxmemory', 'maxmemory_policy', 'errorstat_OOM']

export const memoryFull: Rule = {
  name: 'memory-full',
  reference: {
    finds:
      'A node that uses 90% of `maxmemory`, or replies with OOM. It is an error if a primary refuses writes: it has nothing to evict, and is over the limit, or within 2% or 1 MB of it after OOM replies. For a replica or a node that can evict at least 5% of its keys it is only information, unless that node is 50% over its limit.',
    remedy: 'Raise `maxmemory`, on the replicas first, or store less on the node.',
  },
  backup: 'needless',
  needs: ['INFO'],
  check: (deployment) => dataServers(deployment).flatMap((server) => problemAt(server, deployment) ?? []),
}

function problemAt(server: ServerSnapshot, deployment: Deployment): Problem | undefined {
  const room = roomIn(server.info)
  const share = room === undefined ? 0 : usedBytesOf(room) / room.limitBytes
  if (room === undefined || !(share >= NEARLY_FULL_SHARE || isReplyingWith(server, 'OOM'))) return undefined
  const { address } = server
  const limit = formatBytes(room.limitBytes)
  const found = {
    nodes: [address],
    value: share,
    summary: serverRuleMessages.memoryNearlyFull(address, formatShare(share), limit),
    cause: whyNoEviction(server, room),
    evidence: [quoteFields(server, ...QUOTED)],
    remedy: [...beforeWrites(server, deployment), ...raiseLimit(server, room, deployment)],
  }
  if (isReplica(server))
    return {
      ...found,
      severity: 'info',
      impact: serverRuleMessages.limitAfterPromotion,
      cause: serverRuleMessages.holdsPrimaryData,
    }
  if (refusesWrites(server, room))
    return {
      ...found,
      severity: 'error',
      mark: 'refuses-writes',
      summary: serverRuleMessages.memoryFull(address, limit),
      impact: serverRuleMessages.oomNow,
    }
  if (canEvict(server, room) && hasFewCandidates(server, room))
    return {
      ...found,
      severity: 'warning',
      impact: serverRuleMessages.oomSoon,
      cause: serverRuleMessages.littleToEvict(room.policy),
    }
  if (canEvict(server, room))
    return {
      ...found,
      severity: share > FAR_OVER_SHARE ? 'warning' : 'info',
      impact: share > FAR_OVER_SHARE ? serverRuleMessages.oomSoon : serverRuleMessages.evictedKeysMiss,
      cause: serverRuleMessages.evictsByPolicy(room.policy),
    }
  return { ...found, severity: 'warning', impact: serverRuleMessages.oomSoon }
}

function hasFewCandidates({ info }: ServerSnapshot, { policy }: Room): boolean {
  const [keyCount = 0, expiringCount = 0] = [keyspaceCount(info, 'keys'), keyspaceCount(info, 'expires')]
  return policy.startsWith('volatile') && expiringCount < keyCount * FEW_SHARE
}

function hasLargeBuffers({ info }: ServerSnapshot): boolean {
  return Number(info?.get('mem_clients_normal')) > Math.max(MANY_BUFFER_BYTES, Number(info?.get('used_memory')) / 2)
}

function whyNoEviction(server: ServerSnapshot, { evicts, policy }: Room): Message {
  if (hasLargeBuffers(server)) return serverRuleMessages.clientBuffers
  if (!evicts) return serverRuleMessages.noEviction
  return isInImportMode(server) ? serverRuleMessages.importMode : serverRuleMessages.nothingToEvict(policy)
}

function refusesWrites(server: ServerSnapshot, room: Room): boolean {
  if (isReplyingWith(server, 'OOM')) return true
  const hasRefused = server.info?.has('errorstat_OOM')
  const marginBytes = hasRefused ? Math.max(HOVER_BYTES, room.limitBytes * HOVER_SHARE) : 0
  return !canEvict(server, room) && room.freeBytes <= marginBytes
}

function raiseLimit(server: ServerSnapshot, room: Room, deployment: Deployment): RemedyStep[] {
  if (hasLargeBuffers(server)) return [{ text: serverRuleMessages.findSlowReaders }]
  if (!canGrow(server, room)) return [{ text: serverRuleMessages.storeLess }]
  const links = linksOf(deployment)
  const linksBelow = (limitBytes: number): Link[] =>
    links.filter(
      ({ replica, primary }) => primary === server && (roomIn(replica.info)?.limitBytes ?? Infinity) < limitBytes,
    )
  // A cache is meant to be full, so its replicas first get the limit that it has now.
  if (canEvict(server, room) && !refusesWrites(server, room) && linksBelow(room.limitBytes).length > 0)
    return [{ text: serverRuleMessages.alignLimitsFirst }]
  const nodes = [...replicasOf(linksBelow(raisedLimitBytes(room))), server]
  const commands = nodes.flatMap((node) => {
    const link = links.find(({ replica }) => replica === node)
    return configSet([node], 'maxmemory', (link && wantedMaxmemory(link)) ?? megabytes(raisedLimitBytes(room)))
  })
  return [
    { text: serverRuleMessages.raiseMaxmemory, commands },
    KEEP_SETTINGS,
    { text: serverRuleMessages.storeLess, isFallback: true },
  ]
}
