import { setTimeout as sleep } from 'node:timers/promises'
import type { Page } from 'playwright-core'
import { until } from '../../support/until.ts'
import { COUNTS, KEY_COUNT } from './million-keys.ts'

const SCAN_LIMIT_MS = 180_000

/** Somebody who scrolls and searches in the list of keys without a rest, and checks each count. */
export class BrowsingUser {
  searchCount = 0
  /** The highest load that the page has shown. */
  mostShownShare = 0
  readonly #page: Page
  #scrollCount = 0

  constructor(page: Page) {
    this.#page = page
  }

  /** Ends with all keys in the list, as a tree with its largest folder open. */
  async round(): Promise<void> {
    const page = this.#page
    await page.getByTestId('keys-flat').click()
    await this.search('user:12*', COUNTS.users12)
    await this.#choose('keys-type', 'hash', '', COUNTS.hashes)
    await this.#choose('keys-expiry', 'some', 'any', COUNTS.expiring, 'session:*')
    await page.getByTestId('keys-slots').fill('0-99')
    await this.search('', COUNTS.inFirstSlots)
    await page.getByTestId('keys-slots').fill('')
    await this.search('', KEY_COUNT)
    await this.#scroll(60)
    await page.getByTestId('key-row').nth(3).click()
    await page.getByTestId('keys-tree').click()
    await page.getByTestId('key-rows').press('Home')
    await page.getByTestId('folder-row').filter({ hasText: 'user' }).click()
    await this.#scroll(60)
    await page.locator('[data-testid=key-rows][aria-busy=false]').waitFor()
  }

  /** Scrolls while the scan runs. */
  async search(pattern: string, expectedCount: number): Promise<void> {
    await this.#page.getByTestId('keys-pattern').fill(pattern)
    await this.#untilFound(expectedCount, () => this.#page.keyboard.press('Enter'))
  }

  async #choose(testId: string, value: string, usual: string, expectedCount: number, pattern = ''): Promise<void> {
    await this.#page.getByTestId('keys-pattern').fill(pattern)
    await this.#untilFound(expectedCount, () => this.#page.getByTestId(testId).selectOption(value))
    // This begins a search too, which the next one ends half-way.
    await this.#page.getByTestId(testId).selectOption(usual)
  }

  async #untilFound(expectedCount: number, begin: () => Promise<unknown>): Promise<void> {
    const page = this.#page
    const before = await page.getByTestId('keys-count').elementHandle()
    await begin()
    await before!.waitForElementState('hidden')
    await before!.dispose()
    this.searchCount++
    const shown = await until(
      'the search has ended',
      async () => {
        const { state, text, share } = await page.evaluate(() => {
          const [count, load] = ['keys-count', 'walk-load'].map((id) =>
            document.querySelector<HTMLElement>(`[data-testid=${id}]`),
          )
          return {
            state: count?.dataset['state'],
            text: count?.textContent,
            share: Number(load?.dataset['share'] ?? 0),
          }
        })
        this.mostShownShare = Math.max(this.mostShownShare, share)
        if (state === 'paused') await page.getByTestId('keys-resume').dispatchEvent('click')
        await this.#scroll(4)
        return state === 'ended' && text!
      },
      SCAN_LIMIT_MS,
    )
    if (shown.replace(/,| keys?$/g, '') !== String(expectedCount))
      throw new Error(`The list says "${shown}" instead of ${expectedCount} keys.`)
  }

  /** By the wheel, and now and then far away by the scroll bar. */
  async #scroll(times: number): Promise<void> {
    await this.#page.mouse.move(400, 500)
    for (let time = 0; time < times; time++) {
      const share = (++this.#scrollCount * 0.618) % 1
      if (this.#scrollCount % 10 > 0) await this.#page.mouse.wheel(0, 240)
      else
        await this.#page
          .getByTestId('key-rows')
          .evaluateAll(([list], to) => list?.scrollTo({ top: to * list.scrollHeight }), share)
      await sleep(40)
    }
  }
}
