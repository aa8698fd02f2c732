import { describe, expect, it } from 'vitest'
import { contextTemplate, menuTemplate, type MenuActions } from '../../../src-main/desktop/menu.ts'
import { languageOf, wordsIn } from '../../../src-main/desktop/words.ts'

const done: unknown[] = []
const actions: MenuActions = {
  newWindow: () => done.push('window'),
  request: (request) => done.push(request),
  openInBrowser: (url) => done.push(url),
}

interface Item {
  readonly label?: string
  readonly role?: string
  readonly accelerator?: string
  readonly submenu?: unknown
  readonly type?: string
}

function allItems(template: readonly Item[]): Item[] {
  return template.flatMap((item) => [item, ...(Array.isArray(item.submenu) ? allItems(item.submenu as Item[]) : [])])
}

describe.each(['linux', 'win32', 'darwin'])('the menu on %s', (platform) => {
  const isMac = platform === 'darwin'
  const itemsIn = (language: 'en' | 'zh-CN', isPackaged = true): Item[] =>
    allItems(menuTemplate(wordsIn(language), actions, { isMac, isPackaged }) as Item[])

  it('has a label of its own for each item, for Electron’s are English', () => {
    const chinese = itemsIn('zh-CN').filter(({ type }) => type !== 'separator')
    expect(chinese.filter(({ label }) => label === undefined || !/[\u4e00-\u9fff]|^Slotscope$/.test(label))).toEqual([])
    expect(chinese).toHaveLength(itemsIn('en').filter(({ type }) => type !== 'separator').length)
  })

  it('zooms, fills the screen and closes, and leaves Ctrl+W to text fields and terminals', () => {
    const items = itemsIn('en')
    expect(items.map(({ role }) => role)).toEqual(
      expect.arrayContaining(['zoomIn', 'zoomOut', 'resetZoom', 'togglefullscreen', 'close', 'quit', 'reload']),
    )
    expect(items.find(({ role }) => role === 'close')?.accelerator).toBe(isMac ? 'Cmd+W' : 'Ctrl+Shift+W')
  })

  it('has the developer’s tools only where the app is developed', () => {
    expect(itemsIn('en').some(({ role }) => role === 'toggleDevTools')).toBe(false)
    expect(itemsIn('en', false).some(({ role }) => role === 'toggleDevTools')).toBe(true)
  })
})

describe('the menu under the right mouse button', () => {
  const words = wordsIn('en')
  const nothing = { canCut: false, canCopy: false, canPaste: false }

  it('copies what is selected, and is not there without a selection', () => {
    expect(
      contextTemplate({ isEditable: false, selectionText: 'OK', editFlags: { ...nothing, canCopy: true } }, words),
    ).toEqual([{ role: 'copy', label: 'Copy', enabled: true }])
    expect(contextTemplate({ isEditable: false, selectionText: '', editFlags: nothing }, words)).toEqual([])
  })

  it('has in text fields what can be done there', () => {
    const items = contextTemplate(
      { isEditable: true, selectionText: '', editFlags: { ...nothing, canPaste: true } },
      words,
    )
    expect(items.filter(({ enabled }) => enabled !== false).map(({ role, type }) => role ?? type)).toEqual([
      'paste',
      'separator',
      'selectAll',
    ])
  })
})

describe('the first language', () => {
  it.each([
    [['zh-Hans-CN', 'en-US'], 'zh-CN'],
    [['de-DE', 'en-GB', 'zh-TW'], 'en'],
    [['fr-FR'], 'en'],
    [[], 'en'],
  ] as const)('for a user who prefers %j is %s', (preferred, language) => {
    expect(languageOf(preferred)).toBe(language)
  })
})
