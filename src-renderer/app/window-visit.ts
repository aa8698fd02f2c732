import type { Connections } from '../features/connect/connections.svelte.ts'
import type { Terminals } from '../features/terminal/terminals.svelte.ts'
import type { LastUse } from './last-use.svelte.ts'
import { DOCK_TABS, type Layout } from './layout.svelte.ts'
import { VIEWS } from './places.ts'
import type { Screens, Visit } from './visit.ts'

/** The parts of the window that a visit describes. */
interface Parts {
  readonly connections: Connections
  readonly lastUse: LastUse
  readonly layout: Layout
  readonly screens: Screens
  readonly terminals: Terminals
}

export function currentVisit({ connections, lastUse, layout, screens, terminals }: Parts): Visit {
  const tabs = terminals.tabs.map(({ tabId, connectionId, label, node, follows, db, oldLines = [] }) => ({
    connectionId,
    label,
    node,
    follows,
    db,
    isActive: tabId === terminals.activeId,
    lines: terminals.screens.has(tabId) ? screens.linesOf(tabId) : oldLines,
  }))
  return {
    connections: lastUse.open,
    connectionId: connections.selectedId,
    view: layout.view,
    dockTab: layout.dockTab,
    tabs,
  }
}

/** Leaves out what belongs to connections that are no longer open. */
export function returnTo(
  { connectionId, view, dockTab, tabs }: Visit,
  { connections, layout, terminals }: Parts,
): void {
  const isOpen = (id: string | undefined): boolean =>
    connections.list.some((connection) => connection.connectionId === id)
  if (isOpen(connectionId)) connections.select(connectionId)
  layout.view = VIEWS.find((known) => known === view) ?? layout.view
  layout.dockTab = DOCK_TABS.find((known) => known === dockTab) ?? 'terminal'
  terminals.restore(tabs.filter((tab) => isOpen(tab.connectionId)))
}
