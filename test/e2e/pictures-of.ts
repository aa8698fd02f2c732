import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { PICTURES, screenshot } from '../tools/support/browser.ts'
import { seriousFindings } from './accessible.ts'

const LOOKS = [
  { width: 1440, height: 900, colorScheme: 'light' },
  { width: 1024, height: 700, colorScheme: 'dark' },
] as const

/** Lets axe look at the page, and takes pictures of it in both languages, themes and sizes if SLOTSCOPE_PICTURES is set. */
export async function picturesOf(page: Page, name: string): Promise<void> {
  await page.waitForTimeout(300)
  expect(await seriousFindings(page)).toEqual([])
  if (PICTURES !== undefined) await showInAllLooks(page, name)
}

/** Shows the page in both languages, themes and sizes, and ends with the large, light one. */
export async function showInAllLooks(page: Page, name: string): Promise<void> {
  for (const { width, height, colorScheme } of LOOKS) {
    await page.setViewportSize({ width, height })
    await page.emulateMedia({ colorScheme })
    for (let turn = 0; turn < 2; turn++) {
      await page.waitForTimeout(300)
      const language = await page.evaluate(() => document.documentElement.lang.slice(0, 2))
      await screenshot(page, `${name}-${width}-${language}`)
      // An open dialog covers it.
      await page.getByTestId('language-toggle').evaluate((button: HTMLElement) => button.click())
    }
  }
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.emulateMedia({ colorScheme: 'light' })
}
