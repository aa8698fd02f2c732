import { untrack } from 'svelte'
import type { Layout } from '../../app/layout.svelte.ts'
import type { Connections } from '../connect/connections.svelte.ts'
import type { Terminals } from './terminals.svelte.ts'

/* The terminal below the keys is in their database and group, unless the user has chosen another tab or run SELECT or CONNECT while they are shown. */

interface Parts {
  readonly connections: Connections
  readonly layout: Layout
  readonly terminals: Terminals
}

/** The tab that may stay below the present keys, wherever it is by now. */
let settledId: number | undefined

/** For as long as the calling component shows keys. */
export function keepTerminalOfKeys(parts: Parts): void {
  const { connections, layout, terminals } = parts
  let servedCount = untrack(() => terminals.focusRequests)

  $effect(() => {
    void connections.shownId
    settledId = undefined
  })
  $effect(() => {
    void connections.shownId
    const isShown = layout.dockShown && layout.dockTab === 'terminal'
    const { activeId, focusRequests } = terminals
    if (focusRequests !== servedCount) [servedCount, settledId] = [focusRequests, activeId]
    else if (isShown) untrack(() => showTerminalOfKeys(parts))
  })
}

export function showTerminalOfKeys({ connections, terminals }: Parts): void {
  const { selected } = connections
  if (selected === undefined || terminals.activeId === settledId) return
  const { db, group } = connections.addressOf(selected.connectionId).keyspace
  const fitting = terminals.tabs.filter(
    (tab) =>
      tab.connectionId === selected.connectionId &&
      tab.follows === group &&
      !tab.isElsewhere &&
      (tab.db ?? selected.db ?? 0) === db,
  )
  const wasClosed = settledId !== undefined && terminals.tabs.every(({ tabId }) => tabId !== settledId)
  // A connection gets its first terminal when it is selected.
  if (fitting.length === 0 && !wasClosed && terminals.hasTabFor(selected.connectionId))
    terminals.open(selected, undefined, group, db)
  else if (fitting.every(({ tabId }) => tabId !== terminals.activeId)) terminals.activeId = fitting.at(-1)?.tabId
  settledId = terminals.activeId
}
