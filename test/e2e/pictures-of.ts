import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { PICTURES, screenshot } from '../tools/support/browser.ts'
import { seriousFindings } from './accessible.ts'
import { SIZES, THEMES } from './story-looks.ts'

/** Lets axe look at the page, and takes pictures of it in both languages, themes and sizes if SLOTSCOPE_PICTURES is set. */
export async function picturesOf(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(300)
  expect(await seriousFindings(page)).toEqual([])
  if (PICTURES !== undefined) await showInAllLooks(page, name)
}

/** Shows the page in all eight combinations of language, theme and size, and ends with the one that it had. */
export async function showInAllLooks(page: Page, name: string): Promise<void> {
  const usualSize = page.viewportSize()!
  const isDark = await page.evaluate(() => matchMedia('(prefers-color-scheme: dark)').matches)
  for (let turn = 0; turn < 2; turn++) {
    await showInAllThemesAndSizes(page, name)
    // An open dialog covers it.
    await page.getByTestId('language-toggle').evaluate((button: HTMLElement) => button.click())
  }
  await page.setViewportSize(usualSize)
  await page.emulateMedia({ colorScheme: isDark ? 'dark' : 'light' })
}

async function showInAllThemesAndSizes(page: Page, name: string): Promise<void> {
  for (const size of SIZES) {
    await page.setViewportSize(size)
    for (const colorScheme of THEMES) {
      await page.emulateMedia({ colorScheme })
      await page.waitForTimeout(300)
      const language = await page.evaluate(() => document.documentElement.lang.slice(0, 2))
      await screenshot(page, `${name}-${size.width}-${colorScheme}-${language}`)
    }
  }
}
