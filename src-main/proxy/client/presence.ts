import type { RunningTime } from './running-time.ts'

/** A client that closes after it has waited so long for a reply has given up, even if its last requests have only just been read. */
const GIVEN_UP_MS = 250
/** One that has nothing more to say closes right after its last request. One that lets this time pass has waited for a reply. */
const LAST_REQUEST_MS = 40
/** After a close, each reply must come within this time. Other clients wait for so long, and for one reply more. */
const STEP_MS = 1000
/** How long replies to what was sent are still waited for. */
const LAST_REPLY_MS = 10_000

export interface PresenceEvents {
  /** The client reads more slowly than the nodes answer, so nothing waits for a node. */
  isReadingSlowly(): boolean
  isReset(): boolean
  /** Nothing more may be sent for it. */
  onGone(): void
  /** Its commands still run, but other clients have waited for long enough. */
  onOverdue(): void
  onExpired(): void
}

/**
 * Whether commands may still be sent for a client. TCP doesn't tell one that has closed from one that has only ended its input and still
 * reads. So after the end of its input, its commands run for as long as none has to wait, and are dropped from then on: a late one could
 * overwrite what the application has written since.
 */
export class Presence {
  #state: 'connected' | 'sent-all' | 'gone' = 'connected'
  readonly #time: RunningTime
  readonly #events: PresenceEvents
  #progressAtMs = 0
  #inputAtMs = 0
  #sentAllAtMs = 0
  #retryCount = 0
  #timer: NodeJS.Timeout | undefined

  constructor(time: RunningTime, events: PresenceEvents) {
    this.#time = time
    this.#events = events
  }

  get hasSentAll(): boolean {
    return this.#state !== 'connected'
  }

  get isGone(): boolean {
    return this.#state === 'gone'
  }

  get isRetrying(): boolean {
    return this.#retryCount > 0
  }

  /** Whether it has waited for so long that it may have closed by now. */
  get mayHaveGivenUp(): boolean {
    return this.#time.nowMs - this.#progressAtMs > GIVEN_UP_MS && !this.#events.isReadingSlowly()
  }

  /** Whether it has let time pass since its last request. */
  get hasWaited(): boolean {
    return this.#time.nowMs - this.#inputAtMs >= LAST_REQUEST_MS && !this.#events.isReadingSlowly()
  }

  /** To be called when requests arrive, and when the client is read again after a pause. */
  noteInput(): void {
    this.#inputAtMs = this.#time.nowMs
  }

  /** To be called when the client begins to wait, and with each reply. */
  noteProgress(): void {
    this.#progressAtMs = this.#time.nowMs
    if (this.#state !== 'sent-all') return
    this.#timer!.refresh()
    if (this.#progressAtMs - this.#sentAllAtMs < STEP_MS) return
    // By now, a reply to a client that has closed would have brought a reset.
    if (this.#events.isReset()) this.leave()
    else this.#events.onOverdue()
  }

  /** To be called at the end of the input, and at a reset. */
  noteEnd(): void {
    // A reset that follows the end of the input only tells that a reply has not arrived.
    const hasLeft = this.#state === 'connected' && (this.hasWaited || this.#events.isReset())
    if (this.#state === 'connected') {
      this.#state = 'sent-all'
      this.#sentAllAtMs = this.#time.nowMs
      this.#timer = setTimeout(() => this.#onSilence(), STEP_MS)
    }
    if (hasLeft || this.isRetrying || this.mayHaveGivenUp) this.leave()
  }

  /** Waits before a command is tried again. @returns false if it must not be */
  async mayRetryAfter(pause: () => Promise<unknown>): Promise<boolean> {
    if (this.hasSentAll) this.leave()
    if (this.isGone) return false
    this.#retryCount++
    await pause().finally(() => this.#retryCount--)
    return !this.isGone
  }

  close(): void {
    this.#state = 'gone'
    clearTimeout(this.#timer)
  }

  leave(): void {
    if (this.#state === 'gone') return
    this.#state = 'gone'
    this.#events.onGone()
  }

  #onSilence(): void {
    if (this.#time.nowMs - this.#progressAtMs < STEP_MS / 2) return void this.#timer!.refresh()
    const isReadingSlowly = this.#events.isReadingSlowly()
    this.#timer = isReadingSlowly ? this.#timer!.refresh() : setTimeout(() => this.#events.onExpired(), LAST_REPLY_MS)
    if (isReadingSlowly) this.#events.onOverdue()
    else this.leave()
  }
}
