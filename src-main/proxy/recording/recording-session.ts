import type { Bytes } from '../../shared/bytes.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { Turn, TurnSeries } from '../client/client-output.ts'
import type { ClientPort } from '../client/client-port.ts'
import type { Session } from '../client/session.ts'
import { type CommandFacts, factsOf } from '../command-facts.ts'
import { isScript } from '../../client/next-hop.ts'
import { greetingAfter } from '../greeting.ts'
import { isOutOfReach, LinkClosed, type NodeLink, type Waiter } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { errorReply, failureReply, isError, isNoAuth, messageOf, type Protocol } from '../replies.ts'
import type { Attempt, Visitor } from '../report/recorder.ts'
import type { Edit, ReplyEditor } from './reply-editor.ts'
import { asksForAddresses, rewrittenRedirect, rewrittenTable } from './rewritten-addresses.ts'

/** After these, replies no longer come one for each command. */
const STREAMING: ReadonlySet<string> = new Set([
  'subscribe',
  'psubscribe',
  'ssubscribe',
  'unsubscribe',
  'punsubscribe',
  'sunsubscribe',
  'monitor',
])
/** They would end the proxy's reading of replies: a snapshot is not RESP. */
const REPLICATING: ReadonlySet<string> = new Set(['sync', 'psync'])
/** The session needs to know which reply is theirs. */
const ABOUT_CONNECTION: ReadonlySet<string> = new Set(['hello', 'reset', 'cluster'])
/** What a link keeps for a command that is not traced. */
const WAITER_BYTES = 8
const MAX_UNSENT_BYTES = 1024 ** 2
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

/** One connection of a client that knows clusters, with one link to one node. Passes everything on, rewrites addresses, and records each hop. */
export class RecordingSession implements Session {
  readonly awaitedLink = undefined
  readonly forwardsAll = true
  /** The node keeps a transaction's commands. */
  readonly queued = []
  readonly #parts: ProxyParts
  readonly #port: ClientPort
  readonly #visitor: Visitor
  readonly #editor: ReplyEditor
  readonly #opened: Promise<void>
  /** undefined until it is open. */
  #link: NodeLink | undefined
  #protocol: Protocol = 2
  #blockedCount = 0
  #untracedCount = 0
  #untraced: (Waiter & { readonly series: TurnSeries }) | undefined
  #isAsking = false
  #isQuitting = false
  #transaction: 'none' | 'open' | 'spoilt' = 'none'
  /** Set once replies can't be matched with commands any more: how many tables were asked for and have not come. */
  #streamedTables: number | undefined

  /** @param nodes the first that can be reached is taken */
  constructor(
    parts: ProxyParts,
    port: ClientPort,
    visitor: Visitor,
    nodes: readonly NodeAddress[],
    editor: ReplyEditor,
  ) {
    this.#parts = parts
    this.#port = port
    this.#visitor = visitor
    this.#editor = editor
    this.#opened = this.#connect(nodes)
  }

  get isBlocked(): boolean {
    return this.#blockedCount > 0 || this.#streamedTables !== undefined
  }

  get heldBytes(): number {
    return this.#untracedCount === 0 ? 0 : this.#untracedCount * WAITER_BYTES + this.#link!.unsentBytes
  }

  take(name: string, args: readonly Bytes[]): boolean {
    const link = this.#link
    if (link === undefined || (this.#port.isFull && link.unsentBytes > MAX_UNSENT_BYTES)) return false
    const refusal = this.#refusalOf(name, args)
    // Only the node can put the error between the replies of a stream. It repeats the name of an unknown command.
    if (refusal !== undefined)
      return this.#streamedTables === undefined ? this.#refuse(refusal) : this.#stream('', [messageOf(refusal)], link)
    if (name === 'client') this.#parts.recorder.noteName(this.#visitor, args)
    if (name === 'exec' && this.#transaction === 'spoilt') return this.#discard(link)
    if (name === 'quit') this.#isQuitting = true
    if (this.#streamedTables !== undefined || beginsStream(name, args)) return this.#stream(name, args, link)
    const command = factsOf(name, args, this.#parts.map.commands)
    if (command.mayBlock) this.#blockedCount++
    if (this.#port.isFull && !command.mayBlock && !ABOUT_CONNECTION.has(name)) this.#sendUntraced(command, link)
    else
      link.send(
        args,
        new Sent(
          this,
          { command, visitor: this.#visitor, node: link.address, asking: this.#isAsking, sentAtMs: performance.now() },
          this.#port.nextTurn(),
        ),
      )
    this.#noteSent(name)
    return true
  }

  settle(sent: Sent, outcome: Bytes | ConnectFailure): void {
    const { name, args, mayBlock } = sent.command
    if (mayBlock) this.#blockedCount--
    const isLost = outcome instanceof ConnectFailure
    if (isLost && mayBlock) this.#parts.recorder.waitLost(sent, performance.now())
    else if (name !== 'asking') this.#parts.recorder.hop(sent, outcome, performance.now())
    if (isLost) return
    if (isError(outcome)) return this.#answerError(sent.turn, outcome, isScript(name))
    this.#port.hasLogin = name !== 'reset'
    if (name === 'reset') this.#protocol = 2
    if (name === 'hello' && outcome !== '+QUEUED\r\n')
      this.#protocol = greetingAfter({ ...this.#parts.greeting, protocol: this.#protocol }, name, args)!.protocol
    if (asksForAddresses(name, args))
      this.#edit(sent.turn, { reply: outcome, rewrite: rewrittenTable, mayBeFromScript: false })
    else this.#port.answer(sent.turn, outcome)
  }

  async checkLogin(): Promise<Bytes | undefined> {
    await this.#opened
    // A reply could not be told from the others. The node closes the link by itself if the request is too large.
    if (this.#streamedTables !== undefined) return undefined
    const reply = await this.#link?.ask(['PING']).catch(failureReply)
    return reply !== undefined && isNoAuth(reply) ? reply : undefined
  }

  endInput(): void {
    if (!this.#port.hasBacklog) this.#link!.end()
  }

  close(): void {
    this.#link?.close()
  }

  async #connect(nodes: readonly NodeAddress[]): Promise<void> {
    const port = this.#port
    for (const node of nodes) {
      const link = port.links.open(node, this.#parts.greeting)
      const failure = await link.opened
      if (failure === undefined && !link.isClosed) return this.#use(link)
      if (failure instanceof LinkClosed || port.isClosed) return
      const isDown = failure === undefined || isOutOfReach(failure)
      if (isDown) this.#parts.recorder.outages.noteDown(node, performance.now())
      if (node !== nodes.at(-1)) continue
      // To a node that is down, clients expect no connection rather than an error.
      if (!isDown) port.push(failureReply(failure))
      this.#closeFor(node)
    }
  }

  #use(link: NodeLink): void {
    this.#link = link
    link.takesPush = (reply) => this.#takePush(reply)
    link.onClosed(() =>
      this.#port.isClosed || this.#isQuitting || this.#port.presence.hasSentAll
        ? this.#port.close()
        : this.#closeFor(link.address),
    )
    this.#port.wake()
  }

  #closeFor(node: NodeAddress): void {
    this.#visitor.isClosedByProxy = true
    this.#parts.recorder.outages.noteClosed(node, performance.now())
    void this.#parts.map.refresh()
    this.#port.close()
  }

  #refusalOf(name: string, args: readonly Bytes[]): Bytes | undefined {
    if (REPLICATING.has(name))
      return errorReply('ERR The proxy does not carry replication. Connect to the node itself.')
    // It would log the connection out, and the application doesn't know the login.
    if (name === 'reset' && this.#parts.greeting.auth !== undefined)
      return errorReply('ERR RESET is not available while the proxy lends its login.')
    return this.#parts.refusalOf(args)
  }

  #refuse(refusal: Bytes): true {
    if (this.#transaction === 'open') this.#transaction = 'spoilt'
    this.#port.say(refusal)
    return true
  }

  /** The node doesn't know that one of the transaction's commands was refused. */
  #discard(link: NodeLink): true {
    const turn = this.#port.nextTurn()
    this.#transaction = 'none'
    link.send(['DISCARD'], { onReply: () => this.#port.answer(turn, EXECABORT), onLost: () => this.#port.close() })
    return true
  }

  /** All such commands in a row share one waiter, so a pipeline of any length costs next to nothing. */
  #sendUntraced(command: CommandFacts, link: NodeLink): void {
    const series = this.#port.nextInSeries()
    // A lost link closes the client's connection.
    if (this.#untraced?.series !== series)
      this.#untraced = {
        series,
        onReply: (reply) => this.#answerUntraced(series.nextTurn(), reply),
        onLost: () => undefined,
      }
    this.#untracedCount++
    this.#parts.recorder.countCommand(command, this.#visitor.library)
    link.send(command.args, this.#untraced)
  }

  #answerUntraced(turn: Turn, reply: Bytes): void {
    this.#untracedCount--
    if (isError(reply)) this.#answerError(turn, reply, true)
    else this.#port.answer(turn, reply)
  }

  #stream(name: string, args: readonly Bytes[], link: NodeLink): boolean {
    if ((this.#streamedTables === undefined && !this.#port.isIdle) || link.unsentBytes > MAX_UNSENT_BYTES) return false
    this.#streamedTables = (this.#streamedTables ?? 0) + Number(asksForAddresses(name, args))
    this.#port.presence.noteProgress()
    link.send(args, undefined)
    return true
  }

  #takePush(reply: Bytes): boolean {
    if (this.#streamedTables === undefined) {
      if (reply[0] === '>') this.#port.push(reply)
      return reply[0] === '>'
    }
    const turn = this.#port.nextTurn()
    // Of all that such a connection gets, only tables begin with a node's id or with an aggregate in an aggregate.
    const isTable =
      this.#streamedTables > 0 &&
      /^(\*\d+\r\n[*%]|(\*\d+\r\n)?[$=]\d+\r\n(txt:)?[0-9a-f]{40} )/.test(reply.slice(0, 80))
    if (isTable) this.#streamedTables--
    if (isError(reply)) this.#answerError(turn, reply, true)
    else if (isTable) this.#edit(turn, { reply, rewrite: rewrittenTable, mayBeFromScript: true })
    else this.#port.answer(turn, reply)
    return true
  }

  #noteSent(name: string): void {
    if (name === 'multi' && this.#transaction === 'none') this.#transaction = 'open'
    if (name === 'exec' || name === 'discard' || name === 'reset') this.#transaction = 'none'
    this.#isAsking = name === 'asking' || (this.#isAsking && this.#transaction !== 'none')
  }

  #answerError(turn: Turn, error: Bytes, mayBeFromScript: boolean): void {
    if (error.startsWith('-MOVED ')) void this.#parts.map.refresh()
    this.#edit(turn, { reply: error, rewrite: rewrittenRedirect, mayBeFromScript })
  }

  #edit(turn: Turn, edit: Omit<Edit, 'askedHost' | 'protocol'>): void {
    this.#editor.answer(turn, { ...edit, askedHost: this.#link!.address.host, protocol: this.#protocol })
  }
}

function beginsStream(name: string, args: readonly Bytes[]): boolean {
  return (
    STREAMING.has(name) ||
    (name === 'client' && /^reply$/i.test(args[1] ?? '')) ||
    (name === 'script' && /^debug$/i.test(args[1] ?? ''))
  )
}
