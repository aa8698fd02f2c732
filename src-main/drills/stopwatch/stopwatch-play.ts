import type { RunReport, RunSettings } from '../drill-data.ts'
import { drillMessages } from '../messages.ts'
import type { Play } from '../stage/play.ts'
import { RunFailure, type Stage } from '../stage/stage.ts'
import { Stopwatch } from './stopwatch.ts'

type Settings = Extract<RunSettings, { kind: 'stopwatch' }>

/** Takes the first primary away, and times its failover. */
export class StopwatchPlay implements Play {
  readonly cluster: Play['cluster']
  readonly #fault: Settings['fault']
  #stopwatch: Stopwatch | undefined

  constructor({ fault, nodeTimeoutMs }: Settings) {
    this.#fault = fault
    this.cluster = { masters: 3, replicas: 1, nodeTimeoutMs, relay: fault === 'cut' }
  }

  get report(): RunReport | undefined {
    return this.#stopwatch && { kind: 'stopwatch', ...this.#stopwatch.reading }
  }

  async perform(stage: Stage): Promise<void> {
    const { primary } = (await stage.cast())[0]!
    // In a new cluster all nodes ping in step. A real fault comes at any moment between two pings.
    await stage.sleep(Math.random() * Math.min(stage.nodeTimeoutMs / 2, 1000))
    const stopwatch = (this.#stopwatch = await Stopwatch.arm(stage, primary, [primary]))
    if (stopwatch === undefined) throw new RunFailure(drillMessages.noReplicaLeft(primary))
    const faultAtMs = performance.now()
    await stage.sandbox.inject({ kind: this.#fault, ports: [primary] })
    try {
      await Promise.all([
        stopwatch.run(faultAtMs),
        stage.await(drillMessages.someReplicaTakesOver, () => stopwatch.hasEnded),
      ])
    } finally {
      stopwatch.stop()
    }
  }
}
