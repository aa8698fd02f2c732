import { createContext } from 'svelte'
import { SvelteMap } from 'svelte/reactivity'
import type { KeyMeasure } from '../../../src-main/contract/keys.ts'
import type { KeyFilter } from '../../../src-main/contract/model.ts'
import { isOfConnection, type KeyspaceAddress, keyspaceId } from '../connect/connections.svelte.ts'
import { CommandDraft } from './commands/command-draft.svelte.ts'
import { KeyResults } from './key-results.svelte.ts'
import { recall, remember } from '../../app/remembered.ts'
import type { FeatureContext } from '../../app/feature-context.ts'

export const KEY_PAGES = ['browse', 'commands', 'sizes', 'bulk', 'compare'] as const
export const ARRANGEMENTS = ['tree', 'flat'] as const
export const REFRESH_INTERVALS_S = [0, 5, 30, 60] as const
const MAX_RECENT = 20
export const ALL_KEYS: KeyFilter = { pattern: '' }

type KeyPage = (typeof KEY_PAGES)[number]
export type KeyDialog = 'rename' | 'expiry' | 'duplicate'

/** The tab Keys: its page, the search in its list, and the key that is open. */
export class Keys {
  arrangement = $state(recall('keyArrangement', ARRANGEMENTS) ?? 'tree')
  /** Undefined sorts by name. Measuring costs the servers a command for each key, so this is not stored, nor is the refresh. */
  sortedBy = $state<KeyMeasure>()
  /** 0 for never. */
  refreshEveryS = $state<(typeof REFRESH_INTERVALS_S)[number]>(0)
  /** Goes up when the open key is to be read again. */
  reopenCount = $state(0)
  /** What the open key is to ask as soon as it is read. */
  wanted = $state.raw<
    { readonly shownId: string | undefined; readonly name: string; readonly what: KeyDialog } | undefined
  >(undefined)
  /** The latest searches, newest first. Names may be anybody's data, so they are not stored. */
  recentPatterns = $state.raw<readonly string[]>([])
  #results = $state.raw<KeyResults | undefined>(undefined)
  #isOutdated = $state(false)
  /** By connection. */
  readonly #pages = new SvelteMap<string | undefined, KeyPage>()
  /** By keyspace. */
  readonly #opened = new SvelteMap<string | undefined, string | undefined>()
  readonly #filters = new SvelteMap<string | undefined, KeyFilter>()
  readonly #around: FeatureContext
  readonly #commandDrafts: Record<string, CommandDraft> = {}

  constructor(around: FeatureContext) {
    this.#around = around
    // The services forget a search when its page is cut off.
    around.bridge.onLink((status) => status === 'offline' && this.outdate())
  }

  get page(): KeyPage {
    return this.#pages.get(this.#around.connections.selectedId) ?? 'browse'
  }

  set page(page: KeyPage) {
    this.#pages.set(this.#around.connections.selectedId, page)
  }

  /** Undefined until the chosen keyspace has been searched. */
  get results(): KeyResults | undefined {
    return this.#results !== undefined && keyspaceId(this.#results.address) === this.#around.connections.shownId
      ? this.#results
      : undefined
  }

  get needsScan(): boolean {
    return this.results === undefined || this.#isOutdated
  }

  /** The name of the key whose value is shown, as `exactText` writes it. */
  get opened(): string | undefined {
    return this.#opened.get(this.#around.connections.shownId)
  }

  set opened(name: string | undefined) {
    if (name !== undefined && name === this.opened) this.reopenCount++
    this.#opened.set(this.#around.connections.shownId, name)
  }

  /** Undefined for a plain list. */
  get separator(): string | undefined {
    return this.arrangement === 'tree' ? this.#around.settings.separator : undefined
  }

  arrange(arrangement: (typeof ARRANGEMENTS)[number]): void {
    this.arrangement = arrangement
    if (arrangement === 'tree') this.sortedBy = undefined
    remember('keyArrangement', arrangement)
  }

  commandsAt(address: KeyspaceAddress): CommandDraft {
    return (this.#commandDrafts[keyspaceId(address)] ??= new CommandDraft(this.#around, address, () => {
      this.outdate()
      this.reopenCount++
    }))
  }

  hasTypedCommands(connectionId: string): boolean {
    return Object.entries(this.#commandDrafts).some(
      ([id, draft]) => draft.hasCommandsToRun && isOfConnection(id, connectionId),
    )
  }

  /** Turns to the list and opens a key. */
  show(name: string): void {
    this.opened = name
    this.#turnToList()
  }

  /** Opens a key together with one of its dialogs. */
  ask(name: string, what: KeyDialog): void {
    this.results?.selected.clear()
    this.opened = name
    this.wanted = { shownId: this.#around.connections.shownId, name, what }
    // A dialog that opened after the user has gone on would take what they type elsewhere, and their Enter.
    for (const type of ['keydown', 'pointerdown'])
      addEventListener(type, this.#dropWanted, { capture: true, once: true })
  }

  /** Turns to the list and searches. A key that is found by its name opens. */
  search(filter: KeyFilter, onNoSuchName?: () => void): void {
    this.#begin(filter, (name) => (name === undefined ? onNoSuchName?.() : (this.opened = name)))
    this.#turnToList()
  }

  /** The same for what the user has typed. If no key has that name, it opens its draft, or finds the names that contain it. */
  searchTyped(filter: KeyFilter, hasDraft: (name: string) => boolean): void {
    const { pattern } = filter
    if (pattern !== '')
      this.recentPatterns = [pattern, ...this.recentPatterns.filter((each) => each !== pattern)].slice(0, MAX_RECENT)
    this.search(filter, () => (hasDraft(pattern) ? (this.opened = pattern) : this.searchInside(filter)))
  }

  searchInside({ pattern: name, ...filter }: KeyFilter): void {
    // A backslash that escapes nothing is part of the name.
    const escaped = name.replace(/\\[*?[\]\\]?/g, (found) => (found.length === 1 ? '\\\\' : found))
    this.search({ ...filter, pattern: /^".*"$/.test(name) ? `"*${name.slice(1, -1)}*"` : `*${escaped}*` })
  }

  scanAgain(): void {
    this.#begin(this.#filters.get(this.#around.connections.shownId) ?? ALL_KEYS)
  }

  /** The list and the open key. */
  refresh(): void {
    const earlier = this.results
    this.scanAgain()
    if (earlier !== undefined) this.results?.keepFoldersOf(earlier)
    this.reopenCount++
  }

  /** Keys were added or removed, so the list scans again when it is next in sight. */
  outdate(): void {
    this.#isOutdated = true
  }

  #begin(filter: KeyFilter, onLookedUp?: (name: string | undefined) => void): void {
    const { selectedId } = this.#around.connections
    if (selectedId === undefined) return
    if (this.#results?.address.connectionId !== selectedId) [this.sortedBy, this.refreshEveryS] = [undefined, 0]
    const results: KeyResults = new KeyResults(
      this.#around,
      { address: this.#around.connections.addressOf(selectedId), filter, separator: this.separator },
      (name) => results === this.results && onLookedUp?.(name),
    )
    this.#results = results
    this.#filters.set(this.#around.connections.shownId, filter)
    this.#isOutdated = false
  }

  readonly #dropWanted = (): void => (this.wanted = undefined)

  #turnToList(): void {
    this.page = 'browse'
    this.#around.layout.view = 'keys'
  }
}

export const [getKeys, setKeys] = createContext<Keys>()
