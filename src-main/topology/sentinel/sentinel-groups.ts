import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { ConnectFailure } from '../../client/connect-failure.ts'
import { mapMessage } from '../../shared/message.ts'
import { visibleText } from '../../shared/quoting/display-text.ts'
import { idOfAddress } from '../replication/plain-line.ts'
import { byPrecedence } from './precedence.ts'
import type { Sentinel, SentinelGroup } from './sentinel-data.ts'
import type { GroupReport, OtherSentinel, SentinelReport, WatchedServer } from './sentinel-report.ts'

/** What one sentinel answered, or why it did not. */
export interface SentinelVisit {
  readonly address: NodeAddress
  readonly report: SentinelReport | undefined
  readonly failure: ConnectFailure | undefined
}

interface Said {
  readonly visit: SentinelVisit
  readonly group: GroupReport
}

/** The groups that sentinels report, by name. A sentinel that was asked at two addresses appears once, at the one that others use. */
export function sentinelGroups(visits: readonly SentinelVisit[]): SentinelGroup[] {
  return [...reportsByName(visits)].map(([name, said]) => {
    const { quorum, downAfterMs, failoverTimeoutMs, isPartlyKnown, primary, promoted } = newest(said).group
    const others = said.flatMap(({ group }) => group.others)
    const answering = said.map(({ visit, group }): Sentinel => {
      const sentinelId =
        visit.report?.sentinelId || (others.find(({ address }) => isSame(address, visit.address))?.sentinelId ?? '')
      const address =
        others.find((other) => sentinelId !== '' && other.sentinelId === sentinelId)?.address ?? visit.address
      return { ...placeOf(sentinelId, address), opinion: group.opinion, reason: undefined, trouble: undefined }
    })
    const silent = others
      .filter(
        ({ sentinelId, address }) => !answering.some((one) => one.sentinelId === sentinelId || isSame(one, address)),
      )
      .map((other) => silentOne(other, visits))
    const distinct = new Map(answering.map((one) => [one.sentinelId || formatAddress(one), one])).values()
    const all = new Map([...silent, ...distinct].map((one) => [formatAddress(one), one]))
    return {
      name,
      primaryId: idOfAddress(primary.address),
      promotedId: promoted && idOfAddress(promoted),
      quorum,
      downAfterMs,
      failoverTimeoutMs,
      isPartlyKnown,
      sentinels: [...all.values()].sort(byAddress),
    }
  })
}

/** What the sentinels say of the servers that they watch. A server is down if one of them says so. */
export function watchedServers(visits: readonly SentinelVisit[]): WatchedServer[] {
  return [...reportsByName(visits).values()].flatMap((said) => {
    const all = said.flatMap(({ group }) => [group.primary, ...group.replicas])
    const { primary, replicas } = newest(said).group
    return [primary, ...replicas].map((server) => {
      const same = all.filter(({ address }) => isSame(address, server.address))
      // The sentinel that the user named comes first.
      return {
        ...server,
        runId: same.find(({ runId }) => runId)?.runId ?? server.runId,
        isSuspected: same.some(({ isSuspected }) => isSuspected),
        isDown: same.some(({ isDown }) => isDown),
      }
    })
  })
}

/** The same groups when none of their sentinels answers any more. */
export function silencedGroups(groups: readonly SentinelGroup[], visits: readonly SentinelVisit[]): SentinelGroup[] {
  return groups.map((group) => ({
    ...group,
    sentinels: group.sentinels.map((one) => ({ ...one, opinion: undefined, ...troubleAt(one, visits) })),
  }))
}

function reportsByName(visits: readonly SentinelVisit[]): Map<string, Said[]> {
  return Map.groupBy(
    visits.flatMap((visit) => (visit.report?.groups ?? []).map((group) => ({ visit, group }))),
    ({ group }) => group.name,
  )
}

/** The newest configuration wins among sentinels, too. */
function newest(said: readonly Said[]): Said {
  // One that was asked at two addresses has one vote.
  const voters = new Map(said.map((one) => [one.visit.report?.sentinelId || formatAddress(one.visit.address), one]))
  const choices = [...voters.values()].map((one) => ({
    one,
    primary: one.group.primary.address,
    configEpoch: one.group.opinion.configEpoch,
  }))
  return byPrecedence(choices)[0]!.one
}

function silentOne({ sentinelId, address }: OtherSentinel, visits: readonly SentinelVisit[]): Sentinel {
  return { ...placeOf(sentinelId, address), opinion: undefined, ...troubleAt(address, visits) }
}

function placeOf(sentinelId: string, { host, port }: NodeAddress): Pick<Sentinel, 'sentinelId' | 'host' | 'port'> {
  return { sentinelId, host: visibleText(host), port }
}

function troubleAt(address: NodeAddress, visits: readonly SentinelVisit[]): Pick<Sentinel, 'reason' | 'trouble'> {
  const failure = visits.find((visit) => isSame(visit.address, address))?.failure
  if (failure === undefined) return { reason: undefined, trouble: undefined }
  return {
    reason: mapMessage(failure.text, visibleText),
    trouble: {
      kind: failure.reason,
      at: visibleText(formatAddress(failure.address)),
      detail: mapMessage(failure.detail, visibleText),
    },
  }
}

function isSame(a: NodeAddress, b: NodeAddress): boolean {
  return formatAddress(a) === formatAddress(b)
}

function byAddress(a: NodeAddress, b: NodeAddress): number {
  return a.host === b.host ? a.port - b.port : a.host < b.host ? -1 : 1
}
