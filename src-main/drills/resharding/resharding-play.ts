import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { ReshardingPhase, RunReport, RunSettings } from '../drill-data.ts'
import { drillMessages } from '../messages.ts'
import type { ExampleClient } from '../stage/example-client.ts'
import { ExampleKeys } from '../stage/example-keys.ts'
import { errorWordOf } from '../stage/node-links.ts'
import type { Play } from '../stage/play.ts'
import { SlotMove } from '../stage/slot-move.ts'
import type { Stage } from '../stage/stage.ts'
import { ClientTally } from './client-tally.ts'

type Settings = Extract<RunSettings, { kind: 'resharding' }>

const BEFORE_MS = 1500
const AFTER_MS = 2500
/** The move is slowed down to about this time, so that there is something to see. */
const MOVE_S = 5
const STRETCH_MS = 250
const CONNECTIONS = 4
const PAUSE_MS = 1

interface Stretch {
  readonly tally: ClientTally
  readonly phase: ReshardingPhase
  slotsMoved: number
}

/** A client reads and writes keys of all shards, and checks what it reads, while trib moves slots from the first shard to the second. */
export class ReshardingPlay implements Play {
  readonly cluster: Play['cluster'] = { masters: 3, replicas: 0, nodeTimeoutMs: 15_000, relay: false }
  readonly #settings: Settings
  readonly #stretches: Stretch[] = []
  /** The last one is going on. */
  readonly #phases: {
    readonly phase: ReshardingPhase
    readonly tally: ClientTally
    readonly fromMs: number
    toMs?: number
  }[] = []
  readonly #errorKinds = new Map<string, number>()
  #move: SlotMove | undefined
  #wrongKeys: number | undefined

  constructor(settings: Settings) {
    this.#settings = settings
  }

  get report(): RunReport | undefined {
    if (this.#phases.length === 0) return undefined
    return {
      kind: 'resharding',
      stretchMs: STRETCH_MS,
      stretches: this.#stretches.map(({ tally, phase, slotsMoved }, index) => ({
        ...tally.figures,
        fromMs: index * STRETCH_MS,
        phase,
        slotsMoved,
      })),
      phases: Object.fromEntries(
        this.#phases.map(({ phase, tally, fromMs, toMs = performance.now() }) => [
          phase,
          { ...tally.figures, durationMs: Math.round(toMs - fromMs) },
        ]),
      ),
      slotsMoved: this.#move?.slotsMoved ?? 0,
      slotCount: this.#settings.slotCount,
      errorKinds: Object.fromEntries(this.#errorKinds),
      wrongKeys: this.#wrongKeys,
    }
  }

  async perform(stage: Stage): Promise<void> {
    const { keyCount, habit } = this.#settings
    const [from, to] = (await stage.cast()).map(({ primary }) => primary)
    const keys = new ExampleKeys(stage, keyCount)
    await keys.fill()
    const client = await stage.openClient(undefined, habit)
    this.#enter('before')
    const working = Array.from({ length: CONNECTIONS }, (_, lane) => this.#work(stage, client, keys, lane))
    await Promise.all([this.#moveSlots(stage, from!, to!).finally(() => this.#enter(undefined)), ...working])
    this.#wrongKeys = await stage.await(drillMessages.keysReadable, () => keys.countWrong())
  }

  async #moveSlots(stage: Stage, from: number, to: number): Promise<void> {
    const { keyCount, slotCount } = this.#settings
    await stage.sleep(BEFORE_MS)
    this.#enter('moving')
    this.#move = new SlotMove(stage, { from, to, slotCount }, Math.ceil((keyCount * slotCount) / SLOT_COUNT / MOVE_S))
    const failure = await this.#move.ended
    if (failure !== undefined) throw failure
    this.#enter('after')
    await stage.sleep(AFTER_MS)
  }

  /** Each lane has keys of its own, so it knows what they must hold. */
  async #work(stage: Stage, client: ExampleClient, keys: ExampleKeys, lane: number): Promise<void> {
    for (let turn = 1; this.#phases.at(-1)!.toMs === undefined; turn++) {
      const index = Math.floor(Math.random() * Math.floor(keys.count / CONNECTIONS)) * CONNECTIONS + lane
      const isWrite = turn % 2 === 0
      const sentAtMs = performance.now()
      const outcome = await client.send(
        isWrite ? ['SET', keys.nameOf(index), keys.valueOf(index, turn)] : ['GET', keys.nameOf(index)],
      )
      const latencyMs = performance.now() - sentAtMs
      const reply = outcome.replies?.[0]
      const error =
        reply === undefined
          ? 'NOANSWER'
          : (errorWordOf(reply) ?? (isWrite || keys.isRight(index, reply) ? undefined : 'WRONGVALUE'))
      if (isWrite) keys.note(index, error === undefined ? turn : undefined)
      if (error !== undefined) this.#errorKinds.set(error, (this.#errorKinds.get(error) ?? 0) + 1)
      for (const { tally } of [this.#currentStretch(), this.#phases.at(-1)!])
        tally.add(latencyMs, outcome, error !== undefined)
      await stage.sleep(PAUSE_MS)
    }
  }

  #currentStretch(): Stretch {
    const slotsMoved = this.#move?.slotsMoved ?? 0
    const index = Math.floor((performance.now() - this.#phases[0]!.fromMs) / STRETCH_MS)
    while (this.#stretches.length <= index)
      this.#stretches.push({ tally: new ClientTally(), phase: this.#phases.at(-1)!.phase, slotsMoved })
    const stretch = this.#stretches[index]!
    stretch.slotsMoved = slotsMoved
    return stretch
  }

  /** Ends the phase that is going on, and begins the next, if any. */
  #enter(phase: ReshardingPhase | undefined): void {
    const [last, nowMs] = [this.#phases.at(-1), performance.now()]
    if (last !== undefined) last.toMs = nowMs
    if (phase !== undefined) this.#phases.push({ phase, tally: new ClientTally(), fromMs: nowMs })
  }
}
