import type { Cancel, Clock } from '../ports/clock.ts'
import type { Random } from '../ports/random.ts'
import type { FaultyLink } from './standing-faults.ts'

/*
 * Faults of links are queues, kept by the node that dialled or by a real server's relay. So they affect open
 * connections without breaking them, and need no privileges. While nothing is wrong, bytes go straight through.
 */

/** Linux sends a lost packet again after this time, and doubles it with each further loss (TCP_RTO_MIN). */
const FIRST_RESEND_MS = 200
const MAX_RESENDS = 8
/** As a full TCP window does, this much makes the sender wait. */
const WINDOW_BYTES = 4 * 1024 * 1024

/** What a lane needs from its network. */
export interface LaneSetting {
  readonly clock: Clock
  readonly random: Random
  /** The lanes in which something waits. */
  readonly busyLanes: Set<Lane>
  faultOf(from: number, to: number): FaultyLink | undefined
}

interface Parcel {
  readonly sentAtMs: number
  /** How long it takes to send it again, as often as it was lost. */
  readonly resendingMs: number
  readonly sizeBytes: number
  readonly deliver: () => void
}

/** One direction of one connection. As in TCP, bytes arrive late or not at all, but never out of order and never with gaps. */
export class Lane {
  readonly #setting: LaneSetting
  readonly #from: number
  readonly #to: number
  #parcels: Parcel[] = []
  #waitingBytes = 0
  #cancelTimer: Cancel | undefined
  #isClosed = false

  constructor(setting: LaneSetting, from: number, to: number) {
    this.#setting = setting
    this.#from = from
    this.#to = to
  }

  get waitingBytes(): number {
    return this.#waitingBytes
  }

  get isFull(): boolean {
    return this.#waitingBytes >= WINDOW_BYTES
  }

  /** Whether what is sent now arrives at once. */
  get isClear(): boolean {
    return this.#parcels.length === 0 && this.#fault === undefined
  }

  send(sizeBytes: number, deliver: () => void): void {
    if (this.#isClosed) return
    if (this.isClear) return deliver()
    this.#waitingBytes += sizeBytes
    this.#parcels.push({
      sentAtMs: this.#setting.clock.monotonicMs(),
      resendingMs: this.#drawResendingMs(),
      sizeBytes,
      deliver,
    })
    if (this.#parcels.length === 1) this.review()
  }

  /** Plans the next delivery anew, for the link may have changed. */
  review(): void {
    this.#cancelTimer?.()
    const { busyLanes, clock } = this.#setting
    const [first] = this.#parcels
    if (first === undefined) return void busyLanes.delete(this)
    busyLanes.add(this)
    const dueMs = this.#dueMs(first)
    if (dueMs < Infinity)
      this.#cancelTimer = clock.setTimeout(
        () => this.#deliverDue(),
        Math.max(0, Math.ceil(dueMs - clock.monotonicMs())),
      )
  }

  /** What is still under way is lost, as it is when a machine dies. */
  close(): void {
    this.#isClosed = true
    this.#parcels = []
    this.#waitingBytes = 0
    this.review()
  }

  get #fault(): FaultyLink | undefined {
    return this.#setting.faultOf(this.#from, this.#to)
  }

  #dueMs({ sentAtMs, resendingMs }: Parcel): number {
    const fault = this.#fault
    if (fault === undefined) return sentAtMs
    return fault.isCut ? Infinity : sentAtMs + fault.delayMs + (fault.lossPercent > 0 ? resendingMs : 0)
  }

  #deliverDue(): void {
    const nowMs = this.#setting.clock.monotonicMs()
    const firstLater = this.#parcels.findIndex((parcel) => this.#dueMs(parcel) > nowMs)
    for (const { sizeBytes, deliver } of this.#parcels.splice(0, firstLater === -1 ? Infinity : firstLater)) {
      if (this.#isClosed) return
      this.#waitingBytes -= sizeBytes
      deliver()
    }
    this.review()
  }

  #drawResendingMs(): number {
    const lossPercent = this.#fault?.lossPercent ?? 0
    let losses = 0
    while (lossPercent > 0 && losses < MAX_RESENDS && this.#setting.random.below(100) < lossPercent) losses++
    return FIRST_RESEND_MS * (2 ** losses - 1)
  }
}
