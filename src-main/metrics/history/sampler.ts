import { infoFields } from '../../client/replies/info.ts'
import { formatAddress } from '../../shared/address.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { ClusterConnections } from '../../topology/connections/cluster-connections.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import { late, refused, serversOf, unanswered } from '../asking.ts'
import type { Silence } from '../silence.ts'
import type { MetricHistory, Glance, WatchedNode } from './history-data.ts'
import { amount, metricsOf, lagBytes, type NodeReadings, type Reading } from './reading.ts'
import { RoundRing, type Round } from './round-ring.ts'

/*
 * The services keep the history, so that it outlasts a reload and all windows share one INFO per node. An hour takes at
 * most 7 MB per connection.
 */

export type SampledConnections = Pick<ClusterConnections, 'nodes' | 'topology' | 'sharedTo'>

interface NodeState {
  now?: Reading | undefined
  before?: Reading | undefined
  /** The round that `now` belongs to. */
  round?: Round
  silence?: Silence | undefined
  isAsked: boolean
}

const EVERY_MS = { charts: 2000, glance: 5000, nobody: 15_000 } as const
/** So a cluster of any size is sent at most 20 INFO a second. */
const MS_A_NODE = 50
/** Somebody who has not asked for this long has stopped looking. */
const LOOK_MS = 12_000
/** A round shows after this time, without the nodes that are late. They are filled in when they answer. */
const RETRY_TIMEOUT_MS = 1000
/** Nodes that are asked in one turn of the event loop. */
const PORTION = 25
const PORTION_REST_MS = 20
const MAX_METRICS_PER_ANSWER = 2000
const TRAIL_LENGTH = 60

/** Asks every node of a connection for INFO, from the first look until it is stopped, and keeps the metrics of the last hour. */
export class Sampler {
  readonly #cluster: SampledConnections
  readonly #log: (line: string) => void
  readonly #ring = new RoundRing()
  readonly #states = new Map<string, NodeState>()
  readonly #lookedAtMs = { charts: -Infinity, glance: -Infinity }
  #first: Promise<void> | undefined
  #current: Round | undefined
  #timer: NodeJS.Timeout | undefined
  #begunAtMs = 0
  #nodeCount = 0
  #isStopped = false

  constructor(cluster: SampledConnections, log: (line: string) => void) {
    this.#cluster = cluster
    this.#log = log
  }

  /** @param fromMs the time of the newest round that the caller has. It comes again, because late nodes may have been filled in. */
  async history(fromMs: number): Promise<MetricHistory> {
    await this.#look('charts')
    const nodes = serversOf(this.#cluster)
    return {
      nodes: nodes.map((node) => this.#watched(node)),
      ...this.#ring.from(
        fromMs,
        nodes.map(formatAddress),
        Math.max(2, Math.floor(MAX_METRICS_PER_ANSWER / nodes.length)),
      ),
      everyMs: this.#everyMs(EVERY_MS.charts),
      longestStepMs: 2 * this.#everyMs(EVERY_MS.nobody),
      silences: nodes.flatMap((node) => this.#silenceOf(node) ?? []),
    }
  }

  async glance(): Promise<Omit<Glance, 'alerts'> & { readonly readings: readonly NodeReadings[] }> {
    await this.#look('glance')
    const nodes = serversOf(this.#cluster)
    // A sum without the nodes that are only late would look like a drop.
    const rounds = this.#ring.last(TRAIL_LENGTH).slice(0, nodes.some((node) => this.#isOnlyLate(node)) ? -1 : undefined)
    const newest = rounds.at(-1)
    const answered = nodes.filter((node) => newest?.of(formatAddress(node)))
    const readings = answered.flatMap((node) => {
      const { now, before } = this.#states.get(formatAddress(node)) ?? {}
      return now === undefined ? [] : [{ node, now, before }]
    })
    return {
      answeredCount: answered.length,
      nodeCount: nodes.length,
      opsPerS: newest?.sum('opsPerS'),
      opsTrail: rounds.flatMap((round) => round.sum('opsPerS') ?? []),
      usedBytes: newest?.sum('usedBytes'),
      clientCount: newest?.sum('clientCount'),
      readings,
    }
  }

  stop(): void {
    this.#isStopped = true
    clearTimeout(this.#timer)
  }

  #look(by: 'charts' | 'glance'): Promise<void> {
    this.#lookedAtMs[by] = performance.now()
    if (this.#first === undefined) this.#first = this.#sample()
    else if (this.#timer !== undefined) this.#plan()
    return this.#first
  }

  #everyMs(wantedMs: number): number {
    return Math.max(wantedMs, this.#nodeCount * MS_A_NODE)
  }

  #plan(): void {
    clearTimeout(this.#timer)
    if (this.#isStopped) return
    const nowMs = performance.now()
    const looker = (['charts', 'glance'] as const).find((by) => nowMs - this.#lookedAtMs[by] < LOOK_MS) ?? 'nobody'
    this.#timer = setTimeout(
      () => void this.#sample(),
      Math.max(0, this.#begunAtMs + this.#everyMs(EVERY_MS[looker]) - nowMs),
    ).unref()
  }

  async #sample(): Promise<void> {
    this.#timer = undefined
    this.#begunAtMs = performance.now()
    try {
      await this.#takeRound(serversOf(this.#cluster))
    } catch (error) {
      this.#log(`figures could not be taken: ${error instanceof Error ? error.stack : String(error)}`)
    }
    this.#plan()
  }

  async #takeRound(nodes: readonly NodeLabel[]): Promise<void> {
    const round = this.#ring.begin(Date.now(), nodes.map(formatAddress))
    this.#current = round
    this.#nodeCount = nodes.length
    for (const address of this.#states.keys()) if (!round.places.has(address)) this.#states.delete(address)
    const pairs = copyingPairs(this.#cluster, nodes)
    const answers: Promise<void>[] = []
    let portion = 0
    for (const node of nodes) {
      // A shard stays in one portion, for its lag is only right if its nodes answer at the same moment.
      if (++portion > PORTION && node.role !== 'replica') {
        portion = 1
        await new Promise((resolve) => setTimeout(resolve, PORTION_REST_MS))
      }
      const state = this.#stateOf(node)
      const isAwaited = state.silence === undefined
      if (state.isAsked) continue
      const answer = this.#ask(node, state, round).then(() =>
        this.#noteLags(round, pairs.get(formatAddress(node)) ?? []),
      )
      if (isAwaited) answers.push(answer)
    }
    await withTimeout(Promise.all(answers), RETRY_TIMEOUT_MS)
    this.#ring.add(round)
  }

  #stateOf(node: NodeLabel): NodeState {
    const address = formatAddress(node)
    if (!this.#states.has(address)) this.#states.set(address, { isAsked: false })
    return this.#states.get(address)!
  }

  /** Never rejects. */
  async #ask(node: NodeLabel, state: NodeState, round: Round): Promise<void> {
    state.isAsked = true
    try {
      const reply = await (await this.#cluster.sharedTo(node)).send(['INFO'])
      state.silence = reply.type === 'error' ? refused(node, 'INFO', reply.message) : undefined
      if (reply.type === 'error') return
      state.before = state.now
      state.now = { atMs: performance.now(), fields: infoFields(reply) }
      // An answer that comes after the next round has begun says nothing about the moment at which it was asked for.
      if (round !== this.#current) return
      state.round = round
      round.note(formatAddress(node), metricsOf(state.now, state.before))
    } catch (error) {
      state.silence = unanswered(node, error)
    } finally {
      state.isAsked = false
    }
  }

  #noteLags(round: Round, pairs: readonly Pair[]): void {
    const readingAt = (address: string): Reading | undefined =>
      this.#states.get(address)?.round === round ? this.#states.get(address)!.now : undefined
    for (const pair of pairs) {
      const [replica, primary] = [readingAt(pair.replica), readingAt(pair.primary)]
      if (replica !== undefined && primary !== undefined)
        round.note(pair.replica, { lagBytes: lagBytes(replica, primary) })
    }
  }

  #watched(node: NodeLabel): WatchedNode {
    const { now } = this.#states.get(formatAddress(node)) ?? {}
    return {
      node,
      maxBytes: now && amount(now, 'maxmemory'),
      sharesProcess: now?.fields.get('server_name') === 'slotscope',
    }
  }

  /** It answered in the round before the newest, and may still answer in that one. */
  #isOnlyLate(node: NodeLabel): boolean {
    const [before, newest] = this.#ring.last(2)
    const state = this.#states.get(formatAddress(node))
    return newest !== undefined && state?.isAsked === true && state.round === before
  }

  #silenceOf(node: NodeLabel): Silence | undefined {
    const [newest] = this.#ring.last(1)
    const address = formatAddress(node)
    if (newest?.places.has(address) !== true || newest.of(address) !== null || this.#isOnlyLate(node)) return undefined
    return { ...(this.#states.get(address)?.silence ?? late(node)), node }
  }
}

/** The addresses of a replica and of the node that it copies. */
interface Pair {
  readonly replica: string
  readonly primary: string
}

/** The pairs in which each node takes part, by its address. */
function copyingPairs({ topology }: SampledConnections, nodes: readonly NodeLabel[]): Map<string, Pair[]> {
  const addresses = new Map(nodes.map((node) => [node.nodeId, formatAddress(node)]))
  const pairs = new Map(nodes.map((node): [string, Pair[]] => [formatAddress(node), []]))
  for (const { nodeId, primaryId } of topology.nodes) {
    const [replica, primary] = [addresses.get(nodeId), primaryId === undefined ? undefined : addresses.get(primaryId)]
    if (replica !== undefined && primary !== undefined)
      for (const address of [replica, primary]) pairs.get(address)!.push({ replica, primary })
  }
  return pairs
}
