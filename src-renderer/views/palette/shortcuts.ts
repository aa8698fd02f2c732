import type { App } from '../../state/app.svelte.ts'
import { VIEWS } from '../../state/layout.svelte.ts'

const isMac = navigator.userAgent.includes('Mac')

/** The palette's shortcut, as written on this system. */
export const PALETTE_KEYS = keyName('K')

/** Moves the focus into the terminal and out of it. It is Ctrl on a Mac too, because ⌘` belongs to the system there. */
export const TERMINAL_KEYS = 'Ctrl `'

/** `Ctrl 1`, or `⌘1` on a Mac. */
export function keyName(key: string): string {
  return isMac ? `⌘${key}` : `Ctrl ${key}`
}

/**
 * Shortcuts that work in the whole window: Ctrl/Cmd+K opens the palette, Ctrl/Cmd+1, 2 … select a view, and Ctrl+` moves the focus
 * into the terminal and out of it. In a terminal, Ctrl+K still means "cut to the end of the line", so Ctrl+Shift+K opens the
 * palette there. Escape clears the selection unless something else needs the key.
 */
export function runShortcut(event: KeyboardEvent, app: App): void {
  if (event.key === 'Escape' && !isNeeded(event, app)) app.selection.clear()
  // On some keyboards this is a dead key, which waits for a letter to put an accent on. Then only `code` identifies it.
  if (event.ctrlKey && !event.altKey && (event.key === '`' || event.code === 'Backquote')) {
    event.preventDefault()
    event.stopPropagation()
    if (isInTerminal(event)) leaveTerminal()
    else enterTerminal(app)
    return
  }
  if (!(isMac ? event.metaKey : event.ctrlKey) || event.altKey) return
  const action = actionFor(event, app)
  if (action === undefined) return
  event.preventDefault()
  event.stopPropagation()
  action()
}

/** Whether Escape closes or ends something else than the selection. */
function isNeeded(event: KeyboardEvent, { layout, menu, carrying }: App): boolean {
  const isTermOpen = document.querySelector('[popover=auto]:popover-open') !== null
  return isTermOpen || layout.dialog !== undefined || menu.current !== undefined || carrying.load !== undefined || isInTerminal(event) || isInField(event)
}

function actionFor(event: KeyboardEvent, app: App): (() => void) | undefined {
  const { layout } = app
  if (event.key.toLowerCase() === 'k' && (isMac || event.shiftKey || !isInTerminal(event))) {
    return () => {
      layout.dialog = layout.dialog === 'palette' ? undefined : 'palette'
    }
  }
  const view = VIEWS[Number(event.key) - 1]
  if (view === undefined || event.shiftKey) return undefined
  return () => {
    layout.view = view
  }
}

function enterTerminal({ layout, terminals }: App): void {
  layout.showDock('terminal')
  terminals.focus()
}

/** Focuses the active terminal's tab. From there the Tab key works as usual. */
function leaveTerminal(): void {
  document.querySelector<HTMLElement>('[data-terminal-tab=active]')?.focus()
}

function isInTerminal(event: KeyboardEvent): boolean {
  return event.target instanceof Element && event.target.closest('.xterm') !== null
}

function isInField(event: KeyboardEvent): boolean {
  return event.target instanceof Element && event.target.closest('input, textarea, select') !== null
}
