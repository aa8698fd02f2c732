import { replyBytes } from '../../resp/reply-value.ts'
import type { RunReport, RunSettings, WriteLossOutcome, WriteLossReport } from '../drill-data.ts'
import { drillMessages } from '../messages.ts'
import type { Play } from '../stage/play.ts'
import type { Stage } from '../stage/stage.ts'
import type { Write } from '../stage/write.ts'
import { Writers } from '../stage/writers.ts'
import { type Evidence, judge, minorityBoundMs } from './loss-windows.ts'
import { stretchesOf } from './stretches.ts'

type Settings = Extract<RunSettings, { kind: 'write-loss' }>
type Moment = WriteLossReport['moments'][number]

/** How long the writers write before the fault, and after all is well again. */
const LEAD_MS = 1500
const TAIL_MS = 700
const WRITE_PAUSE_MS = 5
const SLOW_FOR_MS = 1000
const SLOW_DELAY_MS = 400
const MIN_STRETCH_MS = 100

/** Hits the first primary while writers append, heals it, and then looks which acknowledged writes are gone. */
export class WriteLossPlay implements Play {
  readonly cluster: Play['cluster']
  readonly #settings: Settings
  /** By `performance.now()`. */
  readonly #moments: Moment[] = []
  readonly #replicated = new Map<string, number>()
  #stage!: Stage
  #writers: Writers | undefined
  #primary = 0
  #replica = 0
  /** Until the fault, when it is planned for. */
  #faultAtMs = 0
  #lost: ReadonlySet<Write> = new Set()
  #outcome: WriteLossOutcome | undefined

  constructor(settings: Settings) {
    const { fault, nodeTimeoutMs } = (this.#settings = settings)
    this.cluster = {
      masters: 3,
      replicas: 1,
      nodeTimeoutMs,
      relay: fault === 'minority-cut' || fault === 'slow-replica',
    }
  }

  get report(): RunReport | undefined {
    if (this.#writers === undefined) return undefined
    const writes = this.#writers.all.flatMap((writer) => writer.writes)
    const acknowledged = writes.filter(({ isAcknowledged }) => isAcknowledged).length
    const stretchMs = MIN_STRETCH_MS * Math.ceil(this.#settings.nodeTimeoutMs / 3000)
    return {
      kind: 'write-loss',
      stretchMs,
      acknowledged,
      stretches: stretchesOf(this.#hitWrites, this.#lost, this.#faultAtMs, stretchMs),
      moments: [...this.#moments, ...this.#refusing]
        .map(({ what, atMs }) => ({ what, atMs: Math.round(atMs - this.#faultAtMs) }))
        .sort((a, b) => a.atMs - b.atMs),
      failed: writes.length - acknowledged,
      outcome: this.#outcome,
    }
  }

  async perform(stage: Stage): Promise<void> {
    this.#stage = stage
    const writers = await this.#startWriters()
    await this.#lead()
    const faultToMs = await this.#strike()
    const recovery = await this.#recover()
    await stage.sleep(TAIL_MS)
    await writers.stop()
    const { fault, nodeTimeoutMs } = this.#settings
    const evidence = {
      fault,
      nodeTimeoutMs,
      port: this.#primary,
      faultFromMs: this.#faultAtMs,
      faultToMs,
      replicated: this.#replicated,
      ...recovery,
    }
    const results = await stage.await(drillMessages.listsReadable, () => writers.readBack())
    this.#lost = new Set(
      results.filter(({ write, isThere }) => write.isAcknowledged && !isThere).map(({ write }) => write),
    )
    this.#outcome = judge(evidence, results)
  }

  async #startWriters(): Promise<Writers> {
    const stage = this.#stage
    const cast = await stage.cast()
    this.#primary = cast[0]!.primary
    this.#replica = cast[0]!.replicas[0]!
    // These older names are known to all versions. Replicas confirm once a second, so the lag can't be less.
    await stage.tellAll('CONFIG', 'SET', 'min-slaves-max-lag', '1')
    await stage.tellAll('CONFIG', 'SET', 'min-slaves-to-write', String(this.#settings.minReplicasToWrite))
    const writers = new Writers(stage, cast, { pauseMs: WRITE_PAUSE_MS, waitReplicas: this.#settings.waitReplicas })
    await writers.start()
    this.#faultAtMs = performance.now() + LEAD_MS
    return (this.#writers = writers)
  }

  async #lead(): Promise<void> {
    await this.#watchReplica(LEAD_MS - SLOW_FOR_MS)
    if (this.#settings.fault === 'slow-replica') {
      await this.#stage.sandbox.inject({
        kind: 'slow',
        ports: [this.#primary],
        others: [this.#replica],
        oneWay: true,
        delayMs: SLOW_DELAY_MS,
      })
      this.#note('slowed')
    }
    await this.#watchReplica(SLOW_FOR_MS)
  }

  /** Notes how far the replica has come. What it was seen to have may not be lost by a failover. */
  async #watchReplica(forMs: number): Promise<void> {
    const keys = this.#writers!.all.filter(({ shard }) => shard === 0).map(({ key }) => key)
    await this.#stage.until(async () => {
      const replies = await this.#stage.links.pipeline(this.#replica, [
        ['READONLY'],
        ...keys.map((key) => ['LINDEX', key, '-1']),
        ['READWRITE'],
      ])
      keys.forEach((key, index) => {
        const last = replyBytes(replies?.[index + 1])
        if (last !== undefined) this.#replicated.set(key, Number(last))
      })
      return false
    }, forMs)
  }

  /** @returns when the fault was in place */
  async #strike(): Promise<number> {
    this.#faultAtMs = this.#note('fault')
    await this.#stage.sandbox.inject({
      kind: this.#settings.fault === 'minority-cut' ? 'cut' : 'kill',
      ports: [this.#primary],
    })
    return performance.now()
  }

  /** Waits for the failover, if there is to be one, and brings the old primary back. */
  async #recover(): Promise<Pick<Evidence, 'returning' | 'wasCopiedEmpty'>> {
    const { fault, nodeTimeoutMs } = this.#settings
    const stage = this.#stage
    if (fault !== 'restart-empty') {
      await stage.await(
        drillMessages.replicaTakesOver,
        async () => (await stage.links.myself(this.#replica))?.role === 'primary',
      )
      this.#note('promoted')
      // Long enough to see a primary that goes on taking writes beyond its window.
      await stage.sleep(
        Math.max(
          TAIL_MS,
          fault === 'minority-cut' ? this.#faultAtMs + minorityBoundMs(nodeTimeoutMs) + TAIL_MS - performance.now() : 0,
        ),
      )
    }
    const fromMs = this.#note('healed')
    await stage.sandbox.inject({ kind: 'heal' })
    if (fault !== 'minority-cut') await stage.sandbox.inject({ kind: 'restart-empty', ports: [this.#primary] })
    let toMs: number | undefined
    await stage.await(
      drillMessages.clusterWhole,
      async () => {
        const isHealthy = await stage.isHealthy()
        if ((await stage.links.myself(this.#primary))?.role === 'replica') toMs ??= performance.now()
        return isHealthy
      },
      50,
    )
    const fullSyncs = Number((await stage.links.fields(this.#primary, 'INFO', 'stats')).get('sync_full'))
    return {
      returning: toMs === undefined ? undefined : { fromMs, toMs },
      wasCopiedEmpty: fault === 'restart-empty' && fullSyncs > 0,
    }
  }

  get #hitWrites(): Write[] {
    return this.#writers!.all.filter(({ shard }) => shard === 0).flatMap(({ writes }) => writes)
  }

  /** When the primary that is cut off first said no. */
  get #refusing(): Moment[] {
    if (this.#settings.fault !== 'minority-cut') return []
    const refused = this.#hitWrites.filter(
      ({ port, isRefused, sentAtMs }) => isRefused && port === this.#primary && sentAtMs > this.#faultAtMs,
    )
    return refused
      .sort((a, b) => a.sentAtMs - b.sentAtMs)
      .slice(0, 1)
      .map(({ sentAtMs }) => ({ what: 'refusing', atMs: sentAtMs }))
  }

  #note(what: Moment['what']): number {
    const atMs = performance.now()
    this.#moments.push({ what, atMs })
    return atMs
  }
}
