import { bytesFromText } from '../shared/text.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { ClusterLink } from './cluster-link.ts'
import { completions } from './completion.ts'
import { Conversation } from './conversation.ts'
import { hintFor } from './hints.ts'
import { History } from './history.ts'
import { KeyDecoder, type Key } from './key-decoder.ts'
import { KnownDocs } from './known-docs.ts'
import { isSecretLine, readLineCommand, type LineCommand } from './line-command.ts'
import { LineEditor, type EditorEvent } from './line-editor.ts'
import { LineRunner } from './line-runner.ts'
import { ProgressLine } from './progress-line.ts'
import { Question } from './question.ts'
import { STANDARD_FORMAT } from '../client/replies/reply-format.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { SessionScreen } from './session-screen.ts'
import type { SessionState } from './session-state.ts'
import type { TerminalSessionOptions } from './session-options.ts'
import type { TerminalLink } from './terminal-link.ts'
import type { TerminalState } from './terminal-state.ts'
import { ENGLISH } from './terminal-words.ts'
import { seeded } from './trib-line.ts'

/** How long to wait after a lone ESC for the rest of a sequence. */
const ESCAPE_WAIT_MS = 50
const SLOW_MS = 500
/** How many keys are kept while a command runs. With more, all are dropped. */
const MAX_WAITING_KEYS = 4096
const PASTE_MODE_ON = '\x1b[?2004h'
const PASTE_MODE_OFF = '\x1b[?2004l'
const CLEAR_SCREEN = '\x1b[H\x1b[2J'

/**
 * A redis-cli session for any terminal: takes its input and produces its output. Has line editing, history, hints and completion.
 * Runs one command at a time, and keeps what is typed in the meantime for the next line. Ctrl-C stops the running command.
 */
export class TerminalSession {
  private readonly options: TerminalSessionOptions
  private readonly conversation: Conversation
  private readonly docs: KnownDocs
  private readonly state: SessionState
  private readonly runner: LineRunner
  private readonly link: TerminalLink
  private readonly decoder = new KeyDecoder()
  private readonly editor: LineEditor
  private readonly history: History
  private readonly screen: SessionScreen
  private readonly progressLine: ProgressLine
  private phase: 'editing' | 'asking' | 'running' | 'closed' = 'running'
  private question: Question | undefined
  private columns: number
  private hasDroppedKeys = false
  private waitingKeys: Key[] = []
  private waitingLines: string[] = []
  private escapeTimer: NodeJS.Timeout | undefined
  private toldState = ''

  constructor(options: TerminalSessionOptions) {
    this.options = options
    this.columns = options.columns
    this.history = options.history ?? new History()
    this.link = options.link ?? new ClusterLink({ client: options.client!, words: options.words })
    this.progressLine = new ProgressLine(() => this.columns)
    const screen = new SessionScreen(options.output)
    this.screen = screen
    const columns = (): number => this.columns
    this.docs = new KnownDocs(this.link)
    this.conversation = new Conversation({
      link: this.link,
      screen,
      docs: this.docs,
      format: options.format ?? STANDARD_FORMAT,
      interactive: true,
      columns,
      cluster: options.cluster ?? options.client !== undefined,
      explain: true,
      typesOverStream: true,
      words: options.words,
      showPushes: options.showPushes ?? true,
      ...(options.db === undefined ? {} : { db: options.db }),
    })
    this.state = this.conversation.state
    this.runner = new LineRunner({
      conversation: this.conversation,
      link: this.link,
      screen,
      trib: options.trib && seeded(options.trib, this.link),
      onAnswers: options.onAnswers,
      words: options.words,
      reader: {
        ask: (question) => this.ask(question),
        progress: (progress) => this.showProgress(progress),
        columns,
        stateChanged: () => this.tellState(),
        status: (text) => this.screen.write(this.progressLine.showText(safeLine(text))),
        clear: () => this.screen.write(CLEAR_SCREEN),
        quit: () => this.quit(),
      },
    })
    this.editor = new LineEditor({
      columns: options.columns,
      history: this.history,
      complete: (line) => completions(line, this.docs.all),
      hint: (line) => (this.state.hintsShown ? hintFor(line, this.docs.all) : undefined),
    })
    this.link.onLost(() => this.showLink())
    this.link.onMoved?.((to) => this.attend(this.followTo(to)))
    // For the whole session: lines pasted while a command runs need their confirmation too.
    this.screen.write(PASTE_MODE_ON)
    this.attend(this.begin())
  }

  /** Takes input from the terminal: keys, pastes, and answers to queries, which are ignored. */
  input(data: string): void {
    if (this.phase === 'closed') return
    clearTimeout(this.escapeTimer)
    this.take(this.decoder.decode(data))
    if (this.decoder.waiting) this.escapeTimer = setTimeout(() => this.take(this.decoder.flush()), ESCAPE_WAIT_MS)
  }

  resize(columns: number): void {
    this.columns = columns
    this.editor.resize(columns)
    this.question?.editor.resize(columns)
  }

  /** Sets the format or the target, as typing the line would. The prompt shows the new target at once. */
  prefer(command: LineCommand & { kind: 'mode' | 'target' }): void {
    this.state.prefer(command)
    if (this.phase === 'editing') this.screen.write(this.editor.hide() + this.editor.redraw(this.conversation.prompt))
    this.tellState()
  }

  /** Stops whatever is running: a stream, a command, a question or a trib operation. Works while the user is typing too. */
  stop(): void {
    if (this.phase === 'asking') this.question?.press({ kind: 'key', name: 'ctrl-c' })
    else if (this.phase === 'running') this.interruptCommand()
    else if (this.phase === 'editing' && this.state.isSubscribed) {
      this.screen.write(this.editor.hide())
      this.leaveEditing()
      this.interruptCommand()
    }
  }

  /** Ends the session and its connection. Does not call `onClose`. */
  close(): void {
    if (this.phase === 'closed') return
    this.phase = 'closed'
    clearTimeout(this.escapeTimer)
    this.screen.close(PASTE_MODE_OFF)
    this.question?.abandon()
    this.runner.close()
    this.link.close()
  }

  private async begin(): Promise<void> {
    for (const preference of this.options.preferences ?? []) await this.runner.run(preference)
    await this.conversation.connect()
    this.learnDocs()
    this.askForLine()
  }

  /** Updates the prompt when the connection was lost or replaced. A line being typed stays. */
  private showLink(): void {
    if (this.phase === 'editing' && !this.state.isSubscribed)
      this.screen.write(this.editor.hide() + this.editor.redraw(this.conversation.prompt))
    this.tellState()
  }

  /** Tells that the primary has moved. Connects to the new one at once, unless something on the old connection goes on. */
  private async followTo(to: NodeAddress): Promise<void> {
    this.screen.notice(`${safeLine((this.options.words ?? ENGLISH).movedTo(formatAddress(to)))}\n`)
    if (this.phase !== 'editing' || this.state.isSubscribed || this.state.inTransaction) return
    await this.conversation.connect(true)
    this.showLink()
  }

  /** Handles failures of background work. These are our own bugs: the session prints the error and ends, and the app goes on. */
  private attend(work: Promise<void>): void {
    work.catch((error: unknown) => {
      this.screen.write(`\r\nslotscope: internal error: ${safeLine(String(error))}\r\n`)
      this.quit()
    })
  }

  /** Reads the server's documentation for hints and completion, in the background. */
  private learnDocs(): void {
    this.attend(
      this.docs.learn(this.state).then((isNew) => {
        // Redraws the line being typed, which may have a hint now.
        if (isNew && this.phase === 'editing') this.screen.above('')
      }),
    )
  }

  private take(keys: readonly Key[]): void {
    for (const key of keys) {
      if (this.phase === 'closed') return
      if (this.phase === 'editing') this.press(key)
      else if (this.phase === 'asking' && !this.question!.isAnswered) this.question!.press(key)
      else if (key.kind === 'key' && key.name === 'ctrl-c') this.interruptCommand()
      else if (this.state.isSubscribed) this.typeOverStream(key)
      else this.keepForLater(key)
    }
  }

  private keepForLater(key: Key): void {
    // These keys are not on the screen yet, so the user can't take them back in another way.
    if (key.kind === 'key' && key.name === 'escape') [this.waitingKeys, this.hasDroppedKeys] = [[], false]
    else if (this.waitingKeys.length < MAX_WAITING_KEYS) this.waitingKeys.push(key)
    else this.hasDroppedKeys = true
  }

  /** After an overflow, the last line has lost its end, and later ones are missing. */
  private takeWaitingKeys(): Key[] {
    const keys = this.waitingKeys.splice(0)
    if (!this.hasDroppedKeys) return keys
    this.hasDroppedKeys = false
    this.screen.above(`${(this.options.words ?? ENGLISH).typedTooFarAhead}\r\n`)
    return []
  }

  /** Opens a prompt when a key is pressed while messages come in, as redis-cli does since 7.2. */
  private typeOverStream(key: Key): void {
    this.edit()
    this.press(key)
  }

  private edit(): void {
    this.phase = 'editing'
    this.screen.bottom = this.editor
    this.screen.write(this.editor.start(this.conversation.prompt))
  }

  private leaveEditing(): void {
    this.phase = 'running'
    this.screen.bottom = this.progressLine
  }

  private press(key: Key): void {
    const step = this.editor.press(key)
    this.screen.write(step.output)
    if (step.event !== undefined) this.react(step.event)
  }

  private react(event: EditorEvent): void {
    if (this.state.isSubscribed) {
      this.reactOverStream(event)
      return
    }
    switch (event.kind) {
      case 'line':
        this.leaveEditing()
        this.attend(this.run(event.line))
        return
      case 'lines':
        this.waitingLines = [...event.lines]
        this.nextLine()
        return
      case 'interrupt':
        if (event.line === '' && this.options.interruptCloses === true) this.quit()
        else this.askForLine()
        return
      case 'end':
        this.quit()
    }
  }

  private reactOverStream(event: EditorEvent): void {
    this.leaveEditing()
    if (event.kind === 'end') this.quit()
    else if (event.kind === 'interrupt' && event.line === '') this.conversation.abort()
    else if (event.kind === 'line') this.attend(this.run(event.line))
    else if (event.kind === 'lines') event.lines.forEach((line) => this.attend(this.run(line)))
  }

  private interruptCommand(): void {
    this.waitingKeys = []
    this.hasDroppedKeys = false
    this.waitingLines = []
    this.screen.above('^C\r\n')
    this.runner.abort()
  }

  private async run(line: string): Promise<void> {
    const command = readLineCommand(bytesFromText(line))
    this.remember(line, command)
    const isOverStream = this.state.isSubscribed
    const startedAt = performance.now()
    await this.runner.run(command)
    this.dropQuestion()
    // The next key opens a prompt again while the stream runs on.
    if (this.isClosed() || isOverStream) return
    this.endProgress()
    this.learnDocs()
    const elapsedMs = performance.now() - startedAt
    if (command.kind === 'command' && elapsedMs >= SLOW_MS) this.screen.write(`(${(elapsedMs / 1000).toFixed(2)}s)\r\n`)
    this.nextLine()
  }

  private remember(line: string, command: LineCommand): void {
    if (command.kind === 'nothing' || isSecretLine(command, bytesFromText(line))) return
    if (this.history.add(line)) this.options.onHistory?.(line)
  }

  /** Runs the next pasted line, or shows the prompt if there is none. */
  private nextLine(): void {
    const line = this.waitingLines.shift()
    if (line === undefined) {
      this.askForLine()
      return
    }
    this.leaveEditing()
    this.screen.write(`${this.conversation.prompt}${safeLine(line)}\r\n`)
    this.attend(this.run(line))
  }

  private askForLine(): void {
    if (this.isClosed()) return
    if (this.phase === 'editing') this.screen.write(this.editor.hide())
    this.edit()
    this.tellState()
    this.take(this.takeWaitingKeys())
  }

  /** Asks a question while a command runs. The answer does not go into the history. */
  private async ask(text: string): Promise<string | undefined> {
    if (this.isClosed()) return undefined
    this.screen.write(this.progressLine.hide())
    const question = new Question(text, this.columns, (output) => this.screen.write(output))
    this.question = question
    this.screen.bottom = question.editor
    this.phase = 'asking'
    const { activity } = this.state
    this.state.activity = 'question'
    this.tellState()
    const answer = await question.answered
    if (this.question !== question) return answer
    this.question = undefined
    this.screen.bottom = this.progressLine
    this.state.activity = activity
    if (this.phase === 'asking') this.phase = 'running'
    this.tellState()
    return answer
  }

  /** A command may end while its question still waits. */
  private dropQuestion(): void {
    const { question } = this
    if (question === undefined) return
    this.question = undefined
    this.screen.write(question.editor.hide())
    this.screen.bottom = this.progressLine
    question.abandon()
  }

  private showProgress(progress: NonNullable<TerminalState['progress']>): void {
    if (this.phase !== 'running') return
    this.state.progress = progress
    this.screen.write(this.progressLine.show(progress))
    this.tellState()
  }

  private endProgress(): void {
    this.screen.write(this.progressLine.end())
    this.state.progress = undefined
  }

  private tellState(): void {
    if (this.isClosed()) return
    const { activity, format, target, progress, wantedDb, isElsewhere } = this.state
    const { host, port } = this.link.address
    const state: TerminalState = {
      activity,
      address: { host, port },
      db: wantedDb,
      isConnected: this.link.isOpen,
      isElsewhere,
      mode: format.mode,
      target,
      progress,
    }
    const text = JSON.stringify(state)
    if (text === this.toldState) return
    this.toldState = text
    this.options.onState?.(state)
  }

  private quit(): void {
    this.close()
    this.options.onClose()
  }

  private isClosed(): boolean {
    return this.phase === 'closed'
  }
}
