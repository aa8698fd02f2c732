import type {
  GossipSnapshot,
  GossipQuery,
  NewsRow,
  PacketDetails,
  Speed,
  Spread,
  Steering,
} from '../../../src-main/gossip/gossip-data.ts'
import { Playback } from '../../../src-main/gossip/playback.ts'
import type { Scenario } from '../../../src-main/gossip/scenario-file.ts'
import type { FaultEvent } from '../../../src-main/simulator/faults/fault.ts'
import { drawSchedule, type Schedule } from '../../../src-main/simulator/schedule.ts'

/** Three primaries n0 to n2 with the replicas n3 to n5, a node timeout of two seconds, and just these faults. */
export function sixNodes(faults: readonly Partial<FaultEvent>[], changes: Partial<Schedule> = {}): Scenario {
  const whole = faults.map((fault): FaultEvent => ({
    kind: 'kill',
    atMs: 1000,
    nodes: [0],
    forMs: 8000,
    amount: 0,
    ...fault,
  }))
  const drawn = drawSchedule({ seed: 7, nodes: 6, weather: 'calm' })
  return {
    about: '',
    family: '',
    schedule: {
      ...drawn,
      primaries: 3,
      nodeTimeoutMs: 2000,
      replicaValidityFactor: 0,
      baseDelayMs: 2,
      jitterMs: 3,
      faultPhaseMs: 1000,
      faults: whole,
      ...changes,
    },
  }
}

/** A playback in this thread, on a clock that only moves while the playback waits. */
export class Played {
  realMs = 0
  readonly #playback: Playback
  #script: Iterator<void> | undefined

  /** The script goes on whenever the playback would wait. */
  constructor(
    scenario: Scenario,
    script?: (played: Played) => Iterator<void>,
    { speed = 'max' as Speed, isPaused = false } = {},
  ) {
    const nextRequest = (waitMs: number): undefined => {
      if (waitMs === 0) return
      const isDone = this.#script?.next().done ?? true
      if (waitMs !== Infinity) this.realMs += waitMs
      else if (isDone) this.steer({ do: 'resume' })
    }
    this.#playback = new Playback(
      { scenario, speed, isPaused },
      { realMs: () => this.realMs, nextRequest, answer: () => undefined },
    )
    this.#script = script?.(this)
    this.#playback.play()
  }

  look(query: Partial<GossipQuery> = {}): GossipSnapshot {
    return this.#playback.answer({ kind: 'look', query: { packets: 'all', news: 'all', ...query } }) as GossipSnapshot
  }

  /** Oldest first. */
  spreads(kind: NewsRow['kind']): Spread[] {
    return this.look({ news: kind })
      .news.toReversed()
      .map(({ newsId }) => this.spread(newsId))
  }

  spread(newsId: number): Spread {
    return this.#playback.answer({ kind: 'spread', newsId }) as Spread
  }

  packet(packetId: number): PacketDetails | null {
    return this.#playback.answer({ kind: 'packet', packetId }) as PacketDetails | null
  }

  steer(steering: Steering): void {
    this.#playback.answer({ kind: 'steer', steering })
  }
}
