import { optionLines } from '../terminal/option-table.ts'
import { TOOL_OPTIONS } from '../terminal/tools/tool-options.ts'
import { COMMAND_OPTIONS, CONNECTION_OPTIONS } from './cli-option-table.ts'
import { SLOTSCOPE_VERSION } from './version.ts'

/** What `slotscope cli --help` prints. */
export const CLI_HELP = `slotscope cli ${SLOTSCOPE_VERSION}: works like redis-cli, with the same output and exit codes

Usage: slotscope cli [OPTIONS] [command [argument ...]]

Connecting:
${optionLines(CONNECTION_OPTIONS)}

Commands and replies:
${optionLines(COMMAND_OPTIONS)}
  --help, --version              This help; the version.

Tools. In a cluster they use all primaries, or follow the slots:
${optionLines(TOOL_OPTIONS)}

Put :masters, :replicas or :all before a command to send it to several nodes and mark where their replies differ.
The prompt also has :set format, :set target, trib with its subcommands, and the tools. It reads :set lines from ~/.redisclirc.

Without a command, it shows a prompt on a terminal, or reads one command per line from a pipe.
The history is saved in ~/.slotscope_history, without passwords. SLOTSCOPE_HISTFILE or REDISCLI_HISTFILE names another file, or /dev/null for none.
`
