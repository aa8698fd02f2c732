import { asciiLower, asciiTrim, asciiUpper } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { bytesFromText } from '../shared/text.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import type { Progress } from '../trib/api.ts'
import type { Answers } from './broadcast/answers.ts'
import type { Target } from './broadcast/node-roll.ts'
import { mayChange, notForSeveral } from './broadcast/precaution.ts'
import { connectFailureLine } from './connect-failure-line.ts'
import { isStreamCommand, type Conversation, type Screen } from './conversation.ts'
import type { LineCommand } from './line-command.ts'
import type { SessionState } from './session-state.ts'
import type { TerminalLink } from './terminal-link.ts'
import type { TerminalState } from './terminal-state.ts'
import { ENGLISH, type TerminalWords } from './terminal-words.ts'
import type { TribRunner } from './trib-dialog.ts'

/* Every line passes here before anything is sent: commands, commands for several nodes, and `trib`. */

/** Where the lines come from: a terminal session, or a pipe, which cannot answer questions or show progress. */
export interface LineReader {
  /** Asks the user for a line. If missing, nothing is asked. @returns undefined when there will be no answer */
  readonly ask?: (question: string) => Promise<string | undefined>
  readonly progress?: (progress: Progress) => void
  /** Shows a line in place of the last one that it showed. If missing, nobody is there to watch a tool. */
  readonly status?: (text: string) => void
  readonly columns?: () => number
  /** Called when a line begins to run that takes a while. */
  readonly stateChanged?: () => void
  readonly clear?: () => void
  readonly quit?: () => void
}

export interface LineRunnerOptions {
  readonly conversation: Conversation
  readonly link: TerminalLink
  readonly screen: Screen
  readonly reader: LineReader
  readonly trib?: TribRunner | undefined
  /** Called with the answers of several nodes, so that they can also be shown outside the terminal. */
  readonly onAnswers?: ((answers: Answers) => void) | undefined
  readonly words?: TerminalWords | undefined
}

/** Width limit for answers in the terminal if they are also shown next to it, where they take up part of its room. */
const COLUMNS_BESIDE = 40
/** Commands that go to the prompt's node, regardless of the session's target. */
const ALWAYS_HERE = new Set(['help', '?'])
/** What a line may be while messages come in. Others are ignored then. */
const DURING_STREAM = new Set<LineCommand['kind']>(['say', 'quit', 'command'])

const OPEN_TRANSACTION = 'A transaction is open on this connection; finish it with EXEC or DISCARD first.'

/** Runs parsed lines, one at a time. */
export class LineRunner {
  private readonly options: LineRunnerOptions
  private readonly conversation: Conversation
  private readonly state: SessionState
  private stop: AbortController | undefined

  constructor(options: LineRunnerOptions) {
    this.options = options
    this.conversation = options.conversation
    this.state = options.conversation.state
  }

  /** Runs a line. While messages come in, only commands are sent. */
  async run(command: LineCommand): Promise<void> {
    const {
      conversation,
      state,
      options: { reader },
    } = this
    if (state.isSubscribed && !DURING_STREAM.has(command.kind)) return
    switch (command.kind) {
      case 'nothing':
        return
      case 'say':
        return this.say(command.text)
      case 'quit':
        return reader.quit?.()
      case 'clear':
        return reader.clear?.()
      case 'hints':
        state.hintsShown = command.shown
        return
      case 'mode':
      case 'target':
        return state.prefer(command)
      case 'connect':
        state.isLoginLost = false
        state.isElsewhere = true
        return this.during('command', () => conversation.connect(false, { host: command.host, port: command.port }))
      case 'command':
        return this.runCommand(command.args, command.repeat)
      case 'several':
        return this.during('several', () => this.runAtSeveral(command.target, command.args))
      case 'trib':
        return this.during('trib', () => this.runTrib(command.args))
      case 'tool':
        return this.during('tool', () => this.runTool(command.args))
    }
  }

  /** Handles Ctrl-C. */
  abort(): void {
    if (this.stop !== undefined) this.stop.abort()
    else this.conversation.abort()
  }

  /** Stops what is running, because the session ends. */
  close(): void {
    this.stop?.abort()
  }

  /** Tells the reader what is going on while `act` runs. */
  private async during(activity: TerminalState['activity'], act: () => Promise<unknown>): Promise<void> {
    this.state.activity = activity
    this.options.reader.stateChanged?.()
    try {
      await act()
    } finally {
      this.state.activity = 'idle'
    }
  }

  private async runCommand(args: readonly Bytes[], repeat: number): Promise<void> {
    const {
      conversation,
      state: { isSubscribed, target },
    } = this
    if (isSubscribed) return conversation.sendWhileSubscribed(args)
    if (target !== 'node' && !ALWAYS_HERE.has(asciiLower(args[0]!)))
      return this.during('several', () => this.runAtSeveral(target, args))
    return this.during(isStreamCommand(args) ? 'stream' : 'command', () => conversation.issue(args, repeat))
  }

  private async runAtSeveral(target: Target, args: readonly Bytes[]): Promise<void> {
    const { screen, reader, onAnswers } = this.options
    const refusal = this.state.meansTransaction ? OPEN_TRANSACTION : notForSeveral(args)
    if (refusal !== undefined) return void this.conversation.refuse(refusal)
    const answers = await this.stoppable((signal) => this.askSeveral(target, args, signal))
    if (answers === 'stopped') return this.giveUpWaiting()
    if (answers === undefined) {
      this.conversation.hasLostTheWay = true
      return
    }
    const { answerLines } = await import('./broadcast/answers-text.ts')
    const columns = reader.columns?.()
    const width = onAnswers === undefined || columns === undefined ? columns : Math.min(columns, COLUMNS_BESIDE)
    for (const line of answerLines(answers, width)) screen.notice(`${line}\n`)
    onAnswers?.(answers)
  }

  private async askSeveral(target: Target, args: readonly Bytes[], signal: AbortSignal): Promise<Answers | undefined> {
    const { link, screen } = this.options
    // A script's single command starts sooner without it.
    const { broadcast, BroadcastRefusal, listTargetNodes } = await import('./broadcast/broadcast.ts')
    try {
      if (!link.isOpen && !(await this.conversation.connect())) return undefined
      if (!this.conversation.maySend(args)) return undefined
      const nodes = await listTargetNodes(link, target)
      if (!(await this.isConfirmed(args, nodes.length)) || signal.aborted) return undefined
      return await broadcast(link, nodes, target, args, (kind) => this.conversation.noteFailureBeside(args, kind))
    } catch (error) {
      if (error instanceof BroadcastRefusal) this.conversation.refuse(error.message)
      else if (error instanceof ConnectFailure) screen.problem(`${connectFailureLine(error)}\n`)
      else throw error
      return undefined
    }
  }

  /** Asks before sending a command that may change something to several nodes. Does not ask a pipe, which cannot answer. */
  private async isConfirmed(args: readonly Bytes[], nodeCount: number): Promise<boolean> {
    const { link, reader } = this.options
    if (reader.ask === undefined || !(await mayChange(link, args))) return true
    const answer = await reader.ask(
      (this.options.words ?? ENGLISH).sendToSeveral(asciiUpper(args[0]!), nodeCount, this.state.db),
    )
    return /^y(es)?$/i.test(asciiTrim(answer) ?? '')
  }

  private async runTrib(args: readonly string[]): Promise<void> {
    const { trib, link, screen, reader } = this.options
    if (this.state.meansTransaction) return void this.conversation.refuse(OPEN_TRANSACTION)
    if (trib === undefined) return this.tell('trib is not available here; use slotscope trib.')
    this.stop = new AbortController()
    const { signal } = this.stop
    signal.addEventListener('abort', () => screen.notice('Stopping at the next safe point…\n'))
    try {
      await trib(args, {
        signal,
        database: this.state.wantedDb,
        credentials: link.access.credentials,
        onFailure: () => void (this.conversation.hasLostTheWay = true),
        print: (line) => screen.notice(`${line}\n`),
        progress: (progress) => reader.progress?.(progress),
        ask: async (question) => (signal.aborted ? undefined : reader.ask?.(question)),
      })
    } finally {
      this.stop = undefined
    }
  }

  private async runTool(args: readonly string[]): Promise<void> {
    const {
      conversation,
      link,
      screen,
      reader: { status, ask },
    } = this.options
    // In a pipe such a line is a comment or a mistake, and gets the server's error as with redis-cli.
    if (status === undefined || ask === undefined) return void (await conversation.issue(args.map(bytesFromText)))
    const { signal } = (this.stop = new AbortController())
    try {
      const { runTypedTool } = await import('./tools/typed-tool.ts')
      await runTypedTool(args, { conversation, link, screen, status, ask, signal })
    } finally {
      this.stop = undefined
    }
  }

  /** Opens a new connection, since a reply to the abandoned command may still come on the old one. */
  private async giveUpWaiting(): Promise<void> {
    this.options.link.drop()
    await this.conversation.connect()
  }

  /** Waits for `act`, but no longer than until Ctrl-C. A later result is ignored. */
  private async stoppable<T>(act: (signal: AbortSignal) => Promise<T>): Promise<T | 'stopped'> {
    this.stop = new AbortController()
    const { signal } = this.stop
    const stopped = new Promise<'stopped'>((resolve) => signal.addEventListener('abort', () => resolve('stopped')))
    try {
      return await Promise.race([act(signal), stopped])
    } finally {
      this.stop = undefined
    }
  }

  private say(bytes: Bytes): void {
    this.options.screen.reply(`${bytes}\n`)
  }

  private tell(text: string): void {
    this.say(bytesFromText(text))
  }
}
