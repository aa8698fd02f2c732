import { isIP } from 'node:net'
import { joinMessages, type Message } from '../shared/message.ts'
import { countSlots, uncoveredRanges } from '../shared/slots.ts'
import { nodesOf } from '../trib/plan/placement/layout.ts'
import type { Deployment } from './deployment.ts'
import type { Finding } from './finding.ts'
import { placementMessages } from './messages/placement.ts'
import type { PlacedServer, Placement } from './placement.ts'
import { isUnanswered, peerListings } from './rules/membership/helpers/bus.ts'
import type { DomainFailure } from './what-if-data.ts'

export const FULL_COVERAGE = 'cluster-require-full-coverage'

/** They are about the placement itself, or about restarts. */
const NO_DOUBT = new Set(['failure-domain', 'restarts-empty', 'sync-not-saved'])

export function coverageSetting({ servers }: Deployment): string | undefined {
  return servers.map(({ config }) => config?.get(FULL_COVERAGE)).find((value) => value !== undefined)
}

/** What the what-if cannot know, or does not model. */
export function assumptions(deployment: Deployment, { nodes, shards }: Placement): Message[] {
  const running = nodes.filter(({ isDown }) => !isDown)
  const hostless = running.filter(({ host }) => host === undefined).length
  const zoneless = running.filter(({ zone }) => zone === undefined).length
  const unasked = shards.flatMap(nodesOf).filter(({ isDown, server }) => !isDown && !server?.info).length
  const isCluster = deployment.kind === 'cluster'
  const ownerless = isCluster ? countSlots(uncoveredRanges(shards.flatMap(({ primary }) => primary.slotRanges))) : 0
  return [
    running.length < nodes.length && placementMessages.assumedDown(nodes.length - running.length),
    unasked > 0 && placementMessages.assumedSynced(unasked),
    mixesNamesAndIps(deployment, running) && placementMessages.assumedApart,
    hasBrokenBusLink(deployment) && placementMessages.assumedConnected,
    hasUnseenSentinelLogin(deployment) && placementMessages.assumedLogin,
    deployment.kind === 'sentinel' && placementMessages.assumedRights,
    mayLackConfig(deployment) && placementMessages.assumedConfig,
    hostless > 0 && placementMessages.hostUnknown(hostless),
    zoneless > 0 && zoneless < running.length && placementMessages.zoneUnknown(zoneless),
    ownerless > 0 && deployment.source === 'text' && placementMessages.partialView(ownerless),
    isCluster && coverageSetting(deployment) === undefined && placementMessages.assumedFullCoverage,
  ].filter((note) => note !== false)
}

/** The model counts only votes and copies. So a predicted failover names whatever else is wrong with the nodes that it needs. */
export function withDoubts(
  { shards }: Placement,
  findings: readonly Finding[],
): (failure: DomainFailure) => DomainFailure {
  const faults = findings
    .filter(({ rule, severity }) => severity !== 'info' && !NO_DOUBT.has(rule))
    .flatMap(({ rule, nodes }) => nodes.map((node) => ({ rule, node })))
  const faultsAt = Map.groupBy(faults, ({ node }) => node)
  const neededBy = new Map(
    shards.map(({ primary, replicas, watch }) => [primary.address, [...replicas, ...(watch?.sentinels ?? [])]]),
  )
  return (failure) => {
    const needed = failure.replacedPrimaries.flatMap((primary) => neededBy.get(primary) ?? [])
    const left = needed.filter(({ address }) => faultsAt.has(address) && !failure.nodes.includes(address))
    const rules = new Set(left.flatMap(({ address }) => faultsAt.get(address)!.map(({ rule }) => rule)))
    if (rules.size === 0) return failure
    return { ...failure, summary: joinMessages([failure.summary, placementMessages.mayGoWorse([...rules].join(', '))]) }
  }
}

function mixesNamesAndIps({ hosts }: Deployment, nodes: readonly PlacedServer[]): boolean {
  const given = new Set(hosts?.values())
  const derived = nodes.flatMap(({ host }) => (host === undefined || given.has(host) ? [] : [host]))
  return new Set(derived.map((host) => isIP(host) === 0)).size > 1
}

function hasBrokenBusLink({ members }: Deployment): boolean {
  return [...members.values()].some((member) => member.server?.view && peerListings(member).some(isUnanswered))
}

/** A sentinel promotes in a transaction with CONFIG REWRITE. */
function mayLackConfig({ kind, members }: Deployment): boolean {
  return kind === 'sentinel' && [...members.values()].some(({ server }) => server?.refused?.includes('CONFIG GET'))
}

/** Their connections outlive a change of the password, and only a sentinel.conf shows theirs. */
function hasUnseenSentinelLogin({ servers, sentinels }: Deployment): boolean {
  const hasPasswords = servers.some(({ config }) => config?.get('masterauth'))
  return hasPasswords && sentinels.some(({ groups }) => groups?.some(({ primary }) => !primary.has('auth-pass')))
}
