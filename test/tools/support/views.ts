import type { Page } from 'playwright-core'
import { PLACE_VIEWS, placeOf, type View } from '../../../src-renderer/app/places.ts'

/** Goes to a view with the pointer: to its place, and then to the view if the place has several. */
export async function showView(page: Page, view: View): Promise<void> {
  const place = placeOf(view)!
  const tab = page.getByTestId(`tab-${place}`)
  if ((await tab.getAttribute('aria-selected')) !== 'true') await tab.click()
  if (PLACE_VIEWS[place].length > 1) await page.getByTestId(`view-${view}`).click()
}
