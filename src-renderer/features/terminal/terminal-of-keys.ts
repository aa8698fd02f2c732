import type { ConnectionInfo } from '../../../src-main/contract/model.ts'
import type { Connections } from '../connect/connections.svelte.ts'
import type { TerminalInsights } from './terminal-insights.svelte.ts'
import type { Terminals } from './terminals.svelte.ts'

interface Parts {
  readonly connections: Connections
  readonly terminals: Terminals
  readonly terminalInsights: TerminalInsights
}

const followedChoices = new WeakSet<object>()

/** The terminal below the keys follows each choice of their database and group, once: a later SELECT there is the user's choice too. */
export function showTerminalOfKeys(
  { connections, terminals, terminalInsights }: Parts,
  connection: ConnectionInfo,
): void {
  const { connectionId } = connection
  // After a reload Keys begins in the connection's database, and the terminals where they were.
  const restored = terminals.tabs.find((tab) => tab.connectionId === connectionId && tab.before !== undefined)
  const chosen = connections.chosenFor(connectionId) ?? restored?.before
  if (chosen === undefined || followedChoices.has(chosen)) return
  followedChoices.add(chosen)
  const { db, group } = connections.addressOf(connectionId).keyspace
  const fitting = terminals.tabs.filter(
    (tab) =>
      tab.connectionId === connectionId &&
      tab.follows === group &&
      (terminalInsights.stateOf(tab.terminalId)?.db ?? tab.db ?? db) === db,
  )
  if (fitting.length === 0) terminals.open(connection, undefined, group, db)
  else if (fitting.every(({ tabId }) => tabId !== terminals.activeId)) terminals.activeId = fitting.at(-1)!.tabId
}
