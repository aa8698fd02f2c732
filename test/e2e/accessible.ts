import { AxeBuilder } from '@axe-core/playwright'
import type { Page } from 'playwright-core'

/** Serious or critical findings of axe, in words; the rest is for people to judge. @param part a selector, where the rest of the page was looked at before */
export async function seriousFindings(page: Page, part?: string): Promise<string[]> {
  // The page has no frames, so axe needs no second tab, and it needn't describe all that passes. Both took most of its time.
  const axe = new AxeBuilder({ page }).setLegacyMode().options({ resultTypes: ['violations'] })
  const { violations } = await (part === undefined ? axe : axe.include(part)).analyze()
  const serious = violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')
  return serious.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`)
}
