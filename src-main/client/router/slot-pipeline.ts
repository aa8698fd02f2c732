import { setTimeout as sleep } from 'node:timers/promises'
import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { formatAddress, type NodeAddress } from '../../shared/address.ts'
import type { RunHost } from './command-run.ts'
import type { CommandTable } from '../commands/command-table.ts'
import { ConnectFailure } from '../connect-failure.ts'
import { isScript, MAX_REDIRECTS, nextHop } from '../next-hop.ts'

/** One command, or a whole transaction from MULTI to EXEC. */
export interface Request {
  readonly commands: readonly (readonly Bytes[])[]
  readonly slot: number
  /** It does the same inside a transaction; see `isPlain`. */
  readonly mayBundle: boolean
  /** Set by whoever sends it. */
  outcome?: Outcome
}

export type Outcome =
  | { readonly kind: 'answered'; readonly replies: readonly RespValue[]; readonly node: NodeAddress }
  /** `unanswered` was sent, so it may have run. */
  | { readonly kind: 'unsent' | 'unanswered'; readonly failure: ConnectFailure }

export interface PipelineOptions {
  /** Asked for slots whose owner is unknown. */
  readonly seed: NodeAddress
  /** How long to try again while a slot can't be served, as during a failover. */
  readonly retryTimeoutMs: number
  readonly replyTimeoutMs?: number | undefined
  readonly signal?: AbortSignal | undefined
}

/** The requests of one slot, in their order. */
interface Queue {
  readonly slot: number
  readonly requests: Request[]
  /** The first one without an outcome. */
  next: number
  /** How many from `next` on are on their way. */
  sentCount: number
  /** Requests before this one go one by one, because their bundle was refused. */
  bundlesFrom: number
  askAt: NodeAddress | undefined
  /** Tries in a row that came to nothing, and when the first of them did. */
  retries: number
  stuckSinceMs: number
}

/** A server answers nobody else during a transaction, so bundles stay small. */
const MAX_IN_BUNDLE = 100
const QUICK_RETRIES = 2
const PAUSE_MS = 50
const [ASKING, MULTI, EXEC] = [requestBytes(['ASKING']), requestBytes(['MULTI']), requestBytes(['EXEC'])]
/** Commands that wait, which servers before 7.0 have no flag for. */
const MAY_WAIT = /^(b[lrz]|xread|migrate)/

/** Whether a command just reads or writes its keys: it doesn't wait, run a script or change the connection. */
export function isPlain(args: readonly Bytes[], table: CommandTable): boolean {
  const flags = table.flagsOf(args)
  return (
    (flags.has('write') || flags.has('readonly')) &&
    !flags.has('blocking') &&
    !flags.has('noscript') &&
    !MAY_WAIT.test(asciiLower(args[0]!))
  )
}

/**
 * Sends many commands to the owners of their slots at once, follows redirects, and keeps the order within each slot.
 *
 * In an ordinary pipeline a node may redirect one command and run the next of the same slot, which then overtakes it. So each slot has only
 * one thing on its way: a command, or a bundle of them between MULTI and EXEC, of which a node runs all or none.
 */
export class SlotPipeline {
  /** A slot stayed out of reach, or a connection was lost. */
  hasGivenUp = false
  private readonly host: RunHost
  private readonly options: PipelineOptions
  private mayUseMulti = true

  constructor(host: RunHost, options: PipelineOptions) {
    this.host = host
    this.options = options
  }

  /** Gives each request its outcome. None that may have run is sent again. */
  async send(requests: readonly Request[]): Promise<void> {
    let queues = queuesOf(requests)
    while (queues.length > 0) {
      if (queues.every(({ retries }) => retries > QUICK_RETRIES)) {
        await sleep(PAUSE_MS)
        await this.host.refreshSlots()
      }
      await Promise.all(this.byNode(queues).map((own) => this.visit(this.nodeOf(own[0]!), own)))
      queues = queues.filter((queue) => queue.next < queue.requests.length)
    }
  }

  private nodeOf({ askAt, slot }: Queue): NodeAddress {
    return askAt ?? this.host.slots.ownerOf(slot) ?? this.options.seed
  }

  /** Nearly all queues of a node share one address object, so few addresses have to be compared as text. */
  private byNode(queues: readonly Queue[]): Queue[][] {
    const byText = Map.groupBy(
      Map.groupBy(queues, (queue) => this.nodeOf(queue)),
      ([node]) => formatAddress(node),
    )
    return Array.from(byText.values(), (groups) =>
      groups.length === 1 ? groups[0]![1] : groups.flatMap(([, own]) => own),
    )
  }

  private async visit(node: NodeAddress, queues: readonly Queue[]): Promise<void> {
    try {
      const connection = await this.host.connectionTo(node)
      let bytes = ''
      let replyCount = 0
      for (const queue of queues) {
        queue.sentCount = this.bundleSize(queue)
        bytes += bytesOf(queue)
        replyCount += replyCountOf(queue) + (queue.askAt === undefined ? 0 : 1)
      }
      const replies = await connection.exchange(bytes, replyCount, this.options.replyTimeoutMs)
      let at = 0
      for (const queue of queues) {
        if (queue.askAt !== undefined) at++
        this.settle(queue, replies.slice(at, (at += replyCountOf(queue))), node)
      }
    } catch (error) {
      if (!(error instanceof ConnectFailure)) throw error
      for (const queue of queues) this.fail(queue, error)
    }
  }

  private bundleSize({ requests, next, bundlesFrom }: Queue): number {
    let size = 0
    if (this.mayUseMulti && next >= bundlesFrom)
      while (size < MAX_IN_BUNDLE && requests[next + size]?.mayBundle === true) size++
    return Math.max(1, size)
  }

  private settle(queue: Queue, replies: readonly RespValue[], node: NodeAddress): void {
    queue.askAt = undefined
    if (queue.sentCount > 1) this.settleBundle(queue, replies, node)
    else if (!this.triesAgain(queue, replies, node)) answer(queue, replies, node)
    queue.sentCount = 0
  }

  private settleBundle(queue: Queue, replies: readonly RespValue[], node: NodeAddress): void {
    const last = replies.at(-1)!
    if (replies[0]!.type === 'error') {
      // This user may not send MULTI, so each command ran by itself.
      this.mayUseMulti = false
      for (const reply of replies.slice(1, -1)) answer(queue, [reply], node)
    } else if (last.type === 'array' && last.items.length === queue.sentCount) {
      for (const reply of last.items) answer(queue, [reply], node)
      queue.retries = 0
    } else queue.bundlesFrom = queue.next + queue.sentCount
  }

  /** Whether the node turned the request away without running it, and it is worth another try. */
  private triesAgain(queue: Queue, replies: readonly RespValue[], node: NodeAddress): boolean {
    const message = refusalIn(replies)
    const hasScript = (): boolean => queue.requests[queue.next]!.commands.some(([name = '']) => isScript(name))
    const next =
      message === undefined
        ? undefined
        : nextHop(message, { host: node.host, script: hasScript() ? { slot: queue.slot } : undefined })
    if (next === undefined) {
      queue.retries = 0
      return false
    }
    if (!this.mayRetry(queue, next.kind === 'retry' ? 0 : MAX_REDIRECTS)) return false
    if (next.kind === 'ask') queue.askAt = next.to
    if (next.kind === 'moved') this.host.slots.learn(queue.slot, next.to)
    return true
  }

  private mayRetry(queue: Queue, leastRetries: number): boolean {
    if (queue.retries++ === 0) queue.stuckSinceMs = performance.now()
    const hasTimeLeft =
      performance.now() - queue.stuckSinceMs < this.options.retryTimeoutMs && this.options.signal?.aborted !== true
    if (hasTimeLeft || queue.retries <= leastRetries) return true
    this.hasGivenUp = true
    return false
  }

  /** What was sent may still run, so nothing of its slot may follow it. */
  private fail(queue: Queue, failure: ConnectFailure): void {
    queue.askAt = undefined
    if (queue.sentCount === 0 && ['unreachable', 'timeout'].includes(failure.reason) && this.mayRetry(queue, 0)) return
    this.hasGivenUp = true
    for (const [index, request] of queue.requests.slice(queue.next).entries())
      request.outcome = { kind: index < queue.sentCount ? 'unanswered' : 'unsent', failure }
    queue.next = queue.requests.length
  }
}

function queuesOf(requests: readonly Request[]): Queue[] {
  const queues = new Map<number, Queue>()
  for (const request of requests) {
    const { slot } = request
    const queue = queues.get(slot)
    if (queue === undefined)
      queues.set(slot, {
        slot,
        requests: [request],
        next: 0,
        sentCount: 0,
        bundlesFrom: 0,
        askAt: undefined,
        retries: 0,
        stuckSinceMs: 0,
      })
    else queue.requests.push(request)
  }
  return [...queues.values()]
}

function bytesOf({ requests, next, sentCount, askAt }: Queue): Bytes {
  let bytes = ''
  for (let at = next; at < next + sentCount; at++)
    for (const args of requests[at]!.commands) bytes += requestBytes(args)
  return (askAt === undefined ? '' : ASKING) + (sentCount > 1 ? MULTI + bytes + EXEC : bytes)
}

function replyCountOf({ requests, next, sentCount }: Queue): number {
  return sentCount > 1 ? sentCount + 2 : requests[next]!.commands.length
}

function answer(queue: Queue, replies: readonly RespValue[], node: NodeAddress): void {
  queue.requests[queue.next++]!.outcome = { kind: 'answered', replies, node }
}

/** The error of a command, or the first error of a transaction that was aborted. */
function refusalIn(replies: readonly RespValue[]): Bytes | undefined {
  return replies.at(-1)!.type === 'error' ? replies.find((reply) => reply.type === 'error')!.message : undefined
}
