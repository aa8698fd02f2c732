import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import type { WatchedServer } from '../sentinel/sentinel-report.ts'
import { idOfAddress } from './plain-line.ts'
import type { ServerDoubt } from '../../client/node-trouble.ts'
import { type MemberEvidence, memberEvidence } from '../sentinel/member-evidence.ts'
import { RUN_ID_SHOWS_WITHIN_MS } from './run-id.ts'
import { runIdOf, type ServerReport } from './server-report.ts'
import type { Visit } from './server-walk.ts'

/** Undefined if nothing speaks for or against. */
type Evidence = 'same' | ServerDoubt | undefined

const WORST_FIRST = ['other', 'unproven', 'same'] as const

/**
 * A replica or a sentinel names a server by an address of its own network. From here that may lead to an unrelated server, as
 * 127.0.0.1:6379 often does. This tells whether the server that answers is the one that they mean.
 */
export class ServerProofs {
  readonly #path: Pick<NetworkPath, 'isLoopbackElsewhere'>
  /** By node id. They outlast the witness, but not the server's run id. */
  readonly #verdicts = new Map<string, 'same' | ServerDoubt>()
  readonly #runIds = new Map<string, string>()
  readonly #everProven = new Set<string>()
  readonly #contradictedSinceMs = new Map<string, number>()

  constructor(path: Pick<NetworkPath, 'isLoopbackElsewhere'>) {
    this.#path = path
  }

  /** The run ids to which the verdicts apply, by node id. */
  get runIds(): ReadonlyMap<string, string> {
    return this.#runIds
  }

  verdictOn({ address, report }: Visit): Evidence {
    const nodeId = idOfAddress(address)
    if (report?.runId && this.#runIds.get(nodeId) !== report.runId) {
      this.#runIds.set(nodeId, report.runId)
      this.#verdicts.delete(nodeId)
    }
    return this.#verdicts.get(nodeId)
  }

  /** Takes a proof that was found another way, unless another server has answered there since. */
  accept({ address, report }: Visit): void {
    const nodeId = idOfAddress(address)
    if ((this.#runIds.get(nodeId) ?? '') === report?.runId) this.#judge(address, 'same', 0)
  }

  /** Takes the answers of one round. @returns the doubts by node id */
  update(
    visits: ReadonlyMap<string, Visit>,
    watched: readonly WatchedServer[],
    asked: NodeAddress,
    nowMs: number,
  ): ReadonlyMap<string, ServerDoubt> {
    for (const visit of visits.values()) this.verdictOn(visit)
    const told = new Map<Visit, Evidence>()
    for (const [visit, rows] of Map.groupBy(watched, ({ address }) => visits.get(formatAddress(address)))) {
      if (visit?.report === undefined) continue
      // Where several addresses lead to one server, what is said of primaries counts, and of that the worst.
      const primaries = rows.filter(({ primary }) => primary === undefined)
      const found = (primaries.length > 0 ? primaries : rows).map((row) => this.#toldEvidence(row, watched, visit))
      told.set(
        visit,
        WORST_FIRST.find((evidence) => found.includes(evidence)),
      )
    }
    // The asked server's word counts more, since the sentinels may be strangers too.
    const chain = this.#chainFrom(visits.get(formatAddress(asked)), visits)
    for (const visit of new Set([...told.keys(), ...chain.keys()])) {
      const evidence = chain.get(visit) ?? told.get(visit)
      if (evidence === 'other' && chain.get(visit) === undefined)
        this.#verdicts.set(idOfAddress(visit.address), evidence)
      else this.#judge(visit.address, evidence, nowMs)
    }
    return new Map(
      [...this.#verdicts].flatMap(([nodeId, verdict]) => (verdict === 'same' ? [] : [[nodeId, verdict] as const])),
    )
  }

  #toldEvidence(server: WatchedServer, watched: readonly WatchedServer[], visit: Visit): Evidence {
    const { verdict } = watchedEvidence(server, watched, visit.report!)
    const isOutdated =
      verdict === 'other' &&
      visit.report!.isJustStarted === true &&
      !watched.some(({ runId }) => runId === visit.report!.runId)
    const evidence = isOutdated && this.#everProven.has(idOfAddress(visit.address)) ? 'unproven' : verdict
    // Nothing is written to a replica, and it is checked again when it takes writes.
    const isReplica = server.primary !== undefined && visit.report!.primary !== undefined
    return evidence === 'unproven' && isReplica ? undefined : evidence
  }

  /** The asked server, the one that it copies, and so on. */
  #chainFrom(first: Visit | undefined, visits: ReadonlyMap<string, Visit>): Map<Visit, Evidence> {
    const chain = new Map<Visit, Evidence>()
    let evidence: Evidence = first && (this.#verdicts.get(idOfAddress(first.address)) ?? 'same')
    for (let visit = first; visit?.report !== undefined && !chain.has(visit);) {
      if (visit !== first || evidence === 'same') chain.set(visit, evidence)
      const next = visit.report.primary && visits.get(formatAddress(visit.report.primary))
      if (next === first) break
      if (next?.report !== undefined && (evidence === 'same' || evidence === undefined))
        evidence = linkEvidence(visit.report, next.report)
      visit = next
    }
    return chain
  }

  #judge(address: NodeAddress, evidence: Evidence, nowMs: number): void {
    const nodeId = idOfAddress(address)
    const before = this.#verdicts.get(nodeId)
    if (evidence !== 'other') this.#contradictedSinceMs.delete(nodeId)
    else if (!this.#contradictedSinceMs.has(nodeId)) this.#contradictedSinceMs.set(nodeId, nowMs)
    if (evidence === 'same') this.#everProven.add(nodeId)
    if (evidence === 'same') this.#verdicts.set(nodeId, evidence)
    else if (
      evidence === 'other' &&
      (before !== 'same' || nowMs - this.#contradictedSinceMs.get(nodeId)! > RUN_ID_SHOWS_WITHIN_MS)
    )
      this.#verdicts.set(nodeId, evidence)
    else if (before === undefined && (evidence === 'unproven' || this.#path.isLoopbackElsewhere(address)))
      this.#verdicts.set(nodeId, 'unproven')
  }
}

/** What the sentinels' rows say of the server that answers at the address of one. */
export function watchedEvidence(
  server: WatchedServer,
  watched: readonly WatchedServer[],
  report: ServerReport,
): MemberEvidence {
  const primaryOf = ({ address, primary }: WatchedServer): NodeAddress => primary ?? address
  const others = watched.filter(
    (other) =>
      !sameAddress(other.address, server.address) &&
      (sameAddress(primaryOf(other), primaryOf(server)) || (!!other.runId && other.runId === report.runId)),
  )
  return memberEvidence(server.runId, server.hasUnlistedReplicas ? undefined : others, {
    runId: runIdOf(report),
    isJustStarted: report.isJustStarted,
  })
}

/** Without INFO, all that shows is whether the source has replicas at all. */
export function linkEvidence(replica: ServerReport, source: ServerReport): Evidence {
  // Kvrocks and Redis do not replicate from each other.
  if ((replica.lacksRunId && source.runId !== '') || (source.lacksRunId && replica.runId !== '')) return 'other'
  const [[historyId] = [], sourceIds = []] = [replica.historyIds, source.historyIds]
  // A server that was started from the primary's snapshot has that id as its former one, but not this replica.
  const isCopy = historyId !== sourceIds[0] && replica.isLinkUp && source.replicas.length === 0
  if (historyId !== undefined && sourceIds.includes(historyId)) return isCopy ? 'other' : 'same'
  if (historyId !== undefined && sourceIds.length > 0) return replica.isLinkUp ? 'other' : 'unproven'
  return source.replicas.length === 0 && source.primary === undefined ? 'unproven' : undefined
}
