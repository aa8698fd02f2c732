import type { Bytes } from '../../engine/bytes.ts'
import { ConnectFailure } from '../../explorer/connect-failure.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import type { ClientPort, Session, Turn } from '../client-port.ts'
import { type CommandFacts, factsOf } from '../command-facts.ts'
import { type Greeting, greetingAfter, keyOf } from '../greeting.ts'
import type { NodeLink, Waiter } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { errorReply, isError } from '../replies.ts'
import type { Attempt, Visitor } from '../report/recorder.ts'
import { LinkChoice } from './link-choice.ts'
import type { ReplyEditor } from './reply-editor.ts'
import { asksForAddresses, rewrittenRedirect, rewrittenTable } from './rewritten-addresses.ts'
import { isWait, waitInSteps } from './shared-wait.ts'

/** After these, replies no longer come one for each command. */
const STREAMING: ReadonlySet<string> = new Set(['subscribe', 'psubscribe', 'ssubscribe', 'unsubscribe', 'punsubscribe', 'sunsubscribe', 'monitor'])
/** They would end the proxy's reading of replies: a snapshot is not RESP. */
const REPLICATING: ReadonlySet<string> = new Set(['sync', 'psync'])
const EXECABORT = errorReply('EXECABORT Transaction discarded because of previous errors.')

/** A command on its way to the node. */
class Sent implements Attempt, Waiter {
  readonly session: RecordingSession
  readonly command: CommandFacts
  readonly visitor: Visitor
  readonly node: NodeAddress
  readonly asking: boolean
  readonly sentAtMs: number
  readonly turn: Turn

  constructor(session: RecordingSession, { command, visitor, node, asking, sentAtMs }: Attempt, turn: Turn) {
    this.session = session
    this.command = command
    this.visitor = visitor
    this.node = node
    this.asking = asking
    this.sentAtMs = sentAtMs
    this.turn = turn
  }

  onReply(reply: Bytes): void {
    this.session.settle(this, reply)
  }

  onLost(failure: ConnectFailure): void {
    this.session.settle(this, failure)
  }
}

/** One connection of a client that knows clusters, to one node. Passes everything on, rewrites addresses, and records each hop. */
export class RecordingSession implements Session {
  readonly #parts: ProxyParts
  readonly #port: ClientPort
  readonly #visitor: Visitor
  readonly #editor: ReplyEditor
  readonly #links: LinkChoice
  #greeting: Greeting
  #lastLink: NodeLink
  #blockedCount = 0
  #isAsking = false
  #transaction: 'none' | 'open' | 'spoilt' = 'none'
  /** Set once replies can't be matched with commands any more: how many tables were asked for and have not come. */
  #streamedTables: number | undefined
  #isClosed = false

  constructor(parts: ProxyParts, port: ClientPort, visitor: Visitor, link: NodeLink, editor: ReplyEditor) {
    this.#parts = parts
    this.#port = port
    this.#visitor = visitor
    this.#editor = editor
    this.#greeting = parts.greeting
    this.#lastLink = link
    this.#links = new LinkChoice(link, parts.pool, () => port.close())
    link.takesPush = (reply) => this.#takePush(reply)
    link.onClosed(() => port.close())
  }

  get isBlocked(): boolean {
    return this.#blockedCount > 0
  }

  take(name: string, args: readonly Bytes[]): boolean {
    const refusal = this.#refusalOf(name, args)
    if (refusal !== undefined) return this.#refuse(refusal)
    if (name === 'client') this.#parts.recorder.noteName(this.#visitor, args)
    if (name === 'exec' && this.#transaction === 'spoilt') return this.#discard()
    if (this.#streamedTables !== undefined || this.#beginsStream(name, args)) return this.#stream(name, args)
    if (this.#links.shared !== undefined && this.#transaction === 'none' && isWait(name, args)) return this.#wait(args)
    const command = factsOf(name, args, this.#parts.map.commands)
    const sentAtMs = performance.now()
    const link = this.#links.linkFor(command, this.#greeting, this.#isAsking, sentAtMs)
    // Two links could run the commands in another order.
    if (link !== this.#lastLink && !this.#port.isIdle) return false
    this.#lastLink = link
    this.#links.sent(command, link, sentAtMs)
    if (command.mayBlock) this.#blockedCount++
    link.send(args, new Sent(this, { command, visitor: this.#visitor, node: link.address, asking: this.#isAsking, sentAtMs }, this.#port.nextTurn()))
    this.#noteSent(name)
    return true
  }

  settle(sent: Sent, outcome: Bytes | ConnectFailure): void {
    const { name, args, mayBlock } = sent.command
    if (mayBlock) this.#blockedCount--
    const isLost = outcome instanceof ConnectFailure
    if (name !== 'asking' && !(isLost && this.#isClosed && mayBlock)) this.#parts.recorder.hop(sent, outcome, performance.now())
    if (isLost || this.#isClosed) return
    if (isError(outcome)) return this.#answerError(sent.turn, outcome)
    if (sent.command.keys.length === 0) this.#noteGreeting(name, args, outcome)
    if (asksForAddresses(name, args)) this.#answerTable(sent.turn, outcome)
    else this.#port.answer(sent.turn, outcome)
  }

  close(): void {
    this.#isClosed = true
    this.#links.leaveShared()
    this.#links.own.end()
  }

  #refusalOf(name: string, args: readonly Bytes[]): Bytes | undefined {
    if (REPLICATING.has(name)) return errorReply('ERR The proxy does not carry replication. Connect to the node itself.')
    // It would log the connection out, and the application doesn't know the login.
    if (name === 'reset' && this.#parts.greeting.auth !== undefined) return errorReply('ERR RESET is not available while the proxy lends its login.')
    return this.#parts.refusalOf(args)
  }

  #refuse(refusal: Bytes): true {
    if (this.#transaction === 'open') this.#transaction = 'spoilt'
    this.#port.say(refusal)
    return true
  }

  /** The node doesn't know that one of the transaction's commands was refused. */
  #discard(): true {
    const turn = this.#port.nextTurn()
    this.#transaction = 'none'
    this.#links.own.send(['DISCARD'], { onReply: () => this.#port.answer(turn, EXECABORT), onLost: () => this.#port.close() })
    return true
  }

  #beginsStream(name: string, args: readonly Bytes[]): boolean {
    return STREAMING.has(name) || (name === 'client' && /^reply$/i.test(args[1] ?? '')) || (name === 'script' && /^debug$/i.test(args[1] ?? ''))
  }

  #stream(name: string, args: readonly Bytes[]): boolean {
    if (this.#streamedTables === undefined && !this.#port.isIdle) return false
    this.#streamedTables = (this.#streamedTables ?? 0) + Number(asksForAddresses(name, args))
    this.#links.leaveShared()
    this.#links.own.send(args, undefined)
    return true
  }

  #takePush(reply: Bytes): boolean {
    if (this.#streamedTables === undefined) {
      if (reply[0] === '>') this.#port.push(reply)
      return reply[0] === '>'
    }
    const turn = this.#port.nextTurn()
    // Of all that such a connection gets, only tables begin with a node's id or with an aggregate in an aggregate.
    const isTable = this.#streamedTables > 0 && /^(\*\d+\r\n[*%]|(\*\d+\r\n)?[$=]\d+\r\n(txt:)?[0-9a-f]{40} )/.test(reply.slice(0, 80))
    if (isTable) this.#streamedTables--
    if (isError(reply)) this.#answerError(turn, reply)
    else if (isTable) this.#answerTable(turn, reply)
    else this.#port.answer(turn, reply)
    return true
  }

  /** Writes have taken both links, so both are waited for. */
  #wait(args: readonly Bytes[]): boolean {
    if (!this.#port.isIdle) return false
    const turn = this.#port.nextTurn()
    const shared = this.#links.shared!
    this.#links.sent(factsOf('wait', args, this.#parts.map.commands), this.#links.own, performance.now())
    this.#blockedCount++
    this.#lastLink = shared
    Promise.all([waitInSteps(shared, args, () => !this.#isClosed), this.#links.own.ask(args)]).then((replies) => {
      this.#blockedCount--
      const [fewest] = replies.sort((a, b) => a.localeCompare(b, 'en', { numeric: true }))
      this.#port.answer(turn, replies.find(isError) ?? fewest)
    }, () => this.#port.close())
    return true
  }

  #noteSent(name: string): void {
    if (name === 'multi' && this.#transaction === 'none') this.#transaction = 'open'
    if (name === 'exec' || name === 'discard' || name === 'reset') this.#transaction = 'none'
    this.#isAsking = name === 'asking' || (this.#isAsking && this.#transaction !== 'none')
  }

  #noteGreeting(name: string, args: readonly Bytes[], reply: Bytes): void {
    const greeting = name === 'reset' ? this.#parts.greeting : reply === '+QUEUED\r\n' ? undefined : greetingAfter(this.#greeting, name, args)
    if (greeting === undefined || keyOf(greeting) === keyOf(this.#greeting)) return
    this.#greeting = greeting
    this.#links.greetingChanged()
  }

  #answerError(turn: Turn, error: Bytes): void {
    if (error.startsWith('-MOVED ')) void this.#parts.map.refresh()
    this.#editor.answer(turn, (rewriting) => rewrittenRedirect(error, rewriting), this.#links.own.address.host, this.#greeting.protocol)
  }

  #answerTable(turn: Turn, table: Bytes): void {
    this.#editor.answer(turn, (rewriting) => rewrittenTable(table, rewriting), this.#links.own.address.host, this.#greeting.protocol)
  }
}
