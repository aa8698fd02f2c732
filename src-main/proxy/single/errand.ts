import type { Bytes } from '../../engine/bytes.ts'
import type { ConnectFailure } from '../../explorer/connect-failure.ts'
import type { NodeAddress } from '../../explorer/hop-trace.ts'
import { parseRedirect } from '../../explorer/redirect.ts'
import type { CommandFacts } from '../command-facts.ts'
import type { LinkSet } from '../link-pool.ts'
import { GreetingRefused, type NodeLink, type Waiter } from '../node-link.ts'
import type { ProxyParts } from '../proxy-parts.ts'
import { errorReply, failureReply, isError, messageOf } from '../replies.ts'
import type { Attempt, Visitor } from '../report/recorder.ts'

/** Twice the default node timeout: long enough for a failover. */
export const PATIENCE_MS = 30_000
const MOST_PAUSE_MS = 100
/** So many redirects in a row are followed without a pause. */
const QUICK_HOPS = 3
/** The node has not run the command, and it or another may do so soon. */
const PASSING = /^-(TRYAGAIN|CLUSTERDOWN|LOADING|MASTERDOWN|UNBLOCKED force)/
/** The same in the servers' own words. A script may return any error after it has written. */
const PASSING_BEFORE_SCRIPT = /^-(TRYAGAIN Multiple keys|CLUSTERDOWN (The cluster is down|Hash slot not served)|LOADING \w+ is loading|MASTERDOWN Link)(?!.* script: )/
const IGNORED: Waiter = { onReply: () => undefined, onLost: () => undefined }

/** What one attempt came to. */
export type Outcome = Bytes | { readonly failure: ConnectFailure; readonly wasSent: boolean }

/** One command for one node, with all its attempts. */
export class Errand implements Attempt, Waiter {
  readonly command: CommandFacts
  readonly visitor: Visitor
  node: NodeAddress
  asking = false
  sentAtMs = 0
  outcome: Outcome | undefined
  /** The link of the last attempt. */
  link: NodeLink | undefined
  readonly #parts: ProxyParts
  readonly #links: LinkSet
  #onOutcome: ((errand: Errand) => void) | undefined

  /** @param node if it is not the owner of the command's slot */
  constructor(command: CommandFacts, parts: ProxyParts, links: LinkSet, visitor: Visitor, node?: NodeAddress) {
    this.command = command
    this.visitor = visitor
    this.#parts = parts
    this.#links = links
    this.node = node ?? this.#likeliestNode()
  }

  /** The reply, if the last attempt has brought one that is final. */
  get reply(): Bytes | undefined {
    const { outcome } = this
    if (typeof outcome !== 'string') return undefined
    if (!isError(outcome)) return outcome
    const passing = /^(eval|fcall)/.test(this.command.name) ? PASSING_BEFORE_SCRIPT : PASSING
    return passing.test(outcome) || /^-(MOVED|ASK) /.test(outcome) ? undefined : outcome
  }

  /** Makes one attempt. */
  send(onOutcome: (errand: Errand) => void): void {
    this.#onOutcome = onOutcome
    this.outcome = undefined
    this.sentAtMs = performance.now()
    this.link = this.#links.to(this.node)
    if (this.asking) this.link.send(['ASKING'], IGNORED)
    this.write(this.link)
  }

  /** Goes on from the last attempt, if there was one, until there is a reply for the application. */
  async finish(isWanted: () => boolean): Promise<Bytes> {
    if (this.outcome === undefined) await this.#attempt()
    const startedAtMs = performance.now()
    for (let retries = 0; ; retries++) {
      const reply = this.reply ?? this.hopelessReply()
      if (reply !== undefined) return reply
      if (!isWanted() || performance.now() - startedAtMs > PATIENCE_MS) return this.#lastWord()
      await this.#chooseNext(retries)
      await this.#attempt()
    }
  }

  onReply(reply: Bytes): void {
    this.outcome = reply
    this.#parts.recorder.hop(this, reply, performance.now())
    this.#onOutcome!(this)
  }

  onLost(failure: ConnectFailure, wasSent: boolean): void {
    this.outcome = { failure, wasSent }
    this.#parts.recorder.hop(this, failure, performance.now())
    this.#onOutcome!(this)
  }

  protected write(link: NodeLink): void {
    link.send(this.command.args, this)
  }

  #attempt(): Promise<unknown> {
    return new Promise((resolve) => this.send(resolve))
  }

  #likeliestNode(): NodeAddress {
    const { slot } = this.command
    const { map } = this.#parts
    return (typeof slot === 'number' ? map.ownerOf(slot) : undefined) ?? map.home
  }

  /** The error for a failed attempt that must not be repeated. A write whose reply was lost is one: it may have run. */
  hopelessReply(): Bytes | undefined {
    const outcome = this.outcome!
    if (typeof outcome === 'string') return undefined
    const { failure, wasSent } = outcome
    if (failure instanceof GreetingRefused) return PASSING.test(failure.reply) ? undefined : failure.reply
    if (wasSent && !this.command.isRead) return failureReply(new Error(`${failure.message} The command may or may not have run.`))
    return ['unreachable', 'timeout', 'lost', 'tunnel'].includes(failure.reason) ? undefined : failureReply(failure)
  }

  /** The application knows no clusters, so it gets no redirect. */
  #lastWord(): Bytes {
    const outcome = this.outcome!
    if (typeof outcome !== 'string') return failureReply(outcome.failure)
    return PASSING.test(outcome) ? outcome : errorReply(`TRYAGAIN The nodes keep redirecting this command: ${messageOf(outcome)}`)
  }

  async #chooseNext(retries: number): Promise<void> {
    const { map } = this.#parts
    const outcome = this.outcome!
    const redirect = typeof outcome === 'string' ? parseRedirect(messageOf(outcome), this.node.host) : undefined
    if (redirect === undefined || retries >= QUICK_HOPS) await new Promise((resolve) => setTimeout(resolve, Math.min(MOST_PAUSE_MS, 2 ** retries)))
    if (redirect === undefined && !(typeof outcome === 'string' && outcome.startsWith('-TRYAGAIN'))) await map.refresh()
    this.node = redirect === undefined ? this.#likeliestNode() : map.node(redirect.to)
    this.asking = redirect?.kind === 'ask'
    if (redirect?.kind === 'moved') map.learn(redirect.slot, this.node)
  }
}
