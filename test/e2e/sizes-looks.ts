import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { type Look, screenshot } from '../support/browser.ts'
import { seriousFindings } from './accessible.ts'
import type { Workbench } from './workbench.ts'

const ALL: readonly Look[] = (['en-US', 'zh-CN'] as const).flatMap((locale) =>
  (['light', 'dark'] as const).flatMap((colorScheme) => [{ width: 1440, height: 900 }, { width: 1024, height: 700 }].map((size) => ({ ...size, colorScheme, locale }))),
)

/** One combination of language, theme and size. SLOTSCOPE_STORIES=all takes all eight. */
export function looksOr(usual: 'first' | 'last'): readonly Look[] {
  return process.env.SLOTSCOPE_STORIES === 'all' ? ALL : [ALL.at(usual === 'first' ? 0 : -1)!]
}

/** Nothing is wider than its place, no markup has come alive, axe finds nothing, and a Chinese page has no English sentence. */
export async function lookAt(workbench: Workbench, page: Page, look: Look, name: string): Promise<void> {
  await screenshot(page, `${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
  expect(await page.locator('#view-panel :is(.scroll, .rows, .tools)').evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length)).toBe(0)
  expect(await page.locator('#view-panel img').count()).toBe(0)
  expect(await seriousFindings(page, '#view-panel')).toEqual([])
  if (look.locale !== 'en-US') expect(await page.locator('#view-panel').innerText()).not.toMatch(/\b(the|is|and|of)\b/)
  expect(workbench.problems).toEqual([])
}

/** The text of the file that a button saves. */
export async function savedBy(page: Page, testId: string): Promise<string> {
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByTestId(testId).click()])
  return readFileSync(await download.path(), 'utf8')
}
