import type { Page } from 'playwright-core'

/** Before the page is opened, so that its start counts. */
export async function watchLongTasks(page: Page): Promise<void> {
  await page.addInitScript(() => {
    const durations: number[] = []
    Object.assign(window, { durations })
    new PerformanceObserver((list) => durations.push(...list.getEntries().map(({ duration }) => duration))).observe({
      type: 'longtask',
    })
  })
}

/** By the clock on the wall, since the last call. The browser only tells of tasks from 50 ms on, so 0 means that there was none. */
export function takeLongestTaskMs(page: Page): Promise<number> {
  return page.evaluate(() => Math.max(0, ...(window as unknown as { durations: number[] }).durations.splice(0)))
}
