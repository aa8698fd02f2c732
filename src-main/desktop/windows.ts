import { BrowserWindow, Menu } from 'electron'
import type { IpcMainEvent, IpcMainInvokeEvent } from 'electron'
import type { AppRequest, LanguageTag } from '../contract/app.ts'
import { serveIpc } from '../contract/ipc-bridge.ts'
import type { ChangeUnderWay, SessionOpener } from '../contract/session.ts'
import { isTrustedFrame } from './app-origin.ts'
import { ask } from './ask.ts'
import { contextTemplate } from './menu.ts'
import { crashQuestion, silenceQuestion } from './questions.ts'
import type { DesktopWords } from './words.ts'
import { openWindow } from './window.ts'

export interface WindowsOptions {
  readonly services: SessionOpener
  readonly words: () => DesktopWords
  /** Called when a page shows another language. */
  readonly onLanguage: (language: LanguageTag) => void
  /** Asked before a window closes, with the changes that run in its terminals. */
  readonly mayClose: (window: BrowserWindow, changes: readonly ChangeUnderWay[]) => boolean
  readonly log: (line: string) => void
}

interface PageLink {
  /** Gives the page a request; undefined until the page has greeted. */
  request: ((request: AppRequest) => void) | undefined
}

/** A page that crashes again so soon would do so forever. */
const CRASHES_APART_MS = 60_000

/** The app's windows, each with its page and its session. */
export class AppWindows {
  readonly #options: WindowsOptions
  readonly #links = new Map<BrowserWindow, PageLink>()
  /** What nobody could take yet. */
  #requests: readonly AppRequest[] = []

  constructor(options: WindowsOptions) {
    this.#options = options
  }

  get count(): number {
    return this.#links.size
  }

  open(): BrowserWindow {
    const { services, log, mayClose, onLanguage } = this.#options
    const window = openWindow(log)
    const link: PageLink = { request: undefined }
    this.#links.set(window, link)
    const bridge = serveIpc<IpcMainEvent | IpcMainInvokeEvent>(
      services,
      window.webContents,
      ({ senderFrame }) => isTrustedFrame(senderFrame),
      (language) => {
        link.request = (request) => bridge.emit('app.request', request)
        onLanguage(language)
        for (const request of this.#requests) link.request(request)
        this.#requests = []
      },
    )
    window.on('close', (event) => {
      if (!mayClose(window, bridge.changes())) event.preventDefault()
    })
    window.once('closed', () => {
      bridge.close()
      this.#links.delete(window)
    })
    this.#keepAlive(window, link)
    window.webContents.on('context-menu', (_event, place) => {
      const template = contextTemplate(place, this.#options.words())
      if (template.length > 0) Menu.buildFromTemplate(template).popup({ window })
    })
    return window
  }

  /** Brings a window to the front, and opens one if there is none. */
  show(): void {
    const window = BrowserWindow.getFocusedWindow() ?? [...this.#links.keys()].at(-1)
    if (window === undefined) return void this.open()
    if (window.isMinimized()) window.restore()
    // Until its page has greeted, it is not painted, and shows itself when it is.
    if (this.#links.get(window)?.request !== undefined) window.show()
  }

  /** Hands a request to the page in front. A page that is still loading gets it as soon as it can take it. */
  request(request: AppRequest): void {
    this.show()
    const front = BrowserWindow.getFocusedWindow() ?? [...this.#links.keys()].at(-1)
    const take = front && this.#links.get(front)?.request
    if (take === undefined) this.#requests = [...this.#requests, request]
    else take(request)
  }

  /** Has each page keep what it shows, for the next start. */
  remember(): void {
    for (const { request } of this.#links.values()) request?.({ kind: 'remember' })
  }

  /** Loads a page anew that has crashed. Sandboxes and connections don't live in it. */
  #keepAlive(window: BrowserWindow, link: PageLink): void {
    const { webContents } = window
    const { words, log } = this.#options
    let crashedAtMs = -Infinity
    webContents.on('render-process-gone', (_event, { reason }) => {
      link.request = undefined
      if (reason === 'clean-exit' || window.isDestroyed()) return
      log(`the page has crashed: ${reason}`)
      const isFirst = performance.now() - crashedAtMs > CRASHES_APART_MS
      crashedAtMs = performance.now()
      if (isFirst) webContents.reload()
      else
        void ask(crashQuestion(words()), window).then(
          (answer) => answer === 'reload' && !window.isDestroyed() && webContents.reload(),
        )
    })
    let isAsking = false
    window.on('unresponsive', () => {
      if (isAsking) return
      isAsking = true
      void ask(silenceQuestion(words()), window).then((answer) => {
        isAsking = false
        // Electron can only load a page anew that doesn't answer once its process has ended.
        if (answer === 'reload' && !window.isDestroyed()) webContents.forcefullyCrashRenderer()
      })
    })
  }
}
