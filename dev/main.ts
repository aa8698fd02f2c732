import { join, sep } from 'node:path'
import { parseArgs } from 'node:util'
import { displayObstacle, rootObstacle } from '../src-main/cli/desktop.ts'
import { findElectron } from '../src-main/cli/electron-binary.ts'
import { type Obstacle, runElectron } from '../src-main/cli/electron-process.ts'
import { processIo } from '../src-main/cli/io.ts'
import { untilSignalled } from '../src-main/cli/until-signalled.ts'
import { startPageServer } from './page-server.ts'
import { ServicesProcess } from './services-process.ts'

/*
 * `npm run dev [-- --browser] [--port N] [--no-sandbox]`: the app from its source, without a build. Vite reloads the page,
 * and a change under src-main restarts the services.
 */

const ROOT = join(import.meta.dirname, '..')

const { values: options } = parseArgs({
  options: {
    // A browser stores the page's settings by origin, so the port is fixed. `slotscope web` takes 7380.
    port: { type: 'string', default: '7381' },
    browser: { type: 'boolean', default: false },
    'no-sandbox': { type: 'boolean', default: false },
  },
})
const log = (line: string): void => void process.stdout.write(`dev: ${line}\n`)

/**
 * Electron shows a URL in a plain window. So the page talks to the services over the WebSocket, as in a browser, and the
 * window outlives their restarts. src-main/desktop (menus, tray, IPC) does not run.
 * @returns Electron's exit code, or why there is no window
 */
async function showWindow(url: string): Promise<number | Obstacle> {
  const flags = options['no-sandbox'] ? ['--no-sandbox'] : []
  const obstacle = displayObstacle(process.env, process.platform) ?? rootObstacle(flags, process)
  if (obstacle !== undefined) return { obstacle }
  const electron = findElectron(ROOT)
  if (electron === undefined)
    return { obstacle: 'Electron’s binary is missing; `npx --no install-electron` fetches it' }
  return runElectron(electron, [url, ...flags], processIo())
}

const { signalled } = untilSignalled()
const services = new ServicesProcess(ROOT, log)
// At once, because a window may take longer to close than the services do.
void signalled.then(() => services.stop())
try {
  const page = await startPageServer(ROOT, Number(options.port), () => services.url)
  const source = join(ROOT, 'src-main') + sep
  page.watcher.add(source).on('all', (_event, path) => {
    if (path.startsWith(source) && !path.endsWith('.md')) services.restartSoon()
  })
  log(`Slotscope is at ${page.url}`)
  const ended = options.browser ? undefined : await showWindow(page.url)
  if (typeof ended === 'object') log(`no window (${ended.obstacle}); open that address in a browser`)
  if (typeof ended === 'number') process.exitCode = ended
  else await signalled
  await Promise.all([services.stop(), page.close()])
} catch (failure) {
  const isInUse = (failure as NodeJS.ErrnoException).code === 'EADDRINUSE'
  log(isInUse ? `port ${options.port} is in use; choose another: npm run dev -- --port N` : String(failure))
  process.exitCode = 1
  await services.stop()
}
// Vite may still be compiling.
process.exit()
