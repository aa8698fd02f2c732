import type { NodePool } from '../../client/node-pool.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import { isWatchedBy } from '../sentinel/sentinel-hello.ts'
import type { SentinelRound } from '../sentinel/sentinel-watch.ts'
import { idOfAddress } from './plain-line.ts'
import { type ServerProofs, watchedEvidence } from './server-proofs.ts'
import type { Visit } from './server-walk.ts'

/** Proves primaries whose run id the sentinels have not read yet, by the hellos that the sentinels publish there. */
export class HelloProofs {
  readonly #proofs: ServerProofs
  readonly #connections: NodePool
  /** By node id. */
  readonly #listening = new Set<string>()

  constructor(proofs: ServerProofs, connections: NodePool) {
    this.#proofs = proofs
    this.#connections = connections
  }

  /** Whether a primary is yet to be checked, and a hello can't count because the sentinels have not read the other members either. */
  isTooEarly(watched: SentinelRound['watched'], visits: ReadonlyMap<string, Visit>, asked: NodeAddress): boolean {
    return watched.some((server) => {
      const visit = visits.get(formatAddress(server.address))
      if (server.primary !== undefined || server.hasUnlistedReplicas || visit?.report === undefined) return false
      if (visit === visits.get(formatAddress(asked)) || this.#proofs.verdictOn(visit) !== undefined) return false
      const { verdict, acceptsHello } = watchedEvidence(server, watched, visit.report)
      return verdict === 'unproven' && !acceptsHello
    })
  }

  /** Waits only for a server's first check, so that one without proof does not slow down every round. */
  async check(
    { groups, watched }: SentinelRound,
    visits: ReadonlyMap<string, Visit>,
    asked: NodeAddress,
  ): Promise<void> {
    const checks = watched.map(async (server) => {
      const { address } = server
      const [nodeId, visit] = [idOfAddress(address), visits.get(formatAddress(address))]
      const group = groups.find(({ primaryId, promotedId }) => nodeId === primaryId || nodeId === promotedId)
      if (group === undefined || visit?.report === undefined || visit === visits.get(formatAddress(asked))) return
      const verdict = this.#proofs.verdictOn(visit)
      if (
        verdict === 'same' ||
        this.#listening.has(nodeId) ||
        !watchedEvidence(server, watched, visit.report).acceptsHello
      )
        return
      const watchers = { group: group.name, sentinelIds: group.sentinels.map(({ sentinelId }) => sentinelId) }
      this.#listening.add(nodeId)
      const listened = isWatchedBy(watchers, address, this.#connections).then((isHeard) => {
        this.#listening.delete(nodeId)
        if (isHeard) this.#proofs.accept(visit)
      })
      if (verdict === undefined) await listened
    })
    await Promise.all(checks)
  }
}
