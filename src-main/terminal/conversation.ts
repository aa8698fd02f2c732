import { setTimeout as sleep } from 'node:timers/promises'
import { isRedirect } from '../client/classify-error.ts'
import { asciiLower } from '../shared/ascii.ts'
import type { Bytes } from '../shared/bytes.ts'
import { replyBytes, type RespValue } from '../resp/reply-value.ts'
import { bytesFromText } from '../shared/text.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../shared/address.ts'
import { isKnownToLook } from '../client/commands/command-effect.ts'
import { ConnectFailure } from '../client/connect-failure.ts'
import { nextHop } from '../client/next-hop.ts'
import { connectFailureLine } from './connect-failure-line.ts'
import { helpText } from './help-text.ts'
import type { KnownDocs } from './known-docs.ts'
import { formatPush, formatReply, type ReplyFormat } from '../client/replies/reply-format.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { endsTransaction, SessionState } from './session-state.ts'
import type { FollowedRedirect, TerminalLink } from './terminal-link.ts'
import { formatTable } from './tables/reply-table.ts'
import { ENGLISH, type TerminalWords } from './terminal-words.ts'
import { loginOf } from './typed-login.ts'
import { repliesWithText } from '../client/replies/verbatim-command.ts'

/** Where a conversation prints. */
export interface Screen {
  /** Prints a formatted reply, which may contain hostile bytes. */
  reply(bytes: Bytes): void
  /** Prints connection problems and the like, which redis-cli sends to standard error. */
  problem(bytes: Bytes): void
  /** Prints our own text, which may have colours. */
  notice(text: string): void
}

export interface ConversationOptions {
  readonly link: TerminalLink
  readonly screen: Screen
  readonly format: ReplyFormat
  /** Print a line for each redirect, as redis-cli's interactive mode does. */
  readonly interactive: boolean
  /** Follow MOVED and ASK (-c). */
  readonly cluster: boolean
  /** Explain routing errors such as CROSSSLOT, which redis-cli does not. For people, not for scripts. */
  readonly explain: boolean
  /** Print an error reply as a problem, and make `issue` fail (-e). */
  readonly failOnError?: boolean
  readonly db?: number
  /** Print RESP3 pushes outside a stream. */
  readonly showPushes?: boolean
  /** The user can type commands while messages come in, and is told so. */
  readonly typesOverStream?: boolean
  /** Maximum width of tables; undefined for no limit. */
  readonly columns?: () => number
  /** If missing, they are loaded at the first `help`: that takes longer than most commands. */
  readonly docs?: KnownDocs
  readonly words?: TerminalWords | undefined
}

const STREAM_COMMANDS = new Set(['subscribe', 'psubscribe', 'ssubscribe', 'monitor'])

/** Whether a command has endless replies. */
export function isStreamCommand(args: readonly Bytes[]): boolean {
  return STREAM_COMMANDS.has(asciiLower(args[0]!))
}

export function redirectLine({ slot, to }: FollowedRedirect): Bytes {
  return `-> Redirected to slot [${slot}] located at ${formatAddress(to)}\n`
}

const CONFIRMATIONS = new Set(['subscribe', 'psubscribe', 'ssubscribe'])
const FAREWELLS = new Set(['unsubscribe', 'punsubscribe', 'sunsubscribe'])

/**
 * A user's dialogue with a server, as in redis-cli. Connects if needed, sends commands, prints replies and keeps the state for the prompt.
 * Prints to a Screen. Does not read input: the caller does that, and calls `issue` and `abort`.
 */
export class Conversation {
  /** Whether the last command got an error reply. */
  lastReplyFailed = false
  /** The error message of the last command; empty if it had none. */
  lastError = ''
  /** Whether any command was not sent, got no answer, or ended in a redirect that was not followed. */
  hasLostTheWay = false
  readonly state: SessionState
  private readonly options: ConversationOptions
  private readonly link: TerminalLink
  private readonly words: TerminalWords
  /** The connection that has the open MULTI or WATCH. */
  private tiedTo: number | undefined
  private docs: KnownDocs | undefined
  private aborted = false
  private endStream: (() => void) | undefined
  private sleeping: AbortController | undefined
  /** The last redirect target of the running command. */
  private sentOnTo: NodeAddress | undefined

  constructor(options: ConversationOptions) {
    this.options = options
    this.link = options.link
    this.words = options.words ?? ENGLISH
    this.docs = options.docs
    this.state = new SessionState(options.format, options.db)
    if (options.showPushes === true) this.link.onPush((push) => this.showPush(push))
  }

  get format(): ReplyFormat {
    return this.state.format
  }

  /**
   * `host:port[db](TX)> `, or `not connected> ` (redis-cli.c, cliRefreshPrompt; "(subscribed mode)" since 7.2). Says so if commands go
   * to several nodes.
   */
  get prompt(): string {
    if (!this.link.isOpen) return 'not connected> '
    const { host, port } = this.link.address
    const { db, meansTransaction, isSubscribed, target } = this.state
    const place = host.startsWith('/') ? `redis ${host}` : `${host.includes(':') ? `[${host}]` : host}:${port}`
    return `${place}${db === 0 ? '' : `[${db}]`}${meansTransaction ? '(TX)' : ''}${isSubscribed ? '(subscribed mode)' : ''}${target === 'node' ? '' : `(${target})`}> `
  }

  /** Connects, and prints any problem unless `quiet`. @returns false when the connection failed */
  async connect(quiet = false, address?: NodeAddress): Promise<boolean> {
    if (address !== undefined) this.docs?.forget()
    this.state.disconnected()
    try {
      const opened = await this.link.open(this.state.wantedDb, address)
      this.state.connected(opened.db)
      if (opened.isLoginLost === true) this.state.isLoginLost = true
      for (const line of opened.problems) this.options.screen.problem(`${line}\n`)
      return true
    } catch (error) {
      if (!quiet) this.options.screen.problem(`${connectFailureLine(error)}\n`)
      return false
    }
  }

  /** Runs a command `repeat` times (forever if negative), `intervalMs` apart. @returns false when it failed (see `failOnError`) */
  async issue(args: readonly Bytes[], repeat = 1, intervalMs = 0): Promise<boolean> {
    this.aborted = false
    if (['help', '?'].includes(asciiLower(args[0]!))) return this.help(args.slice(1))
    if (repeat === 0) return this.link.isOpen || this.connect()
    for (let done = 0; (repeat < 0 || done < repeat) && !this.isAborted(); done++) {
      if (!(await this.attempt(args))) return false
      if (intervalMs > 0) await this.pause(intervalMs)
    }
    return true
  }

  /**
   * After a refused SELECT the connection is in database 0, and after a lost login it has another user. redis-cli would go on. Here
   * only commands without keys are sent.
   */
  maySend(args: readonly Bytes[]): boolean {
    const { db, wantedDb, isLoginLost, isSelectLost } = this.state
    if (isKnownToLook(args) || isStreamCommand(args)) return true
    if (isLoginLost) return this.refuse(this.words.withheld.login)
    if (isSelectLost) return this.refuse(this.words.withheld.select)
    return (
      db === wantedDb ||
      this.refuse(`Not sent, because database ${wantedDb} is not selected. Log in, or choose a database with SELECT.`)
    )
  }

  /** Notes that one of several nodes gave an error reply, or none. */
  noteFailureBeside(args: readonly Bytes[], kind: 'error' | 'unanswered'): void {
    if (kind === 'unanswered' || this.options.failOnError === true || this.isGuarded(args)) this.hasLostTheWay = true
  }

  /** Prints why something is not done. A script ends with exit code 1 then. */
  refuse(reason: string): false {
    this.hasLostTheWay = true
    this.options.screen.problem(bytesFromText(`${reason}\n`))
    return false
  }

  /** Sends a command while subscribed. Its reply appears among the messages. */
  sendWhileSubscribed(args: readonly Bytes[]): void {
    this.link.sendToStream(args)
  }

  /** Handles Ctrl-C. Ends a stream or a repetition, or stops waiting for a reply, which takes a new connection. */
  abort(): void {
    this.aborted = true
    this.sleeping?.abort()
    if (this.endStream === undefined && this.sleeping === undefined) this.link.drop()
    this.endStream?.()
  }

  /** Sends a command, over a new connection if needed, unless it would run without what the commands before it have set up. */
  private async attempt(args: readonly Bytes[]): Promise<boolean> {
    const { state, link } = this
    if ((state.inTransaction || state.isWatching) && (!link.isOpen || link.connectionNumber !== this.tiedTo)) {
      state.disconnected()
      link.drop()
    }
    const name = asciiLower(args[0]!)
    if (state.missing === 'multi' && name === 'reset' && endsTransaction(args)) state.noteWithheld(args)
    if (state.missing === 'multi' || (state.missing === 'watch' && name === 'multi')) return this.withhold(args)
    if (link.isOpen || (await this.connect())) return this.maySend(args) && this.once(args)
    this.hasLostTheWay = true
    state.noteUnanswered(args)
    return false
  }

  /** Answers a command of a transaction that no server has. DISCARD succeeds: what it asks for has happened. */
  private async withhold(args: readonly Bytes[]): Promise<boolean> {
    const {
      state,
      link,
      words: { withheld },
    } = this
    const reason = withheld[endsTransaction(args) ? 'exec' : state.missing!]
    state.noteWithheld(args)
    // Keys that are still watched must not guard the next transaction.
    if (state.isWatching && state.missing === undefined) {
      state.isWatching = false
      link.drop()
    }
    return endsTransaction(args) && asciiLower(args[0]!) === 'discard'
      ? this.show(args, { type: 'simple', text: 'OK' })
      : this.refuse(reason)
  }

  private async once(args: readonly Bytes[]): Promise<boolean> {
    this.sentOnTo = undefined
    try {
      if (isStreamCommand(args)) return await this.follow(args)
      const reply = await this.link.send(args, (redirect) => this.redirected(redirect))
      const move = this.moveOfTransaction(reply)
      if (move !== undefined) return (await this.beginAt(move)) && (await this.once(args))
      const { inTransaction, isWatching } = this.state
      if (!inTransaction && !isWatching) this.tiedTo = this.link.connectionNumber
      this.state.note(args, reply)
      if (!(await this.show(args, reply))) return false
      if (loginOf(args) !== undefined && !inTransaction) await this.selectWanted()
      this.link.useDb(this.state.db)
      return true
    } catch (error) {
      return this.failed(args, error)
    }
  }

  /** A transaction may follow the MOVED of its first command: it leaves nothing behind. */
  private moveOfTransaction(reply: RespValue): FollowedRedirect | undefined {
    const {
      state: { inTransaction, isJustBegun, isWatching },
      link,
    } = this
    if (!this.options.cluster || !inTransaction || !isJustBegun || isWatching || reply.type !== 'error')
      return undefined
    const redirect = nextHop(reply.message, link.address)
    return redirect?.kind === 'moved' && link.access.path?.isForeign(redirect.to) === false ? redirect : undefined
  }

  /** Sends MULTI again, at the target of a redirect. If that fails, the transaction is lost. */
  private async beginAt(redirect: FollowedRedirect): Promise<boolean> {
    const { state, link } = this
    const from = link.address
    this.redirected(redirect)
    if (!(await this.connect(false, redirect.to))) {
      this.tellUnreachable(redirect.to)
      await this.connect(true, from)
      return false
    }
    const begun = state.db === state.wantedDb && (await link.send(['MULTI'], () => undefined))
    if (begun === false || begun.type === 'error') return this.refuse(this.words.withheld.multi)
    this.tiedTo = link.connectionNumber
    state.note(['MULTI'], begun)
    state.missing = undefined
    state.isJustBegun = false
    return true
  }

  private async help(topic: readonly Bytes[]): Promise<boolean> {
    if (topic.length > 0 && !this.link.isOpen) await this.connect(true)
    this.docs ??= new (await import('./known-docs.ts')).KnownDocs(this.link)
    await this.docs.learn(this.state)
    this.options.screen.notice(helpText(topic, this.docs.all))
    return true
  }

  /** Prints the reply to a command. @returns false when it counts as a failure */
  async show(args: readonly Bytes[], reply: RespValue): Promise<boolean> {
    this.noteError(reply)
    if (this.lastReplyFailed && this.isGuarded(args)) this.hasLostTheWay = true
    if (this.lastReplyFailed && this.options.failOnError === true) {
      this.options.screen.problem(`${this.lastError}\n`)
      return false
    }
    if (!this.options.explain && this.options.cluster && this.isRedirect(reply)) return this.tellUnfollowed(args)
    const isTable = this.format.mode === 'table'
    this.options.screen.reply(
      isTable
        ? formatTable(args, reply, this.options.columns?.())
        : formatReply(reply, this.format, repliesWithText(args)),
    )
    if (this.options.explain && this.lastReplyFailed) await this.explain(args)
    return true
  }

  /** Treats a redirect that was not followed as a failure: a script that uses -c must not take it for a value. */
  private async tellUnfollowed(args: readonly Bytes[]): Promise<false> {
    this.hasLostTheWay = true
    this.options.screen.problem(`Error: ${[this.lastError, ...(await this.explanationOf(args))].join('. ')}\n`)
    return false
  }

  /** Whether a read-only connection keeps this command from the server. */
  private isGuarded(args: readonly Bytes[]): boolean {
    const guard = this.link.access.path?.guard
    return guard?.isOn === true && guard.refusal(this.link.address, args) !== undefined
  }

  private isRedirect(reply: RespValue): boolean {
    return reply.type === 'error' && isRedirect(reply.message)
  }

  private async explain(args: readonly Bytes[]): Promise<void> {
    for (const line of await this.explanationOf(args)) this.options.screen.notice(`\x1b[90m${safeLine(line)}\x1b[0m\n`)
  }

  private async explanationOf(args: readonly Bytes[]): Promise<readonly string[]> {
    const isKeptHere =
      this.options.cluster && this.state.inTransaction && this.isRedirect({ type: 'error', message: this.lastError })
    return isKeptHere ? [this.words.redirectInTransaction] : this.link.explainError(args, this.lastError)
  }

  private noteError(reply: RespValue): void {
    this.lastReplyFailed = reply.type === 'error'
    this.lastError = reply.type === 'error' ? reply.message : ''
  }

  /** Notes a followed redirect. It opened a new connection, so a WATCH on the old one is gone. */
  private redirected(redirect: FollowedRedirect): void {
    this.state.connected(this.state.db)
    this.sentOnTo = redirect.to
    if (this.options.interactive) this.options.screen.reply(redirectLine(redirect))
  }

  /** Runs SUBSCRIBE or MONITOR: prints replies until `abort`, an error reply, or the end of the connection. */
  private async follow(args: readonly Bytes[]): Promise<boolean> {
    const {
      format,
      options: { screen },
    } = this
    const isMonitor = asciiLower(args[0]!) === 'monitor'
    const orType = this.options.typesOverStream === true ? ' or any key to type command' : ''
    if (!isMonitor && format.mode !== 'raw') screen.reply(`Reading messages... (press Ctrl-C to quit${orType})\n`)
    const end = await this.readStream(args)
    if (end.kind === 'redirected') {
      if (!(await this.connect(false, end.redirect.to))) {
        this.tellUnreachable(end.redirect.to)
        return false
      }
      this.redirected(end.redirect)
      return this.follow(args)
    }
    if (end.kind === 'aborted') return this.connect()
    return end.kind !== 'lost' || this.refuse(`Error: ${end.detail}`)
  }

  private readStream(args: readonly Bytes[]): Promise<StreamEnd> {
    return new Promise<StreamEnd>((resolve, reject) => {
      this.endStream = () => resolve({ kind: 'aborted' })
      const onReply = (reply: RespValue): boolean => {
        const end = this.streamReply(reply)
        if (end !== undefined) resolve(end)
        return end === undefined
      }
      this.link.stream(args, onReply, (detail) => resolve({ kind: 'lost', detail })).catch(reject)
    }).finally(() => {
      this.endStream = undefined
      this.state.isSubscribed = false
    })
  }

  private streamReply(reply: RespValue): StreamEnd | undefined {
    this.noteError(reply)
    const next = this.options.cluster && reply.type === 'error' ? nextHop(reply.message, this.link.address) : undefined
    if (next !== undefined && next.kind !== 'retry') return { kind: 'redirected', redirect: next }
    this.options.screen.reply(formatReply(reply, this.format))
    if (reply.type === 'error') return this.state.isSubscribed ? undefined : { kind: 'over' }
    const items = reply.type === 'array' || reply.type === 'push' ? reply.items : []
    const word = replyBytes(items[0]) ?? ''
    if (CONFIRMATIONS.has(word)) this.state.isSubscribed = true
    const lastOneLeft = FAREWELLS.has(word) && replyBytes(items[2]) === '0'
    const wasReset = this.state.isSubscribed && reply.type === 'simple' && reply.text === 'RESET'
    return lastOneLeft || wasReset ? { kind: 'over' } : undefined
  }

  private showPush(push: RespValue): void {
    const {
      format,
      options: { screen },
    } = this
    screen.reply(format.mode === 'standard' || format.mode === 'table' ? formatPush(push) : formatReply(push, format))
  }

  /** Selects the database from -n after AUTH, since the server refused it before. */
  private async selectWanted(): Promise<void> {
    if (this.state.db === this.state.wantedDb) return
    const reply = await this.link.ask(['SELECT', String(this.state.wantedDb)])
    if (reply.type === 'error') this.options.screen.problem(`SELECT ${this.state.wantedDb} failed: ${reply.message}\n`)
    else this.state.db = this.state.wantedDb
  }

  private async failed(args: readonly Bytes[], error: unknown): Promise<boolean> {
    if (!(error instanceof ConnectFailure)) throw error
    this.state.noteUnanswered(args)
    if (this.aborted) return this.connect()
    if (asciiLower(args[0]!) === 'shutdown' && error.reason === 'lost') return true
    this.hasLostTheWay = true
    this.options.screen.problem(`${connectFailureLine(error)}\n`)
    const isOfLogin = ['no-auth', 'no-password', 'wrong-password'].includes(error.reason)
    if (!isOfLogin && this.sentOnTo !== undefined && sameAddress(this.sentOnTo, error.address))
      this.tellUnreachable(this.sentOnTo)
    this.link.drop()
    return false
  }

  private tellUnreachable(address: NodeAddress): void {
    this.hasLostTheWay = true
    this.options.screen.problem(
      `The cluster redirects its clients to ${formatAddress(address)}, which cannot be used from here. Run this on a machine where it can be used, or make the node announce another address (cluster-announce-ip, cluster-announce-port).\n`,
    )
  }

  private async pause(intervalMs: number): Promise<void> {
    this.sleeping = new AbortController()
    // An abort ends the pause early, and then the loop in `issue`.
    await sleep(intervalMs, undefined, { signal: this.sleeping.signal }).catch(() => undefined)
    this.sleeping = undefined
  }

  private isAborted(): boolean {
    return this.aborted
  }
}

type StreamEnd =
  | { readonly kind: 'aborted' | 'over' }
  | { readonly kind: 'lost'; readonly detail: string }
  | { readonly kind: 'redirected'; readonly redirect: FollowedRedirect }
