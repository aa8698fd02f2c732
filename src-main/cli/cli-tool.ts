import { addAbortSignal } from 'node:stream'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { runToolAt } from '../terminal/tools/linked-tool.ts'
import type { ToolConsole } from '../terminal/tools/tool.ts'
import type { ToolName } from '../terminal/tools/tool-options.ts'
import type { CliParts } from './cli-parts.ts'
import { Questions } from './trib-questions.ts'

const CLEAR_LINE = '\x1b[0G\x1b[2K'
/** At Ctrl-C these tell how far they got, or clean up. It ends the others at once, as it ends redis-cli. */
const STOP_GENTLY: readonly ToolName[] = [
  'scan',
  'bigkeys',
  'memkeys',
  'hotkeys',
  'intrinsic-latency',
  'pipe',
  'rdb',
  'functions-rdb',
]

/** Runs --scan, --pipe or another tool with the streams of this process. @returns the exit code */
export async function runShellTool(tool: ToolName, parts: CliParts): Promise<number> {
  const { options, io, link, conversation } = parts
  // Only an open link knows where the sentinels have their primary.
  if (options.sentinel !== undefined && !(await conversation.connect())) return 1
  const stop = new AbortController()
  const onSignal = (): void => stop.abort()
  const questions = new Questions(io)
  const console = shellConsole(parts, questions, stop.signal)
  if (STOP_GENTLY.includes(tool)) process.on('SIGINT', onSignal)
  try {
    return await runToolAt(link, options.db, { tool, options, console })
  } finally {
    process.off('SIGINT', onSignal)
    console.progress('')
    questions.close()
  }
}

function shellConsole(
  { options, io, screen, conversation }: CliParts,
  questions: Questions,
  signal: AbortSignal,
): ToolConsole {
  // In a pipeline, the next program prints to the same terminal.
  const isWatched = io.isTty && 'isTTY' in io.stderr && io.stderr.isTTY === true
  let shown = ''
  const progress = (text: string): void => {
    if (isWatched && text !== shown) io.stderr.write(CLEAR_LINE + (shown = text))
  }
  const overProgress =
    (write: (text: string) => unknown) =>
    (text: string): void => {
      progress('')
      write(text)
    }
  return {
    print: overProgress(screen.reply),
    problem: overProgress(screen.problem),
    styled: (text) => io.stdout.write(text),
    status: (text) => io.stdout.write(CLEAR_LINE + safeLine(text)),
    keepStatus: (ending) => io.stdout.write(`${ending}\n`),
    ask: (prompt) => questions.ask(io.stdin.isTTY === true ? safeLine(prompt) : ''),
    input: () => addAbortSignal(signal, io.stdin),
    issue: (args) => conversation.issue(args, options.repeat, options.intervalMs),
    progress,
    signal,
    mode: conversation.format.mode,
    mayOverwriteFiles: true,
  }
}
