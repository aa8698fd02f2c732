import { app, Menu } from 'electron'
import type { AppRequest, LanguageTag } from '../contract/app.ts'
import type { Services } from '../services/index.ts'
import { Ending } from './ending.ts'
import { openInBrowser } from './guards.ts'
import { type MenuActions, menuTemplate } from './menu.ts'
import { TrayEntry } from './tray.ts'
import { keepUpToDate } from './updates.ts'
import { type DesktopWords, languageOf, wordsIn } from './words.ts'
import { AppWindows } from './windows.ts'

/** The running app, for what comes from outside: further starts, addresses, files and signals. */
export interface DesktopApp {
  request(request: AppRequest): void
  /** A further start: shows a window with what it asks for, and starts anew if the app is just ending. */
  startedAgain(requests: readonly AppRequest[]): void
  /** Ends without a question. */
  stop(): Promise<void>
}

/** Connects the parts of the desktop app, and opens its first window. */
export function openApp(services: Services, log: (line: string) => void): DesktopApp {
  let language = languageOf(app.getPreferredSystemLanguages())
  const words = () => wordsIn(language)
  const open = (): void => {
    tray.hide()
    windows.show()
  }
  const tray = new TrayEntry({
    open,
    quit: () => void (services.underWay().changes.length === 0 ? ending.stop() : app.quit()),
  })
  const ending = new Ending({
    services,
    words,
    log,
    openWindows: () => windows.count,
    remember: () => windows.remember(),
    keepRunning: () =>
      tray.show(
        words(),
        services.underWay().sandboxes.map(({ name }) => name),
      ),
  })
  const windows = new AppWindows({
    services,
    words,
    log,
    mayClose: (window, changes) => ending.mayClose(window, changes),
    onLanguage: speak,
  })
  const request = (wanted: AppRequest): void => {
    open()
    windows.request(wanted)
  }
  const menuActions = { newWindow: () => void windows.open(), request, openInBrowser }

  function speak(spoken: LanguageTag): void {
    if (spoken === language) return
    language = spoken
    installMenu(words(), menuActions)
  }

  installMenu(words(), menuActions)
  windows.open()
  void keepUpToDate(words, log)
  // On macOS, a click on the dock's icon when no window is open.
  app.on('activate', open)
  return {
    request,
    startedAgain(requests) {
      if (ending.startAgain()) return
      open()
      for (const wanted of requests) windows.request(wanted)
    },
    stop: () => ending.stop(),
  }
}

function installMenu(words: DesktopWords, actions: MenuActions): void {
  const platform = { isMac: process.platform === 'darwin', isPackaged: app.isPackaged }
  Menu.setApplicationMenu(Menu.buildFromTemplate(menuTemplate(words, actions, platform)))
}
