import { spawn, type ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { type Browser, chromium, type Page } from 'playwright-core'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { noteSkipped } from '../../tools/support/program.ts'
import { screenshot, terminalText } from '../../tools/support/browser.ts'
import { freePorts } from '../../tools/support/free-ports.ts'
import { until } from '../waiting.ts'
import { openTerminalOn, startSandbox, type } from '../workbench.ts'

/** The program that `npm run package` has made. It is only there where Electron can be fetched, so CI lets this one go elsewhere. */
const program = process.env['SLOTSCOPE_PACKAGED']
if (program === undefined) noteSkipped('a packaged app', 'the packaged program')

/** Its fuses keep debuggers out of the main process, so the test reaches the page through Chromium's own port. */
describe.skipIf(program === undefined)('the packaged program', () => {
  let home: string
  let app: ChildProcess
  let browser: Browser
  let page: Page

  beforeAll(async () => {
    home = mkdtempSync(join(tmpdir(), 'slotscope-home-'))
    const [port] = await freePorts(1)
    app = spawn(resolve(program!), ['--no-sandbox', `--remote-debugging-port=${port}`, `--user-data-dir=${home}`], {
      env: { ...process.env, SLOTSCOPE_HOME: home },
      stdio: 'inherit',
    })
    browser = await until(
      'the program answers',
      () => chromium.connectOverCDP(`http://127.0.0.1:${port}`).catch(() => undefined),
      60_000,
    )
    page = await until('there is a window', () => browser.contexts()[0]?.pages()[0])
  })
  afterAll(async () => {
    await browser?.close()
    if (app.exitCode === null && app.kill()) await once(app, 'exit')
    rmSync(home, { recursive: true, force: true, maxRetries: 10 })
  })

  it('starts nodes and runs a script on one, all out of its archive', async () => {
    const [port] = await startSandbox(page)
    await openTerminalOn(page, port!)
    await type(page, "eval 'return 6 * 7' 0")
    await until('the script has answered', async () => (await terminalText(page)).includes('(integer) 42'))
    await screenshot(page, 'packaged')
    expect(app.exitCode).toBeNull()
  })
})
