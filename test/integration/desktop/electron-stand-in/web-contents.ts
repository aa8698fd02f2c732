import { EventEmitter } from 'node:events'
import { readFileSync } from 'node:fs'
import type { Frame, Page } from 'playwright-core'
import { addressInApp, addressInTab } from './addresses.ts'
import { openTab, type TabOwner } from './chromium.ts'
import { StandInEvent } from './events.ts'
import { ipcMain, StandInIpc } from './ipc-main.ts'
import { runPreload } from './page-side.ts'
import { session } from './session.ts'

type OpenHandler = (details: { readonly url: string }) => { readonly action: 'deny' | 'allow' }

let nextId = 1

/** Stands in for the contents of a window: a tab that runs the preload script and talks with the app. */
export class WebContents extends EventEmitter implements TabOwner {
  readonly id = nextId++
  readonly ipc = new StandInIpc()
  zoomLevel = 0
  readonly #preload: string | undefined
  readonly #size: { readonly width: number; readonly height: number }
  #tab: Promise<Page> | undefined
  #url = ''
  #isDestroyed = false
  /** Navigations that the app itself asked for need nobody's leave. */
  #isOwnLoad = false
  #openHandler: OpenHandler = () => ({ action: 'allow' })

  constructor(preload: string | undefined, size: { readonly width: number; readonly height: number }) {
    super()
    this.#size = size
    this.#preload =
      preload === undefined
        ? undefined
        : `(${String(runPreload)})(function (require, module, exports) {${readFileSync(preload, 'utf8')}\n})`
  }

  get mainFrame(): { readonly url: string; readonly parent: null } {
    return { url: this.#url, parent: null }
  }

  isDestroyed(): boolean {
    return this.#isDestroyed
  }

  getURL(): string {
    return this.#url
  }

  async loadURL(url: string): Promise<void> {
    this.#url = url
    this.#tab ??= this.#open()
    const page = await this.#tab
    if (this.#isDestroyed) return
    this.#isOwnLoad = true
    await page.goto(addressInTab(url), { waitUntil: 'commit' })
    this.#isOwnLoad = false
  }

  /** After a crash Chromium's debugger gives a tab up, so another one takes its place. Its session storage is empty, other than in Electron. */
  reload(): void {
    void this.loadURL(this.#url).catch(
      (error: unknown) => this.#isDestroyed || process.stderr.write(`stand-in: ${String(error)}\n`),
    )
  }

  forcefullyCrashRenderer(): void {
    void this.#tab?.then((page) => page.goto('chrome://crash')).catch(() => undefined)
  }

  setWindowOpenHandler(handler: OpenHandler): void {
    this.#openHandler = handler
  }

  send(channel: string, ...args: unknown[]): void {
    if (this.#isDestroyed) throw new TypeError('Object has been destroyed')
    const copied = cloned(args)
    void this.#tab
      ?.then((page) =>
        page.evaluate(
          ([to, values]) =>
            (globalThis as unknown as { standInDeliver?: (channel: string, args: unknown[]) => void }).standInDeliver?.(
              to,
              values,
            ),
          [channel, copied] as const,
        ),
      )
      // A page that is on its way out takes no more messages, and Electron drops them as well.
      .catch(() => undefined)
  }

  async receive(frame: Frame, kind: string, channel: string, args: unknown[]): Promise<unknown> {
    const parent = frame.parentFrame()
    const event = Object.assign(new StandInEvent(), {
      sender: this,
      senderFrame: { url: addressInApp(frame.url()), parent: parent && { url: addressInApp(parent.url()) } },
    })
    if (kind === 'permission')
      return { result: await session.defaultSession.grants(this, channel, addressInApp(frame.url())) }
    if (kind === 'open') return void this.#openWindow(addressInApp(String(args[0])))
    if (kind === 'context-menu') return void this.emit('context-menu', event, args[0])
    if (kind === 'send') {
      for (const ipc of [this.ipc, ipcMain]) ipc.emit(channel, event, ...args)
      return undefined
    }
    const handler = this.ipc.handlerOf(channel) ?? ipcMain.handlerOf(channel)
    if (handler === undefined) return { error: `Error: No handler registered for '${channel}'` }
    try {
      return { result: cloned(await handler(event, ...args)) }
    } catch (error) {
      return { error: String(error) }
    }
  }

  mayNavigate(url: string): boolean {
    if (this.#isOwnLoad || url === this.#url) return true
    const event = Object.assign(new StandInEvent(), { url })
    this.emit('will-navigate', event, url)
    return !event.defaultPrevented
  }

  async copy(): Promise<void> {
    await (await this.#tab)?.evaluate(() => document.execCommand('copy'))
  }

  async destroy(): Promise<void> {
    this.#isDestroyed = true
    const page = await this.#tab
    await page?.close({ runBeforeUnload: false })
    this.emit('destroyed')
  }

  #openWindow(url: string): void {
    if (this.#openHandler({ url }).action === 'allow') process.stderr.write(`stand-in: a window opens for ${url}\n`)
  }

  async #open(): Promise<Page> {
    const page = await openTab(this)
    await page.setViewportSize(this.#size)
    if (this.#preload !== undefined) await page.addInitScript({ content: this.#preload })
    page.on('load', () => this.emit('did-finish-load', new StandInEvent()))
    page.on('crash', () => {
      this.#tab = undefined
      void page.close()
      this.emit('render-process-gone', new StandInEvent(), { reason: 'crashed', exitCode: 133 })
    })
    return page
  }
}

function cloned<T>(value: T): T {
  try {
    return structuredClone(value)
  } catch {
    throw new Error('An object could not be cloned.')
  }
}
