import { setTimeout as sleep } from 'node:timers/promises'
import type { ClusterNode } from 'ioredis'
import { clusterClient } from '../../support/cluster-client.ts'

const KEYS = 10_000
const BATCH_KEYS = 25
const PAUSE_MS = 50
const COMMANDS_A_KEY = 2

/** ioredis writes and reads the same keys round and round, at most a thousand commands a second. Half of them expire. */
export class SteadyLoad {
  doneCount = 0
  failedCount = 0
  /** Batches in a row in which nothing failed. Each reaches all shards. */
  cleanBatches = 0
  readonly #client: ReturnType<typeof clusterClient>
  readonly #running: Promise<void>
  #isStopped = false

  constructor(seeds: readonly ClusterNode[]) {
    this.#client = clusterClient(seeds, {
      maxRedirections: 3,
      slotsRefreshInterval: 2000,
      redisOptions: { commandTimeout: 1000 },
    })
    // Failed commands are counted one by one.
    this.#client.on('error', () => undefined)
    this.#running = this.#run()
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#running
    this.#client.disconnect()
  }

  async #run(): Promise<void> {
    for (let first = 0; !this.#isStopped; first = (first + BATCH_KEYS) % KEYS) {
      const commands = Array.from({ length: BATCH_KEYS }, (_, offset) => this.#touch(first + offset)).flat()
      const [outcomes] = await Promise.all([Promise.allSettled(commands), sleep(PAUSE_MS)])
      const failed = outcomes.filter(({ status }) => status === 'rejected').length
      this.doneCount += BATCH_KEYS * COMMANDS_A_KEY - failed
      this.failedCount += failed
      this.cleanBatches = failed === 0 ? this.cleanBatches + 1 : 0
    }
  }

  #touch(index: number): Promise<unknown>[] {
    const [key, value] = [`soak:${index}`, String(this.doneCount).padStart(64, '.')]
    if (index % 2 === 0) return [this.#client.hset(key, 'value', value), this.#client.hgetall(key)]
    return [this.#client.set(key, value, 'EX', 5), this.#client.get(key)]
  }
}
