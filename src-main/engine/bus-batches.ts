import type { BusMember, BusReport } from './bus/bus-report.ts'
import { BusWatch, memberOf, type WatchedStep } from './bus/bus-watch.ts'
import type { ClusterCore } from './cluster/core.ts'

/** Sends a report to the observer, with the nodes that were at work since the last one, by port. Times are those of {@link busClockMs}. */
export type SendBusReport = (report: BusReport, members: ReadonlyMap<number, BusMember>) => void

export const BUS_REPORT_EVERY_MS = 100

/** The same clock in all threads of a process. */
export function busClockMs(): number {
  return Number(process.hrtime.bigint()) / 1e6
}

/**
 * Collects what the nodes of a thread hear on the cluster bus into ten reports a second. The next is only sent once the last one was taken, so
 * nothing piles up between the threads.
 */
export class BusBatches {
  readonly #send: SendBusReport
  #watch = new BusWatch()
  readonly #cores = new Map<number, ClusterCore>()
  #isUnderWay = false
  #timer: NodeJS.Timeout | undefined

  constructor(send: SendBusReport) {
    this.#send = send
  }

  /** The tap for the node with this client port. */
  tapFor(port: number): (step: WatchedStep) => void {
    return (step) => {
      this.#watch.see(step, busClockMs())
      this.#cores.set(port, step.core)
      if (!this.#isUnderWay) this.#schedule()
    }
  }

  /** The observer has taken the last report and is ready for another. */
  taken(): void {
    this.#isUnderWay = false
    if (this.#cores.size > 0) this.#schedule()
  }

  /** There is no observer any more. */
  stop(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#watch = new BusWatch()
    this.#cores.clear()
    this.#isUnderWay = false
  }

  #schedule(): void {
    this.#timer ??= setTimeout(() => this.#flush(), BUS_REPORT_EVERY_MS)
  }

  #flush(): void {
    this.#timer = undefined
    const members = new Map([...this.#cores].map(([port, core]) => [port, memberOf(core)]))
    this.#cores.clear()
    this.#isUnderWay = true
    this.#send(this.#watch.take(), members)
  }
}
