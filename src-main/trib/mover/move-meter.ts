import { setTimeout as delay } from 'node:timers/promises'
import type { Progress, TribListener } from '../event.ts'
import type { TribRefusal } from '../refusal.ts'

const SAY_EVERY_MS = 1000
const LONGEST_WAIT_MS = 250

/** How many keys may move each second, over all pairs of nodes. May be changed while they move. */
export interface Throttle {
  keysPerSecond: number | undefined
}

/** Finds the sizes of some keys, in bytes. */
export type MeasureKeys = () => Promise<readonly number[]>

/** Stops keys before they are sent to a node that has no room for them. */
export interface MemoryGuard {
  /** Keys then go in small batches, and are measured first. */
  readonly hasEvictingNode: boolean
  readonly mostKeysAtOnce: number
  /** @throws TribRefusal if this many keys must not be sent */
  admit(keyCount: number, measure?: MeasureKeys, receiver?: string): Promise<void>
  /** The refusal that `admit` throws if the node has been set to evict since the work began. */
  newEviction(receiver?: string): Promise<TribRefusal | undefined>
}

/** Counts what all pairs of nodes move together, reports progress once a second, and slows them down to the throttle. */
export class MoveMeter {
  memoryGuard: MemoryGuard | undefined
  private slotCount = 0
  private keyCount = 0
  private foreseen = { slots: 0, keys: 0 }
  private slotsDone = 0
  private keysDone = 0
  private startedAtMs = 0
  private saidAtMs = 0
  /** Keys that were admitted, and when they were counted. */
  private queue = { keys: 0, atMs: 0 }
  /** Where the work stood when the throttle was last changed. Rate and time left count from there. */
  private paceStart: { readonly limit: number | undefined; readonly keys: number; readonly atMs?: number }
  private readonly onEvent: TribListener
  private readonly throttle: Readonly<Throttle>

  constructor(onEvent: TribListener, throttle: Readonly<Throttle> = { keysPerSecond: undefined }) {
    this.onEvent = onEvent
    this.throttle = throttle
    this.paceStart = { limit: throttle.keysPerSecond, keys: 0 }
  }

  /** How many keys the memory guard and the throttle let go together. Once the work is stopped, the throttle has no say. */
  mostKeysAtOnce(signal?: AbortSignal): number {
    const throttledKeys = signal?.aborted === true ? Infinity : Math.ceil(this.mostKeysPerSecond ?? Infinity)
    return Math.min(this.memoryGuard?.mostKeysAtOnce ?? Infinity, throttledKeys)
  }

  /** Undefined without a throttle. */
  get mostKeysPerSecond(): number | undefined {
    return this.throttle.keysPerSecond
  }

  /** A meter that begins at 0, with the same throttle and memory guard. */
  again(): MoveMeter {
    return Object.assign(new MoveMeter(this.onEvent, this.throttle), { memoryGuard: this.memoryGuard })
  }

  /** Work that will be passed to `expect` later. With it, the totals are right from the beginning. */
  foresee(slots: number, keys: number): void {
    this.foreseen = { slots, keys }
  }

  /** Work that begins now. */
  expect(slots: number, keys: number): void {
    this.foreseen = { slots: Math.max(0, this.foreseen.slots - slots), keys: Math.max(0, this.foreseen.keys - keys) }
    if (this.startedAtMs === 0) this.startedAtMs = this.saidAtMs = performance.now()
    this.slotCount += slots
    this.keyCount += keys
  }

  /** Work that was expected, and will be passed to `expect` again. */
  postpone(slots: number, keys: number): void {
    this.expect(-slots, -keys)
  }

  /**
   * Waits until the throttle lets this many keys go, or until the signal stops the work.
   * @param measure is called if the memory guard needs the keys' sizes
   * @param receiver the name of the node that gets them, if it is only one
   */
  async admit(keys: number, signal?: AbortSignal, measure?: MeasureKeys, receiver?: string): Promise<void> {
    let before = this.queuedKeys()
    this.queue = { keys: this.throttle.keysPerSecond === undefined ? 0 : before + keys, atMs: performance.now() }
    while (before > 0 && signal?.aborted !== true) {
      const { keysPerSecond } = this.throttle
      if (keysPerSecond === undefined) break
      const since = performance.now()
      // In short portions, because the throttle may change meanwhile.
      await delay(Math.min(LONGEST_WAIT_MS, Math.ceil((before * 1000) / keysPerSecond)))
      before -= ((performance.now() - since) * keysPerSecond) / 1000
    }
    await this.memoryGuard?.admit(keys, measure, receiver)
  }

  /** Cuts a batch into as many as the memory guard and the throttle want. Each is cut only when the one before has been sent. */
  *portions<T>(keys: readonly T[]): Generator<readonly T[]> {
    for (let at = 0, count; at < keys.length; at += count) {
      count = this.mostKeysAtOnce()
      yield keys.slice(at, at + count)
    }
  }

  /** How many of the admitted keys the throttle still holds back. */
  private queuedKeys(): number {
    const { keysPerSecond } = this.throttle
    if (keysPerSecond === undefined) return 0
    return Math.max(0, this.queue.keys - ((performance.now() - this.queue.atMs) * keysPerSecond) / 1000)
  }

  /** @param slots how many slots have moved with these keys, as a whole */
  keysMoved(keys: number, slots = 0): void {
    this.keysDone += keys
    this.slotsDone += slots
    this.say()
  }

  slotMoved(): void {
    this.slotsDone++
    this.say()
  }

  progress(): Progress {
    const elapsedMs = performance.now() - (this.paceStart.atMs ?? this.startedAtMs)
    const keysSince = this.keysDone - this.paceStart.keys
    const keysPerSecond = elapsedMs < 1 ? 0 : Math.round((keysSince * 1000) / elapsedMs)
    const [slotCount, keyCount] = [this.slotCount + this.foreseen.slots, this.keyCount + this.foreseen.keys]
    const done =
      keyCount > 0 ? keysSince / Math.max(1, keyCount - this.paceStart.keys) : this.slotsDone / Math.max(1, slotCount)
    const leftMs = done > 0.01 && elapsedMs > 500 ? Math.max(0, Math.round(elapsedMs / done - elapsedMs)) : undefined
    return {
      slotsDone: this.slotsDone,
      slotCount,
      keysDone: this.keysDone,
      keyCount: Math.max(keyCount, this.keysDone),
      keysPerSecond,
      leftMs,
    }
  }

  private say(): void {
    const now = performance.now()
    if (this.paceStart.limit !== this.throttle.keysPerSecond) {
      this.paceStart = { limit: this.throttle.keysPerSecond, keys: this.keysDone, atMs: now }
      this.saidAtMs = now
    }
    if (now - this.saidAtMs < SAY_EVERY_MS) return
    this.saidAtMs = now
    this.onEvent({ kind: 'progress', ...this.progress() })
  }
}
