import { EventEmitter } from 'node:events'
import { app } from './app.ts'
import { StandInEvent } from './events.ts'
import { WebContents } from './web-contents.ts'

interface Bounds {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

interface WindowOptions extends Partial<Bounds> {
  readonly show?: boolean
  readonly title?: string
  readonly webPreferences?: { readonly preload?: string } & Readonly<Record<string, unknown>>
}

let nextId = 1

/** Stands in for a window. It has no frame and no place on a screen, but keeps both as it was told. */
export class BrowserWindow extends EventEmitter {
  static #focused: BrowserWindow | undefined
  readonly id = nextId++
  readonly webContents: WebContents
  /** For tests: what the app asked for, and what happened to the window, in order. */
  readonly options: WindowOptions
  readonly told: string[] = []
  #bounds: Bounds
  #isVisible: boolean
  #isMaximized = false
  #isMinimized = false
  #isFullScreen = false
  #isDestroyed = false

  constructor(options: WindowOptions = {}) {
    super()
    app.needReady('Cannot create BrowserWindow before app is ready')
    const { x = 240, y = 80, width = 800, height = 600, show = true, webPreferences } = options
    this.options = options
    this.#bounds = { x, y, width, height }
    this.#isVisible = show
    this.webContents = new WebContents(webPreferences?.preload, this.#bounds)
    app.windows.add(this)
    BrowserWindow.#focused = this
    app.emit('web-contents-created', new StandInEvent(), this.webContents)
    app.emit('browser-window-created', new StandInEvent(), this)
    this.webContents.once('did-finish-load', () => this.#painted())
  }

  static getAllWindows(): BrowserWindow[] {
    return [...app.windows] as BrowserWindow[]
  }

  static getFocusedWindow(): BrowserWindow | null {
    return this.#focused ?? null
  }

  static fromWebContents(contents: WebContents): BrowserWindow | null {
    return this.getAllWindows().find((window) => window.webContents === contents) ?? null
  }

  loadURL(url: string): Promise<void> {
    return this.webContents.loadURL(url)
  }

  show(): void {
    this.#tell('show')
    this.#isVisible = true
    this.focus()
  }

  hide(): void {
    this.#tell('hide')
    this.#isVisible = false
  }

  focus(): void {
    this.#tell('focus')
    BrowserWindow.#focused = this
  }

  /** "This will also show (but not focus) the window if it isn't being displayed already." */
  maximize(): void {
    this.#tell('maximize')
    this.#isMaximized = this.#isVisible = true
  }

  minimize(): void {
    this.#isMinimized = true
  }

  restore(): void {
    this.#tell('restore')
    this.#isMinimized = false
  }

  setFullScreen(isFull: boolean): void {
    this.#tell('full screen')
    this.#isFullScreen = isFull
  }

  isVisible = (): boolean => this.#isVisible && !this.#isMinimized
  isMaximized = (): boolean => this.#isMaximized
  isMinimized = (): boolean => this.#isMinimized
  isFullScreen = (): boolean => this.#isFullScreen
  isDestroyed = (): boolean => this.#isDestroyed
  isFocused = (): boolean => BrowserWindow.#focused === this
  getBounds = (): Bounds => this.#bounds
  getNormalBounds = (): Bounds => this.#bounds

  setBounds(bounds: Partial<Bounds>): void {
    this.#bounds = { ...this.#bounds, ...bounds }
  }

  close(): void {
    if (this.#isDestroyed) return
    const event = new StandInEvent()
    this.emit('close', event)
    if (event.defaultPrevented) app.closingWasCancelled()
    else this.destroy()
  }

  destroy(): void {
    if (this.#isDestroyed) return
    this.#isDestroyed = true
    if (BrowserWindow.#focused === this) BrowserWindow.#focused = undefined
    const isGone = this.webContents.destroy()
    this.emit('closed')
    // The page stores what it wants to remember as it goes; only then may the process end.
    void isGone.then(() => app.windowClosed(this))
  }

  /** Where Wayland doesn't tell of a hidden window's first picture, `ready-to-show` never comes. */
  #painted(): void {
    this.#tell('painted')
    if (process.env['STAND_IN_WAYLAND'] !== 'yes') this.emit('ready-to-show')
  }

  #tell(what: string): void {
    this.told.push(what)
  }
}
