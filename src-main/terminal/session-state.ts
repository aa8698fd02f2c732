import { isRedirect } from '../client/classify-error.ts'
import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { RespValue } from '../resp/reply-value.ts'
import type { Target } from './broadcast/node-roll.ts'
import type { LineCommand } from './line-command.ts'
import type { ReplyFormat } from '../client/replies/reply-format.ts'
import type { TerminalState } from './terminal-state.ts'
import { loginOf } from './typed-login.ts'

/** What a terminal remembers from one line to the next. */
export class SessionState {
  /** Where commands go that name no target themselves. */
  target: Target = 'node'
  /** How replies are printed. */
  format: ReplyFormat
  hintsShown = true
  activity: TerminalState['activity'] = 'idle'
  /** The progress of the running trib subcommand. */
  progress: TerminalState['progress']
  /** Whether the connection is subscribed. Commands can still be sent then. */
  isSubscribed = false
  /** The connection's current database. */
  db = 0
  /** The database the user wants. It is selected again after a reconnect. */
  wantedDb: number
  /** Whether the connection has an open MULTI. */
  inTransaction = false
  /** Whether nothing has been sent since that MULTI. */
  isJustBegun = false
  /** Whether the connection watches keys. */
  isWatching = false
  /** What the user relies on, but the connection lacks: it was refused, got no answer, or ended with an earlier connection. */
  missing: 'multi' | 'watch' | undefined
  /** Whether the connection may have another user than the one that was typed. */
  isLoginLost = false
  /** Whether the user has typed `connect`. */
  isElsewhere = false
  /** A SELECT has not run because its transaction was lost or redirected, so later lines may be meant for either database. */
  isSelectLost = false
  private dbBeforeMulti = 0
  private queuedCount = 0
  /** With their places in the reply to EXEC. */
  private queuedSelects: { readonly at: number; readonly db: number }[] = []
  private wasRedirected = false

  constructor(format: ReplyFormat, wantedDb = 0) {
    this.format = format
    this.wantedDb = wantedDb
  }

  /** Whether the user is between MULTI and EXEC, whatever has become of the connection. */
  get meansTransaction(): boolean {
    return this.inTransaction || this.missing === 'multi'
  }

  private get hasQueuedSelect(): boolean {
    return this.queuedSelects.length > 0
  }

  /** Sets the format or the target that the user prefers from now on. */
  prefer(command: LineCommand & { kind: 'mode' | 'target' }): void {
    if (command.kind === 'mode') this.format = { ...this.format, mode: command.mode }
    else this.target = command.target
  }

  /** Resets the state for a new connection, which is in database `db`. */
  connected(db: number): void {
    this.disconnected()
    this.db = db
  }

  /** Notes that the connection has ended, and with it MULTI and WATCH. */
  disconnected(): void {
    const missing = this.inTransaction ? 'multi' : (this.missing ?? (this.isWatching ? 'watch' : undefined))
    this.isSelectLost ||= this.inTransaction && this.hasQueuedSelect
    if (this.inTransaction) this.end(true)
    this.isWatching = false
    this.missing = missing
  }

  /** Notes a command that got no answer. The commands after it must not run as if it had never been given. */
  noteUnanswered(args: readonly Bytes[]): void {
    this.disconnected()
    if (this.missing === 'multi') return this.noteWithheld(args)
    if (asciiLower(args[0]!) === 'select' && args.length === 2 && /^\d{1,9}$/.test(args[1]!))
      this.wantedDb = Number(args[1])
    if (loginOf(args) !== undefined) this.isLoginLost = true
    this.noteWithheld(args)
  }

  /** Notes a command that did not reach the server, or was refused there. */
  noteWithheld(args: readonly Bytes[]): void {
    const name = asciiLower(args[0]!)
    if (this.inTransaction) return
    if (name === 'watch' && args.length > 1) this.missing ??= 'watch'
    else if (name === 'multi' && args.length === 1) this.missing = 'multi'
    else if (this.missing === 'multi' && name === 'select') this.isSelectLost = true
    else if (this.missing === 'multi' && endsTransaction(args)) this.missing = undefined
  }

  /** Updates the database and the transaction from a command and its reply. Source: redis-cli.c, cliSendCommand. */
  note(args: readonly Bytes[], reply: RespValue): void {
    const failed = reply.type === 'error'
    this.isJustBegun = false
    this.wasRedirected ||= failed && isRedirect(reply.message)
    if (failed) this.noteWithheld(args)
    else if (loginOf(args) !== undefined) this.isLoginLost = false
    if (this.inTransaction && !failed) this.queuedCount++
    switch (asciiLower(args[0]!)) {
      case 'select':
        if (args.length === 2 && !failed) this.select(Number.parseInt(args[1]!, 10) || 0)
        return
      case 'multi':
        if (args.length === 1 && !failed) this.begin()
        return
      case 'watch':
        if (!failed && !this.inTransaction) this.isWatching = true
        return
      case 'unwatch':
        if (!failed && !this.inTransaction) this.end(false)
        return
      case 'exec':
        if (args.length !== 1 || !this.inTransaction) return
        this.isSelectLost ||= failed && this.wasRedirected && this.hasQueuedSelect
        this.end(failed || reply.type === 'nil')
        if (reply.type === 'array') this.keepSelected(reply.items)
        return
      case 'discard':
        if (args.length === 1 && !failed) this.end(true)
        return
      case 'reset':
        if (args.length === 1 && !failed) this.reset()
        return
      default:
    }
  }

  private select(db: number): void {
    this.db = this.wantedDb = db
    if (this.inTransaction) this.queuedSelects.push({ at: this.queuedCount - 1, db })
    else this.isSelectLost = false
  }

  /** A queued SELECT can fail although the transaction runs. */
  private keepSelected(replies: readonly RespValue[]): void {
    if (!this.hasQueuedSelect) return
    const selected = this.queuedSelects.findLast(({ at }) => replies[at]?.type !== 'error')
    this.db = this.wantedDb = selected?.db ?? this.dbBeforeMulti
  }

  private begin(): void {
    this.queuedCount = 0
    this.queuedSelects = []
    this.wasRedirected = false
    this.inTransaction = this.isJustBegun = true
    this.dbBeforeMulti = this.db
  }

  /** Ends the transaction. If it did not run, a SELECT queued in it did not happen either. */
  private end(undone: boolean): void {
    this.inTransaction = this.isWatching = false
    this.missing = undefined
    if (undone) this.db = this.wantedDb = this.dbBeforeMulti
  }

  private reset(): void {
    this.end(false)
    this.isLoginLost = this.isSelectLost = false
    this.db = this.wantedDb = 0
  }
}

export function endsTransaction(args: readonly Bytes[]): boolean {
  return args.length === 1 && ['exec', 'discard', 'reset'].includes(asciiLower(args[0]!))
}
