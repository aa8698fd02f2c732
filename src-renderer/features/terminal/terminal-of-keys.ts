import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
import type { Connections } from '../connect/connections.svelte.ts'
import type { TerminalInsights } from './terminal-insights.svelte.ts'
import type { Terminals } from './terminals.svelte.ts'

interface Parts {
  readonly connections: Connections
  readonly terminals: Terminals
  readonly terminalInsights: TerminalInsights
}

/** The tab that was shown for a choice. */
const followedChoices = new WeakMap<object, number | undefined>()

/** The terminal below the keys follows each choice of their database and group once, or again if it was closed: a later SELECT there is the user's choice too. */
export function showTerminalOfKeys(
  { connections, terminals, terminalInsights }: Parts,
  connection: ConnectionInfo,
): void {
  const { connectionId } = connection
  // After a reload Keys begins in the connection's database, and the terminals where they were.
  const restored = terminals.tabs.find((tab) => tab.connectionId === connectionId && tab.before !== undefined)
  const chosen = connections.chosenFor(connectionId) ?? restored?.before
  if (chosen === undefined || terminals.tabs.some(({ tabId }) => tabId === followedChoices.get(chosen))) return
  const { db, group } = connections.addressOf(connectionId).keyspace
  const fitting = terminals.tabs.filter(
    (tab) =>
      tab.connectionId === connectionId &&
      tab.follows === group &&
      (terminalInsights.stateOf(tab.terminalId)?.db ?? tab.db ?? db) === db,
  )
  if (fitting.length === 0) terminals.open(connection, undefined, group, db)
  else if (fitting.every(({ tabId }) => tabId !== terminals.activeId)) terminals.activeId = fitting.at(-1)!.tabId
  followedChoices.set(chosen, terminals.activeId)
}
