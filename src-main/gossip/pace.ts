import { CRON_PERIOD_MS } from '../engine/cluster/cron.ts'
import type { PlaybackState, Speed, Steering } from './gossip-data.ts'

/** A simulation that has fallen further behind does not hurry to catch up. */
const MAX_LAG_MS = 250
/** Shorter waits cost more than anybody would notice. */
const MIN_WAIT_MS = 2
const MEASURED_OVER_MS = 1500

/** The same moment in both times. */
interface Moment {
  readonly virtualMs: number
  readonly realMs: number
}

/** Ties virtual time to real time: says how long the next event has to wait, at a speed, in a pause, or during a step. */
export class Pace {
  /** The virtual time that the user sees. It moves on between events, too. */
  shownMs = 0
  readonly #realMs: () => number
  #motion: PlaybackState['motion']
  #speed: Speed
  #isHurried = false
  /** Where a step ends: after such an event, or at this time. */
  #goal: 'packet' | 'news' | number = 0
  #anchor: Moment
  #measuredFrom: Moment
  #reachedSpeed: number | undefined

  constructor(realMs: () => number, speed: Speed, isPaused: boolean) {
    this.#realMs = realMs
    this.#speed = speed
    this.#motion = isPaused ? 'paused' : 'playing'
    this.#anchor = this.#measuredFrom = this.#now()
  }

  state(): Pick<PlaybackState, 'motion' | 'speed' | 'reachedSpeed'> {
    const now = this.#now()
    const passedMs = now.realMs - this.#measuredFrom.realMs
    if (this.#motion === 'playing' && passedMs >= MEASURED_OVER_MS) {
      this.#reachedSpeed = (now.virtualMs - this.#measuredFrom.virtualMs) / passedMs
      this.#measuredFrom = now
    }
    return { motion: this.#motion, speed: this.#speed, reachedSpeed: this.#reachedSpeed }
  }

  steer(steering: Steering): void {
    if (steering.do === 'speed') this.#speed = steering.speed
    else if (steering.do === 'step') {
      this.#motion = 'stepping'
      this.#goal = steering.to === 'tick' ? this.shownMs + CRON_PERIOD_MS : steering.to
    } else this.#motion = steering.do === 'pause' ? 'paused' : 'playing'
    this.#startAnew()
  }

  /** While it is hurried, it plays as fast as it can, whatever the speed. */
  hurry(isHurried: boolean): void {
    this.#isHurried = isHurried
    this.#startAnew()
  }

  /** The real time for which the event at `virtualMs` must still wait: 0 if it is due, Infinity in a pause. */
  waitMs(virtualMs: number): number {
    if (this.#motion === 'stepping' && typeof this.#goal === 'number' && virtualMs > this.#goal) {
      this.shownMs = this.#goal
      this.#motion = 'paused'
    }
    if (this.#motion === 'paused') return Infinity
    if (this.#motion === 'stepping' || this.#speed === 'max' || this.#isHurried) return 0
    const realMs = this.#realMs()
    const waitMs = this.#anchor.realMs + (virtualMs - this.#anchor.virtualMs) / this.#speed - realMs
    if (waitMs < -MAX_LAG_MS) this.#anchor = { virtualMs, realMs }
    if (waitMs < MIN_WAIT_MS) return 0
    this.shownMs = Math.max(this.shownMs, virtualMs - waitMs * this.#speed)
    return waitMs
  }

  /** An event has happened. */
  passed(virtualMs: number, isPacket: boolean, isNews: boolean): void {
    this.shownMs = virtualMs
    if (this.#motion === 'stepping' && ((this.#goal === 'packet' && isPacket) || (this.#goal === 'news' && isNews)))
      this.#motion = 'paused'
  }

  #startAnew(): void {
    this.#anchor = this.#measuredFrom = this.#now()
    this.#reachedSpeed = undefined
  }

  #now(): Moment {
    return { virtualMs: this.shownMs, realMs: this.#realMs() }
  }
}
