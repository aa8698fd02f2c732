import type { Page } from 'playwright-core'

/** As a user does it. `fill` would select the text without the editor's knowledge. */
export async function replaceDraft(page: Page, text: string): Promise<void> {
  await page.getByTestId('value-draft').press('Control+a')
  await page.keyboard.insertText(text)
}
