import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { _electron, type ElectronApplication, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { displayObstacle } from '../../../src-main/cli/desktop.ts'
import { findElectron } from '../../../src-main/cli/electron-binary.ts'
import { screenshot } from '../../tools/support/browser.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { startSlotscope, noteSkipped } from '../../tools/support/program.ts'
import { until } from '../waiting.ts'
import { startSandbox } from '../workbench.ts'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))
const electron = findElectron(ROOT)
const obstacle =
  electron === undefined
    ? 'Electron’s binary is missing; `npx --no install-electron` fetches it'
    : displayObstacle(process.env, process.platform)
// Where the binary can't be fetched nothing can run, so CI lets this one go.
if (obstacle !== undefined) noteSkipped('Electron', `the desktop window. ${obstacle}.`)

describe.skipIf(obstacle !== undefined)('slotscope', () => {
  // Windows has no signals to send.
  it.skipIf(process.platform === 'win32')('opens the window, and cleans up after Ctrl-C', async () => {
    const home = mkdtempSync(join(tmpdir(), 'slotscope-home-'))
    const [debugPort] = await freePorts(1)
    const app = startSlotscope(
      ['--', '--no-sandbox', `--user-data-dir=${home}`, `--remote-debugging-port=${debugPort}`],
      { env: { SLOTSCOPE_HOME: home, ELECTRON_RUN_AS_NODE: '1' } },
    )
    await until(`the window shows our page: ${app.output()}`, async () => {
      const pages = await fetch(`http://127.0.0.1:${debugPort}/json/list`).then(
        (answer) => answer.json() as Promise<{ url: string }[]>,
        () => [],
      )
      return pages.some(({ url }) => url.startsWith('app:'))
    })
    expect(await app.stop('SIGINT')).toBe(0)
    rmSync(home, { recursive: true, force: true })
  })
})

/** The same page under Electron: a window that works, and a renderer that holds none of Node's powers. */
describe.skipIf(obstacle !== undefined)('the desktop window', () => {
  let home: string
  let app: ElectronApplication
  let page: Page

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'slotscope-home-'))
    app = await _electron.launch({
      executablePath: electron!,
      args: [join(ROOT, 'out/main/main.js'), '--no-sandbox', `--user-data-dir=${home}`],
      env: { ...process.env, SLOTSCOPE_HOME: home } as Record<string, string>,
    })
    page = await app.firstWindow()
  })
  afterAll(async () => {
    await app?.close()
    rmSync(home, { recursive: true, force: true })
  })

  it('starts a sandbox of six nodes', async () => {
    expect(await startSandbox(page)).toHaveLength(6)
    await screenshot(page, 'desktop')
  })

  it('gives the page one bridge and nothing of Node or Electron', async () => {
    expect(
      await page.evaluate(() => Object.keys((window as unknown as { slotscope: object }).slotscope).sort()),
    ).toEqual(['call', 'on'])
    expect(
      await page.evaluate(() => ['require', 'process', 'Buffer', 'module'].filter((name) => name in globalThis)),
    ).toEqual([])
  })

  it('lets the page open no other window and go nowhere else', async () => {
    expect(await page.evaluate(() => window.open('https://example.org') === null)).toBe(true)
    await page.evaluate(() => location.assign('https://example.org')).catch(() => undefined) // Refused: the page may report the abort.
    expect(new URL(page.url()).protocol).toBe('app:')
  })
})
