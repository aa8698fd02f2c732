import { setImmediate as nextTurn, setTimeout as delay } from 'node:timers/promises'
import { isOutage } from '../../client/classify-error.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { ConnectFailure } from '../../client/connect-failure.ts'
import { type NextHop, nextHop, isScript } from '../../client/next-hop.ts'
import type { NodeAddress } from '../../shared/address.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { Redirect } from '../../client/redirect.ts'
import type { ClientPort } from '../client/client-port.ts'
import type { CommandFacts } from '../command-facts.ts'
import { GreetingRefused, isOutOfReach, LinkClosed, type NodeLink, type Waiter } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { errorReply, failureReply, isError, messageOf } from '../replies.ts'
import type { Attempt, Visitor } from '../report/recorder.ts'
import { Write } from './write.ts'
import { OVERTAKEN_BY_OTHER } from './write-order.ts'

/** Twice the default node timeout: long enough for a failover. */
export const RETRY_TIMEOUT_MS = 30_000
export const MAY_HAVE_RUN = 'The command may or may not have run.'
/** Commands that follow one which has waited in vain belong to the same outage. Each would otherwise hold up the connection for as long again. */
const SAME_OUTAGE_MS = 5000
const MAX_PAUSE_MS = 100
/** So many redirects in a row are followed without a pause. */
const QUICK_HOPS = 3
/** Any other error may come from a script that has written. */
const BEFORE_SCRIPT =
  /^-(NOAUTH|NOPERM|NOSCRIPT|CROSSSLOT|TRYAGAIN|BUSY|ERR (max number|Error compiling|Function not found))/
const NONE = [] as const
const IGNORED: Waiter = { onReply: () => undefined, onLost: () => undefined }

/** The connection on whose behalf a request runs. */
export interface Sender {
  readonly parts: ProxyParts
  readonly port: ClientPort
  readonly visitor: Visitor
  /** Of replies that nodes have given and the application has not got yet. */
  replyBytes: number
  /** When a command last failed because no node served it in time. */
  gaveUpAtMs: number
  /** When the command that it runs now had reached the proxy. */
  readonly arrivedAtMs: number
  /** Where a command waits that may block. */
  blockedLink: NodeLink | undefined
  linkTo(node: NodeAddress): NodeLink
  noteReply(reply: Bytes): void
}

/** What one attempt came to. */
export type Outcome = Bytes | { readonly failure: ConnectFailure; readonly wasSent: boolean }

/** One command for one node, with all its attempts. */
export class PendingRequest implements Attempt, Waiter {
  readonly command: CommandFacts
  readonly visitor: Visitor
  /** When its command reached the proxy. */
  arrivedAtMs: number
  node: NodeAddress
  asking = false
  sentAtMs = 0
  outcome: Outcome | undefined
  /** The link of the last attempt. */
  link: NodeLink | undefined
  /** Sent ahead of each attempt. Their replies don't count. */
  preparations: readonly (readonly Bytes[])[] = NONE
  /** It waits for its link or for another client's write, and nothing may be sent past it. */
  isHeld = false
  protected readonly sender: Sender
  /** When its first attempt failed. In a pipeline, that may be long before its turn comes. */
  #failedAtMs: number | undefined
  /** Without the right to ASKING, two nodes would redirect to each other until the slot has moved. */
  #askingRefusal: Bytes | undefined
  #write: Write | undefined
  #isFinishing = false
  #onOutcome: ((request: PendingRequest) => void) | undefined

  /** @param node if it is not the owner of the command's slot */
  constructor(command: CommandFacts, sender: Sender, node?: NodeAddress) {
    this.command = command
    this.visitor = sender.visitor
    this.sender = sender
    this.arrivedAtMs = sender.arrivedAtMs
    this.node = node ?? this.#likeliestNode()
  }

  /** The reply, if the last attempt has brought one that is final. */
  get reply(): Bytes | undefined {
    const { outcome } = this
    if (typeof outcome !== 'string') return undefined
    if (!isError(outcome) || outcome === OVERTAKEN_BY_OTHER) return outcome
    return this.#nextHop === undefined ? outcome : undefined
  }

  /** Makes one attempt, unless the application has gone. */
  send(onOutcome: (request: PendingRequest) => void): void {
    const { sender } = this
    this.#onOutcome = onOutcome
    this.release()
    this.outcome = undefined
    this.sentAtMs = performance.now()
    if (sender.port.presence.isGone) return this.onLost(new LinkClosed(this.node), false)
    const link = (this.link = sender.linkTo(this.node))
    this.#write ??= Write.of(this.commands, sender.port, this.arrivedAtMs)
    // A server, too, runs a command that has been blocked after later ones.
    if (this.#write !== undefined && !this.command.mayBlock) {
      this.#write.node = this.node
      sender.parts.writeOrder.add(this.#write)
    }
    if (this.#write === undefined) this.#sendOn(link)
    else this.inOrder(link, () => this.#sendOn(link))
  }

  attempt(): Promise<PendingRequest> {
    return new Promise((resolve) => this.send(resolve))
  }

  /** Goes on from the last attempt, if there was one, until there is a reply for the application. */
  async finish(): Promise<Bytes> {
    const { writeOrder } = this.sender.parts
    this.#isFinishing = true
    // Later writes to its keys wait between its attempts too.
    if (this.#write !== undefined && !this.command.mayBlock) writeOrder.add(this.#write)
    try {
      return await this.#retryToEnd()
    } finally {
      if (this.#write !== undefined) writeOrder.remove(this.#write)
    }
  }

  onReply(received: Bytes): void {
    const { sender } = this
    const reply = this.#askingRefusal !== undefined && received.startsWith('-MOVED ') ? this.#askingRefusal : received
    this.outcome = reply
    sender.replyBytes += reply.length
    sender.noteReply(reply)
    // A command that has been blocked for a while was being served.
    if (this.command.mayBlock && performance.now() - this.sentAtMs > SAME_OUTAGE_MS) this.#failedAtMs = undefined
    if (isError(reply)) this.#failedAtMs ??= performance.now()
    else sender.port.hasLogin = true
    if (!isError(reply) || (isScript(this.command.name) && this.reply !== undefined && !BEFORE_SCRIPT.test(reply)))
      this.#noteRun()
    sender.parts.recorder.hop(this, reply, performance.now())
    this.#endAttempt()
  }

  onLost(failure: ConnectFailure, wasSent: boolean): void {
    const { parts, port } = this.sender
    this.outcome = { failure, wasSent }
    this.#failedAtMs ??= performance.now()
    if (!wasSent && isOutOfReach(failure) && !(failure instanceof LinkClosed))
      parts.recorder.outages.noteDown(this.node, this.sentAtMs)
    // That is how a blocked command ends when its client closes.
    if (!this.command.mayBlock || !port.presence.hasSentAll) parts.recorder.hop(this, failure, performance.now())
    this.#endAttempt()
  }

  /** Its last reply no longer counts as held. */
  release(): void {
    if (typeof this.outcome === 'string') this.sender.replyBytes -= this.outcome.length
  }

  /** The error for a failed attempt that must not be repeated. A write whose reply was lost is one: it may have run. */
  hopelessReply(): Bytes | undefined {
    const outcome = this.outcome!
    if (typeof outcome === 'string') return undefined
    const { failure, wasSent } = outcome
    if (failure instanceof GreetingRefused) return isOutage(messageOf(failure.reply)) ? undefined : failure.reply
    if (wasSent && !this.command.isRead) return failureReply(new Error(`${failure.message} ${MAY_HAVE_RUN}`))
    return isOutOfReach(failure) ? undefined : failureReply(failure)
  }

  /** The error for a command that is not tried again. The application knows no clusters, so it gets no redirect. */
  lastReply(): Bytes {
    const outcome = this.outcome!
    if (typeof outcome !== 'string') return failureReply(outcome.failure)
    return this.#redirect === undefined
      ? outcome
      : errorReply(`TRYAGAIN The nodes keep redirecting this command: ${messageOf(outcome)}`)
  }

  /** What it runs. */
  protected get commands(): readonly CommandFacts[] {
    return [this.command]
  }

  protected write(link: NodeLink): void {
    link.send(this.command.args, this)
  }

  /** Calls `send` once that can't undo a later write of another client. Otherwise the attempt ends. */
  protected inOrder(link: NodeLink, send: () => void): void {
    const write = this.#write
    if (write?.isListed !== true) return send()
    const obstacle = link.isOpen && !link.isClosed ? this.sender.parts.writeOrder.obstacleTo(write) : undefined
    if (obstacle === 'overtaken') return this.onOvertaken(link)
    if (obstacle === undefined && (link.isOpen || link.isClosed)) {
      write.noteSent(link)
      return send()
    }
    this.isHeld = true
    // A transaction that has sent only MULTI is not under way, and no earlier write may wait for it.
    if (write.sentOn !== undefined) write.noteChange()
    if (obstacle !== undefined) this.#failedAtMs ??= performance.now()
    void (obstacle === undefined ? link.opened : this.#waitFor(obstacle)).then(() => {
      this.isHeld = false
      if (this.sender.port.presence.isGone) this.onLost(new LinkClosed(this.node), false)
      else this.inOrder(link, send)
      this.sender.port.wake()
    })
  }

  protected onOvertaken(_link: NodeLink): void {
    this.onReply(OVERTAKEN_BY_OTHER)
  }

  #sendOn(link: NodeLink): void {
    const { sender } = this
    for (const args of this.preparations) link.send(args, IGNORED)
    this.#askingRefusal = undefined
    if (this.asking)
      link.send(['ASKING'], {
        ...IGNORED,
        onReply: (reply) => void (this.#askingRefusal = reply.startsWith('-NOPERM') ? reply : undefined),
      })
    this.write(link)
    if (!this.command.mayBlock) return
    sender.blockedLink = link
    if (sender.port.presence.hasSentAll) link.end()
  }

  async #waitFor(other: Write): Promise<void> {
    const changed = other.changed.then(() => true)
    while (!this.sender.port.presence.isGone && !other.isStalled) if (await withTimeout(changed, MAX_PAUSE_MS)) break
    // The other client's next write may be earlier too, and is listed only now.
    await nextTurn()
  }

  async #retryToEnd(): Promise<Bytes> {
    if (this.outcome === undefined) await this.attempt()
    for (let retries = 0; ; retries++) {
      const reply = this.reply ?? this.hopelessReply()
      if (reply !== undefined) return reply
      if (!(await this.#isFromNode())) return this.outcome as Bytes
      if ((retries > 0 && this.#givesUp()) || !(await this.#waitForRetry(retries))) return this.lastReply()
      this.#chooseNode()
      await this.attempt()
    }
  }

  #endAttempt(): void {
    if (this.#isFinishing) this.#write?.noteChange()
    else if (this.#write !== undefined) this.sender.parts.writeOrder.remove(this.#write)
    this.#onOutcome!(this)
  }

  get #waitedMs(): number {
    return performance.now() - this.#failedAtMs!
  }

  /** A command that was blocked has written only now. Its own client's next commands must not count as earlier, though. */
  #noteRun(): void {
    const { parts, port } = this.sender
    if (this.#write !== undefined)
      parts.writeOrder.noteRun(
        this.#write,
        this.command.mayBlock && !port.hasBacklog ? performance.now() : this.arrivedAtMs,
      )
  }

  #givesUp(): boolean {
    const isSameOutage = this.#redirect === undefined && performance.now() - this.sender.gaveUpAtMs < SAME_OUTAGE_MS
    if (this.#waitedMs <= RETRY_TIMEOUT_MS && !isSameOutage) return false
    this.sender.gaveUpAtMs = performance.now()
    return true
  }

  get #nextHop(): NextHop | undefined {
    const { outcome, command, node } = this
    if (typeof outcome !== 'string' || !isError(outcome)) return undefined
    return nextHop(messageOf(outcome), { host: node.host, script: isScript(command.name) ? command : undefined })
  }

  get #redirect(): Redirect | undefined {
    const next = this.#nextHop
    return next?.kind === 'retry' ? undefined : next
  }

  /** A script can return a redirect to any address, where the login must not be sent. */
  async #isFromNode(): Promise<boolean> {
    const redirect = this.#redirect
    return (
      redirect === undefined ||
      !isScript(this.command.name) ||
      (await this.sender.parts.map.membersAmong([redirect.to], this.node.host)).length > 0
    )
  }

  #likeliestNode(): NodeAddress {
    const { slot } = this.command
    const { map } = this.sender.parts
    return (typeof slot === 'number' ? map.ownerOf(slot) : undefined) ?? map.home
  }

  /** @returns false if the application has closed its connection */
  async #waitForRetry(retries: number): Promise<boolean> {
    const {
      parts: { map },
      port: { presence },
    } = this.sender
    const isRedirected = this.#redirect !== undefined
    if (isRedirected && retries < QUICK_HOPS) return !presence.isGone
    // It has waited behind an earlier command, which has read the table.
    if (retries === 0 && this.#waitedMs > MAX_PAUSE_MS) return presence.mayRetryAfter(() => Promise.resolve())
    const isUnserved = !isRedirected && !(typeof this.outcome === 'string' && this.outcome.startsWith('-TRYAGAIN'))
    return presence.mayRetryAfter(async () => {
      await delay(Math.min(MAX_PAUSE_MS, 2 ** retries))
      if (!isUnserved) return
      if (retries > 0) map.searchBetterSource()
      await map.refresh()
    })
  }

  #chooseNode(): void {
    const { map } = this.sender.parts
    const redirect = this.#redirect
    // Without a table, only another node's redirect tells of a successor.
    const other =
      map.failure !== undefined && typeof this.outcome === 'object'
        ? map.listed[(map.listed.indexOf(this.node) + 1) % map.listed.length]
        : undefined
    this.node = redirect === undefined ? (other ?? this.#likeliestNode()) : map.node(redirect.to)
    this.asking = redirect?.kind === 'ask'
    if (redirect?.kind === 'moved') map.learn(redirect.slot, this.node)
  }
}
