import { app, session } from 'electron'
import type { BrowserWindow } from 'electron'
import type { ChangeUnderWay } from '../contract/session.ts'
import type { Services } from '../services/index.ts'
import { ask } from './ask.ts'
import { closeQuestion, type Question, quitQuestion } from './questions.ts'
import type { DesktopWords } from './words.ts'

export interface EndingOptions {
  readonly services: Services
  readonly words: () => DesktopWords
  readonly openWindows: () => number
  /** Called before anything is stopped. */
  readonly remember: () => void
  /** Called when the user lets the sandboxes go on without a window. */
  readonly keepRunning: () => void
  readonly log: (line: string) => void
}

/** Ends the app in order: asks while something is under way, stops all sandboxes, and only then lets Electron go. */
export class Ending {
  readonly #options: EndingOptions
  #state: 'running' | 'asking' | 'stopping' | 'stopped' = 'running'
  /** Windows whose user said that they may close. */
  readonly #mayGo = new WeakSet<BrowserWindow>()
  #startsAgain = false

  constructor(options: EndingOptions) {
    this.#options = options
    app.on('before-quit', (event) => {
      if (this.#state === 'stopped') return
      event.preventDefault()
      void this.#askAndStop()
    })
    app.on('window-all-closed', () => {
      if (process.platform !== 'darwin') app.quit()
    })
  }

  /**
   * Whether a window may close. Except on macOS the app ends with its last one. If something would be stopped or interrupted, the user is asked
   * first, and the window stays meanwhile.
   */
  mayClose(window: BrowserWindow, changes: readonly ChangeUnderWay[]): boolean {
    if (this.#isEnding || this.#mayGo.has(window)) return true
    const { sandboxes, changes: allChanges } = this.#options.services.underWay()
    const isLast = this.#options.openWindows() === 1 && process.platform !== 'darwin'
    if (isLast ? sandboxes.length + allChanges.length === 0 : changes.length === 0) return true
    void (isLast ? this.#askAndStop(window) : this.#askAndClose(window, changes))
    return false
  }

  /** Ends without a question, as a signal asks for. */
  async stop(): Promise<void> {
    if (this.#isEnding) return
    this.#state = 'stopping'
    this.#options.remember()
    await this.#options.services
      .close()
      .catch((failure: unknown) => this.#options.log(`could not stop cleanly: ${String(failure)}`))
    this.#state = 'stopped'
    // Chromium writes down what pages have stored some seconds later, and would not come to it.
    session.defaultSession.flushStorageData()
    if (this.#startsAgain) app.relaunch(relaunchOptions(process.env))
    app.quit()
  }

  /** For a start that comes while the app is ending: it must not be lost. @returns false when the app is not ending */
  startAgain(): boolean {
    if (!this.#isEnding) return false
    this.#startsAgain = true
    return true
  }

  get #isEnding(): boolean {
    return this.#state === 'stopping' || this.#state === 'stopped'
  }

  /** @returns undefined when the app has begun to end meanwhile */
  async #ask<Answer extends string>(question: Question<Answer>, window?: BrowserWindow): Promise<Answer | undefined> {
    this.#state = 'asking'
    const answer = await ask(question, window)
    if (this.#isEnding) return undefined
    this.#state = 'running'
    return answer
  }

  async #askAndStop(closing?: BrowserWindow): Promise<void> {
    if (this.#state !== 'running') return
    const question = quitQuestion(this.#options.services.underWay(), this.#options.words(), closing !== undefined)
    const answer = question === undefined ? 'quit' : await this.#ask(question, closing)
    if (answer === 'quit') await this.stop()
    if (answer !== 'keep-running') return
    // Its terminals may be at work, and are still there when it comes back.
    closing?.hide()
    this.#options.keepRunning()
  }

  async #askAndClose(window: BrowserWindow, changes: readonly ChangeUnderWay[]): Promise<void> {
    if (this.#state !== 'running') return
    const answer = await this.#ask(closeQuestion(changes, this.#options.words()), window)
    if (answer !== 'close' || window.isDestroyed()) return
    this.#mayGo.add(window)
    window.close()
  }
}

/** An AppImage is only there while it runs, so the file it came from must be started. */
function relaunchOptions(env: NodeJS.ProcessEnv): { execPath: string; args: string[] } | undefined {
  return env['APPIMAGE'] === undefined ? undefined : { execPath: env['APPIMAGE'], args: ['--appimage-extract-and-run'] }
}
