import type { Emit } from '../contract/session.ts'
import type { Connections } from './connections.ts'

/** What the services for keys and metrics depend on. */
export interface ServiceContext {
  readonly connections: Connections
  /** Sends an event to all pages. */
  readonly broadcast: Emit
  /** Gets one line for each unexpected failure. */
  readonly log: (line: string) => void
  /** Calls `listener` each time a page has gone. */
  onPageClosed(listener: (sessionId: string) => void): void
}
