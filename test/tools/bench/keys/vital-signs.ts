import type { CDPSession, Page } from 'playwright-core'
import { takeLongestTaskMs } from '../long-tasks.ts'
import type { InspectedThreads } from '../soak/inspected-threads.ts'

export interface OfBoth {
  readonly page: number
  readonly app: number
}

export interface LongestTasks extends OfBoth {
  /** The same as `app` in processor time. The rest is waiting for a core. */
  readonly appWorking: number
}

/** Notes the longest wait of a timer that is due every 5 ms. */
const WATCH_DELAYS = `{
  const now = () => ((used) => [performance.now(), (used.user + used.system) / 1000])(process.threadCpuUsage())
  let last = now()
  globalThis.longest = [0, 0]
  setInterval(() => {
    const before = last
    last = now()
    longest = longest.map((ms, at) => Math.max(ms, last[at] - before[at]))
  }, 5).unref()
}`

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

  /** @param page its long tasks must be watched */
  static async watch(page: Page, threads: InspectedThreads): Promise<VitalSigns> {
    await threads.evaluate(WATCH_DELAYS)
    return new VitalSigns(page, await page.context().newCDPSession(page), threads)
  }

  /** By the clock on the wall, since the last call. */
  async longestTasksMs(): Promise<LongestTasks> {
    const page = await takeLongestTaskMs(this.#page)
    const take = (at: number): Promise<number> => this.#threads.evaluate(`longest.splice(${at}, 1, 0)[0]`)
    return { page, app: await take(0), appWorking: await take(1) }
  }

  /** With their buffers, after collecting the garbage. That is a long task of our own making, so the tasks up to here are forgotten. */
  async heapsBytes(): Promise<OfBoth> {
    await this.#devtools.send('HeapProfiler.collectGarbage')
    const { usedSize, embedderHeapUsedSize, backingStorageSize } = await this.#devtools.send('Runtime.getHeapUsage')
    const [app] = await this.#threads.heapsBytes()
    await this.#page.waitForTimeout(300)
    const appBuffers = await this.#threads.evaluate('process.memoryUsage().arrayBuffers')
    await this.longestTasksMs()
    return { page: usedSize + embedderHeapUsedSize + backingStorageSize, app: app! + appBuffers }
  }
}
