import { homedir } from 'node:os'
import { extname, resolve } from 'node:path'
import { asciiLower } from '../../shared/ascii.ts'
import { bytesFromText } from '../../shared/text.ts'
import type { Conversation, Screen } from '../conversation.ts'
import { BadOption, optionLines, readOption } from '../option-table.ts'
import type { TerminalLink } from '../terminal-link.ts'
import { chunksOfFile } from './eval.ts'
import { runToolAt } from './linked-tool.ts'
import type { ToolConsole } from './tool.ts'
import { defaultToolOptions, TOOL_OPTIONS, type ToolName, type ToolOptions } from './tool-options.ts'

export interface Prompt extends Pick<ToolConsole, 'status' | 'ask' | 'signal'> {
  readonly conversation: Conversation
  readonly link: TerminalLink
  readonly screen: Screen
}

/** The first would keep the whole app busy, and the second overwrites keys without asking. */
const SHELL_ONLY: readonly ToolName[] = ['intrinsic-latency', 'lru-test']
const COMMAND_FILES = ['.txt', '.resp', '.redis', '.aof']

/** Runs a line such as `--scan --pattern 'user:*'` for the server or cluster of a prompt. */
export async function runTypedTool(words: readonly string[], prompt: Prompt): Promise<void> {
  const { conversation, link, screen } = prompt
  if (words[0] === '--help') return screen.notice(`${optionLines(TOOL_OPTIONS)}\n`)
  try {
    const { tool, options, inputFile } = readLine(words)
    if (link.isOpen || (await conversation.connect()))
      await runToolAt(link, conversation.state.wantedDb, { tool, options, console: consoleOf(prompt, inputFile) })
  } catch (error) {
    if (!(error instanceof BadOption)) throw error
    screen.problem(bytesFromText(`${error.message}\n`))
  }
}

function readLine(words: readonly string[]): { tool: ToolName; options: ToolOptions; inputFile: string } {
  const options = defaultToolOptions()
  let at = 0
  while (words[at]?.startsWith('-') === true) at = readOption(TOOL_OPTIONS, options, words, at)
  options.command = words.slice(at)
  const { tool, command } = options
  if (tool === undefined) throw new BadOption('Say what to do, such as --scan. --help lists everything.')
  if (SHELL_ONLY.includes(tool)) throw new BadOption(`Run this in a shell: slotscope cli --${tool}`)
  if (tool === 'pipe') return { tool, options, inputFile: pathOf(command.join(' ').replace(/^< ?/, ''), COMMAND_FILES) }
  if (tool === 'eval') options.scriptFile = pathOf(options.scriptFile, ['.lua'])
  else if (command.length > 0)
    throw new BadOption(`--${tool} has no use for '${command[0]}'. --help lists the options.`)
  if (tool === 'rdb' || tool === 'functions-rdb') options.rdbFile = pathOf(options.rdbFile, ['.rdb'])
  return { tool, options, inputFile: '' }
}

/** A pasted line, or a page that was taken over, must not send just any file to a server or write just any file. */
function pathOf(typed: string, endings: readonly string[]): string {
  if (!endings.includes(asciiLower(extname(typed))))
    throw new BadOption(`Name a file that ends in ${endings.join(' or ')}. In a shell, slotscope cli takes any file.`)
  return resolve(typed.replace(/^~(?=[/\\])/, () => homedir()))
}

function consoleOf({ conversation, screen, status, ask, signal }: Prompt, inputFile: string): ToolConsole {
  let shown = ''
  return {
    print: (bytes) => screen.reply(bytes),
    problem: (bytes) => screen.problem(bytes),
    styled: (text) => screen.notice(text),
    status: (text) => status((shown = text)),
    keepStatus(ending) {
      status('')
      screen.reply(bytesFromText(`${shown}${ending}\n`))
      shown = ''
    },
    progress: status,
    input: () => chunksOfFile(inputFile, signal),
    issue(args) {
      const abort = (): void => conversation.abort()
      signal.addEventListener('abort', abort)
      return conversation.issue(args).finally(() => signal.removeEventListener('abort', abort))
    },
    ask,
    signal,
    mode: conversation.format.mode,
    mayOverwriteFiles: false,
  }
}
