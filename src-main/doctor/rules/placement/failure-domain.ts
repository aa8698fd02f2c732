import { isLoopback } from '../../../shared/address.ts'
import { english, joinMessages, type Message } from '../../../shared/message.ts'
import { uncoveredRanges } from '../../../shared/slots.ts'
import { tribMessages } from '../../../trib/messages/trib.ts'
import { byDomain, domainsOf, isIn, nodesOf, type FailureDomain } from '../../../trib/plan/placement/layout.ts'
import { areEnough, votesWithout } from '../../../trib/plan/placement/outage.ts'
import { canSpreadVotes, fatalDomains, leastShardsAtRisk } from '../../../trib/plan/placement/risks.ts'
import type { Deployment } from '../../deployment.ts'
import type { Problem, RemedyStep } from '../../finding.ts'
import { placementMessages } from '../../messages/placement.ts'
import { placementOf, type PlacedServer, type Placement, type WatchedShard } from '../../placement.ts'
import type { Rule } from '../../rule.ts'
import { separateClusters } from '../cluster/helpers/clusters.ts'
import { noMajority } from '../cluster/no-majority.ts'
import { primaryDown } from '../cluster/primary-down.ts'
import { nodeList } from '../server/helpers/node-list.ts'
import { failureOfDomain } from '../../what-if.ts'

/** Nodes that should not share this domain. */
interface Crowding {
  readonly domain: FailureDomain
  readonly of: 'shard' | 'voters'
  readonly nodes: readonly PlacedServer[]
  readonly evidence: Message
}

const MAX_EVIDENCE_LINES = 10

export const failureDomain: Rule = {
  name: 'failure-domain',
  reference: {
    finds:
      'A host or zone that holds a primary and every replica that could take over, or so many primaries or sentinels that the rest cannot authorize a failover. Also a host or zone that has failed: all its nodes are down, at least two, and no others. A deployment in a single zone is info, and one on a single loopback address is not reported.',
    remedy:
      '`trib spread`, and more hosts or zones where that is not enough. `--machine` and `--zone` say where nodes run if their addresses do not.',
  },
  needs: [],
  explains: [
    'cluster-down',
    'no-majority',
    'primary-down',
    'node-down',
    'node-unreachable',
    'replica-link-down',
    'no-replica',
  ],
  check(deployment) {
    if (separateClusters(deployment).length > 0) return []
    const placement = placementOf(deployment)
    const domains = domainsOf(placement.nodes)
    if (domains.length === 1 && isLoopback(domains[0]!.name)) return []
    const crowdings = crowdingsOf(deployment, placement.shards)
    const failed = failedDomain(placement)
    if (failed !== undefined) return [afterFailure(failed, crowdings, deployment, placement)]
    // Until it is replaced, the layout is about to change, and no plan can run.
    if (placement.shards.some(({ primary }) => primary.isDown)) return []
    const byKind = Map.groupBy(crowdings, ({ domain }) => domain.kind)
    return [...byKind.values()].map((some) => beforeFailure(some, deployment, placement))
  },
}

/** As if all nodes ran. Nodes that are down and replicas that are missing have rules of their own. */
function crowdingsOf({ kind }: Deployment, shards: readonly WatchedShard[]): Crowding[] {
  if (kind !== 'cluster')
    // A replica does not know the other replicas.
    return shards
      .filter(({ primary, watch }) => primary.server ?? watch)
      .flatMap((shard) => [...crowdedSentinels(shard), ...crowdedShard(shard)])
  // Otherwise lines may have been left out.
  const isComplete = uncoveredRanges(shards.flatMap(({ primary }) => primary.slotRanges)).length === 0
  return isComplete ? [...crowdedPrimaries(shards), ...shards.flatMap(crowdedShard)] : []
}

function running<N extends PlacedServer>(node: N): N {
  return { ...node, isDown: false }
}

function crowdedShard({ primary, replicas }: WatchedShard): Crowding[] {
  // One that has yet to sync is in the right place all the same.
  const successors = replicas
    .filter(({ canTakeOver, hasData, flagged }) => canTakeOver || !hasData || flagged !== undefined)
    .map((replica) => ({ ...running(replica), canTakeOver: true }))
  if (successors.length === 0) return []
  return fatalDomains({ primary: running(primary), replicas: successors }).map((domain) => ({
    domain,
    of: 'shard',
    nodes: [primary, ...successors],
    evidence: placementMessages.holdsShard(nameOf(domain), primary.address, addressesOf(successors).join(', ')),
  }))
}

function crowdedPrimaries(shards: readonly WatchedShard[]): Crowding[] {
  const voters = shards.map(({ primary }) => running(primary))
  const votersIn = byDomain(voters, (voter) => voter)
  return domainsOf(voters).flatMap((domain) => {
    const nodes = votersIn(domain)
    // With fewer than three primaries even one is too many, wherever it runs.
    if (nodes.length < 2 || areEnough(votesWithout(domain, voters))) return []
    return {
      domain,
      of: 'voters',
      nodes,
      evidence: placementMessages.holdsPrimaries(nameOf(domain), nodes.length, voters.length),
    }
  })
}

function crowdedSentinels({ primary, watch }: WatchedShard): Crowding[] {
  if (watch === undefined || watch.sentinels.every(({ quorum }) => watch.sentinels.length < quorum)) return []
  return domainsOf([primary]).flatMap((domain) => {
    const votes = votesWithout(domain, watch.sentinels.map(running))
    if (areEnough(votes)) return []
    const inside = watch.sentinels.filter((sentinel) => isIn(sentinel, domain))
    const evidence = placementMessages.holdsSentinels(
      nameOf(domain),
      primary.address,
      inside.length,
      votes.total,
      votes.needed,
    )
    return { domain, of: 'voters', nodes: [primary, ...inside], evidence }
  })
}

function failedDomain({ nodes, shards }: Placement): FailureDomain | undefined {
  const down = shards
    .flatMap((shard) => [...nodesOf(shard), ...(shard.watch?.sentinels ?? [])])
    .filter(({ isDown }) => isDown)
  const up = nodes.filter(({ isDown }) => !isDown)
  if (addressesOf(down).length < 2) return undefined
  return domainsOf(down.slice(0, 1)).find(
    (domain) =>
      down.every((node) => isIn(node, domain)) &&
      !up.some((node) => isIn(node, domain)) &&
      up.some((node) => node[domain.kind] !== undefined),
  )
}

function afterFailure(
  domain: FailureDomain,
  crowdings: readonly Crowding[],
  deployment: Deployment,
  placement: Placement,
): Problem {
  const own = crowdings.filter((one) => one.domain.kind === domain.kind && one.domain.name === domain.name)
  const { nodes, summary } = failureOfDomain(deployment, placement)(domain)
  const hasOutage = placement.shards.some(({ primary }) => primary.isDown)
  const { decisions, fallbacks } = symptomSteps(deployment)
  return {
    severity: hasOutage ? 'error' : 'warning',
    nodes,
    affected: addressesOf(
      hasOutage
        ? placement.nodes
        : placement.shards
            .map(nodesOf)
            .filter((some) => some.some(({ isDown }) => isDown))
            .flat(),
    ),
    summary: placementMessages.domainDown(nameOf(domain), nodes.length),
    impact: own.length > 0 ? summary : hasOutage ? placementMessages.untilFailover : placementMessages.lessRedundancy,
    cause: joinMessages([placementMessages.probablyFailed, ...causesOf(own)]),
    evidence: [placementMessages.downNodes(nodes.join(', ')), ...evidenceOf(own)],
    remedy: [
      { text: placementMessages.excludePartition(nameOf(domain)) },
      ...decisions,
      { text: placementMessages.bringBack(nameOf(domain)), startsServer: true },
      ...fallbacks,
      ...(own.length > 0 ? remedyOf(own, deployment, placement) : []),
    ],
  }
}

/** A report shows no remedy of a symptom, so the cause takes over their cautions and promotions. */
function symptomSteps(deployment: Deployment): Record<'decisions' | 'fallbacks', RemedyStep[]> {
  const withoutVotes = deployment.kind === 'cluster' ? noMajority.check(deployment) : []
  const steps = (withoutVotes.length > 0 ? withoutVotes : primaryDown.check(deployment)).flatMap(({ remedy }) => remedy)
  const distinct = [...new Map(steps.map((step) => [english(step.text), step])).values()]
  return {
    decisions: distinct.filter(({ needsDecision }) => needsDecision),
    fallbacks: distinct
      .filter(({ isFallback, plan }) => isFallback ?? plan)
      .map((step) => ({ ...step, isFallback: true })),
  }
}

/** @param crowdings of hosts, or of zones */
function beforeFailure(crowdings: readonly Crowding[], deployment: Deployment, placement: Placement): Problem {
  const { domain } = crowdings[0]!
  const domainCount = new Set(crowdings.map((one) => one.domain.name)).size
  const isOnlyOne = placement.nodes.every((node) => isIn(node, domain))
  const isIntended = isOnlyOne && (domain.kind === 'zone' || isLoopback(domain.name))
  return {
    severity: isIntended ? 'info' : 'warning',
    nodes: addressesOf(crowdings.flatMap(({ nodes }) => nodes)),
    explainsNothing: true,
    summary: placementMessages.singlePoint(nameOf(domain), domainCount - 1),
    impact: placementMessages.ifItFails(nameOf(domain), failureOfDomain(deployment, placement)(domain).summary),
    cause: joinMessages([
      ...causesOf(crowdings),
      ...(isOnlyOne && domain.kind === 'host' ? [placementMessages.oneAddress] : []),
    ]),
    evidence: evidenceOf(crowdings),
    remedy: remedyOf(crowdings, deployment, placement),
    value: domainCount,
  }
}

function causesOf(crowdings: readonly Crowding[]): Message[] {
  return [
    ...new Set(
      crowdings.map(({ of }) => (of === 'shard' ? placementMessages.shardTogether : placementMessages.votersTogether)),
    ),
  ]
}

function evidenceOf(crowdings: readonly Crowding[]): Message[] {
  const moreCount = crowdings.length - MAX_EVIDENCE_LINES
  return [
    ...crowdings.slice(0, MAX_EVIDENCE_LINES).map(({ evidence }) => evidence),
    ...(moreCount > 0 ? [placementMessages.moreShards(moreCount)] : []),
  ]
}

function remedyOf(crowdings: readonly Crowding[], deployment: Deployment, { shards }: Placement): RemedyStep[] {
  const crowded = [...new Set(crowdings.map(({ of }) => of))]
  if (deployment.kind !== 'cluster')
    return crowded.map((of) => ({
      text: of === 'shard' ? placementMessages.addReplica : placementMessages.addSentinels,
    }))
  const { kind } = crowdings[0]!.domain
  const hasEnoughNodes = crowded.every((of) =>
    of === 'shard' ? leastShardsAtRisk(shards, kind) === 0 : canSpreadVotes(shards, kind),
  )
  const { hosts, zones } = deployment
  const barred = shards.flatMap(({ replicas }) => replicas).filter((one) => !one.isDown && !one.canTakeOver)
  return [
    ...(hasEnoughNodes || barred.length === 0 ? [] : [{ text: placementMessages.barredFirst(nodeList(barred)) }]),
    ...(hasEnoughNodes
      ? []
      : [{ text: placementMessages.addNodes(kind === 'zone'), isFallback: barred.length > 0 || undefined }]),
    {
      text: placementMessages.spread,
      plan: {
        kind: 'spread',
        ...(hosts && { hosts: Object.fromEntries(hosts) }),
        ...(zones && { zones: Object.fromEntries(zones) }),
      },
    },
  ]
}

function nameOf({ kind, name }: FailureDomain): Message {
  return kind === 'host' ? tribMessages.host(name) : tribMessages.zone(name)
}

function addressesOf(nodes: readonly PlacedServer[]): string[] {
  return [...new Set(nodes.map(({ address }) => address))]
}
