import type { CDPSession, Page } from 'playwright-core'
import type { InspectedThreads } from '../soak/inspected-threads.ts'

export interface OfBoth {
  readonly page: number
  readonly app: number
}

const WATCH_DELAYS = "globalThis.delays = process.getBuiltinModule('node:perf_hooks').monitorEventLoopDelay({ resolution: 5 }); delays.enable()"

/** Tasks and memory of the two main threads: the page's, and the app's, where the services run. */
export class VitalSigns {
  readonly #page: Page
  readonly #devtools: CDPSession
  readonly #threads: InspectedThreads

  private constructor(page: Page, devtools: CDPSession, threads: InspectedThreads) {
    this.#page = page
    this.#devtools = devtools
    this.#threads = threads
  }

  static async watch(page: Page, threads: InspectedThreads): Promise<VitalSigns> {
    await threads.evaluate(WATCH_DELAYS)
    await page.evaluate(() => {
      const durations: number[] = []
      Object.assign(window, { durations })
      new PerformanceObserver((list) => durations.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' })
    })
    return new VitalSigns(page, await page.context().newCDPSession(page), threads)
  }

  /** By the clock on the wall, since the last call. The browser only tells of tasks from 50 ms on, so 0 means that there was none. */
  async longestTasksMs(): Promise<OfBoth> {
    const page = await this.#page.evaluate(() => Math.max(0, ...(window as unknown as { durations: number[] }).durations.splice(0)))
    return { page, app: await this.#threads.evaluate('((ms) => (delays.reset(), ms))(delays.max / 1e6)') }
  }

  /** After collecting the garbage. That is a long task of our own making, so the tasks up to here are forgotten. */
  async heapsBytes(): Promise<OfBoth> {
    await this.#devtools.send('HeapProfiler.collectGarbage')
    const { usedSize, embedderHeapUsedSize, backingStorageSize } = await this.#devtools.send('Runtime.getHeapUsage')
    const [app] = await this.#threads.heapsBytes()
    await this.#page.waitForTimeout(300)
    await this.longestTasksMs()
    return { page: usedSize + embedderHeapUsedSize + backingStorageSize, app: app! }
  }
}
