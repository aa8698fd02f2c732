import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { until } from '../../e2e/waiting.ts'
import { startSandbox, type } from '../../e2e/workbench.ts'
import { CHROMIUM, terminalText } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { call, choose, StoodInApp } from './stood-in-app.ts'

/* The built app with the stand-in for Electron: see electron-stand-in/start.ts for what that shows and what not. */

describe.skipIf(isMissing(CHROMIUM, 'the desktop app’s windows'))(
  'the desktop app’s windows',
  { timeout: 120_000 },
  () => {
    let app: StoodInApp
    let page: Page

    beforeAll(async () => {
      const home = mkdtempSync(join(tmpdir(), 'slotscope-desktop-'))
      mkdirSync(join(home, 'desktop'))
      writeFileSync(
        join(home, 'desktop/window.json'),
        JSON.stringify({ x: 40, y: 50, width: 1200, height: 800, isMaximized: true }),
      )
      app = await StoodInApp.start({ home, env: { STAND_IN_WAYLAND: 'yes' } })
      page = await app.page()
    }, 120_000)
    afterAll(() => app?.close())

    it('are shown where Wayland never says that they can be', async () => {
      await until('the window is shown', () =>
        app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.isVisible()),
      )
    })

    it('open where they were closed, and become large only once they are painted', async () => {
      const { told, bounds } = await app.evaluate(({ BrowserWindow }) => {
        const [window] = BrowserWindow.getAllWindows()
        return { told: window!.told, bounds: window!.getBounds() }
      })
      expect(told.slice(0, 3)).toEqual(['painted', 'maximize', 'show'])
      expect(bounds).toEqual({ x: 40, y: 50, width: 1200, height: 800 })
    })

    it('let the page copy text and notify, and allow it nothing else', async () => {
      await page.evaluate(() => navigator.clipboard.writeText('MOVED 9252'))
      expect(await page.evaluate(() => navigator.clipboard.readText())).toBe('MOVED 9252')
      const granted = await app.evaluate(async ({ session }) => {
        const asked = ['notifications', 'clipboard-read', 'media', 'geolocation', 'openExternal', 'fullscreen']
        const answers = await Promise.all(
          asked.map((permission) => session.defaultSession.grants(undefined, permission, 'app://slotscope/')),
        )
        return [
          ...answers,
          await session.defaultSession.grants(undefined, 'clipboard-sanitized-write', 'https://example.org/'),
        ]
      })
      expect(granted).toEqual([true, ...Array<boolean>(6).fill(false)])
    })

    it('have a menu under the right mouse button, in text fields and on a terminal’s selection', async () => {
      const labels = (): Promise<string[] | undefined> =>
        app.evaluate(({ Menu }) =>
          Menu.lastPopup?.items
            .filter(({ type: kind, enabled }) => kind !== 'separator' && enabled)
            .map(({ label }) => label),
        )
      await startSandbox(page)
      await type(page, 'set key:test:2 value-2')
      await until('the answer is there', async () => (await terminalText(page)).includes('OK'))
      // The rows lie below the layer that takes the clicks.
      const { x, y } = (await page.locator('.xterm-rows span', { hasText: 'OK' }).last().boundingBox())!
      await page.mouse.dblclick(x + 4, y + 8)
      await page.mouse.click(x + 4, y + 8, { button: 'right' })
      await until('there is a menu', async () => (await labels())?.includes('Copy'))
      await page.keyboard.press('Control+Shift+K')
      await page.getByTestId('palette').getByRole('combobox').fill('slots')
      await page.getByTestId('palette').getByRole('combobox').click({ button: 'right' })
      await until('the menu is that of a text field', async () => (await labels())?.includes('Paste'))
      await page.keyboard.press('Escape')
    })

    it('come back after their page has crashed, and the sandbox goes on', async () => {
      await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.forcefullyCrashRenderer())
      const again = await until(
        'there is a page again',
        async () => {
          const [found] = await app.pages()
          return found !== page && found
        },
        30_000,
      )
      await again.getByTestId('sandbox-ready').first().waitFor()
      const [sandbox] = await call(again, 'sandbox.list', {})
      expect(sandbox?.status).toBe('ready')
      page = again
    })

    it('can be several, each with a terminal of its own, and the menu speaks to the one in front', async () => {
      await choose(app, 'File', 'New Window')
      const [first, second] = await app.pages(2)
      await second!.getByTestId('sandbox-ready').first().waitFor()
      await choose(app, 'File', 'Connect…')
      await second!.getByTestId('connect-dialog').waitFor()
      expect(await first!.getByTestId('connect-dialog').count()).toBe(0)
      await choose(app, 'File', 'Close Window')
      await app.pages(1)
    })

    it('speak the language that the page shows', async () => {
      await page.getByTestId('language-toggle').click()
      await until('the menu is in Chinese', () =>
        app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items[0]?.label === '文件'),
      )
      await page.getByTestId('language-toggle').click()
      await until('the menu is in English', () =>
        app.evaluate(({ Menu }) => Menu.getApplicationMenu()?.items[0]?.label === 'File'),
      )
    })
  },
)
