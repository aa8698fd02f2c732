import type { Check, Expectation } from '../drill-data.ts'
import type { ExampleClient } from '../stage/example-client.ts'
import type { ExampleKeys } from '../stage/example-keys.ts'
import { type Command, errorWordOf, isAccepted } from '../stage/node-links.ts'
import { type CastShard, probeOf, type Stage } from '../stage/stage.ts'
import type { Writers } from '../stage/writers.ts'

const LOOK_EVERY_MS = 50
/** How long to wait for a cluster that can be read, before lost writes count as unknown. */
const READABLE_WITHIN_MS = 15_000
const REFUSALS = ['CLUSTERDOWN', 'NOREPLICAS', 'MISCONF']

export interface Examined {
  readonly stage: Stage
  readonly cast: readonly CastShard[]
  readonly client: ExampleClient
  readonly writers: Writers
  readonly keys: ExampleKeys
}

type Timed = Extract<Expectation, { withinMs: number }>

/** Finds out whether a drill's expectations hold. */
export class Examiner {
  readonly #examined: Examined
  readonly #probes: readonly Command[]

  constructor(examined: Examined) {
    this.#examined = examined
    this.#probes = examined.cast.flatMap(({ firstSlot, lastSlot }) => [probeOf(firstSlot), probeOf(lastSlot)])
  }

  /** @param sinceMs when the step was done, by `performance.now()` */
  async check(expectation: Expectation, sinceMs: number): Promise<Check> {
    const [measured, limit] = await this.#measure(expectation, sinceMs)
    return { expectation, measured, status: measured !== undefined && measured <= limit ? 'met' : 'missed' }
  }

  async #measure(expectation: Expectation, sinceMs: number): Promise<[measured: number | undefined, limit: number]> {
    const { stage, writers } = this.#examined
    if (expectation.kind === 'outage') return [writers.longestSilenceMs(), expectation.atMostMs]
    if (expectation.kind === 'lost-writes')
      return [await stage.until(() => this.#countLost(), READABLE_WITHIN_MS, LOOK_EVERY_MS), expectation.atMost]
    const hasHeld = await stage.until(
      () => this.#holds(expectation),
      sinceMs + expectation.withinMs - performance.now(),
      LOOK_EVERY_MS,
    )
    return [hasHeld && Math.round(performance.now() - sinceMs), expectation.withinMs]
  }

  async #holds(expectation: Timed): Promise<boolean> {
    const { stage, client } = this.#examined
    switch (expectation.kind) {
      case 'healthy':
        return stage.isHealthy()
      case 'role':
        return (await stage.links.myself(expectation.port))?.role === expectation.role
      case 'serves':
        return (await Promise.all(this.#probes.map((probe) => client.send(probe)))).every(({ replies }) =>
          isAccepted(replies?.[0]),
        )
      case 'refuses':
        return (
          (await stage.links.pipeline(expectation.port, this.#probes))?.some((reply) =>
            REFUSALS.includes(errorWordOf(reply) ?? ''),
          ) ?? false
        )
    }
  }

  /** The example keys were acknowledged, too. */
  async #countLost(): Promise<number | undefined> {
    const { writers, keys } = this.#examined
    const results = await writers.readBack()
    const wrongKeys = results && (await keys.countWrong())
    return wrongKeys === undefined
      ? undefined
      : wrongKeys + results!.filter(({ write, isThere }) => write.isAcknowledged && !isThere).length
  }
}
