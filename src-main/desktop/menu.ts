import type { MenuItemConstructorOptions } from 'electron'
import type { AppRequest } from '../contract/app.ts'
import type { DesktopWords } from './words.ts'

export const SPECIFICATION_URL = 'https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/'

/** What menu items do that are no matter of Electron's own. */
export interface MenuActions {
  newWindow(): void
  request(request: AppRequest): void
  openInBrowser(url: string): void
}

type Item = MenuItemConstructorOptions
const LINE: Item = { type: 'separator' }

/**
 * The application's menu. Roles bring their shortcuts and actions, but speak English only, so each has a label of ours.
 * @param isPackaged without the developer's tools
 */
export function menuTemplate(
  words: DesktopWords,
  actions: MenuActions,
  { isMac, isPackaged }: { readonly isMac: boolean; readonly isPackaged: boolean },
): Item[] {
  return [
    ...(isMac ? [appMenu(words, actions)] : []),
    fileMenu(words, actions, isMac),
    { label: words.edit, submenu: editItems(words) },
    viewMenu(words, actions, isPackaged),
    {
      label: words.window,
      role: 'window',
      submenu: [
        { role: 'minimize', label: words.minimize },
        ...(isMac
          ? ([{ role: 'zoom', label: words.zoom }, LINE, { role: 'front', label: words.front }] as Item[])
          : []),
      ],
    },
    helpMenu(words, actions, isMac),
  ]
}

function helpMenu(words: DesktopWords, actions: MenuActions, isMac: boolean): Item {
  return {
    label: words.help,
    role: 'help',
    submenu: [
      { label: words.tour, click: () => actions.request({ kind: 'tour' }) },
      { label: words.shortcuts, accelerator: 'CmdOrCtrl+/', click: () => actions.request({ kind: 'shortcuts' }) },
      { label: words.glossary, click: () => actions.request({ kind: 'glossary' }) },
      { label: words.specification, click: () => actions.openInBrowser(SPECIFICATION_URL) },
      ...(isMac ? [] : ([LINE, { role: 'about', label: words.about }] as Item[])),
    ],
  }
}

function settingsItem(words: DesktopWords, actions: MenuActions): Item {
  return { label: words.settings, accelerator: 'CmdOrCtrl+,', click: () => actions.request({ kind: 'settings' }) }
}

function appMenu(words: DesktopWords, actions: MenuActions): Item {
  const items: Item[] = [
    { role: 'about', label: words.about },
    LINE,
    settingsItem(words, actions),
    LINE,
    { role: 'services', label: words.services },
    LINE,
    { role: 'hide', label: words.hide },
    { role: 'hideOthers', label: words.hideOthers },
    { role: 'unhide', label: words.unhide },
    LINE,
    { role: 'quit', label: words.quit },
  ]
  return { label: 'Slotscope', submenu: items }
}

function fileMenu(words: DesktopWords, actions: MenuActions, isMac: boolean): Item {
  const requesting = (label: string, kind: 'start-sandbox' | 'connect' | 'exchange' | 'new-terminal'): Item => ({
    label,
    click: () => actions.request({ kind }),
  })
  return {
    label: words.file,
    submenu: [
      { label: words.newWindow, accelerator: 'CmdOrCtrl+Shift+N', click: () => actions.newWindow() },
      requesting(words.newTerminal, 'new-terminal'),
      LINE,
      requesting(words.startSandbox, 'start-sandbox'),
      requesting(words.connect, 'connect'),
      requesting(words.exchange, 'exchange'),
      LINE,
      ...(isMac ? [] : [settingsItem(words, actions), LINE]),
      // In text fields and terminals Ctrl+W deletes a word, and must not close a window by mistake.
      { role: 'close', label: words.close, accelerator: isMac ? 'Cmd+W' : 'Ctrl+Shift+W' },
      ...(isMac ? [] : ([{ role: 'quit', label: words.quit }] as Item[])),
    ],
  }
}

function viewMenu(words: DesktopWords, actions: MenuActions, isPackaged: boolean): Item {
  return {
    label: words.view,
    submenu: [
      { label: words.home, accelerator: 'CmdOrCtrl+Shift+H', click: () => actions.request({ kind: 'home' }) },
      LINE,
      { role: 'reload', label: words.reload },
      LINE,
      { role: 'resetZoom', label: words.actualSize },
      { role: 'zoomIn', label: words.zoomIn },
      // On most keyboards plus is Shift and =, and people press the key without Shift.
      {
        role: 'zoomIn',
        label: words.zoomIn,
        accelerator: 'CmdOrCtrl+=',
        visible: false,
        acceleratorWorksWhenHidden: true,
      },
      { role: 'zoomOut', label: words.zoomOut },
      LINE,
      { role: 'togglefullscreen', label: words.fullScreen },
      ...(isPackaged ? [] : ([{ role: 'toggleDevTools', label: words.developerTools }] as Item[])),
    ],
  }
}

function editItems(words: DesktopWords): Item[] {
  return [
    { role: 'undo', label: words.undo },
    { role: 'redo', label: words.redo },
    LINE,
    { role: 'cut', label: words.cut },
    { role: 'copy', label: words.copy },
    { role: 'paste', label: words.paste },
    LINE,
    { role: 'selectAll', label: words.selectAll },
  ]
}

/** What was clicked on with the right button, as Electron tells it. */
export interface ClickedPlace {
  readonly isEditable: boolean
  readonly selectionText: string
  readonly editFlags: { readonly canCut: boolean; readonly canCopy: boolean; readonly canPaste: boolean }
}

/** The menu for a place in the page; empty where nothing can be done. Electron has none of its own. */
export function contextTemplate({ isEditable, selectionText, editFlags }: ClickedPlace, words: DesktopWords): Item[] {
  const copy: Item = { role: 'copy', label: words.copy, enabled: editFlags.canCopy }
  if (!isEditable) return selectionText === '' ? [] : [copy]
  return [
    { role: 'cut', label: words.cut, enabled: editFlags.canCut },
    copy,
    { role: 'paste', label: words.paste, enabled: editFlags.canPaste },
    LINE,
    { role: 'selectAll', label: words.selectAll },
  ]
}
