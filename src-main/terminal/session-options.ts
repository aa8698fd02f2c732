import type { ClusterClient } from '../client/router/cluster-client.ts'
import type { Answers } from './broadcast/answers.ts'
import type { History } from './history.ts'
import type { LineCommand } from './line-command.ts'
import type { ReplyFormat } from '../client/replies/reply-format.ts'
import type { TerminalLink } from './terminal-link.ts'
import type { TerminalState } from './terminal-state.ts'
import type { TerminalWords } from './terminal-words.ts'
import type { TribRunner } from './trib-dialog.ts'

export interface TerminalSessionOptions {
  /** A client in `follow` mode, for this session only: MULTI, SELECT and the prompt belong to one terminal. */
  readonly client?: ClusterClient
  /** Used instead of `client`, for example for a single node without redirects. */
  readonly link?: TerminalLink
  /** Gets the text for the terminal, with our own escape sequences. Text from servers is already escaped. */
  readonly output: (data: string) => void
  readonly columns: number
  /** Called after the session closed because the user typed quit or Ctrl-D. */
  readonly onClose: () => void
  readonly cluster?: boolean
  readonly format?: ReplyFormat
  readonly db?: number
  /** Run before the first prompt. */
  readonly preferences?: readonly LineCommand[]
  readonly history?: History
  /** Called with each line added to the history, for example to save it in a file. */
  readonly onHistory?: (line: string) => void
  /** Ctrl-C on an empty line closes the session, as in redis-cli. */
  readonly interruptCloses?: boolean
  /** Print RESP3 pushes as they come. Default: true. */
  readonly showPushes?: boolean
  readonly trib?: TribRunner | undefined
  readonly onAnswers?: (answers: Answers) => void
  /** Default: English. */
  readonly words?: TerminalWords | undefined
  /** Called whenever the state changes. */
  readonly onState?: (state: TerminalState) => void
}
