import { app } from 'electron'
import { join } from 'node:path'
import { promptTrib } from './cli/trib-prompt.ts'
import { untilSignalled } from './cli/until-signalled.ts'
import type { AppRequest } from './contract/app.ts'
import { type DesktopApp, openApp } from './desktop/boot.ts'
import { guardPages, limitPermissions } from './desktop/guards.ts'
import { addressRequest, fileRequest, requestsIn } from './desktop/open-requests.ts'
import { registerPageScheme, servePage } from './desktop/page-protocol.ts'
import { KeychainSecrets } from './desktop/secrets.ts'
import { isFirstInstance, moveWithHome } from './desktop/single-instance.ts'
import { appDataFolder } from './shared/system/app-data.ts'
import { createServices } from './services/index.ts'
import { historyPath } from './terminal/history-file.ts'

/* Electron's entry point. The steps run in this order. */

const log = (line: string): void => void process.stderr.write(`slotscope: ${line}\n`)
/** What was asked for before there is a window to do it. */
const early: AppRequest[] = []
let running: DesktopApp | undefined
const request = (wanted: AppRequest | undefined): void => {
  if (wanted !== undefined && running !== undefined) running.request(wanted)
  else if (wanted !== undefined) early.push(wanted)
}

app.enableSandbox()
moveWithHome(process.env)
registerPageScheme()
guardPages()
// macOS sends these instead of arguments, and before the app is ready.
app.on('open-url', (_event, url) => request(addressRequest(url)))
app.on('open-file', (_event, path) => request(fileRequest(path)))

if (
  isFirstInstance((argv, folder) =>
    running === undefined
      ? early.push(...requestsIn(argv.slice(1), folder))
      : running.startedAgain(requestsIn(argv.slice(1), folder)),
  )
) {
  // A top-level await would never end: Electron becomes ready only after this module has run.
  void app.whenReady().then(boot)
} else {
  app.quit()
}

function boot(): void {
  limitPermissions()
  servePage(join(import.meta.dirname, '..', 'renderer'))
  const services = createServices({
    version: app.getVersion(),
    shell: 'electron',
    log,
    terminal: { trib: (access) => promptTrib(access, process.env), historyFile: historyPath(process.env) },
    secrets: new KeychainSecrets(join(appDataFolder(), 'secrets.json')),
  })
  running = openApp(services, log)
  for (const wanted of [...early, ...requestsIn(process.argv.slice(1), process.cwd())]) running.request(wanted)
  // Not before Electron is ready: until then it sets handlers of its own, which quit at the first signal and kill at its echo.
  void untilSignalled().signalled.then(() => running?.stop())
}
