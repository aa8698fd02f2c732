import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { ClusterNodeLine } from '../../client/replies/nodes.ts'
import type { WatchedServer } from '../sentinel/sentinel-report.ts'
import { plainLine } from './plain-line.ts'
import type { Visit } from './server-walk.ts'

/** What is said of a server by others, or what it said itself before it fell silent. */
interface Standing {
  readonly primary: NodeAddress | undefined
  readonly hidesPrimary?: boolean | undefined
  readonly isConnected: boolean
}

interface Member extends Standing {
  readonly address: NodeAddress
  readonly answeredAtMs: number
}

/** How long a silent server is shown that nobody names any more. A primary stops naming a replica as soon as their link breaks. */
const REMEMBERED_MS = 600_000

/** The servers of a deployment without cluster mode. Remembers those that stopped answering. */
export class Members {
  readonly #known = new Map<string, Member>()

  get addresses(): NodeAddress[] {
    return [...this.#known.values()].map(({ address }) => address)
  }

  /** Takes the answers of one round. @returns a line for each server, including the silent ones */
  update(
    visits: ReadonlyMap<string, Visit>,
    told: readonly WatchedServer[],
    asked: NodeAddress,
    nowMs: number,
  ): ClusterNodeLine[] {
    const placeOf = (address: NodeAddress): NodeAddress => visits.get(formatAddress(address))?.address ?? address
    const servers = new Map([...visits.values()].map((visit) => [formatAddress(visit.address), visit]))
    const sentinelSays = new Map(told.map((server) => [formatAddress(placeOf(server.address)), server]))
    const othersSay = standings([...servers.values()], placeOf)
    return [...servers].flatMap(([key, { address, report }]) => {
      const [watched, named] = [sentinelSays.get(key), othersSay.get(key)]
      const source = report?.hidesPrimary === true ? (watched?.primary ?? named?.primary) : report?.primary
      const own: Standing | undefined = report && {
        primary: source && placeOf(source),
        hidesPrimary: report.hidesPrimary,
        isConnected: report.isLinkUp,
      }
      const standing: Standing | undefined =
        own ??
        (watched && { primary: watched.primary && placeOf(watched.primary), isConnected: false }) ??
        named ??
        this.#recall(key, nowMs)
      if (standing === undefined) return []
      if (own !== undefined) this.#known.set(key, { ...own, address, answeredAtMs: nowMs })
      const isListed =
        standing.primary === undefined ||
        standing.hidesPrimary === true ||
        servers.get(formatAddress(standing.primary))?.report === undefined ||
        named?.isConnected === true
      const isConnected = standing.isConnected && isListed && watched?.isConnected !== false
      return plainLine({
        address,
        primary: standing.primary,
        hidesPrimary: standing.hidesPrimary,
        isMyself: sameAddress(address, placeOf(asked)),
        isSuspected: watched?.isSuspected,
        isDown: watched?.isDown,
        isConnected,
      })
    })
  }

  #recall(key: string, nowMs: number): Standing | undefined {
    const member = this.#known.get(key)
    if (member === undefined || nowMs - member.answeredAtMs <= REMEMBERED_MS)
      return member && { ...member, isConnected: false }
    this.#known.delete(key)
    return undefined
  }
}

/** What servers say of each other. A primary's word about its replicas counts more than a replica's word about its primary. */
function standings(
  visits: readonly Visit[],
  placeOf: (address: NodeAddress) => NodeAddress,
): ReadonlyMap<string, Standing> {
  const primaries = visits.flatMap(({ report }) =>
    report?.primary === undefined
      ? []
      : [[formatAddress(placeOf(report.primary)), { primary: undefined, isConnected: false }] as const],
  )
  const replicas = visits.flatMap(({ address, report }) =>
    (report?.replicas ?? []).map(
      (row) => [formatAddress(placeOf(row.address)), { primary: address, isConnected: row.isOnline }] as const,
    ),
  )
  return new Map<string, Standing>([...primaries, ...replicas])
}
