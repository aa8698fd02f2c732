import { keySlot } from '../../shared/key-slot.ts'
import { replyBytes, type RespValue } from '../../resp/reply-value.ts'
import { SlotTable } from '../../client/router/slot-table.ts'
import { HOST } from '../../sandbox/host.ts'
import { drillMessages } from '../messages.ts'
import { type Command, isAccepted } from './node-links.ts'
import { RunFailure, type Stage } from './stage.ts'

/** Small enough that the window stays lively between two of them. */
const BATCH_KEYS = 2000
const BATCH_TIMEOUT_MS = 20_000
const UNKNOWN = -1

/** Numbered keys that a run puts into its cluster, with the value that each must have. */
export class ExampleKeys {
  readonly count: number
  readonly #stage: Stage
  readonly #versions: Int32Array

  constructor(stage: Stage, count: number) {
    this.#stage = stage
    this.count = count
    this.#versions = new Int32Array(count)
  }

  nameOf(index: number): string {
    return `user:${index}`
  }

  valueOf(index: number, version = this.#versions[index]!): string {
    return `version ${version} of user ${index}`
  }

  /** Notes what was written; undefined if nobody knows whether the write was carried out. */
  note(index: number, version: number | undefined): void {
    this.#versions[index] = version ?? UNKNOWN
  }

  isRight(index: number, reply: RespValue): boolean {
    return this.#versions[index] === UNKNOWN || replyBytes(reply) === this.valueOf(index)
  }

  /** @throws RunFailure */
  async fill(): Promise<void> {
    const refused = await this.#countUnfit(
      (index) => ['SET', this.nameOf(index), this.valueOf(index)],
      () => true,
    )
    if (refused === undefined) throw new RunFailure(drillMessages.keysNotTaken)
  }

  /** How many keys are gone or have another value; undefined if not all can be read. */
  countWrong(): Promise<number | undefined> {
    return this.#countUnfit(
      (index) => ['GET', this.nameOf(index)],
      (index, reply) => this.isRight(index, reply),
    )
  }

  /** Sends a command for each key to the owner of its slot. Undefined if one is refused. */
  async #countUnfit(
    commandOf: (index: number) => Command,
    isFit: (index: number, reply: RespValue) => boolean,
  ): Promise<number | undefined> {
    const links = this.#stage.openLinks(BATCH_TIMEOUT_MS)
    const table = new SlotTable()
    let unfit = 0
    try {
      table.load((await links.send(this.#stage.runningPorts[0] ?? 0, 'CLUSTER', 'SLOTS')) ?? { type: 'nil' }, HOST)
      for (let first = 0; first < this.count; first += BATCH_KEYS) {
        this.#stage.signal.throwIfAborted()
        const batch = Array.from({ length: Math.min(BATCH_KEYS, this.count - first) }, (_, offset) => first + offset)
        for (const [port, indexes] of Map.groupBy(batch, (index) => table.ownerOf(keySlot(this.nameOf(index)))?.port)) {
          const replies = port === undefined ? undefined : await links.pipeline(port, indexes.map(commandOf))
          if (replies?.every(isAccepted) !== true) return undefined
          unfit += indexes.filter((index, place) => !isFit(index, replies[place]!)).length
        }
      }
      return unfit
    } finally {
      links.close()
    }
  }
}
