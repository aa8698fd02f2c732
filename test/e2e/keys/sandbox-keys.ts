import { Cluster } from 'ioredis'
import { expect } from 'vitest'
import { type Look, screenshot } from '../../tools/support/browser.ts'
import { seriousFindings } from '../accessible.ts'
import { WAIT } from '../waiting.ts'
import { startSandbox, type Workbench } from '../workbench.ts'

export type SandboxKeys = Awaited<ReturnType<typeof openSandboxKeys>>

/** The Keys view of a new sandbox, a client beside it, and the usual steps in the value panel. */
export async function openSandboxKeys(workbench: Workbench, look: Look) {
  const { page } = await workbench.visit(look)
  const client = new Cluster([{ host: '127.0.0.1', port: (await startSandbox(page))[0]! }], {
    slotsRefreshTimeout: 20_000,
  })
  await page.getByTestId('tab-keys').click()

  const click = (testId: string): Promise<void> => page.getByTestId(testId).first().click()
  const shows = (testId: string, text: string): Promise<void> =>
    expect.poll(async () => (await page.getByTestId(testId).allTextContents()).join('\n'), WAIT).toContain(text)
  const inDialog = (name: string) => page.getByTestId('value-dialog').locator(`[name=${name}]`)

  async function submit(): Promise<void> {
    await click('value-dialog-submit')
    await page.getByTestId('value-dialog').waitFor({ state: 'detached' })
  }

  async function open(name: string): Promise<void> {
    await page.getByTestId('keys-pattern').fill(name)
    await page.keyboard.press('Enter')
    await shows('value-name', name)
    await page.getByTestId('value-facts').waitFor()
  }

  /** Nothing is wider than its place, axe finds nothing, and no text of a server has become an element. */
  async function lookAt(name: string, part = '[data-testid=value-panel]'): Promise<void> {
    await screenshot(page, `values-${name}-${look.width}-${look.colorScheme}-${look.locale.slice(0, 2)}`)
    expect(
      await page
        .locator('.value-bar, .value-table th:not(.tool)')
        .evaluateAll((all) => all.filter((each) => each.scrollWidth > each.clientWidth + 1).length),
    ).toBe(0)
    expect(await seriousFindings(page, part)).toEqual([])
    expect(await page.locator(`${part} img:not(.cm-widgetBuffer)`).count()).toBe(0)
    expect(workbench.problems).toEqual([])
  }

  return { page, client, click, shows, inDialog, submit, open, lookAt }
}
