import { Menu, nativeImage, Tray } from 'electron'
import { join } from 'node:path'
import type { DesktopWords } from './words.ts'

/** The entry beside the clock while sandboxes run without a window. */
export class TrayEntry {
  readonly #actions: { readonly open: () => void; readonly quit: () => void }
  #tray: Tray | undefined

  constructor(actions: { readonly open: () => void; readonly quit: () => void }) {
    this.#actions = actions
  }

  show(words: DesktopWords, sandboxNames: readonly string[]): void {
    const { open, quit } = this.#actions
    this.hide()
    const tray = (this.#tray = new Tray(
      nativeImage.createFromPath(join(import.meta.dirname, '..', 'renderer', 'tray.png')),
    ))
    tray.setToolTip('Slotscope')
    tray.on('click', open)
    tray.setContextMenu(
      Menu.buildFromTemplate([
        { label: words.openWindow, click: open },
        { label: words.runs(sandboxNames.join(', ')), enabled: false },
        { type: 'separator' },
        { label: words.quitAndStop, click: quit },
      ]),
    )
  }

  hide(): void {
    this.#tray?.destroy()
    this.#tray = undefined
  }
}
