import { afterEach, describe, expect, it } from 'vitest'
import { until } from '../../e2e/waiting.ts'
import { openTerminalOn, startSandbox, type } from '../../e2e/workbench.ts'
import { CHROMIUM, screenshot, terminalText } from '../../tools/support/browser.ts'
import { freePortRow } from '../../tools/support/free-ports.ts'
import { isMissing } from '../../tools/support/program.ts'
import { call, choose, StoodInApp } from './stood-in-app.ts'

/* The built app with the stand-in for Electron: see electron-stand-in/start.ts for what that shows and what not. */

describe.skipIf(isMissing(CHROMIUM, 'how the desktop app goes on after it ended'))(
  'the desktop app after it ended',
  { timeout: 180_000 },
  () => {
    let app: StoodInApp
    afterEach(() => app?.close())

    it('offers what was open, with its data and its terminals', async () => {
      app = await StoodInApp.start()
      const before = await app.page()
      const [port] = await startSandbox(before, await freePortRow(6))
      await type(before, 'set key:test:2 value-2')
      await until('the answer is there', async () => (await terminalText(before)).includes('OK'))
      await openTerminalOn(before, port!)
      const [sandbox] = await call(before, 'sandbox.list', {})
      await choose(app, 'File', 'Quit')
      await until('there is a question', () => app.evaluate(({ dialog }) => dialog.waiting().length > 0))
      await app.evaluate(({ dialog }) => dialog.press('Quit'))
      expect(await app.ended).toBe(0)

      app = await StoodInApp.start({ home: app.home })
      const page = await app.page()
      expect(await page.getByTestId('go-on').innerText()).toBe(`Open again: ${sandbox!.name}`)
      await screenshot(page, 'desktop-go-on')
      await page.getByTestId('go-on').click()
      await page.getByTestId('sandbox-ready').first().waitFor()
      await until(
        'both terminals are there, the same in front',
        async () =>
          (await page.locator('.tab-item').count()) === 2 && (await terminalText(page)).endsWith(`127.0.0.1:${port}>`),
        30_000,
      )
      await type(page, 'get key:test:2')
      await until('the value is there', async () => (await terminalText(page)).includes('value-2'))
    })
  },
)
