import type { Messages } from '../../i18n/en.ts'
import type { App } from '../app-state.svelte.ts'
import type { Layout } from '../layout.svelte.ts'
import { NUMBERED_VIEWS, type View } from '../places.ts'

const isMac = navigator.userAgent.includes('Mac')

/** The palette's shortcut, as written on this system. */
export const PALETTE_KEYS = keyName('K')
export const HOME_KEYS = isMac ? '⇧⌘H' : 'Ctrl Shift H'
export const SETTINGS_KEYS = keyName(',')
export const SHORTCUTS_KEYS = keyName('/')

/** Moves the focus into the terminal and out of it. It is Ctrl on a Mac too, because ⌘` belongs to the system there. */
export const TERMINAL_KEYS = 'Ctrl `'

/** `Ctrl 1`, or `⌘1` on a Mac. */
export function keyName(key: string): string {
  return isMac ? `⌘${key}` : `Ctrl ${key}`
}

/** Only for a view that has a shortcut. */
export function viewKeys(view: View): string {
  return keyName(String(NUMBERED_VIEWS.indexOf(view) + 1))
}

/** Shows the key-slot lookup, ready for a name to be typed. */
export function lookUpKey({ layout, lab, lookup }: App): void {
  layout.view = 'lookup'
  lab.page = 'keys'
  lookup.wantsFocus = true
}

export interface Shortcut {
  readonly keys: string
  name(messages: Messages): string
  isPressed(event: KeyboardEvent, app: App): boolean
  run(app: App, event: KeyboardEvent): void
  /** The element with the focus gets the key too. */
  readonly isShared?: boolean
}

/** The shortcuts that work in the whole window. The list that the user sees is made from it. */
export const WINDOW_SHORTCUTS: readonly Shortcut[] = [
  {
    keys: PALETTE_KEYS,
    name: ({ top }) => top.palette,
    // In a terminal, Ctrl+K still means "cut to the end of the line".
    isPressed: (event) => isCommand(event, 'k') && (isMac || event.shiftKey || !isInTerminal(event)),
    run: ({ layout }) => layout.togglePalette(),
  },
  {
    keys: HOME_KEYS,
    name: ({ tabs }) => tabs.home,
    isPressed: (event, app) => isCommand(event, 'h') && event.shiftKey && !app.layout.isViewAsking(),
    run: ({ layout }) => (layout.view = 'home'),
  },
  ...NUMBERED_VIEWS.map((view, index): Shortcut => ({
    keys: keyName(String(index + 1)),
    name: ({ tabs }) => tabs[view],
    isPressed: (event, app) => isCommand(event, String(index + 1)) && !event.shiftKey && !app.layout.isViewAsking(),
    run: (app) => (view === 'lookup' ? lookUpKey(app) : (app.layout.view = view)),
  })),
  {
    keys: TERMINAL_KEYS,
    name: ({ shortcuts }) => shortcuts.does.terminal,
    // On some keyboards this is a dead key, which waits for a letter to put an accent on. Then only `code` identifies it.
    isPressed: (event) => event.ctrlKey && !event.altKey && (event.key === '`' || event.code === 'Backquote'),
    run: (app, event) => (isInTerminal(event) ? leaveTerminal() : app.enterTerminal()),
  },
  {
    keys: SETTINGS_KEYS,
    name: ({ settings }) => settings.title,
    isPressed: (event) => isCommand(event, ','),
    run: ({ layout }) => toggleSheet('settings', layout),
  },
  // Many keyboards need Shift for the slash.
  {
    keys: SHORTCUTS_KEYS,
    name: ({ shortcuts }) => shortcuts.title,
    isPressed: (event) => isCommand(event, '/'),
    run: ({ layout }) => toggleSheet('shortcuts', layout),
  },
  {
    keys: 'Esc',
    name: ({ shortcuts }) => shortcuts.does.deselect,
    isPressed: (event, app) => event.key === 'Escape' && !isNeeded(event, app),
    run: ({ selection }) => selection.clear(),
    isShared: true,
  },
]

export function runShortcut(event: KeyboardEvent, app: App): void {
  const shortcut = WINDOW_SHORTCUTS.find((each) => each.isPressed(event, app))
  if (shortcut === undefined) return
  if (shortcut.isShared !== true) {
    event.preventDefault()
    event.stopPropagation()
  }
  shortcut.run(app, event)
}

function isCommand(event: KeyboardEvent, key: string): boolean {
  return (isMac ? event.metaKey : event.ctrlKey) && !event.altKey && event.key.toLowerCase() === key
}

function toggleSheet(sheet: 'settings' | 'shortcuts', layout: Layout): void {
  if (layout.dialog === sheet) layout.closeDialog()
  else layout.openSheet(sheet)
}

/** Whether Escape closes or ends something else than the selection. */
function isNeeded(event: KeyboardEvent, { layout, menu, drag }: App): boolean {
  const isTermOpen = document.querySelector('[popover=auto]:popover-open') !== null
  return (
    isTermOpen ||
    layout.dialog !== undefined ||
    menu.current !== undefined ||
    drag.load !== undefined ||
    isInTerminal(event) ||
    isInField(event)
  )
}

/** Focuses the active terminal's tab. From there the Tab key works as usual. */
function leaveTerminal(): void {
  document.querySelector<HTMLElement>('[data-terminal-tab=active]')?.focus()
}

function isInTerminal(event: KeyboardEvent): boolean {
  return event.target instanceof Element && event.target.closest('.xterm') !== null
}

function isInField(event: KeyboardEvent): boolean {
  return event.target instanceof Element && event.target.closest('input, textarea, select, [data-editor]') !== null
}
