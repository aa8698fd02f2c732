import { createContext } from 'svelte'
import type { KeyFilter } from '../../../src-main/contract/model.ts'
import { keyspaceId } from '../connect/connections.svelte.ts'
import { KeyResults } from './key-results.svelte.ts'
import { recall, remember } from '../../app/remembered.ts'
import type { FeatureContext } from '../../app/feature-context.ts'

export const KEY_PAGES = ['browse', 'sizes', 'bulk', 'compare'] as const
export const ARRANGEMENTS = ['tree', 'flat'] as const
export const ALL_KEYS: KeyFilter = { pattern: '' }

/** The tab Keys: its page, the search in its list, and the key that is open. */
export class Keys {
  page = $state<(typeof KEY_PAGES)[number]>('browse')
  arrangement = $state(recall('keyArrangement', ARRANGEMENTS) ?? 'tree')
  #results = $state.raw<KeyResults | undefined>(undefined)
  #isOutdated = $state(false)
  #opened = $state.raw<{ readonly keyspaceId: string | undefined; readonly name: string } | undefined>(undefined)
  readonly #around: FeatureContext

  constructor(around: FeatureContext) {
    this.#around = around
    // The services forget a search when its page is cut off.
    around.bridge.onLink((status) => status === 'offline' && this.outdate())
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
    return this.#opened?.keyspaceId === this.#around.connections.shownId ? this.#opened?.name : undefined
  }

  set opened(name: string | undefined) {
    this.#opened = name === undefined ? undefined : { keyspaceId: this.#around.connections.shownId, name }
  }

  /** Undefined for a plain list. */
  get separator(): string | undefined {
    return this.arrangement === 'tree' ? this.#around.settings.separator : undefined
  }

  arrange(arrangement: (typeof ARRANGEMENTS)[number]): void {
    this.arrangement = arrangement
    remember('keyArrangement', arrangement)
  }

  /** Turns to the list and opens a key. */
  show(name: string): void {
    this.opened = name
    this.#turnToList()
  }

  /** Turns to the list and searches. A key that is found by its name opens. */
  search(filter: KeyFilter): void {
    this.#begin(filter, (name) => (this.opened = name))
    this.#turnToList()
  }

  scanAgain(): void {
    this.#begin(this.results?.filter ?? ALL_KEYS)
  }

  /** Keys were added or removed, so the list scans again when it is next in sight. */
  outdate(): void {
    this.#isOutdated = true
  }

  #begin(filter: KeyFilter, onFoundByName?: (name: string) => void): void {
    const { selectedId } = this.#around.connections
    if (selectedId === undefined) return
    const results: KeyResults = new KeyResults(
      this.#around,
      { address: this.#around.connections.addressOf(selectedId), filter, separator: this.separator },
      (name) => results === this.results && onFoundByName?.(name),
    )
    this.#results = results
    this.#isOutdated = false
  }

  #turnToList(): void {
    this.page = 'browse'
    this.#around.layout.view = 'keys'
  }
}

export const [getKeys, setKeys] = createContext<Keys>()
