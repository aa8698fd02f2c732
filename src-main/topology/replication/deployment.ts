import { setTimeout as sleep } from 'node:timers/promises'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import type { NetworkPath } from '../../client/transport/network-path.ts'
import { LatestAnswers } from '../latest-answers.ts'
import { SentinelWatch, type SentinelWatchOptions } from '../sentinel/sentinel-watch.ts'
import type { ShardLetters } from '../shard-letters.ts'
import type { Sightings } from '../topology-snapshot.ts'
import type { Shard } from '../topology.ts'
import { HelloProofs } from './hello-proofs.ts'
import { Members } from './members.ts'
import { idOfAddress } from './plain-line.ts'
import { PlainShards } from './plain-shards.ts'
import { ServerProofs } from './server-proofs.ts'
import { askServer, type ServerReport } from './server-report.ts'
import { walkServers } from './server-walk.ts'
import { StrayPrimaries, StraySentinels } from './stray-primaries.ts'

/** After a failover, sentinels read the other members again within about a second. */
const EARLY_RETRIES = 6
const EARLY_RETRY_MS = 300

export type View = Pick<
  Sightings,
  'kind' | 'viewOf' | 'lines' | 'clusterInfo' | 'barred' | 'service' | 'sentinelGroups' | 'doubts' | 'runIds'
>

/** A server that has answered. */
export interface AnsweredVisit {
  readonly address: NodeAddress
  readonly report: ServerReport
  readonly service?: View['service']
}

/**
 * Servers without cluster mode that belong together: a primary, its replicas, their replicas, and the sentinels that watch them. Any of
 * them leads to all the others.
 */
export class Deployment {
  readonly #reports: LatestAnswers<ServerReport>
  readonly #members = new Members()
  readonly #sentinels: SentinelWatch
  readonly #proofs: ServerProofs
  readonly #helloProofs: HelloProofs
  readonly #path: NetworkPath
  readonly #strays = new StrayPrimaries()
  readonly #straySentinels = new StraySentinels()
  readonly #shards = new PlainShards()
  /** Whom each server copies according to the sentinels, by node id. */
  #toldSources: ReadonlyMap<string, string> = new Map()

  constructor(options: SentinelWatchOptions, path: NetworkPath) {
    this.#path = path
    this.#proofs = new ServerProofs(path)
    this.#helloProofs = new HelloProofs(this.#proofs, options.connections)
    this.#reports = new LatestAnswers(async (address) => askServer(await options.connections.shared(address)))
    this.#sentinels = new SentinelWatch(options)
  }

  /** Addresses of sentinels that can be asked for the deployment, too. */
  get sentinels(): readonly NodeAddress[] {
    return this.#sentinels.addresses
  }

  /** What the whole deployment looks like, starting from one server that has answered. */
  async view(answered: AnsweredVisit, retryCount = EARLY_RETRIES): Promise<View> {
    const { address: asked, report: first, service } = answered
    const { pods } = this.#path
    // One that has come back with its first configuration names no other.
    const peers = (pods?.sentinelsBeside(asked) ?? []).map((address) => pods?.podAddressOf(address) ?? address)
    const { groups, watched } = await this.#sentinels.look(
      first.isSentinel ? asked : undefined,
      [asked, ...this.#members.addresses],
      peers.filter((peer) => !sameAddress(peer, pods?.podAddressOf(asked) ?? asked)),
    )
    const starts = [
      ...(first.isSentinel ? [] : [asked]),
      ...watched.map(({ address }) => address),
      ...this.#members.addresses,
    ]
    const ask = async (address: NodeAddress): Promise<ServerReport | undefined> =>
      sameAddress(address, asked) ? first : (await this.#reports.from(address)).report
    const visits = await walkServers(starts, ask)
    if (retryCount > 0 && this.#helloProofs.isTooEarly(watched, visits, asked))
      return sleep(EARLY_RETRY_MS).then(() => this.view(answered, retryCount - 1))
    await this.#helloProofs.check({ groups, watched }, visits, asked)
    const strayIds =
      pods === undefined
        ? []
        : await this.#strays.among([...visits.values()], pods, (address) => this.#reports.from(address))
    // Sentinels may know a server by another name than its replicas do.
    const idOf = (address: NodeAddress): string => idOfAddress(visits.get(formatAddress(address))?.address ?? address)
    const ids = new Map(watched.map(({ address }) => [idOfAddress(address), idOf(address)]))
    if (pods !== undefined)
      strayIds.push(...this.#straySentinels.primariesAmong(groups, peers.length).map((id) => ids.get(id) ?? id))
    this.#toldSources = new Map(
      watched.flatMap(({ address, primary }) =>
        primary === undefined ? [] : [[idOf(address), idOf(primary)] as const],
      ),
    )
    const lines = this.#members.update(visits, watched, asked, Date.now())
    const isAlone = lines.length < 2 && lines[0]?.role !== 'replica' && groups.length === 0
    return {
      kind: first.isSentinel ? 'sentinel' : isAlone ? 'standalone' : 'replication',
      viewOf: asked,
      service,
      lines,
      doubts: new Map([
        ...this.#proofs.update(visits, watched, asked, Date.now()),
        ...strayIds.map((nodeId) => [nodeId, 'stray'] as const),
      ]),
      runIds: isAlone ? undefined : new Map(this.#proofs.runIds),
      clusterInfo: new Map([['cluster_state', stateOf(lines, first.isSentinel)]]),
      sentinelGroups:
        groups.length === 0
          ? undefined
          : groups.map((group) => ({
              ...group,
              primaryId: ids.get(group.primaryId) ?? group.primaryId,
              promotedId: group.promotedId && ids.get(group.promotedId),
            })),
    }
  }

  /** The shards of a view that was just taken. */
  shardsOf({ lines, sentinelGroups = [] }: View, letters: ShardLetters): Shard[] {
    return this.#shards.shardsOf(lines, this.#toldSources, sentinelGroups, letters)
  }

  /** Begins to listen to the sentinels: those that are known, and those that introduce themselves on the given server. */
  listen(to: NodeAddress): void {
    this.#sentinels.listen(to)
  }

  close(): void {
    this.#sentinels.close()
  }
}

/** `ok` as long as every primary answers; for a sentinel, as long as sentinels do not agree that one is down. */
function stateOf(lines: View['lines'], isSentinel: boolean): string {
  const primaries = lines.filter(({ role }) => role === 'primary')
  if (primaries.length === 0) return 'unknown'
  if (primaries.some(({ flags }) => flags.has('o_down'))) return 'fail'
  return isSentinel || primaries.every(({ linkState }) => linkState === 'connected') ? 'ok' : 'unknown'
}
