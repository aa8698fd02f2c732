import { EventEmitter } from 'node:events'
import { existsSync } from 'node:fs'
import { app } from './app.ts'
import type { Menu } from './menu.ts'

/* Parts of the desktop around the app. They keep what they were given, for the tests to see. */

const WORK_AREA = { x: 0, y: 0, width: 1920, height: 1053 }

export const screen = {
  getAllDisplays(): { workArea: typeof WORK_AREA }[] {
    app.needReady("The 'screen' module can't be used before the app 'ready' event")
    return [{ workArea: WORK_AREA }]
  },
}

export const shell = {
  /** For tests: what the browser was asked to open. */
  opened: [] as string[],
  async openExternal(url: string): Promise<void> {
    this.opened.push(url)
  },
}

class StandInImage {
  readonly isTemplate = false
  readonly path: string

  constructor(path: string) {
    this.path = path
  }

  isEmpty(): boolean {
    return !existsSync(this.path)
  }

  setTemplateImage(): void {}
  resize(): this {
    return this
  }
}

export const nativeImage = { createFromPath: (path: string): StandInImage => new StandInImage(path) }

export class Tray extends EventEmitter {
  /** For tests: the entries that are there. */
  static readonly shown = new Set<Tray>()
  menu: Menu | undefined
  toolTip = ''

  constructor(image: StandInImage) {
    super()
    app.needReady('Cannot create Tray before app is ready')
    if (image.isEmpty()) throw new Error(`Failed to load image from path '${image.path}'`)
    Tray.shown.add(this)
  }

  setContextMenu(menu: Menu): void {
    this.menu = menu
  }

  setToolTip(text: string): void {
    this.toolTip = text
  }

  isDestroyed(): boolean {
    return !Tray.shown.has(this)
  }

  destroy(): void {
    Tray.shown.delete(this)
  }
}

export class Notification {
  /** For tests: what was announced. */
  static readonly shown: object[] = []
  readonly #words: object

  constructor(words: object) {
    this.#words = words
  }

  show(): void {
    app.needReady('Cannot create Notification before app is ready')
    Notification.shown.push(this.#words)
  }
}
