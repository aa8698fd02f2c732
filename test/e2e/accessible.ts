import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from 'playwright-core'

/** Leaves out work for what is not reported: all that passes, selectors, and the slow rule `region`, which is only moderate. */
const OPTIONS: Parameters<AxeBuilder['options']>[0] = {
  resultTypes: ['violations'],
  selectors: false,
  rules: { region: { enabled: false } },
}

/** Serious or critical findings of axe, in words; the rest is for people to judge. @param part a selector, where the rest of the page was looked at before */
export async function seriousFindings(page: Page, part?: string): Promise<string[]> {
  // Loading axe takes as long as running it, so a page that has it gets an empty script.
  const hasAxe = await page.evaluate(() => 'axe' in window)
  // The page has no frames, so axe needs no second tab.
  const axe = new AxeBuilder(hasAxe ? { page, axeSource: ';' } : { page }).setLegacyMode().options(OPTIONS)
  const { violations } = await (part === undefined ? axe : axe.include(part)).analyze()
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  return serious.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`)
}
