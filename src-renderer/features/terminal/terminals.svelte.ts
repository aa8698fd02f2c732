import { createContext } from 'svelte'
import { SvelteMap } from 'svelte/reactivity'
import type { Bridge } from '../../bridge.ts'
import type { Result } from '../../../src-main/contract/errors.ts'
import type { ConnectionInfo, TerminalState } from '../../../src-main/contract/model.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import type { Message } from '../../../src-main/shared/message.ts'
import type { LanguageTag } from '../../i18n/language.svelte.ts'
import type { KeyTaker } from '../../ui/type-ahead.ts'
import { Typists } from '../../ui/typing.ts'
import { SessionWires, type TerminalScreen } from '../../app/session-wires.ts'

const ESCAPE = '\x1b'

export interface NodeTarget {
  readonly host: string
  readonly port: number
}

/** One tab of the terminal panel. */
export interface TerminalTab {
  readonly tabId: number
  readonly connectionId: string
  readonly label: string
  /** The node it was opened for; undefined for the connection's default node. */
  readonly node: NodeTarget | undefined
  /** The name under which sentinels watch the primary that it follows, whoever that is; undefined for a terminal that stays. */
  readonly follows: string | undefined
  /** The database that its session is in, and that the next one begins in. Before the first, undefined stands for the connection's. */
  readonly db?: number | undefined
  /** The user has typed `connect` in its session. */
  readonly isElsewhere?: boolean | undefined
  /** The session's id while it is running. */
  readonly terminalId: string | undefined
  /** Why the session has ended. */
  readonly closedReason: Message | undefined
  /** For a tab restored after a reload: the text of its old screen. */
  readonly oldLines?: readonly string[] | undefined
}

/** The part of a tab that survives a reload. */
export interface KeptTab extends Pick<TerminalTab, 'connectionId' | 'label' | 'node' | 'follows' | 'db'> {
  readonly lines: readonly string[]
  readonly isActive: boolean
}

/** The terminal tabs, and the connections between their sessions and screens. */
export class Terminals {
  tabs = $state.raw<readonly TerminalTab[]>([])
  /** Goes up with every request to move the keyboard focus to the terminal. */
  focusRequests = $state(0)
  /** Those that are loaded, by their tab. */
  readonly screens = new SvelteMap<number, KeyTaker>()
  readonly #bridge: Bridge
  readonly #wires = new SessionWires()
  readonly #typists = new Typists((terminalId, data) => this.#type(terminalId, data))
  #nextTabId = 1
  /** The tabs that have been shown, the current one first. Undefined stands for a connection that has none. */
  #recentIds = $state.raw<readonly (number | undefined)[]>([])

  constructor(bridge: Bridge) {
    this.#bridge = bridge
    bridge.on('terminal.output', ({ terminalId, data }) => this.#wires.output(terminalId, data))
    bridge.on('terminal.state', ({ terminalId, state }) => this.#notePlace(terminalId, state))
    bridge.on('terminal.closed', ({ terminalId, reason }) => this.#ended(terminalId, reason))
    // The services end a page's sessions with its link, and can't say so then.
    bridge.onLink((status) => {
      for (const { terminalId } of status === 'open' ? [] : this.tabs)
        if (terminalId !== undefined) this.#ended(terminalId, '')
    })
  }

  get activeId(): number | undefined {
    return this.#recentIds[0]
  }

  set activeId(tabId: number | undefined) {
    this.#recentIds = [tabId, ...this.#recentIds.filter((each) => each !== tabId)]
  }

  /** Opens a tab. Its session starts once the screen knows its size. */
  open(connection: ConnectionInfo, node?: NodeTarget, follows?: string, db?: number): void {
    const label = node === undefined ? (follows ?? connection.name) : displayAddress(node)
    const tab = {
      tabId: this.#nextTabId++,
      connectionId: connection.connectionId,
      label,
      node,
      follows,
      db,
      terminalId: undefined,
      closedReason: undefined,
    }
    this.tabs = [...this.tabs, tab]
    this.activeId = tab.tabId
  }

  /** Restores the tabs from before a reload. Each gets a new session. */
  restore(kept: readonly KeptTab[]): void {
    for (const { connectionId, label, node, follows, db, lines, isActive } of kept) {
      const tab = {
        tabId: this.#nextTabId++,
        connectionId,
        label,
        node,
        follows,
        db,
        terminalId: undefined,
        closedReason: undefined,
        oldLines: lines,
      }
      this.tabs = [...this.tabs, tab]
      if (isActive) this.activeId = tab.tabId
    }
  }

  activate(tabId: number): void {
    this.activeId = tabId
    this.focus()
  }

  focus(): void {
    this.focusRequests += 1
  }

  /** A restored tab gets its screen and session only then: many at once would hold the page up. */
  wasShown(tabId: number): boolean {
    return this.#recentIds.includes(tabId)
  }

  hasTabFor(connectionId: string): boolean {
    return this.tabs.some((tab) => tab.connectionId === connectionId)
  }

  /**
   * Shows the terminal of this connection that was shown last, since the others may be in another database or group. If it has none,
   * none is shown: the user would take that of another connection for its own.
   */
  showFor(connectionId: string | undefined): void {
    const ids = this.tabs.filter((tab) => tab.connectionId === connectionId).map(({ tabId }) => tabId)
    this.activeId = this.#recentIds.find((each) => each !== undefined && ids.includes(each)) ?? ids.at(-1)
  }

  /** Starts the session of a tab, at the server that the tab is named for, wherever an earlier one had gone. */
  async startSession(
    tab: TerminalTab,
    screen: TerminalScreen,
    size: { readonly columns: number; readonly rows: number },
    language: LanguageTag,
  ): Promise<Result<{ readonly terminalId: string }>> {
    const { connectionId, follows, db } = tab
    const node = follows === undefined ? tab.node : undefined
    const result = await this.#bridge.call('terminal.open', {
      connectionId,
      db,
      ...size,
      language,
      ...(node === undefined ? {} : { node }),
      ...(follows === undefined ? {} : { follows }),
    })
    if (!result.ok) {
      // It must not run at a later attempt, when nobody expects it.
      this.#wires.takeInput(tab.tabId)
      this.#markEnded(tab.tabId, result.message)
      return result
    }
    const { terminalId } = result.value
    if (!this.tabs.some((each) => each.tabId === tab.tabId)) {
      void this.#bridge.call('terminal.close', { terminalId })
      return result
    }
    this.#wires.join(terminalId, tab.tabId, screen)
    this.#change(tab.tabId, { terminalId })
    this.input(tab.tabId, this.#wires.takeInput(tab.tabId))
    return result
  }

  /** Types into a tab for the user, as soon as its session has started. */
  typeFor(tabId: number, data: string): void {
    if (this.#wires.sessionOf(tabId) === undefined) this.#wires.keepInput(tabId, data)
    else this.input(tabId, data)
  }

  /** What is typed while the session starts waits for it, unless Escape follows. */
  input(tabId: number, data: string): void {
    if (data === '') return
    const terminalId = this.#wires.sessionOf(tabId)
    if (terminalId !== undefined) this.#typists.type(terminalId, data)
    else if (this.tabs.some((tab) => tab.tabId === tabId && tab.closedReason === undefined))
      this.#wires.keepInput(tabId, data === ESCAPE ? '' : this.#wires.takeInput(tabId) + data)
  }

  async #type(terminalId: string, data: string): Promise<void> {
    const result = await this.#bridge.call('terminal.input', { terminalId, data })
    if (!result.ok && result.code === 'NOT_FOUND') this.#ended(terminalId, result.message)
  }

  resize(tabId: number, columns: number, rows: number): void {
    const terminalId = this.#wires.sessionOf(tabId)
    if (terminalId !== undefined) void this.#bridge.call('terminal.resize', { terminalId, columns, rows })
  }

  close(tabId: number): void {
    const terminalId = this.#wires.sessionOf(tabId)
    if (terminalId !== undefined) {
      this.#wires.part(terminalId)
      this.#typists.forget(terminalId)
      void this.#bridge.call('terminal.close', { terminalId })
    }
    this.tabs = this.tabs.filter((tab) => tab.tabId !== tabId)
    this.#recentIds = this.#recentIds.filter((each) => each !== tabId)
  }

  #notePlace(terminalId: string, { db, isElsewhere }: TerminalState): void {
    const tab = this.tabs.find((each) => each.terminalId === terminalId)
    if (tab !== undefined && (tab.db !== db || tab.isElsewhere !== isElsewhere))
      this.#change(tab.tabId, { db, isElsewhere })
  }

  #ended(terminalId: string, reason: Message): void {
    const tabId = this.#wires.part(terminalId)
    this.#typists.forget(terminalId)
    if (tabId !== undefined) this.#markEnded(tabId, reason)
  }

  #markEnded(tabId: number, reason: Message): void {
    this.#change(tabId, { terminalId: undefined, closedReason: reason })
  }

  /** Marks a tab whose session has ended as starting again. Its screen keeps its text. */
  markReopening(tabId: number): void {
    this.#change(tabId, { closedReason: undefined })
  }

  #change(tabId: number, change: Partial<TerminalTab>): void {
    this.tabs = this.tabs.map((tab) => (tab.tabId === tabId ? { ...tab, ...change } : tab))
  }
}

export const [getTerminals, setTerminals] = createContext<Terminals>()
