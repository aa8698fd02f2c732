import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { type Look, screenshot } from '../../tools/support/browser.ts'
import { seriousFindings } from '../accessible.ts'
import type { Workbench } from '../workbench.ts'

/** Nothing is wider than its place, no markup has come alive, axe finds nothing, and a Chinese page has no English sentence. */
export async function lookAt(workbench: Workbench, page: Page, look: Look, name: string): Promise<void> {
  await screenshot(page, `${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
  expect(
    await page
      .locator('#view-panel :is(.scroll, .rows, .tools)')
      .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
  ).toBe(0)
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
