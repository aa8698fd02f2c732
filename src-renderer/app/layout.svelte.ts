import { createContext } from 'svelte'
import type { Result } from '../../src-main/contract/errors.ts'
import type { ConnectionInfo } from '../../src-main/contract/model.ts'
import type { AskedFault } from '../features/actions/action.ts'
import type { Question } from './palette/palette-command.ts'
import { type Place, PLACE_VIEWS, placeOf, type View } from './places.ts'
import { recall, recallNumber, remember } from './remembered.ts'

export const DOCK_TABS = ['terminal', 'trace', 'changes'] as const
export type DockTab = (typeof DOCK_TABS)[number]
export const TOPOLOGY_MODES = ['graph', 'table', 'views', 'history'] as const
export type TopologyMode = (typeof TOPOLOGY_MODES)[number]

/** In a narrower window, the inspector is only in the upper part, and only while something is selected or the user asks for it. */
export const NARROW_WIDTH_PX = 1180
const LOW_HEIGHT_PX = 800

const LIMITS = {
  rail: { min: 176, max: 360, initial: innerWidth < NARROW_WIDTH_PX ? 200 : 232 },
  inspector: { min: 240, max: 520, initial: innerWidth < NARROW_WIDTH_PX ? 272 : 304 },
  dock: { min: 120, max: 640, initial: innerHeight < LOW_HEIGHT_PX ? 232 : 276 },
} as const
export type Pane = keyof typeof LIMITS
export const PANES: readonly Pane[] = ['rail', 'inspector', 'dock']

/** Dialogs that hold nothing that closing them would lose. */
const SHEETS = ['settings', 'shortcuts', 'glossary', 'what-if', 'save-evidence'] as const
type Sheet = (typeof SHEETS)[number]

export interface ConnectStart {
  /** The saved connection to edit; without it the dialog is for a new one. */
  readonly profileId?: string
  /** An address that somebody has clicked. */
  readonly address?: string
  /** Why the saved connection could not be opened. */
  readonly failure?: Extract<Result<unknown>, { ok: false }>
}

export interface Confirmation {
  readonly title: string
  readonly lead: string
  /** The label of the confirming button. */
  readonly action: string
  /** Nothing is lost by it, so the button doesn't warn. */
  readonly isHarmless?: boolean
  /** What it changes. In production its name has to be typed. */
  readonly connection?: Pick<ConnectionInfo, 'name' | 'environment'>
  run(): void
}

/** The sizes of the panes and what each of them shows. Sizes and some choices are remembered. */
export class Layout {
  #view = $state<View>('topology')
  readonly #lastViews: Partial<Record<Place, View>> = {}
  dockTab = $state<DockTab>('terminal')
  topologyMode = $state<TopologyMode>(recall('topologyMode', TOPOLOGY_MODES) ?? 'graph')
  timeLineShown = $state(recall('timeLine', ['yes', 'no'] as const) !== 'no')
  /** While a page takes the room of the dock and the inspector. Asking for either ends it. */
  isSpread = $state(false)
  #inspectorShown = $state(recall('inspectorShown', ['yes', 'no'] as const) !== 'no')
  #dockShown = $state(true)
  sizes = $state<Record<Pane, number>>({
    rail: initialSize('rail'),
    inspector: initialSize('inspector'),
    dock: initialSize('dock'),
  })
  windowWidth = $state(innerWidth)
  /** Whether the user has opened the inspector in a narrow window without selecting anything. */
  inspectorAsked = $state(false)
  dialog = $state<
    'connect' | 'start' | 'palette' | 'question' | 'confirm' | 'exchange' | 'change' | 'fault' | Sheet | undefined
  >(undefined)
  /** What the palette asks while `dialog` is 'question'. */
  question = $state.raw<Question | undefined>(undefined)
  confirmation = $state.raw<Confirmation | undefined>(undefined)
  askedFault = $state.raw<AskedFault | undefined>(undefined)
  /** What the connect dialog begins with. */
  connectStart = $state.raw<ConnectStart>({})
  /** Files with saved connections, whose preview the exchange dialog shows as it opens. */
  toImport = $state.raw<readonly (string | Blob)[]>([])

  get view(): View {
    return this.#view
  }

  set view(view: View) {
    const place = placeOf(view)
    if (place !== undefined) this.#lastViews[place] = view
    this.#view = view
  }

  /** Home and pasted output are not about the selected connection. */
  get showsConnection(): boolean {
    return this.view !== 'home' && this.view !== 'evidence'
  }

  /** Goes to the view that was last shown there. */
  showPlace(place: Place): void {
    this.view = this.#lastViews[place] ?? PLACE_VIEWS[place][0]
  }

  get narrow(): boolean {
    return this.windowWidth < NARROW_WIDTH_PX
  }

  get inspectorShown(): boolean {
    return this.#inspectorShown && !this.isSpread
  }

  /** Whether a wide window has the inspector, where the view leaves room for it. */
  get inspectorWanted(): boolean {
    return this.#inspectorShown
  }

  set inspectorWanted(wanted: boolean) {
    this.#inspectorShown = wanted
    remember('inspectorShown', wanted ? 'yes' : 'no')
  }

  get dockShown(): boolean {
    return this.#dockShown && !this.isSpread
  }

  set dockShown(shown: boolean) {
    this.#dockShown = shown
    if (shown) this.isSpread = false
  }

  resize(pane: Pane, size: number): void {
    this.sizes[pane] = clampSize(pane, size)
    remember(`size.${pane}`, this.sizes[pane])
  }

  showInspector(shown: boolean): void {
    this.#inspectorShown = shown
    if (shown) this.isSpread = false
    if (!this.narrow) remember('inspectorShown', shown ? 'yes' : 'no')
  }

  chooseTopologyMode(mode: TopologyMode): void {
    this.topologyMode = mode
    remember('topologyMode', mode)
  }

  showTimeLine(shown: boolean): void {
    this.timeLineShown = shown
    remember('timeLine', shown ? 'yes' : 'no')
  }

  openConnect(start: ConnectStart = {}): void {
    this.connectStart = start
    this.dialog = 'connect'
  }

  /** Does nothing while another dialog is open that the user may have typed into. */
  openSheet(sheet: Sheet): void {
    if ([undefined, 'palette', ...SHEETS].includes(this.dialog)) this.dialog = sheet
  }

  /** The same for the palette. Its commands change the view, so a view's dialog keeps it from opening too. */
  togglePalette(): void {
    if (this.dialog === 'palette') this.dialog = undefined
    else if ([undefined, ...SHEETS].includes(this.dialog as Sheet) && !this.isViewAsking()) this.dialog = 'palette'
  }

  /** Asks before something that can't be undone, or that the user may not expect. */
  confirm(confirmation: Confirmation): void {
    this.confirmation = confirmation
    this.dialog = 'confirm'
  }

  ask(question: Question): void {
    this.question = question
    this.dialog = 'question'
  }

  askFault(asked: AskedFault): void {
    this.askedFault = asked
    this.dialog = 'fault'
  }

  previewImport(inputs: readonly (string | Blob)[]): void {
    this.toImport = inputs
    this.dialog = 'exchange'
  }

  /** A view's own dialog would go with the view, and with it what was typed. One of the window may lie over it. */
  isViewAsking(): boolean {
    return document.querySelectorAll('dialog:modal').length > (this.dialog === undefined ? 0 : 1)
  }

  /** Closes the dialog, and forgets what it was opened with. */
  closeDialog(): void {
    this.dialog = undefined
    this.toImport = []
    this.connectStart = {}
  }

  showDock(tab: DockTab): void {
    this.dockTab = tab
    this.dockShown = true
  }
}

export function limitsOf(pane: Pane): { readonly min: number; readonly max: number; readonly initial: number } {
  return LIMITS[pane]
}

function initialSize(pane: Pane): number {
  return clampSize(pane, recallNumber(`size.${pane}`) ?? LIMITS[pane].initial)
}

function clampSize(pane: Pane, size: number): number {
  return Math.round(Math.min(Math.max(size, LIMITS[pane].min), LIMITS[pane].max))
}

export const [getLayout, setLayout] = createContext<Layout>()
