import { SvelteSet } from 'svelte/reactivity'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { FolderRow, KeyFacts, KeyListView, KeyMeasure, KeyRow } from '../../../src-main/contract/keys.ts'
import type { KeyFilter } from '../../../src-main/contract/model.ts'
import type { RowWindow } from '../../ui/row-window.ts'
import type { KeyspaceAddress } from '../connect/connections.svelte.ts'
import type { FeatureContext } from '../../app/feature-context.ts'

/** Rows above and below those in sight, so that scrolling a little shows no gap. */
const SPARE_ROWS = 50
const MAX_ROWS = 300
const MAX_SELECTED = 1000
/** So many of the longest names fit into one call. */
const NAMES_A_CALL = 10

export type RowName = Pick<KeyRow | FolderRow, 'kind' | 'name'>

interface Search {
  readonly address: KeyspaceAddress
  readonly filter: KeyFilter
  readonly separator: string | undefined
}

/** The page's end of one search: the rows near those in sight, and the facts of their keys. */
export class KeyResults {
  readonly address: KeyspaceAddress
  readonly filter: KeyFilter
  /** The names of the keys that the user has selected. */
  readonly selected = new SvelteSet<string>()
  /** Those that the user is being asked about. */
  toDelete = $state.raw<readonly string[] | undefined>(undefined)
  view = $state.raw<KeyListView | undefined>(undefined)
  facts = $state.raw<Readonly<Record<string, KeyFacts>>>(byName([]))
  failure = $state.raw<Extract<Result<unknown>, { ok: false }> | undefined>(undefined)
  /** Folders are being opened or arranged. */
  busyCount = $state(0)
  /** Where the list was when the user left it. */
  scrollTopPx = 0
  /** Those that the user has opened. */
  readonly #openFolders = new SvelteSet<string>()
  /** Of an earlier scan. A folder can't be opened before its keys are found. */
  #foldersToOpen: readonly string[] = []
  readonly #around: FeatureContext
  readonly #searchId: Promise<string | undefined>
  /** Gets undefined if no key has that name. */
  readonly #onLookedUp: (name: string | undefined) => void
  #inSight: RowWindow = { first: 0, end: 0 }
  #isLoading = false
  #isLoadDue = false
  #isReadingFacts = false

  constructor(
    around: FeatureContext,
    { address, filter, separator }: Search,
    onLookedUp: (name: string | undefined) => void,
  ) {
    this.#around = around
    this.#onLookedUp = onLookedUp
    this.address = address
    this.filter = filter
    this.#searchId = around.bridge
      .call('keys.search', { ...address, filter, separator, speed: around.settings.scanSpeed })
      .then((result) => this.#valueOf(result)?.searchId)
    void this.load()
  }

  /** Undefined while it is on its way. */
  rowAt(index: number): KeyRow | FolderRow | undefined {
    return this.view?.rows[index - this.view.first]
  }

  /** Undefined unless that row is loaded. */
  indexOf({ kind, name }: RowName): number | undefined {
    const { first = 0, rows = [] } = this.view ?? {}
    const at = name === undefined ? -1 : rows.findIndex((row) => row.kind === kind && row.name === name)
    return at === -1 ? undefined : first + at
  }

  lookAt(inSight: RowWindow): void {
    this.#inSight = inSight
    const { first = 0, rows = [], rowCount = 0 } = this.view ?? {}
    const [from, to] = [Math.max(0, inSight.first - SPARE_ROWS / 2), Math.min(rowCount, inSight.end + SPARE_ROWS / 2)]
    if (from < first || to > first + rows.length) void this.load()
  }

  /** One call is under way at a time, so fast scrolling asks only for where it has got to. */
  async load(): Promise<void> {
    this.#isLoadDue = true
    if (this.#isLoading) return
    this.#isLoading = true
    const searchId = await this.#searchId
    while (this.#isLoadDue && searchId !== undefined) {
      this.#isLoadDue = false
      const first = Math.max(0, this.#inSight.first - SPARE_ROWS)
      const count = Math.min(MAX_ROWS, this.#inSight.end + SPARE_ROWS - first)
      const view = this.#valueOf(
        await this.#around.bridge.call('keys.rows', { searchId, first, count, speed: this.#around.settings.scanSpeed }),
      )
      if (view !== undefined) this.#take(view)
    }
    this.#isLoading = false
  }

  #take(view: KeyListView): void {
    const hasJustEnded = view.state === 'ended' && this.view?.state !== 'ended'
    if (view.scannedAtMs !== this.view?.scannedAtMs) void this.#unselectUnlisted()
    this.view = view
    if (view.state !== 'scanning' && this.#foldersToOpen.length > 0) void this.#reopenFolders()
    if (!hasJustEnded) return
    // With a type, an expiry or a slot, it takes a scan to look for a name.
    const isName = view.progress === undefined || /^[^*?[]+$/.test(this.filter.pattern)
    if (view.keyCount === 0 && isName && view.progress?.isComplete !== false) this.#onLookedUp(undefined)
    else if (view.keyCount === 1 && view.progress === undefined)
      this.#onLookedUp(view.rows.find(({ kind }) => kind === 'key')?.name ?? this.filter.pattern)
  }

  /** A key that a second scan has dropped no longer matches the search, and nobody sees that it is selected. */
  async #unselectUnlisted(): Promise<void> {
    const [searchId, selected] = [await this.#searchId, [...this.selected]]
    for (let at = 0; searchId !== undefined && at < selected.length; at += NAMES_A_CALL) {
      const asked = { searchId, names: selected.slice(at, at + NAMES_A_CALL) }
      for (const name of this.#valueOf(await this.#around.bridge.call('keys.unlisted', asked)) ?? asked.names)
        this.selected.delete(name)
    }
  }

  /** The keys from one row to another, without those in closed folders. @returns undefined if some of these rows are not loaded */
  namesBetween(one: number, other: number): string[] | undefined {
    const names: string[] = []
    for (let index = Math.min(one, other); index <= Math.max(one, other); index++) {
      const row = this.rowAt(index)
      if (row === undefined) return undefined
      if (row.kind === 'key' && row.name !== undefined) names.push(row.name)
    }
    return names
  }

  /** The names of the keys in sight. */
  get #namesInSight(): string[] {
    const { first, end } = this.#inSight
    const rows = Array.from({ length: Math.min(end - first, MAX_ROWS) }, (_, at) => this.rowAt(first + at))
    return rows.flatMap((row) => (row?.kind === 'key' && row.name !== undefined ? [row.name] : []))
  }

  /** @param areAllDue false asks only if a key in sight has no facts yet */
  async readFacts(areAllDue: boolean): Promise<void> {
    const names = this.#namesInSight
    if (this.#isReadingFacts || !names.some((name) => areAllDue || this.facts[name] === undefined)) return
    this.#isReadingFacts = true
    const result = await this.#around.bridge.call('keys.facts', { ...this.address, names })
    this.facts = byName(
      result.ok
        ? result.value
        : names.map((name) => ({
            name,
            type: undefined,
            ttlMs: undefined,
            sizeBytes: undefined,
            failure: result.message,
          })),
    )
    this.#isReadingFacts = false
  }

  pause(isPaused: boolean): Promise<void> {
    return this.#change((searchId) => this.#around.bridge.call('keys.pause', { searchId, isPaused }))
  }

  arrange(separator: string | undefined): Promise<void> {
    if (separator === undefined) this.#openFolders.clear()
    return this.#change((searchId) => this.#around.bridge.call('keys.arrange', { searchId, separator }))
  }

  sort(by: KeyMeasure | undefined): Promise<void> {
    return this.#change((searchId) => this.#around.bridge.call('keys.sort', { searchId, by }))
  }

  async rescan(): Promise<void> {
    const searchId = await this.#searchId
    if (searchId !== undefined) this.#valueOf(await this.#around.bridge.call('keys.rescan', { searchId }))
  }

  /** Also those in closed folders. */
  async selectAll(): Promise<void> {
    const { bridge, language, notices } = this.#around
    const searchId = await this.#searchId
    const names = searchId && this.#valueOf(await bridge.call('keys.names', { searchId, most: MAX_SELECTED }))
    if (names === null) notices.fail({ code: 'REFUSED', message: language.messages.keys.tooManyToSelect(MAX_SELECTED) })
    if (!names) return
    this.selected.clear()
    for (const name of names) this.selected.add(name)
  }

  keepFoldersOf(earlier: KeyResults): void {
    this.#foldersToOpen = [...earlier.#foldersToOpen, ...earlier.#openFolders]
  }

  async #reopenFolders(): Promise<void> {
    const folders = this.#foldersToOpen
    this.#foldersToOpen = []
    for (const folder of folders) await this.fold(folder, true)
  }

  fold(folder: string, isOpen: boolean): Promise<void> {
    if (isOpen) this.#openFolders.add(folder)
    else for (const each of this.#openFolders) if (isInside(each, folder)) this.#openFolders.delete(each)
    return this.#change((searchId) => this.#around.bridge.call('keys.fold', { searchId, folder, isOpen }))
  }

  /** A new expiry may have taken the key out of the search. */
  async noteChanged(name: string): Promise<void> {
    if (this.filter.expiry !== undefined) {
      await this.note({ added: name })
      await this.#unselectUnlisted()
    }
    await this.readFacts(true)
  }

  /** A key that is added is listed only if it matches the search. */
  note(change: { readonly added?: string; readonly removed?: string }): Promise<void> {
    if (change.removed !== undefined) this.selected.delete(change.removed)
    return this.#change((searchId) => this.#around.bridge.call('keys.note', { searchId, ...change }))
  }

  async #change(call: (searchId: string) => Promise<Result<null>>): Promise<void> {
    const searchId = await this.#searchId
    if (searchId === undefined) return
    this.busyCount++
    this.#valueOf(await call(searchId))
    this.busyCount--
    await this.load()
  }

  #valueOf<T>(result: Result<T>): T | undefined {
    this.failure = result.ok ? undefined : result
    return result.ok ? result.value : undefined
  }
}

/** Or the same. Either name may be in quotes. */
function isInside(folder: string, outer: string): boolean {
  const unquoted = (name: string): string => name.replace(/^"(.*)"$/, '$1')
  return unquoted(folder).startsWith(unquoted(outer))
}

/** Without a prototype, since a key may be called `constructor`. */
function byName(facts: readonly KeyFacts[]): Record<string, KeyFacts> {
  const all: Record<string, KeyFacts> = Object.create(null)
  for (const each of facts) all[each.name] = each
  return all
}
