import { setTimeout as sleep } from 'node:timers/promises'
import { replyBytes, replyItems } from '../../resp/reply-value.ts'
import type { ExampleClient } from './example-client.ts'
import { isAccepted } from './node-links.ts'
import { type CastShard, keyInSlot, type Stage } from './stage.ts'
import type { Write } from './write.ts'

const ANSWER_TIMEOUT_MS = 1500
const WAIT_TIMEOUT_MS = 1000
/** After a failure a writer pauses this long, as a client would. */
const BACK_OFF_MS = 20

export interface WriterSettings {
  /** The pause between two writes of one writer. */
  readonly pauseMs: number
  /** A write only counts as acknowledged once WAIT has confirmed it for so many replicas. */
  readonly waitReplicas: number
}

export interface Writer {
  readonly key: string
  /** Its place in the cast. */
  readonly shard: number
  /** In the order in which they were sent. A write's number is its place here. */
  readonly writes: Write[]
}

/** Clients that append 0, 1, 2 … to a list each, and keep a record of what was acknowledged. Each shard has one at its middle slot and one at its last. */
export class Writers {
  readonly all: readonly Writer[]
  readonly #stage: Stage
  readonly #settings: WriterSettings
  #running: Promise<unknown> = Promise.resolve()
  #reader: ExampleClient | undefined
  #isStopped = false

  constructor(stage: Stage, cast: readonly CastShard[], settings: WriterSettings) {
    this.#stage = stage
    this.#settings = settings
    this.all = cast.flatMap(({ firstSlot, lastSlot }, shard) =>
      [(firstSlot + lastSlot) >> 1, lastSlot].map((slot) => ({ key: keyInSlot(slot, 'log:'), shard, writes: [] })),
    )
  }

  async start(): Promise<void> {
    // Each time that ioredis reads its slot table, it holds up the stopwatch. With two clients, each writer still has its own connection.
    const clients = await Promise.all([0, 1].map(() => this.#stage.openClient(ANSWER_TIMEOUT_MS)))
    this.#running = Promise.all(this.all.map((writer, index) => this.#write(writer, clients[index % clients.length]!)))
    // `stop` reports a failure.
    this.#running.catch(() => undefined)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await this.#running
  }

  /** The writes that had been made at the call, each with whether it is there now. Undefined if not all lists can be read. */
  async readBack(): Promise<{ readonly write: Write; readonly isThere: boolean }[] | undefined> {
    const counts = this.all.map(({ writes }) => writes.length)
    const reader = (this.#reader ??= await this.#stage.openClient())
    const lists: ReadonlySet<number>[] = []
    for (const { key } of this.all) {
      const items = replyItems((await reader.send(['LRANGE', key, '0', '-1'])).replies?.[0])
      if (items === undefined) return undefined
      lists.push(new Set(items.map((item) => Number(replyBytes(item)))))
    }
    return this.all.flatMap(({ writes }, index) =>
      writes.slice(0, counts[index]).map((write) => ({ write, isThere: lists[index]!.has(write.number) })),
    )
  }

  /** The longest time for which a writer got no acknowledgement, up to now. */
  longestSilenceMs(): number {
    let longestMs = 0
    for (const { writes } of this.all) {
      const timesMs = [
        writes[0]?.sentAtMs ?? performance.now(),
        ...writes.filter(({ isAcknowledged }) => isAcknowledged).map(({ endedAtMs }) => endedAtMs),
        performance.now(),
      ]
      for (let next = 1; next < timesMs.length; next++)
        longestMs = Math.max(longestMs, timesMs[next]! - timesMs[next - 1]!)
    }
    return Math.round(longestMs)
  }

  async #write({ key, writes }: Writer, client: ExampleClient): Promise<void> {
    const { pauseMs, waitReplicas } = this.#settings
    const wait = waitReplicas === 0 ? [] : [['WAIT', String(waitReplicas), String(WAIT_TIMEOUT_MS)]]
    while (!this.#isStopped && !this.#stage.signal.aborted) {
      const [number, sentAtMs] = [writes.length, performance.now()]
      const { replies, port } = await client.send(['RPUSH', key, String(number)], ...wait)
      const isAcknowledged =
        isAccepted(replies?.[0]) && (waitReplicas === 0 || Number(replyBytes(replies?.[1])) >= waitReplicas)
      writes.push({
        key,
        number,
        port,
        sentAtMs,
        endedAtMs: performance.now(),
        isAcknowledged,
        isRefused: replies?.[0]?.type === 'error',
      })
      await sleep(isAcknowledged ? pauseMs : BACK_OFF_MS)
    }
  }
}
