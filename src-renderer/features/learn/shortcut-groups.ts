import type { Messages } from '../../i18n/en.ts'
import { keyName, WINDOW_SHORTCUTS } from '../../app/palette/shortcuts.ts'

type Text = Messages['shortcuts']

export interface ShortcutGroup {
  readonly id: keyof Text['groups']
  /** `keys`: each of them does it. */
  readonly rows: readonly { readonly name: string; readonly keys: readonly string[] }[]
}

const ARROWS = '← ↑ ↓ →'

/** Keys that a part of the window handles itself, while it has the focus. A terminal's are Ctrl on a Mac too. */
const OF_PARTS: readonly (readonly [ShortcutGroup['id'], Partial<Record<keyof Text['does'], readonly string[]>>])[] = [
  [
    'terminal',
    {
      complete: ['Tab'],
      recall: ['↑ ↓'],
      searchHistory: ['Ctrl R'],
      interrupt: ['Ctrl C'],
      copy: ['Ctrl Shift C'],
      clearScreen: ['Ctrl L'],
      lineEnds: ['Ctrl A', 'Ctrl E'],
      byWord: ['Alt B', 'Alt F'],
      cutWord: ['Alt Backspace'],
      cut: ['Ctrl K', 'Ctrl U'],
      putBack: ['Ctrl Y'],
      paletteInTerminal: ['Ctrl Shift K'],
    },
  ],
  [
    'graph',
    {
      selectNode: ['Enter'],
      addNode: ['Shift Enter'],
      nodeMenu: ['Shift F10'],
      moveInLarge: [ARROWS],
      zoomLarge: ['+', '-', '0'],
    },
  ],
  [
    'slots',
    {
      moveSlot: [ARROWS],
      selectSlots: [`Shift ${ARROWS}`],
      slotRows: ['PgUp', 'PgDn'],
      slotEnds: ['Home', 'End'],
      slotKeys: ['Enter'],
      zoom: ['+', '-', '0'],
    },
  ],
  [
    'keys',
    {
      searchKeys: [keyName('F')],
      moveKey: ['↑ ↓'],
      fold: ['→ ←'],
      openKey: ['Enter'],
      selectKeys: ['Shift ↑ ↓', 'Ctrl Space'],
      renameKey: ['F2'],
      deleteKeys: ['Delete'],
    },
  ],
  ['tour', { tourSteps: ['← →'], leaveTour: ['Esc'] }],
]

export function shortcutGroups(messages: Messages): ShortcutGroup[] {
  const { does } = messages.shortcuts
  return [
    { id: 'window', rows: WINDOW_SHORTCUTS.map(({ name, keys }) => ({ name: name(messages), keys: [keys] })) },
    ...OF_PARTS.map(([id, rows]) => ({
      id,
      rows: Object.entries(rows).map(([what, keys]) => ({ name: does[what as keyof typeof does], keys })),
    })),
  ]
}
