import type { Progress, RestartNode } from '../api.ts'
import type { NodeAccess } from '../../client/target.ts'

/** Where a trib subcommand runs: the process's own streams, or the prompt of a terminal. */
export interface TribConsole {
  print(line: string): void
  problem(line: string): void
  paint(line: string): string
  /** Shows progress in place. Without it, progress is printed as lines. */
  readonly progress?: ((progress: Progress) => void) | undefined
  /** Shows a question and reads one line; undefined if no answer will come. */
  ask(question: string): Promise<string | undefined>
  /** The same without showing what is typed. Only a shell has it. */
  readonly askSecret?: ((question: string) => Promise<string>) | undefined
  /** False if input comes from a pipe or a file. Without it, a person is there. */
  readonly hasTerminal?: (() => boolean) | undefined
  /** Every subcommand runs as with --yes. */
  readonly saysYes?: boolean | undefined
  /** Calls `stop` when the user wants to stop. The function it returns removes the listener. */
  onStop(stop: () => void): () => void
  readonly env: Readonly<Record<string, string | undefined>>
  /** Credentials and connection settings to use if the options give none. */
  readonly access?: NodeAccess | undefined
  /** The database of the prompt or the connection. */
  readonly database?: number | undefined
  /** Restarts the nodes that this program runs itself. */
  readonly restartNode?: RestartNode | undefined
}
