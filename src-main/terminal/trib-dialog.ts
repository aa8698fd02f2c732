import type { Credentials } from '../client/credentials.ts'
import type { Progress } from '../trib/api.ts'

/** What a trib subcommand can use when it runs in a terminal session. */
export interface TribDialog {
  /** Prints a line. It may have colours, but no other escape sequences. */
  print(line: string): void
  /** Shows the progress of moving slots, and replaces what it showed before. */
  progress(progress: Progress): void
  /** Asks the user for a line. @returns undefined when there will be no answer */
  ask(question: string): Promise<string | undefined>
  /** The database of the prompt. */
  readonly database?: number | undefined
  /** The login of the prompt, which the user may have changed with AUTH. */
  readonly credentials?: Credentials | undefined
  /** Called if the subcommand ends with another exit code than 0. */
  readonly onFailure?: () => void
  /** Aborted by Ctrl-C. The subcommand then stops at the next safe point. */
  readonly signal: AbortSignal
}

/** Runs one trib subcommand with its options and operands. Prints refusals, never throws them. */
export type TribRunner = (args: readonly string[], dialog: TribDialog) => Promise<void>
