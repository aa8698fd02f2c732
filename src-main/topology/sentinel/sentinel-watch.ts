import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { LatestAnswers } from '../latest-answers.ts'
import { Subscriptions } from '../subscriptions.ts'
import type { SentinelNote } from '../topology-change.ts'
import type { NodePool } from '../../client/node-pool.ts'
import { failureOfDoubt } from '../../client/connect-failure.ts'
import { isOtherSentinel } from './listed-addresses.ts'
import type { SentinelGroup } from './sentinel-data.ts'
import { parseSentinelEvent } from './sentinel-event.ts'
import { sentinelGroups, silencedGroups, watchedServers, type SentinelVisit } from './sentinel-groups.ts'
import { HELLO_CHANNEL, senderOfHello } from './sentinel-hello.ts'
import {
  askSentinel,
  type GroupReport,
  type OtherSentinel,
  type SentinelReport,
  type WatchedServer,
} from './sentinel-report.ts'

/* The steps of a failover come from the sentinels' events. Polling would miss them: all may take under a second. */

export interface SentinelWatchOptions {
  /** To the servers that they watch. */
  readonly connections: NodePool
  /** If sentinels have another login. */
  readonly sentinelConnections?: NodePool
  /** The group that the user named. */
  readonly sentinelGroup?: string | undefined
  /** Called with each event of each sentinel. */
  readonly onSentinelEvent: (note: SentinelNote) => void
}

/** What the sentinels say in one round: of each other, and of the servers that they watch. */
export interface SentinelRound {
  readonly groups: readonly SentinelGroup[]
  readonly watched: readonly WatchedServer[]
}

/** A server reports the role that it should have. That is nothing new. */
const ROUTINE: ReadonlySet<string> = new Set(['+role-change'])
/** Far more sentinels than a deployment has. Limits what a hostile server can make us ask. */
const MAX_SENTINELS = 64

/** Finds the sentinels of a deployment, asks them for what they believe, and listens to what they do. */
export class SentinelWatch {
  readonly #reports: LatestAnswers<SentinelReport>
  readonly #hellos: Subscriptions
  readonly #events: Subscriptions
  /** Sentinels that introduced themselves to the servers they watch, or that others named. */
  readonly #known = new Map<string, NodeAddress>()
  /** The ids under which others have last listed them. */
  readonly #listed = new Map<string, OtherSentinel>()
  #groups: readonly SentinelGroup[] = []

  constructor(options: SentinelWatchOptions) {
    const { connections, sentinelConnections = connections, onSentinelEvent } = options
    this.#reports = new LatestAnswers(async (address) =>
      askSentinel(await sentinelConnections.shared(address), options.sentinelGroup),
    )
    this.#hellos = new Subscriptions(connections, HELLO_CHANNEL, ({ text }) => this.#know(senderOfHello(text)))
    this.#events = new Subscriptions(sentinelConnections, '*', ({ from, channel, text }) => {
      if (!ROUTINE.has(channel))
        onSentinelEvent({
          kind: 'sentinel',
          atMs: Date.now(),
          sentinel: formatAddress(from),
          event: parseSentinelEvent(channel, text, (id) => this.#addressOf(id)),
        })
    })
  }

  get addresses(): NodeAddress[] {
    return this.#groups.flatMap(({ sentinels }) => sentinels.map(({ host, port }) => ({ host, port })))
  }

  /**
   * Asks the known sentinels, and those that they name.
   * @param seed a sentinel that the user named
   * @param members servers of the deployment. Without a seed, only groups that have one of them count: a sentinel may watch others too
   * @param peers sentinels that belong to the seed, whether or not it names them
   */
  async look(
    seed: NodeAddress | undefined,
    members: readonly NodeAddress[],
    peers: readonly NodeAddress[] = [],
  ): Promise<SentinelRound> {
    for (const address of peers) this.#know(address)
    const visits = new Map<string, SentinelVisit>()
    for (
      let due = [...(seed === undefined ? [] : [seed]), ...this.#known.values()];
      due.length > 0;
      due = [...this.#known.values()].filter((address) => !visits.has(formatAddress(address)))
    ) {
      const unique = new Map(due.map((address) => [formatAddress(address), address]))
      for (const visit of await Promise.all(
        [...unique.values()].map(async (address) => ({ address, ...(await this.#reports.from(address)) })),
      ))
        visits.set(formatAddress(visit.address), this.#take(visit, seed))
    }
    const all = seed === undefined ? withGroupsOf(members, [...visits.values()]) : [...visits.values()]
    const isAnswered = all.some(({ report }) => report !== undefined)
    this.#groups = isAnswered ? sentinelGroups(all) : silencedGroups(this.#groups, all)
    if (isAnswered) this.#forgetUnnamed()
    return { groups: this.#groups, watched: watchedServers(all) }
  }

  /** Listens to the sentinels, and on a server that they may watch for sentinels that introduce themselves. */
  listen(server: NodeAddress): void {
    this.#hellos.listenTo(this.addresses.some((address) => sameAddress(address, server)) ? [] : [server])
    this.#events.listenTo(this.addresses)
  }

  close(): void {
    this.#hellos.close()
    this.#events.close()
  }

  /** Learns of the sentinels that this one names, unless it is a stranger. */
  #take(visit: SentinelVisit, seed: NodeAddress | undefined): SentinelVisit {
    const { address, report } = visit
    const isSeed = seed !== undefined && sameAddress(address, seed)
    if (!isSeed && isOtherSentinel(this.#listed.get(formatAddress(address)), report?.sentinelId))
      return { address, report: undefined, failure: failureOfDoubt('other', address) }
    for (const other of report?.groups.flatMap(({ others }) => others) ?? []) {
      this.#know(other.address)
      if (this.#known.has(formatAddress(other.address))) this.#listed.set(formatAddress(other.address), other)
    }
    return visit
  }

  #addressOf(sentinelId: string): string | undefined {
    const found = this.#groups
      .flatMap(({ sentinels }) => sentinels)
      .find((sentinel) => sentinel.sentinelId === sentinelId)
    return found && formatAddress(found)
  }

  #know(address: NodeAddress | undefined): void {
    if (address !== undefined && this.#known.size < MAX_SENTINELS) this.#known.set(formatAddress(address), address)
  }

  /** Sentinels name each other until SENTINEL RESET. One that no other names any more is gone for good. */
  #forgetUnnamed(): void {
    const named = new Set(this.addresses.map(formatAddress))
    for (const byAddress of [this.#known, this.#listed])
      for (const key of byAddress.keys()) if (!named.has(key)) byAddress.delete(key)
  }
}

function withGroupsOf(members: readonly NodeAddress[], visits: readonly SentinelVisit[]): SentinelVisit[] {
  const wanted = new Set(members.map(formatAddress))
  const isOurs = ({ primary, replicas }: GroupReport): boolean =>
    [primary, ...replicas].some(({ address }) => wanted.has(formatAddress(address)))
  return visits.map((visit) => ({
    ...visit,
    report: visit.report && { ...visit.report, groups: visit.report.groups.filter(isOurs) },
  }))
}
