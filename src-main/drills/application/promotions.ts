import type { CastShard, Stage } from '../stage/stage.ts'
import type { FirstAnswers, Traffic } from './traffic.ts'

const LOOK_EVERY_MS = 25

export interface Promotion {
  readonly port: number
  readonly shard: CastShard
  /** By `performance.now()`. */
  readonly atMs: number
  readonly answers: FirstAnswers
}

/** Notices each replica that becomes a primary, whatever has caused that. */
export class Promotions {
  readonly #stage: Stage
  readonly #traffic: Traffic
  readonly #unclaimed: Promotion[] = []
  /** By port: of each node that was last seen as a replica, the answers since then. */
  readonly #replicas = new Map<number, FirstAnswers>()
  readonly #looks: (() => Promise<void>)[]
  readonly #watching: Promise<unknown>
  #isStopped = false

  constructor(stage: Stage, cast: readonly CastShard[], traffic: Traffic) {
    this.#stage = stage
    this.#traffic = traffic
    for (const port of cast.flatMap(({ replicas }) => replicas)) this.#replicas.set(port, traffic.watchNode(port))
    this.#looks = cast.flatMap((shard) =>
      [shard.primary, ...shard.replicas].map((port) => () => this.#look(port, shard)),
    )
    this.#watching = Promise.all(
      this.#looks.map((look) => stage.until(() => look().then(() => this.#isStopped), Infinity, LOOK_EVERY_MS)),
    )
    // `stop` reports a failure.
    this.#watching.catch(() => undefined)
  }

  /** Those that have happened since the last call. */
  async take(): Promise<Promotion[]> {
    await Promise.all(this.#looks.map((look) => look()))
    return this.#unclaimed.splice(0)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#watching
  }

  async #look(port: number, shard: CastShard): Promise<void> {
    const role = this.#stage.statusOf(port) === 'running' ? (await this.#stage.links.myself(port))?.role : undefined
    const answers = this.#replicas.get(port)
    if (role === 'replica') this.#replicas.set(port, this.#traffic.watchNode(port))
    else if (role === 'primary' && answers !== undefined) {
      this.#replicas.delete(port)
      this.#unclaimed.push({ port, shard, atMs: performance.now(), answers })
    }
  }
}
