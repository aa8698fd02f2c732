import { app, BrowserWindow, screen } from 'electron'
import { join } from 'node:path'
import { APP_PAGE } from './app-origin.ts'
import { besideOf, MIN_SIZE, onScreen, readWindowState, type WindowState, writeWindowState } from './window-state.ts'

/** The last resort. On Wayland Electron may never say that a hidden window is painted (electron/electron#48859); there a loaded page is enough. */
const MAX_HIDDEN_MS = 10_000

/** Opens a window with our page, where the last one was closed, or beside the one in front. */
export function openWindow(log: (line: string) => void): BrowserWindow {
  const statePath = join(app.getPath('userData'), 'window.json')
  const front = BrowserWindow.getFocusedWindow()
  const wanted = front === null ? readWindowState(statePath) : besideOf(front.getNormalBounds())
  const state = onScreen(
    wanted,
    screen.getAllDisplays().map((display) => display.workArea),
  )
  const { x, y, width, height } = state
  const window = new BrowserWindow({
    ...(x === undefined || y === undefined ? {} : { x, y }),
    width,
    height,
    minWidth: MIN_SIZE.width,
    minHeight: MIN_SIZE.height,
    title: 'Slotscope',
    show: false,
    webPreferences: {
      preload: join(import.meta.dirname, '..', 'preload', 'preload.cjs'),
      contextIsolation: true,
      sandbox: true,
      nodeIntegration: false,
      webSecurity: true,
      webviewTag: false,
      spellcheck: false,
    },
  })
  showWhenPainted(window, state)
  window.on('close', () =>
    writeWindowState(
      statePath,
      { ...window.getNormalBounds(), isMaximized: window.isMaximized(), isFullScreen: window.isFullScreen() },
      log,
    ),
  )
  window.loadURL(APP_PAGE).catch((failure: unknown) => log(`the page did not load: ${String(failure)}`))
  return window
}

/** Shows the window once, and only then makes it large, because that would show it at once. */
function showWhenPainted(window: BrowserWindow, { isMaximized, isFullScreen }: WindowState): void {
  let isShown = false
  const show = (): void => {
    clearTimeout(timer)
    if (isShown || window.isDestroyed()) return
    isShown = true
    if (isMaximized) window.maximize()
    if (isFullScreen) window.setFullScreen(true)
    window.show()
  }
  const timer = setTimeout(show, MAX_HIDDEN_MS)
  window.once('ready-to-show', show)
  if (process.platform === 'linux') window.webContents.once('did-finish-load', show)
}
