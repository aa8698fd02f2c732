import { parseAddress } from '../../../shared/address.ts'
import type { Message } from '../../../shared/message.ts'
import { rangesText } from '../../../shared/slots.ts'
import { majorityOf } from '../../../trib/plan/placement/outage.ts'
import type { Deployment, Shard } from '../../deployment.ts'
import { quoteFields } from '../../fields.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { loggedEvents, quoteEvent, unresolvedEvents } from '../../logs/log-events.ts'
import type { Member } from '../../member.ts'
import { clusterRuleMessages } from '../../messages/cluster.ts'
import { membershipRuleMessages } from '../../messages/membership.ts'
import type { Rule } from '../../rule.ts'
import { decisionSteps } from '../../safeguards/decision.ts'
import { clustersOf, hasMajority } from '../cluster/helpers/clusters.ts'
import { quoteMember, quoteSome } from '../cluster/helpers/evidence.ts'
import { hasSlots, hasWritesOf, isWorking, latestOf, loadedKeyCount, promotionOf } from '../cluster/helpers/members.ts'
import { nodeList, shortList } from '../server/helpers/node-list.ts'
import { addressesOf } from '../server/helpers/servers.ts'
import { FAILOVER_RULES, SYMPTOMS_OF_SILENCE } from './helpers/bus.ts'
import {
  hasKeysOf,
  importMarksOf,
  lastAddressOf,
  strangersIn,
  successions,
  wasPinged,
  type Succession,
} from './helpers/strangers.ts'
import { wrongLinks } from './wrong-primary.ts'

export const lostIdentity: Rule = {
  name: 'lost-identity',
  reference: {
    finds:
      'A node that restarted without its nodes.conf: it is alone under a new id, and the cluster lists the old one as `fail` or `noaddr`. A log that shows only a start without the file gets a note.',
    remedy:
      'Let a replica take over, or give the node its old id back if no replica has the keys. Once the slots are served, a second run says how to secure its keys, forget the old id and add it as a replica.',
  },
  kinds: ['cluster'],
  needs: ['CLUSTER NODES', 'INFO'],
  explains: SYMPTOMS_OF_SILENCE,
  hides: [...FAILOVER_RULES, 'ghost-node', 'cluster-not-created', 'no-slots'],
  check(deployment) {
    const found = successions(deployment)
    return found.length > 0 ? [problemOf(found, deployment)] : withoutCluster(deployment)
  },
}

function problemOf(found: readonly Succession[], deployment: Deployment): Problem {
  const formerIds = new Set(found.map(({ former }) => former.id))
  const strangers = found.flatMap(({ stranger }) => stranger ?? [])
  const shards = deployment.shards.filter(({ primary, replicas }) =>
    [primary, ...replicas].some(({ id }) => formerIds.has(id)),
  )
  const isServing = found.some(({ former }) => hasSlots(former))
  const starts = loggedEvents(deployment, 'new-identity').filter(({ nodeId }) =>
    strangers.some(({ id }) => id === nodeId),
  )
  const names = shortList(found.map(({ former, stranger }) => stranger?.address ?? former.id))
  return {
    severity: isServing ? 'error' : 'warning',
    nodes: addressesOf(found.map(({ former, stranger }) => stranger ?? former)),
    affected: addressesOf([
      ...found.map(({ former }) => former),
      ...shards.flatMap(({ primary, replicas }) => [primary, ...replicas].filter(isWorking)),
    ]),
    summary:
      strangers.length > 0 ? membershipRuleMessages.lostIdentity(names) : membershipRuleMessages.otherIdAnswers(names),
    impact: isServing ? membershipRuleMessages.lostPrimaryImpact : membershipRuleMessages.lostReplicaImpact,
    cause: strangers.length > 0 ? membershipRuleMessages.lostIdentityCause : membershipRuleMessages.otherIdCause,
    evidence: [
      ...quoteSome([...found.map(({ former }) => former), ...strangers], quoteMember),
      ...quoteSome(starts, quoteEvent),
    ],
    remedy: [
      { text: membershipRuleMessages.ruleOutMove },
      ...(isServing ? restoreService(found, deployment) : joinAsReplicas(found, deployment)),
      { text: membershipRuleMessages.keepNodesConf },
    ],
  }
}

/** Ends before any stranger is emptied: until its promotion has succeeded, a replica still syncs from the stranger's address. */
function restoreService(found: readonly Succession[], deployment: Deployment): RemedyStep[] {
  const steps = clustersOf(deployment).flatMap((cluster) => {
    const lost = found.filter(({ former }) => hasSlots(former) && cluster.members.has(former.id))
    const located = lost.filter(({ stranger }) => stranger !== undefined)
    const searches = lost.filter((one) => !located.includes(one)).flatMap(({ former }) => search(former, deployment))
    if (hasMajority(cluster)) return [...located.flatMap((one) => replace(one, 'force', deployment)), ...searches]
    const workingCount = cluster.serving.filter(({ primary }) => isWorking(primary)).length
    const lackingCount = majorityOf(cluster.serving.length) - workingCount
    const remedies = located.map((one) => replace(one, 'takeover', deployment))
    const takeovers = remedies.filter((steps) => steps.some(({ plan }) => plan))
    return [
      ...(lost.length > 0 && lost.length < lackingCount ? [{ text: clusterRuleMessages.excludePartition }] : []),
      // One more takeover would race with the election that these make possible.
      ...takeovers.slice(0, lackingCount).flat(),
      ...remedies.filter((steps) => !takeovers.includes(steps)).flat(),
      ...searches,
    ]
  })
  return [...steps, { text: membershipRuleMessages.diagnoseAgain }]
}

function search(former: Member, deployment: Deployment): RemedyStep[] {
  const address = lastAddressOf(former, deployment)
  return [
    { text: membershipRuleMessages.findStranger(address ? `${former.id} (${address})` : former.id) },
    { text: membershipRuleMessages.promoteIfGone, plan: { kind: 'fix' }, isFallback: true },
  ]
}

function replace(succession: Succession, mode: 'force' | 'takeover', deployment: Deployment): RemedyStep[] {
  const [former, stranger] = [succession.former, succession.stranger!]
  const shard = deployment.shards.find(({ primary }) => primary === former)
  const foreign = wrongLinks(deployment).map((link) => link.replica)
  const running = shard?.replicas.filter((one) => !one.isDown && !foreign.includes(one)) ?? []
  const replica = latestOf(running)
  const [keyCount = 0, copyCount = Infinity] = [loadedKeyCount(stranger), replica ? loadedKeyCount(replica) : 0]
  const isComplete = replica !== undefined && hasWritesOf(replica, stranger)
  if (replica !== undefined && copyCount > 0 && (isComplete || copyCount >= keyCount))
    return [{ text: membershipRuleMessages.promote(replica.address), ...promotionOf(replica, mode) }]
  const slots = rangesText(former.slotRanges)
  const dropped = running.filter((one) => !hasWritesOf(stranger, one))
  const marks = importMarksOf(former)
  const stopped = shard?.replicas.filter(({ isDown }) => isDown) ?? []
  return [
    ...(stopped.length > 0 ? [{ text: membershipRuleMessages.copyStoppedReplicas(nodeList(stopped)) }] : []),
    ...(succession.isGuess ? [{ text: membershipRuleMessages.identifyStranger(former.id) }] : save(stranger)),
    ...(dropped.length > 0 ? decisionSteps({ kept: [stranger], dropped }, 'cluster') : []),
    ...(marks.length > 0 ? [{ text: membershipRuleMessages.keepImports(former.id, marks) }] : []),
    {
      text: membershipRuleMessages.restoreIdentity(
        succession.isGuess ? '<server>' : stranger.address,
        former.id,
        slots,
      ),
    },
  ]
}

function joinAsReplicas(found: readonly Succession[], deployment: Deployment): RemedyStep[] {
  const chosen: (Member | undefined)[] = []
  return found.flatMap(({ former, stranger }) => {
    const owner = servingShards(former, deployment).find(({ primary }) => hasKeysOf(primary, stranger!))?.primary
    chosen.push(owner ?? primaryInNeed(former, chosen, deployment))
    return [...missingKeys(stranger!, owner), ...joinAsReplica(former, stranger!, chosen.at(-1))]
  })
}

/** A stale replica may have taken over its slots. */
function missingKeys(stranger: Member, owner: Member | undefined): RemedyStep[] {
  const [keyCount = 0, servedCount = Infinity] = [loadedKeyCount(stranger), owner && loadedKeyCount(owner)]
  if (owner === undefined || keyCount <= servedCount) return []
  return [{ text: membershipRuleMessages.keysMissing(stranger.address, keyCount, owner.address, servedCount) }]
}

function joinAsReplica(former: Member, stranger: Member, primary: Member | undefined): RemedyStep[] {
  const address = parseAddress(stranger.address)
  const seed = primary?.address
  return [
    ...save(stranger),
    ...(loadedKeyCount(stranger) === 0 ? [] : [{ text: membershipRuleMessages.startEmpty(stranger.address) }]),
    { text: membershipRuleMessages.forget(former.id), plan: { kind: 'forget', nodeId: former.id }, seed },
    {
      text: membershipRuleMessages.addAsReplica(stranger.address),
      plan:
        address?.host && primary ? { kind: 'add-node', ...address, asReplica: true, primaryId: primary.id } : undefined,
      seed,
    },
  ]
}

/** SAVE at an empty node could overwrite a dump that it has not loaded. */
function save(stranger: Member): RemedyStep[] {
  const node = stranger.address
  if (!loadedKeyCount(stranger) && !hasSlots(stranger)) return []
  return [{ text: membershipRuleMessages.saveCopy(node), commands: [{ node, args: ['SAVE'] }], isBackup: true }]
}

function servingShards(former: Member, { shards }: Deployment): Shard[] {
  const knownIds = new Set(former.listings[0]!.viewer.view!.map(({ nodeId }) => nodeId))
  return shards.filter(({ primary }) => knownIds.has(primary.id) && hasSlots(primary) && isWorking(primary))
}

/** @param chosen the primaries that get a replica in earlier steps */
function primaryInNeed(
  former: Member,
  chosen: readonly (Member | undefined)[],
  deployment: Deployment,
): Member | undefined {
  const countOf = ({ primary, replicas }: Shard): number =>
    replicas.filter(isWorking).length + chosen.filter((one) => one === primary).length
  const serving = servingShards(former, deployment).sort((a, b) => countOf(a) - countOf(b))
  return (serving.find(({ primary }) => primary.id === former.primaryId) ?? serving[0])?.primary
}

/** The log of a recreated container begins at its start, so it looks like that of a new node. */
function firstStarts(deployment: Deployment): Problem[] {
  const starts = unresolvedEvents(deployment, 'new-identity')
  const nodes = [...new Set(starts.map(({ node }) => node))]
  if (nodes.length === 0) return []
  return [
    {
      severity: 'info',
      nodes,
      explainsNothing: true,
      summary: membershipRuleMessages.startedWithoutIdentity(shortList(nodes)),
      impact: membershipRuleMessages.unjoinedImpact,
      cause: membershipRuleMessages.lostIdentityCause,
      evidence: quoteSome(starts, quoteEvent),
      remedy: [{ text: membershipRuleMessages.findCluster }, { text: membershipRuleMessages.keepNodesConf }],
    },
  ]
}

/** From the stranger alone, or from logs alone. */
function withoutCluster(deployment: Deployment): Problem[] {
  const strangers = strangersIn(deployment)
  if (deployment.servers.filter(({ view }) => view).length > strangers.length) return []
  const pinged = strangers.filter(wasPinged)
  // Every node logs this line at its first start.
  const restarts = unresolvedEvents(deployment, 'new-identity').filter(({ log, lineNumber }) =>
    log.events.some((event) => event.kind === 'cluster-ok' && event.lineNumber < lineNumber),
  )
  const nodes = [...new Set([...addressesOf(pinged), ...restarts.map(({ node }) => node)])]
  if (nodes.length === 0) return deployment.servers.length === 0 ? firstStarts(deployment) : []
  const quote = ({ server }: Member): Message =>
    quoteFields(server!, 'cluster_known_nodes', 'cluster_stats_messages_ping_received')
  return [
    {
      severity: 'error',
      nodes,
      summary: membershipRuleMessages.lostIdentity(shortList(nodes)),
      impact: membershipRuleMessages.lostReplicaImpact,
      cause: membershipRuleMessages.lostIdentityCause,
      evidence: [...quoteSome(pinged, quote), ...quoteSome(restarts, quoteEvent)],
      remedy: [{ text: membershipRuleMessages.findCluster }, { text: membershipRuleMessages.keepNodesConf }],
    },
  ]
}
