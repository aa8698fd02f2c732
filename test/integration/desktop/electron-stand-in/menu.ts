import { app } from './app.ts'
import { BrowserWindow } from './browser-window.ts'

export interface MenuTemplateItem {
  readonly id?: string
  readonly label?: string
  readonly role?: string
  readonly type?: 'normal' | 'separator' | 'submenu' | 'checkbox' | 'radio'
  readonly accelerator?: string
  readonly enabled?: boolean
  readonly visible?: boolean
  readonly checked?: boolean
  readonly submenu?: readonly MenuTemplateItem[] | Menu
  readonly click?: (item: MenuItem, window: BrowserWindow | undefined, event: object) => void
}

/** Some roles act by themselves; of the others the page's own part in Chromium takes care. */
const ROLE_ACTIONS: Readonly<Record<string, (window: BrowserWindow | undefined) => void>> = {
  quit: () => app.quit(),
  close: (window) => window?.close(),
  reload: (window) => window?.webContents.reload(),
  togglefullscreen: (window) => window?.setFullScreen(!window.isFullScreen()),
}

export class MenuItem {
  readonly id: string | undefined
  readonly label: string
  readonly role: string | undefined
  readonly type: string
  readonly accelerator: string | undefined
  readonly enabled: boolean
  readonly visible: boolean
  readonly submenu: Menu | undefined
  checked: boolean
  readonly #click: MenuTemplateItem['click']

  constructor(template: MenuTemplateItem) {
    const {
      id,
      label,
      role,
      type,
      accelerator,
      enabled = true,
      visible = true,
      checked = false,
      submenu,
      click,
    } = template
    if (label === undefined && role === undefined && type !== 'separator')
      throw new TypeError('Invalid template for MenuItem: must have at least one of label, role or type')
    this.id = id
    this.role = role?.toLowerCase()
    this.label = label ?? role ?? ''
    this.submenu = submenu === undefined || submenu instanceof Menu ? submenu : Menu.buildFromTemplate(submenu)
    this.type = type ?? (submenu === undefined ? 'normal' : 'submenu')
    if (this.type === 'submenu' && this.submenu === undefined) throw new Error('Invalid submenu')
    this.accelerator = accelerator
    this.enabled = enabled
    this.visible = visible
    this.checked = checked
    this.#click = click
  }

  /** As if a person chose it. */
  click(): void {
    if (!this.enabled) throw new Error(`“${this.label}” is disabled`)
    if (this.type === 'checkbox') this.checked = !this.checked
    const window = BrowserWindow.getFocusedWindow() ?? undefined
    const action = this.role === undefined ? undefined : ROLE_ACTIONS[this.role]
    if (action === undefined) this.#click?.(this, window, {})
    else action(window)
  }
}

export class Menu {
  static #application: Menu | null = null
  /** For tests: the last menu that was opened with `popup`. */
  static lastPopup: Menu | undefined
  readonly items: readonly MenuItem[]

  constructor(items: readonly MenuItem[] = []) {
    this.items = items
  }

  static buildFromTemplate(template: readonly (MenuTemplateItem | MenuItem)[]): Menu {
    if (!Array.isArray(template)) throw new TypeError('Invalid template for Menu: Menu template must be an array')
    return new Menu(
      template.map((item: MenuTemplateItem | MenuItem) => (item instanceof MenuItem ? item : new MenuItem(item))),
    )
  }

  static setApplicationMenu(menu: Menu | null): void {
    if (menu !== null && menu.constructor !== Menu) throw new TypeError('Invalid menu')
    this.#application = menu
  }

  static getApplicationMenu(): Menu | null {
    return this.#application
  }

  getMenuItemById(id: string): MenuItem | null {
    for (const item of this.items) {
      const found = item.id === id ? item : item.submenu?.getMenuItemById(id)
      if (found) return found
    }
    return null
  }

  popup(): void {
    if (BrowserWindow.getAllWindows().length === 0) throw new Error('Cannot open Menu without a BaseWindow present')
    Menu.lastPopup = this
  }
}
