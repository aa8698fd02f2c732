import type { Conversation, Screen } from '../terminal/conversation.ts'
import type { LineRunner } from '../terminal/line-runner.ts'
import type { TerminalLink } from '../terminal/terminal-link.ts'
import type { CliOptions } from './cli-options.ts'
import type { CliIo } from './io.ts'

/** What `slotscope cli` works with when it shows no prompt. */
export interface CliParts {
  readonly options: CliOptions
  readonly io: CliIo
  readonly link: TerminalLink
  readonly screen: Screen
  readonly conversation: Conversation
  readonly runner: LineRunner
}
