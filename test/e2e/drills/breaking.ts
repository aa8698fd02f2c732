import type { Page } from 'playwright-core'
import { expect } from 'vitest'
import { type Look, PICTURES, screenshot } from '../../tools/support/browser.ts'
import { IS_FULL } from '../../tools/support/tier.ts'
import { seriousFindings } from '../accessible.ts'

/* What the stories of faults and drills do alike. */

export const LOOK: Look = { width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' }

/** Selects these nodes with Shift, and chooses from their menu. */
export async function fromMenuOf(page: Page, ports: readonly number[], action: string): Promise<void> {
  await page.keyboard.press('Escape')
  if (ports.length > 1) for (const port of ports) await page.getByTestId(`node-${port}`).click({ modifiers: ['Shift'] })
  await page.getByTestId(`node-${ports[0]}`).click({ button: 'right' })
  await page.getByTestId('menu').getByTestId(`action-${action}`).click()
}

/** Axe finds nothing, and nothing is wider than its place. In the full tier and for pictures, that also holds in the other size, theme and language. */
export async function lookAt(page: Page, name: string): Promise<void> {
  const others = [
    { ...LOOK, width: 1024, height: 700, locale: 'zh-CN' },
    { ...LOOK, width: 1024, height: 700, colorScheme: 'dark' },
    { ...LOOK, colorScheme: 'dark', locale: 'zh-CN' },
  ] as const
  for (const look of [...(IS_FULL || PICTURES !== undefined ? others : []), LOOK]) {
    await changeLook(page, look)
    await screenshot(page, `${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
    expect(
      await page
        .locator('main header, #view-panel .scroll:not(:has(> table))')
        .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
    ).toBe(0)
    if (look.locale === 'en-US') expect(await seriousFindings(page)).toEqual([])
  }
}

export async function changeLook(page: Page, { width, height, colorScheme, locale }: Look): Promise<void> {
  await page.setViewportSize({ width, height })
  await page.emulateMedia({ colorScheme })
  // An open dialog covers the button.
  await page
    .getByTestId('language-toggle')
    .evaluate(
      (button: HTMLElement, wanted) => document.documentElement.lang.startsWith(wanted) || button.click(),
      locale.slice(0, 2),
    )
  await page.evaluate(() => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))))
}
