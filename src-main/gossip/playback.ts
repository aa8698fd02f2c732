import { BusWatch, LEARNINGS_WITH_PACKET, memberOf } from '../engine/bus/bus-watch.ts'
import type { SimNode } from '../simulator/sim-node.ts'
import { BusRecord } from './bus-record.ts'
import type { GossipSnapshot, GossipQuery, PacketDetails, Speed, Spread, Steering } from './gossip-data.ts'
import { Pace } from './pace.ts'
import { simulatedName } from './plan.ts'
import type { Scenario } from './scenario-file.ts'
import { ScenarioRun } from './scenario-run.ts'

export interface PlaybackOrder {
  readonly scenario: Scenario
  readonly speed: Speed
  readonly isPaused: boolean
}

export type PlaybackRequest =
  | { readonly kind: 'look'; readonly query: GossipQuery }
  | { readonly kind: 'spread'; readonly newsId: number }
  | { readonly kind: 'packet'; readonly packetId: number }
  | { readonly kind: 'steer'; readonly steering: Steering }

export interface PlaybackAnswers {
  look: GossipSnapshot
  spread: Spread | null
  packet: PacketDetails | null
  steer: null
}

export interface PlaybackPorts {
  realMs(): number
  /** Blocks until there is a request, but no longer than `waitMs`. */
  nextRequest(waitMs: number): PlaybackRequest | undefined
  /** Requests are answered in their order. */
  answer(answer: PlaybackAnswers[keyof PlaybackAnswers]): void
}

/** News are recorded with the nodes that run at the time, so they can't wait for the reader's next look. */
const RECORD_EVERY_MS = 100

/**
 * Plays a scenario for one reader. The simulator runs in one go, as it does in tests; pause, step and speed come about by holding it up before a
 * step of a node. Requests are answered there, too. So it needs a thread of its own.
 */
export class Playback {
  readonly #ports: PlaybackPorts
  readonly #scenario: Scenario
  readonly #pace: Pace
  readonly #watch = new BusWatch()
  readonly #record = new BusRecord(0)
  /** At the end only its last state is kept: the world of a large cluster takes gigabytes. */
  #run: Pick<ScenarioRun, 'state'> | undefined
  #nodes: readonly SimNode[] | undefined
  #recordedMs = 0

  constructor({ scenario, speed, isPaused }: PlaybackOrder, ports: PlaybackPorts) {
    this.#ports = ports
    this.#scenario = scenario
    this.#pace = new Pace(ports.realMs, speed, isPaused)
  }

  /** Returns when the scenario is over. */
  play(): void {
    const run = (this.#run = new ScenarioRun(this.#scenario))
    const { timeline, observers, nodes } = run.world
    this.#nodes = nodes
    observers.add({
      before: () => this.#holdUp(timeline.nowMs),
      after: (node, input, { effects }) => {
        const isNews = this.#watch.see({ core: node.core, input, effects, clockMs: node.nowMs }, timeline.nowMs)
        this.#pace.passed(timeline.nowMs, input.kind === 'packet', isNews)
        if (
          timeline.nowMs - this.#recordedMs >= RECORD_EVERY_MS ||
          this.#watch.waitingLearnings >= LEARNINGS_WITH_PACKET / 2
        )
          this.#updateRecord()
      },
    })
    this.#pace.hurry(true)
    run.play(() => this.#pace.hurry(false))
    this.#updateRecord()
    this.#pace.steer({ do: 'pause' })
    this.#run = lastStateOf(run)
    this.#nodes = undefined
  }

  answer(request: PlaybackRequest): PlaybackAnswers[keyof PlaybackAnswers] {
    switch (request.kind) {
      case 'look':
        this.#updateRecord()
        return {
          ...this.#record.look(request.query, this.#pace.shownMs),
          playback: { ...this.#run!.state(), ...this.#pace.state() },
        }
      case 'spread':
        return this.#record.spread(request.newsId)
      case 'packet':
        return this.#record.packet(request.packetId)
      case 'steer':
        if (this.#nodes !== undefined) this.#pace.steer(request.steering)
        return null
    }
  }

  #holdUp(virtualMs: number): void {
    for (;;) {
      const waitMs = this.#pace.waitMs(virtualMs)
      const request = this.#ports.nextRequest(waitMs)
      if (request === undefined) {
        if (waitMs === 0) return
      } else {
        // The clock that is shown has moved on during the wait.
        this.#pace.waitMs(virtualMs)
        this.#ports.answer(this.answer(request))
      }
    }
  }

  #updateRecord(): void {
    if (this.#nodes === undefined) return
    this.#recordedMs = this.#pace.shownMs
    this.#record.setMembers(
      this.#nodes
        .filter((node) => node.isStarted)
        .map((node) => ({ ...memberOf(node.core), name: simulatedName(node.index), isRunning: node.responsive })),
    )
    this.#record.add(this.#watch.take())
  }
}

function lastStateOf(run: ScenarioRun): Pick<ScenarioRun, 'state'> {
  const state = run.state()
  return { state: () => state }
}
