import type { NodeAddress } from '../shared/address.ts'
import type { Progress } from '../trib/event.ts'
import type { Target } from './broadcast/node-roll.ts'
import type { OutputMode } from '../client/replies/reply-format.ts'

/** What a session is doing, to be shown next to its terminal. */
export interface TerminalState {
  /** stream: SUBSCRIBE or MONITOR. several: a command on several nodes. tool: --scan and the like. question: waiting for an answer from the user. */
  readonly activity: 'idle' | 'command' | 'stream' | 'several' | 'trib' | 'tool' | 'question'
  /** The prompt's node. */
  readonly address: NodeAddress
  /** The database that it was opened for, or that the user has selected since. */
  readonly db: number
  readonly isConnected: boolean
  /** After `connect`, it may be at a server that is not the connection's. */
  readonly isElsewhere: boolean
  readonly mode: OutputMode
  readonly target: Target
  /** The progress of the running trib subcommand. */
  readonly progress: Progress | undefined
}
