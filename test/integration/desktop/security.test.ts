import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import packages from '../../../packaging/electron-builder.config.ts'
import { CHROMIUM } from '../../tools/support/browser.ts'
import { isMissing } from '../../tools/support/program.ts'
import { StoodInApp } from './stood-in-app.ts'
import { WAIT } from '../../e2e/waiting.ts'

const ROOT = join(import.meta.dirname, '../../..')

/** The points of https://www.electronjs.org/docs/latest/tutorial/security, on the built files: what they tell Electron, and what the page can do. */
describe.skipIf(isMissing(CHROMIUM, 'Electron’s security checklist'))(
  'Electron’s security checklist',
  { timeout: 120_000 },
  () => {
    let app: StoodInApp
    let page: Page
    let settings: Readonly<Record<string, unknown>>

    beforeAll(async () => {
      app = await StoodInApp.start()
      page = await app.page()
      await page.getByTestId('start-sandbox').first().waitFor()
      settings = await app.evaluate(({ BrowserWindow }) => ({
        ...BrowserWindow.getAllWindows()[0]!.options.webPreferences,
      }))
    }, 120_000)
    afterAll(() => app?.close())

    it('1: loads secure content only', () => {
      const built = readFileSync(join(ROOT, 'out/renderer/index.html'), 'utf8')
      expect(
        [...built.matchAll(/(?:src|href)="([^"]+)"/g)]
          .map(([, url]) => url)
          .filter((url) => !/^\.\/[\w./-]+$/.test(url!)),
      ).toEqual([])
    })

    it.each([
      ['2: gives the page nothing of Node', 'nodeIntegration', false],
      ['3: isolates the preload script', 'contextIsolation', true],
      ['4: runs the page in a sandbox', 'sandbox', true],
      ['6: leaves the rules of the web in force', 'webSecurity', true],
      ['8: allows no insecure content', 'allowRunningInsecureContent', undefined],
      ['9: turns on no experimental features', 'experimentalFeatures', undefined],
      ['10: turns on no features of Blink', 'enableBlinkFeatures', undefined],
      ['11: has no guests, and so none with popups', 'webviewTag', false],
    ])('%s', (_, name, value) => {
      expect(settings[name]).toBe(value)
    })

    it('5: grants the page no permission but to copy text and to notify', async () => {
      const granted = await app.evaluate(({ session }) =>
        Promise.all(
          ['clipboard-sanitized-write', 'notifications', 'media', 'geolocation'].map((one) =>
            session.defaultSession.grants(undefined, one, 'app://slotscope/'),
          ),
        ),
      )
      expect(granted).toEqual([true, true, false, false])
      expect(await app.evaluate(({ session }) => session.defaultSession.hasDeviceHandler)).toBe(true)
    })

    it('7: has a strict policy for its content', async () => {
      const policy = await app.evaluate(async ({ protocol }) =>
        (await protocol.handlerOf('app')!(new Request('app://slotscope/'))).headers.get('content-security-policy'),
      )
      expect(policy).toMatch(/^default-src 'none'; script-src 'self';/)
      expect(policy).not.toContain('unsafe')
    })

    it('12: refuses guests that a page wants to embed', async () => {
      const isRefused = await app.evaluate(({ BrowserWindow }) => {
        let refused = false
        BrowserWindow.getAllWindows()[0]!.webContents.emit(
          'will-attach-webview',
          { preventDefault: () => (refused = true) },
          {},
          {},
        )
        return refused
      })
      expect(isRefused).toBe(true)
    })

    it('13 and 14: lets the page go nowhere else and open no window', async () => {
      await page.evaluate(() => location.assign('https://example.org/'))
      await page.evaluate(() => void window.open('https://redis.io/docs/'))
      await expect.poll(() => app.evaluate(({ shell }) => shell.opened), WAIT).toEqual(['https://redis.io/docs/'])
      expect(await page.evaluate(() => document.title)).toBe('Slotscope')
      expect(app.output).toBe('')
    })

    it('15: opens nothing but documentation in the browser', async () => {
      for (const url of ['https://example.org/', 'file:///etc/passwd', 'smb://redis.io/x'])
        await page.evaluate((address) => void window.open(address), url)
      expect(await app.evaluate(({ shell }) => shell.opened)).toEqual(['https://redis.io/docs/'])
    })

    it('16: uses a version of Electron that still gets mends', () => {
      const { version } = JSON.parse(readFileSync(join(ROOT, 'node_modules/electron/package.json'), 'utf8')) as {
        version: string
      }
      expect(Number(version.split('.')[0])).toBeGreaterThanOrEqual(45)
    })

    it('17: answers the top frame of its own page only', async () => {
      const answers = await app.evaluate(async ({ BrowserWindow }) => {
        const take = BrowserWindow.getAllWindows()[0]!.webContents.ipc.handlerOf('slotscope:call')!
        const frames = [
          { url: 'https://example.org/', parent: null },
          { url: 'app://slotscope/', parent: {} },
          null,
          { url: 'app://slotscope/', parent: null },
        ]
        return Promise.all(
          frames.map(async (senderFrame) => ((await take({ senderFrame }, 'app.info', {})) as { ok: boolean }).ok),
        )
      })
      expect(answers).toEqual([false, false, false, true])
    })

    it('18: loads its page by a protocol of its own', async () => {
      expect(await app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]!.webContents.getURL())).toBe(
        'app://slotscope/',
      )
    })

    it('19: turns off what the packaged program does not need', () => {
      expect((packages() as { electronFuses: object }).electronFuses).toMatchObject({
        runAsNode: false,
        enableNodeOptionsEnvironmentVariable: false,
        enableNodeCliInspectArguments: false,
        onlyLoadAppFromAsar: true,
        grantFileProtocolExtraPrivileges: false,
      })
    })

    it('20: gives the page two functions, and nothing of Electron', async () => {
      expect(
        await page.evaluate(() => Object.keys((window as unknown as { slotscope: object }).slotscope).sort()),
      ).toEqual(['call', 'on'])
      expect(
        await page.evaluate(() =>
          ['require', 'process', 'Buffer', 'module', 'electron', 'ipcRenderer'].filter((name) => name in globalThis),
        ),
      ).toEqual([])
      const preload = readdirSync(join(ROOT, 'out/preload'))
        .map((name) => readFileSync(join(ROOT, 'out/preload', name), 'utf8'))
        .join('')
      expect(preload.match(/exposeInMainWorld/g)).toHaveLength(1)
    })
  },
)
