import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing, start } from '../../tools/support/program.ts'
import { picturesOf } from '../pictures-of.ts'
import { Workbench } from '../workbench.ts'
import { showView } from '../../tools/support/views.ts'

const APPLICATION = join(import.meta.dirname, '../../tools/fixtures/applications/node-redis.js')

describe.skipIf(isMissing(CHROMIUM, 'a drill against an application in the window'))('a drill in the window', () => {
  it('waits for the user’s application, and says which setting it lacks', { timeout: 180_000 }, async () => {
    const workbench = await Workbench.open()
    onTestFinished(() => workbench.close())
    const { page } = await workbench.visit({ width: 1440, height: 900, colorScheme: 'light', locale: 'en-US' })
    const port = await freePortRow(7)
    await showView(page, 'drills')
    await page.getByTestId('drill-guided').selectOption({ index: 1 })
    await page.getByTestId('drill-application').check()
    await page.getByTestId('drill-port').fill(String(port))
    await page.getByTestId('run-start').click()
    const verdict = page.getByTestId('drill-application-verdict')
    await verdict.getByText(`127.0.0.1:${port}`).waitFor({ timeout: 60_000 })
    await picturesOf(page, 'application-awaited')
    const application = start(process.execPath, [APPLICATION, 'bad'], { env: { SLOTSCOPE_NODES: `127.0.0.1:${port}` } })
    onTestFinished(() => application.stop())
    await page.getByTestId('drill-score').waitFor({ timeout: 120_000 })
    expect(await verdict.locator('[data-status=missed]').first().innerText()).toMatch(
      /Writes to A1 .*topologyRefreshOnReconnectionAttemptStrategy/s,
    )
    await picturesOf(page, 'application-verdict')
  })
})
