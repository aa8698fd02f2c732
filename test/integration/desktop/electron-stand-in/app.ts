import { EventEmitter } from 'node:events'
import { mkdirSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import { StandInEvent } from './events.ts'
import { InstanceLock } from './instance-lock.ts'

/** What `app` needs to know of a window. */
interface OpenWindow {
  close(): void
  destroy(): void
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const

/** Stands in for Electron's `app`: the order of its events, quitting, and which calls are allowed when. */
class StandInApp extends EventEmitter {
  name = ''
  readonly isPackaged = false
  readonly windows = new Set<OpenWindow>()
  /** Electron's Chromium ends in order, and writes down what its pages have stored. */
  beforeExit: () => Promise<void> = async () => undefined
  #version = ''
  #appPath = ''
  #isReady = false
  #isQuitting = false
  #isShutDown = false
  readonly #lock = new InstanceLock((argv, folder) =>
    this.emit('second-instance', new StandInEvent(), argv, folder, undefined),
  )
  readonly #ready = Promise.withResolvers<void>()
  readonly #paths = new Map<string, string>()

  describe({ name, version }: { readonly name: string; readonly version: string }, appPath: string): void {
    this.name = name
    this.#version = version
    this.#appPath = appPath
  }

  /** Electron is ready once the app's main module has run. */
  becomeReady(): void {
    if (this.#isShutDown) return
    mkdirSync(this.getPath('userData'), { recursive: true })
    this.#heedSignals()
    this.#isReady = true
    this.#ready.resolve()
    this.emit('ready', new StandInEvent(), {})
  }

  isReady(): boolean {
    return this.#isReady
  }

  whenReady(): Promise<void> {
    return this.#ready.promise
  }

  /** @throws Error as Electron does when something is used too early */
  needReady(message: string): void {
    if (!this.#isReady) throw new Error(message)
  }

  /** @throws Error as Electron does when something is settled too late */
  needNotReady(message: string): void {
    if (this.#isReady) throw new Error(message)
  }

  enableSandbox(): void {
    this.needNotReady('app.enableSandbox() can only be called before app is ready')
  }

  getVersion(): string {
    return this.#version
  }

  getAppPath(): string {
    return this.#appPath
  }

  getPreferredSystemLanguages(): string[] {
    return [process.env['STAND_IN_LANGUAGE'] ?? 'en-US']
  }

  getPath(name: string): string {
    const given = process.argv
      .find((argument) => argument.startsWith('--user-data-dir='))
      ?.slice('--user-data-dir='.length)
    return (
      this.#paths.get(name) ??
      (name === 'userData'
        ? (given ?? join(process.env['XDG_CONFIG_HOME'] ?? join(homedir(), '.config'), this.name))
        : join(homedir(), name))
    )
  }

  setPath(name: string, path: string): void {
    this.#paths.set(name, path)
  }

  requestSingleInstanceLock(): boolean {
    return this.#lock.take(this.getPath('userData'))
  }

  releaseSingleInstanceLock(): void {
    this.#lock.release()
  }

  /** Only says that the app would start again. */
  relaunch(): void {
    process.stderr.write('stand-in: the app starts again\n')
  }

  quit(): void {
    if (this.#isQuitting) return
    this.#isQuitting = !this.#isPrevented('before-quit')
    if (!this.#isQuitting) return
    if (this.windows.size === 0) this.#end()
    else for (const window of [...this.windows]) if (this.#isQuitting) window.close()
  }

  exit(code = 0): void {
    this.#isQuitting = true
    for (const window of [...this.windows]) window.destroy()
    this.#shutDown(code)
  }

  /** A window that refuses to close ends the quitting too. */
  closingWasCancelled(): void {
    this.#isQuitting = false
  }

  windowClosed(window: OpenWindow): void {
    this.windows.delete(window)
    if (this.windows.size > 0 || this.#isShutDown) return
    if (this.#isQuitting) this.#end()
    else if (!this.emit('window-all-closed')) this.quit()
  }

  #end(): void {
    if (this.#isPrevented('will-quit')) this.#isQuitting = false
    else this.#shutDown(0)
  }

  #shutDown(code: number): void {
    if (this.#isShutDown) return
    this.#isShutDown = true
    this.emit('quit', new StandInEvent(), code)
    this.#lock.release()
    void this.beforeExit().finally(() => process.exit(code))
  }

  #isPrevented(name: string): boolean {
    const event = new StandInEvent()
    this.emit(name, event)
    return event.defaultPrevented
  }

  /** Chromium quits at the first signal and leaves the next one to the system, which kills. Who listens in Node takes its place. */
  #heedSignals(): void {
    for (const signal of SIGNALS) {
      const quit = (): void => {
        if (process.listenerCount(signal) > 1) return
        process.off(signal, quit)
        this.quit()
      }
      process.on(signal, quit)
    }
  }
}

export const app = new StandInApp()
