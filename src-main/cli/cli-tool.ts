import { addAbortSignal } from 'node:stream'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { SentinelLink } from '../terminal/sentinel-link.ts'
import { runTool } from '../terminal/tools/run-tool.ts'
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
    const { address } = link
    const code = await runTool(tool, options, { ...link.access, db: options.db }, console)
    const doubt = tool === 'pipe' && link instanceof SentinelLink ? await doubtAboutWrites(link, address) : undefined
    if (doubt !== undefined) console.problem(`${doubt}\n`)
    return doubt === undefined ? code : code || 1
  } finally {
    process.off('SIGINT', onSignal)
    console.progress('')
    questions.close()
  }
}

async function doubtAboutWrites(link: SentinelLink, primary: NodeAddress): Promise<string | undefined> {
  try {
    return (await link.staysPrimary(primary))
      ? undefined
      : `The sentinels are replacing ${formatAddress(primary)}, or have replaced it, so the writes that it took may be lost. Check the new primary.`
  } catch (error) {
    if (!(error instanceof ConnectFailure)) throw error
    return `It could not be checked that ${formatAddress(primary)} is still the primary. ${error.message}`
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
