import type { Bytes } from '../shared/bytes.ts'
import { explainCrossSlot } from '../trace/hop-story.ts'
import type { CommandTrace } from '../client/router/hop-trace.ts'

/** A terminal's messages that redis-cli does not have, in one language. */
export interface TerminalWords {
  /** The question before a command that may change something goes to several nodes. `y` sends it. */
  sendToSeveral(command: string, nodeCount: number, db: number): string
  /** Lists each key with its slot, and says what would help. */
  crossSlot(keys: readonly Bytes[]): readonly string[]
  /** After a failover: the address of the new primary. */
  movedTo(address: string): string
  readonly typedTooFarAhead: string
  /** Why a command was not sent: it would have run without the MULTI, WATCH or login that came before it. */
  readonly withheld: Readonly<Record<'multi' | 'watch' | 'exec' | 'select' | 'login', string>>
  /** Why a redirect is not followed between MULTI and EXEC. */
  readonly redirectInTransaction: string
  /** Why a redirect was not followed, so that the user sees the MOVED or ASK error itself. */
  readonly stopped: Readonly<Record<NonNullable<CommandTrace['stopped']>, string>>
}

export const ENGLISH: TerminalWords = {
  sendToSeveral: (command, nodeCount, db) =>
    `${command} may change ${db === 0 ? '' : `database ${db} of `}${nodeCount === 1 ? 'this node' : `these ${nodeCount} nodes`}. Send it? (y/N) `,
  crossSlot: explainCrossSlot,
  typedTooFarAhead: 'Too much was typed while the command ran, so none of it was run.',
  movedTo: (address) => `-> The primary is now ${address}`,
  withheld: {
    multi:
      'Not sent, because its MULTI is not in effect: it failed, or its connection has ended. End the transaction with DISCARD, and begin again.',
    watch:
      'Not sent, because the WATCH before it is not in effect: it failed, or its connection has ended. End the transaction with DISCARD, and begin again.',
    exec: 'Not sent. No command of this transaction has run.',
    select: 'Not sent, because the SELECT in a transaction has not run. Choose a database with SELECT.',
    login: 'Not sent, because the login was lost with its connection. Log in again with AUTH.',
  },
  redirectInTransaction: 'Not followed: a transaction stays on one node, and its keys must be in one slot.',
  stopped: {
    'too-many-hops': 'Not followed any further: too many redirects.',
    'redirect-loop': 'Not followed any further: the nodes redirect to each other in a loop.',
    'foreign-host':
      'Not followed: a server on this machine names another machine. Connect to that address if you trust it.',
  },
}
