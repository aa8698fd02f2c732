import { infoFields } from '../../client/replies/info.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { type ClusterNodeLine, parseClusterNodes } from '../../client/replies/nodes.ts'
import { STOPWATCH_MARKS, type StopwatchMark, type StopwatchReading } from '../drill-data.ts'
import { type Command, isAccepted, type NodeLinks } from '../stage/node-links.ts'
import { probeOf, type Stage } from '../stage/stage.ts'
import { predictFailover } from './prediction.ts'

const LOOK_EVERY_MS = 10
/** Each look costs time in this thread, which would make all of them late in a large cluster. */
const MAX_WITNESSES = 4

/** How often a replica has asked for votes, and how many it has got, since it started. */
interface Ballots {
  readonly asked: number
  readonly votes: number
}

interface Scene {
  readonly lostPort: number
  readonly probe: Command
  readonly votesNeeded: number
  /** Other primaries. */
  readonly witnesses: readonly number[]
  /** The replicas that could take over, with their counts before the fault. */
  readonly candidates: ReadonlyMap<number, Ballots>
}

/** Times the failover of one primary. It only asks the other nodes over the wire, so it reads all kinds of servers alike. */
export class Stopwatch {
  readonly #stage: Stage
  readonly #links: NodeLinks
  readonly #scene: Scene
  readonly #marksMs: Partial<Record<StopwatchMark, number>> = {}
  #successorPort: number | undefined
  #votes = 0
  #resolutionMs = 0
  #isStopped = false

  private constructor(stage: Stage, links: NodeLinks, scene: Scene) {
    this.#stage = stage
    this.#links = links
    this.#scene = scene
  }

  /**
   * Takes note of how things stand before the fault.
   * @param gonePorts all nodes that the fault will take away
   * @returns undefined if the node is no primary, or no replica of it will be left
   */
  static async arm(stage: Stage, lostPort: number, gonePorts: readonly number[]): Promise<Stopwatch | undefined> {
    const lines = await stage.links.beliefs(lostPort)
    const lost = lines.find(({ flags }) => flags.has('myself'))
    const leftOf = (some: readonly ClusterNodeLine[]): number[] =>
      some
        .map(({ address }) => address.port)
        .filter((port) => !gonePorts.includes(port) && stage.statusOf(port) === 'running')
    const replicas = leftOf(lines.filter(({ primaryId }) => primaryId === lost?.nodeId))
    if (lost?.slotRanges[0] === undefined || replicas.length === 0) return undefined
    const primaries = lines.filter(({ slotRanges }) => slotRanges.length > 0)
    const links = stage.openLinks()
    const candidates = new Map(
      await Promise.all(
        replicas.map(async (port) => [port, ballotsIn(await links.send(port, 'CLUSTER', 'INFO'))] as const),
      ),
    )
    // A reshard takes the first slots away, so the last one is the safest.
    const probe = probeOf(lost.slotRanges.at(-1)![1])
    return new Stopwatch(stage, links, {
      lostPort,
      probe,
      votesNeeded: Math.floor(primaries.length / 2) + 1,
      witnesses: leftOf(primaries).slice(0, MAX_WITNESSES),
      candidates,
    })
  }

  get reading(): StopwatchReading {
    const { nodeTimeoutMs, sandbox } = this.#stage
    const { lostPort, votesNeeded } = this.#scene
    return {
      nodeTimeoutMs,
      lostPort,
      votesNeeded,
      successorPort: this.#successorPort,
      marksMs: { ...this.#marksMs },
      predictedMs: predictFailover(nodeTimeoutMs, sandbox.snapshot.engine),
      votes: this.#votes,
      withoutServiceMs: this.#marksMs.written,
      resolutionMs: Math.round(this.#resolutionMs),
    }
  }

  get hasEnded(): boolean {
    return this.#isStopped || this.#marksMs.written !== undefined || this.#stage.signal.aborted
  }

  /** Looks until a write was accepted, or until it is stopped. @param faultAtMs by `performance.now()` */
  async run(faultAtMs: number): Promise<void> {
    const { witnesses, candidates } = this.#scene
    try {
      await Promise.all([...witnesses, ...candidates.keys()].map((port) => this.#watch(port, faultAtMs)))
    } finally {
      this.#links.close()
    }
  }

  stop(): void {
    this.#isStopped = true
  }

  async #watch(port: number, faultAtMs: number): Promise<void> {
    const { candidates, probe } = this.#scene
    const commands = candidates.has(port) ? [['CLUSTER', 'NODES'], ['CLUSTER', 'INFO'], probe] : [['CLUSTER', 'NODES']]
    let lastLookMs: number | undefined
    await this.#stage.until(
      async () => {
        const replies = await this.#links.pipeline(port, commands)
        if (replies === undefined || this.hasEnded) return this.hasEnded
        const atMs = performance.now() - faultAtMs
        this.#resolutionMs = Math.max(this.#resolutionMs, atMs - (lastLookMs ?? atMs))
        lastLookMs = atMs
        this.#mark(this.#furthestMark(port, replies), Math.round(atMs))
        return this.hasEnded
      },
      Infinity,
      LOOK_EVERY_MS,
    )
  }

  #furthestMark(port: number, [nodes, info, probed]: readonly RespValue[]): StopwatchMark | undefined {
    const { lostPort, candidates, votesNeeded } = this.#scene
    const lines = parseClusterNodes(replyBytes(nodes) ?? '')
    const before = candidates.get(port)
    if (before !== undefined) {
      const { asked, votes } = ballotsIn(info)
      this.#votes = Math.max(this.#votes, votes - before.votes)
      if (lines.some(({ flags, role }) => flags.has('myself') && role === 'primary')) {
        this.#successorPort = port
        return isAccepted(probed) ? 'written' : 'promoted'
      }
      if (votes - before.votes >= votesNeeded) return 'voted'
      if (asked > before.asked) return 'asked'
    }
    const flags = lines.find(({ address }) => address.port === lostPort)?.flags
    return flags?.has('fail') === true ? 'failed' : flags?.has('fail?') === true ? 'suspected' : undefined
  }

  /** Steps that passed between two looks have happened by now. */
  #mark(furthest: StopwatchMark | undefined, atMs: number): void {
    if (furthest === undefined) return
    for (const mark of STOPWATCH_MARKS.slice(0, STOPWATCH_MARKS.indexOf(furthest) + 1)) this.#marksMs[mark] ??= atMs
  }
}

function ballotsIn(info: RespValue | undefined): Ballots {
  const fields = infoFields(info)
  const countOf = (name: string): number => Number(fields.get(`cluster_stats_messages_${name}`) ?? 0)
  return { asked: countOf('auth-req_sent'), votes: countOf('auth-ack_received') }
}
