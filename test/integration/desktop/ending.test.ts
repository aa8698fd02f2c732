import type { Page } from 'playwright-core'
import { afterEach, describe, expect, it } from 'vitest'
import { until } from '../../e2e/waiting.ts'
import { startSandbox, type } from '../../e2e/workbench.ts'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { choose, StoodInApp } from './stood-in-app.ts'

/* The built app with the stand-in for Electron: see electron-stand-in/start.ts for what that shows and what not. */

describe.skipIf(isMissing(CHROMIUM, 'how the desktop app ends'))(
  'the end of the desktop app',
  { timeout: 120_000 },
  () => {
    let app: StoodInApp
    afterEach(() => app?.close())

    const waiting = (): Promise<readonly { message: string; detail?: string; buttons?: readonly string[] }[]> =>
      app.evaluate(({ dialog }) => dialog.waiting())
    const press = (label: string): Promise<void> => app.evaluate(({ dialog }, button) => dialog.press(button), label)
    const closeWindow = (): Promise<void> =>
      app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.close())

    async function withSandbox(): Promise<Page> {
      app = await StoodInApp.start()
      const page = await app.page()
      await startSandbox(page)
      return page
    }

    async function closeBusyWindowBeside(first: Page): Promise<void> {
      await choose(app, 'File', 'New Window')
      const page = (await app.pages(2)).find((one) => one !== first)!
      await until('there is a prompt', async () => (await terminalText(page)).endsWith('>'), 30_000)
      await type(page, 'trib reshard')
      await until('trib asks', async () => /\?\s*$/.test(await terminalText(page)), 30_000)
      await choose(app, 'File', 'Close Window')
      const [box] = await until('there is a question', async () => (await waiting()).length > 0 && waiting())
      expect(box).toMatchObject({
        message: 'Close this window?',
        detail: expect.stringContaining('is being changed (reshard)'),
      })
      await press('Close Window')
      await app.pages(1)
    }

    it('comes without a question when nothing runs', async () => {
      app = await StoodInApp.start()
      await (await app.page()).getByTestId('start-sandbox').first().waitFor()
      await closeWindow()
      expect(await app.ended).toBe(0)
    })

    it('is asked for while a sandbox runs, and for one window while its terminal changes a cluster', async () => {
      const page = await withSandbox()
      await closeBusyWindowBeside(page)
      await closeWindow()
      const [box] = await until('there is a question', async () => (await waiting()).length > 0 && waiting())
      expect(box).toMatchObject({ message: 'Quit Slotscope?', buttons: ['Quit', 'Keep Running', 'Cancel'] })
      expect(box?.detail).toContain('Their data is kept')
      await press('Cancel')
      expect(await page.getByTestId('sandbox-ready').count()).toBeGreaterThan(0)

      await closeWindow()
      await until('there is a question', async () => (await waiting()).length > 0)
      await press('Keep Running')
      const isVisible = (): Promise<boolean> =>
        app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.isVisible())
      await until('the window is hidden', async () => !(await isVisible()))
      await app.evaluate(({ Tray }) =>
        [...Tray.shown][0]!.menu!.items.find(({ label }) => label === 'Open Slotscope')!.click(),
      )
      expect(await isVisible()).toBe(true)
      expect(await app.evaluate(({ Tray }) => Tray.shown.size)).toBe(0)

      await choose(app, 'File', 'Quit')
      await until('there is a question', async () => (await waiting()).length > 0)
      await press('Quit')
      expect(await app.ended).toBe(0)
    })

    // Windows has no signals to send.
    it.skipIf(process.platform === 'win32')(
      'comes at once with a signal, whose echo does not interrupt it',
      async () => {
        await withSandbox()
        const second = await StoodInApp.start({ home: app.home })
        expect(await second.ended).toBe(0)
        app.signal('SIGINT')
        setTimeout(() => app.signal('SIGINT'), 400)
        expect(await app.ended).toBe(0)
      },
    )
  },
)
