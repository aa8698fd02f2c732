import { registerHooks } from 'node:module'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { app } from './app.ts'
import { startChromium } from './chromium.ts'
import { answerTests } from './answer-tests.ts'

/*
 * Runs an Electron app under plain Node: `node start.ts APP [ARGUMENT...]`.
 *
 * `import 'electron'` gives the stand-in of this folder instead of Electron. It refuses what Electron refuses: calls before or after `ready`,
 * values that can't be cloned, a second handler for a channel. Windows are tabs of Debian's Chromium, and what they load comes from the app's own
 * protocol handler.
 *
 * It shows what the app asks of Electron, and not that Electron does it. Nothing here says how windows, menus, keychains or the sandbox of a real
 * Electron behave: test/e2e/desktop/desktop.test.ts does, where Electron's binary exists.
 */
const [appFolder = '', ...args] = process.argv.slice(2)
const manifest = JSON.parse(readFileSync(join(appFolder, 'package.json'), 'utf8')) as {
  name: string
  version: string
  main: string
}
const standIn = pathToFileURL(join(import.meta.dirname, 'electron.ts')).href
registerHooks({
  resolve: (name, context, next) =>
    name === 'electron' ? { url: standIn, format: 'module-typescript', shortCircuit: true } : next(name, context),
})

process.argv = [process.execPath, appFolder, ...args]
Object.assign(process.versions, { electron: '46.0.0' })
Object.assign(process, { type: 'browser', resourcesPath: appFolder })
if (process.env['STAND_IN_PLATFORM'] !== undefined)
  Object.defineProperty(process, 'platform', { value: process.env['STAND_IN_PLATFORM'] })
app.describe(manifest, appFolder)
answerTests()
await import(pathToFileURL(join(appFolder, manifest.main)).href)
// Electron's own Chromium runs by the time that the app is ready.
const chromium = await startChromium()
app.beforeExit = () => chromium.close()
app.becomeReady()
