import type { Message } from '../shared/message.ts'
import { applyFault, disturb, endAllFaults } from '../simulator/faults/apply.ts'
import { type LargeCluster, losePrimaries, REPLACED_WITHIN_TIMEOUTS } from '../simulator/large.ts'
import { World } from '../simulator/world.ts'
import type { PlaybackState } from './gossip-data.ts'
import { gossipMessages } from './messages.ts'
import { IDLE_MS, scheduleOf } from './plan.ts'
import type { Scenario } from './scenario-file.ts'

type Phase = PlaybackState['phase']

/** Up to here a cluster forms as it does in `npm run sim`, so that a seed gives the same run. More nodes would not fit into memory that way. */
const FORMED_AT_ONCE = 100
/** After the faults: long enough for a failover, and for the traffic to be calm again. */
const RECOVERY_TIMEOUTS = 5
const MIN_RECOVERY_MS = 12_000
/** So that the last mean of the traffic, which spans a node timeout, has none of the elections in it. */
const SPARE_MS = 2000

/** Takes a simulated world through a scenario, and can say at any step how far it is. */
export class ScenarioRun {
  readonly world: World
  readonly #scenario: Scenario
  readonly #idleFaults: number[] = []
  #phase: Phase = 'forming'
  #progress: () => number
  #formedMs: number | undefined
  #problem: Message | undefined

  constructor(scenario: Scenario) {
    this.#scenario = scenario
    const { nodes } = (this.world = new World(scheduleOf(scenario)))
    this.#progress = () =>
      nodes.reduce((sum, node) => sum + (node.isStarted ? this.world.knows(node) : 0), 0) / nodes.length ** 2
  }

  state(): Pick<PlaybackState, 'phase' | 'progress' | 'formedMs' | 'idleFaults' | 'problem'> {
    return {
      phase: this.#phase,
      progress: Math.min(1, this.#progress()),
      formedMs: this.#formedMs,
      idleFaults: [...this.#idleFaults],
      problem: this.#problem,
    }
  }

  /** Returns when the scenario is over. */
  play(onFormed: () => void): void {
    const { world } = this
    if ('large' in this.#scenario || world.nodes.length > FORMED_AT_ONCE) world.boot()
    else world.form()
    if (!world.failed) {
      this.#formedMs = world.timeline.nowMs
      onFormed()
      if ('large' in this.#scenario) this.#lose(this.#scenario.large)
      else this.#disturb()
    }
    this.#problem ??= world.violations[0]?.message.split('\n')[0]
    this.#enter('over', () => 1)
  }

  #disturb(): void {
    const { world } = this
    const { faults, faultPhaseMs, nodeTimeoutMs } = world.schedule
    this.#enterFor(
      'faults',
      faults.reduce((longestMs, { atMs, forMs }) => Math.max(longestMs, atMs + forMs), faultPhaseMs),
    )
    disturb(world, (fault) => {
      if (!applyFault(world, fault)) this.#idleFaults.push(faults.indexOf(fault))
    })
    if (world.failed) return
    endAllFaults(world)
    this.#recover(Math.max(MIN_RECOVERY_MS, RECOVERY_TIMEOUTS * nodeTimeoutMs))
  }

  #lose({ kill, nodeTimeoutMs }: LargeCluster): void {
    const { world } = this
    const heirs = world.nodes.slice(world.schedule.primaries)
    this.#enter('faults', () => heirs.filter((node) => node.isPrimary).length / Math.max(1, kill))
    world.run(IDLE_MS)
    if (losePrimaries(world, kill)) this.#recover(Math.max(MIN_RECOVERY_MS, nodeTimeoutMs + SPARE_MS))
    else if (!world.failed) this.#problem = gossipMessages.notReplaced(REPLACED_WITHIN_TIMEOUTS)
  }

  #recover(forMs: number): void {
    this.#enterFor('recovery', forMs)
    this.world.run(forMs)
  }

  #enterFor(phase: Phase, forMs: number): void {
    const { timeline } = this.world
    const fromMs = timeline.nowMs
    this.#enter(phase, () => (timeline.nowMs - fromMs) / Math.max(1, forMs))
  }

  #enter(phase: Phase, progress: () => number): void {
    this.#phase = phase
    this.#progress = progress
  }
}
