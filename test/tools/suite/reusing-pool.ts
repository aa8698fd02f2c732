import { ForksPoolWorker, type PoolRunnerInitializer } from 'vitest/node'

/** What between-files.ts tells the pool. */
export interface WorkerState {
  readonly isReusable?: boolean
}

const NAME = 'reusing-forks'

class ReusableWorker extends ForksPoolWorker {
  override readonly name = NAME
  #isReusable = true

  override async start(): Promise<void> {
    await super.start()
    this.on('message', ({ isReusable }: WorkerState) => {
      this.#isReusable = isReusable ?? this.#isReusable
    })
  }

  canReuse(): boolean {
    return this.#isReusable
  }
}

/**
 * A new process spends a second or two on loading and compiling the engine, so a worker goes on to the next file. One in which a file has
 * left something running is replaced: a client that still reconnects would reach the servers of a later test.
 */
export const reusingPool: PoolRunnerInitializer = {
  name: NAME,
  createPoolWorker: (options) => new ReusableWorker(options),
}
