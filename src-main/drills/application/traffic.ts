import { ReplyDecoder } from '../../resp/reply-decoder.ts'
import { replyItems } from '../../resp/reply-value.ts'
import type { ConnectFailure } from '../../client/connect-failure.ts'
import { parseRedirect } from '../../client/redirect.ts'
import { isError, messageOf } from '../../proxy/replies.ts'
import { LibraryTally } from '../../proxy/report/library-tally.ts'
import type { Attempt, ProxyObserver, Visitor } from '../../proxy/report/recorder.ts'
import { asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { exactText } from '../../shared/quoting/exact-text.ts'
import type { CastShard } from '../stage/stage.ts'
import { CommandUses, type UsedCommand } from './command-uses.ts'

const QUEUED = '+QUEUED\r\n'
/** They have a slot, and lack the flag `readonly`. */
const CHANGE_NOTHING: ReadonlySet<string> = new Set(['watch', 'ssubscribe', 'sunsubscribe'])
const RUN_SCRIPTS: ReadonlySet<string> = new Set(['evalsha', 'evalsha_ro', 'fcall', 'fcall_ro'])
const MAX_SCRIPT_CHARS = 40
/** Applications create what may be there already, and expect these. */
const IS_THERE = /^BUSY(GROUP|KEY) /
/** Other errors of commands without a slot are those of clients that try what a server can do. */
const HAS_NO_SLOT = /^-(CROSSSLOT|ERR unknown command)/
/** It has no slot, so it stands for its own shard. */
const PUBLISH: UsedCommand = { name: 'PUBLISH', mayBlock: false }
const SECOND_MS = 1000

/** The application's use of the slots that one shard had at the start. */
export interface ShardUse {
  /** Once it has tried to write there, only writes count, or reads would hide that its writer has died. */
  answeredAtMs: number
  hasWritten: boolean
}

/** When a node has first answered since some moment. */
export interface FirstAnswers {
  readAtMs?: number
  writeAtMs?: number
}

interface Work extends UsedCommand {
  readonly slot: number
  readonly isWrite: boolean
}

/** What an application sends and gets, as the proxy in front of the cluster sees it. Times are by `performance.now()`. */
export class Traffic implements ProxyObserver {
  readonly counts = { answered: 0, writesAcknowledged: 0, failed: 0, redirects: 0, connections: 0 }
  readonly shards = new Map<CastShard, ShardUse>()
  readonly libraries = new Set<string>()
  /** Redirects to a node of which it had been told more than a second before. */
  staleRedirects = 0
  lastStaleAtMs = -Infinity
  mostConnectionsPerSecond = 0
  /** The application has been told to end, so it may leave commands unanswered. */
  isEnding = false
  readonly commands = new CommandUses()
  readonly #cast: readonly CastShard[]
  readonly #owners = new LibraryTally('')
  /** Slots, and shards by `#shardMarkOf`, with an answer since their last MOVED. */
  readonly #served = new Set<number>()
  /** By slot: when it first got a MOVED that it has not followed. */
  readonly #unfollowed = new Map<number, number>()
  readonly #transactions = new WeakMap<Visitor, (Work | undefined)[]>()
  /** By port. */
  readonly #firstAnswers = new Map<number, FirstAnswers>()
  #recentConnectionsMs: number[] = []
  #measuredFromMs = Infinity
  #longestStallMs = 0
  #haveSlotsMoved = false
  /** Each counts as a failure until a command comes with ASKING. */
  #openAskCount = 0

  constructor(cast: readonly CastShard[]) {
    this.#cast = cast
  }

  /** Stalls and bursts of connections count from here on, so that the application's start does not. */
  beginMeasuring(nowMs: number): void {
    this.#measuredFromMs = nowMs
  }

  /** @returns a record that fills in when this node next answers */
  watchNode(port: number): FirstAnswers {
    const answers = {}
    this.#firstAnswers.set(port, answers)
    return answers
  }

  /** Redirects before this call may have led to a node that was down. */
  forgetRedirects(): void {
    this.#unfollowed.clear()
  }

  /** Slots whose MOVED it has not followed for over a second. */
  unfollowedCount(nowMs: number): number {
    return [...this.#unfollowed.values()].filter((atMs) => nowMs - atMs > SECOND_MS).length
  }

  /** The longest time for which no command to one shard has succeeded. */
  longestStallMs(nowMs: number): number {
    return Math.round(
      [...this.shards.values()].reduce((most, use) => Math.max(most, this.#stallMs(use, nowMs)), this.#longestStallMs),
    )
  }

  opened(nowMs: number): void {
    this.counts.connections++
    if (nowMs < this.#measuredFromMs) return
    this.#recentConnectionsMs.push(nowMs)
    while (this.#recentConnectionsMs[0]! <= nowMs - SECOND_MS) this.#recentConnectionsMs.shift()
    this.mostConnectionsPerSecond = Math.max(this.mostConnectionsPerSecond, this.#recentConnectionsMs.length)
  }

  hop(attempt: Attempt, outcome: Bytes | ConnectFailure, nowMs: number): void {
    const { command, visitor, node } = attempt
    if (visitor.library.name !== '') this.libraries.add(visitor.library.name)
    const work = workOf(command)
    if (attempt.asking && work !== undefined && this.#openAskCount > 0) this.#countAsks(-1)
    const queued = this.#transactions.get(visitor) ?? []
    if (command.name === 'exec' || command.name === 'multi') this.#transactions.delete(visitor)
    if (work !== undefined) this.#useOf(work.slot, nowMs).hasWritten ||= work.isWrite
    if (work !== undefined && typeof outcome === 'string' && !outcome.startsWith('-MOVED '))
      this.#unfollowed.delete(work.slot)
    if (outcome === QUEUED) {
      queued.push(work)
      return void this.#transactions.set(visitor, queued)
    }
    if (command.name === 'publish' && typeof outcome === 'string' && !isError(outcome))
      this.commands.succeeded(PUBLISH, PUBLISH, nowMs)
    const asked = command.name === 'exec' ? queued : [work]
    if (asked.every((each) => each === undefined))
      return void (this.counts.failed += Number(typeof outcome === 'string' && HAS_NO_SLOT.test(outcome)))
    if (typeof outcome !== 'string' || isError(outcome)) return this.#countFailure(attempt, outcome, work, nowMs)
    // A client that has closed gets no reply.
    if (visitor.hasGivenUp) return void (this.counts.failed += this.isEnding ? 0 : 1)
    for (const [at, error] of (command.name === 'exec' ? errorsIn(outcome) : [undefined]).entries()) {
      const each = asked[at]
      if (each === undefined) continue
      if (error === undefined) this.#countAnswer(each, node.port, nowMs)
      else this.#countRefusal(each, error, nowMs)
    }
  }

  waitLost({ command, visitor }: Attempt, nowMs: number): void {
    const work = workOf(command)
    // A client that has closed may have stopped its worker on purpose.
    if (work !== undefined && !visitor.hasGivenUp) this.commands.failed(this.#useOf(work.slot, nowMs), work, nowMs)
  }

  #countFailure(
    { node, sentAtMs }: Attempt,
    outcome: Bytes | ConnectFailure,
    work: Work | undefined,
    nowMs: number,
  ): void {
    const error = typeof outcome === 'string' ? messageOf(outcome) : undefined
    const redirect = error === undefined ? undefined : parseRedirect(error, node.host)
    if (redirect === undefined) return this.#countRefusal(IS_THERE.test(error ?? '') ? undefined : work, error, nowMs)
    this.counts.redirects++
    if (redirect.kind !== 'moved') return this.#countAsks(1)
    if (!this.#unfollowed.has(redirect.slot)) this.#unfollowed.set(redirect.slot, nowMs)
    // A client that follows it succeeds next.
    if (work !== undefined) this.commands.failed(this.#useOf(work.slot, nowMs), work, nowMs)
    // While the owner doesn't answer, clients try other nodes although they know the table.
    const subject = this.#subjectOf(redirect.slot, node.port, redirect.to.port)
    const isServed = this.#served.delete(subject)
    if (!this.#owners.wasTold(subject, redirect.to, sentAtMs) || !isServed) return
    this.staleRedirects++
    this.lastStaleAtMs = nowMs
  }

  #countAsks(change: 1 | -1): void {
    this.#openAskCount += change
    this.counts.failed += change
  }

  #countRefusal(work: Work | undefined, error: Bytes | undefined, nowMs: number): void {
    this.counts.failed++
    if (work !== undefined) this.commands.refused(this.#useOf(work.slot, nowMs), work, error, nowMs)
  }

  #countAnswer(work: Work, port: number, nowMs: number): void {
    const { slot, isWrite } = work
    this.counts.answered++
    this.#served.add(slot).add(this.#shardMarkOf(port) ?? slot)
    if (isWrite) this.counts.writesAcknowledged++
    const use = this.#useOf(slot, nowMs)
    this.commands.succeeded(use, work, nowMs)
    if (isWrite || !use.hasWritten) {
      this.#longestStallMs = Math.max(this.#longestStallMs, this.#stallMs(use, nowMs))
      use.answeredAtMs = nowMs
    }
    const first = this.#firstAnswers.get(port)
    if (first !== undefined) first[isWrite ? 'writeAtMs' : 'readAtMs'] ??= nowMs
  }

  #useOf(slot: number, nowMs: number): ShardUse {
    const shard = this.#firstShardOf(slot)
    if (!this.shards.has(shard)) this.shards.set(shard, { answeredAtMs: nowMs, hasWritten: false })
    return this.shards.get(shard)!
  }

  /** One MOVED after a failover tells of all slots of the shard. In a reshard each slot is news. */
  #subjectOf(slot: number, fromPort: number, toPort: number): number {
    const mark = this.#shardMarkOf(toPort)
    const isFailover = mark === this.#shardMarkOf(fromPort)
    this.#haveSlotsMoved ||= mark !== this.#shardMarkOf(this.#firstShardOf(slot).primary)
    return isFailover || !this.#haveSlotsMoved ? (mark ?? slot) : slot
  }

  #firstShardOf(slot: number): CastShard {
    return this.#cast.findLast(({ firstSlot }) => firstSlot <= slot)!
  }

  /** A number that no slot has. */
  #shardMarkOf(port: number): number | undefined {
    const shard = this.#cast.find(({ primary, replicas }) => primary === port || replicas.includes(port))
    return shard && -1 - shard.firstSlot
  }

  #stallMs({ answeredAtMs }: ShardUse, nowMs: number): number {
    return nowMs - Math.max(answeredAtMs, this.#measuredFromMs)
  }
}

function workOf(command: Attempt['command']): Work | undefined {
  const { name, slot, mayBlock, isRead } = command
  if (typeof slot !== 'number') return undefined
  return { name: nameOf(command), mayBlock, slot, isWrite: !isRead && !CHANGE_NOTHING.has(name) }
}

/** Each script counts as a command of its own. */
function nameOf({ name, args }: Attempt['command']): string {
  const script = RUN_SCRIPTS.has(name) ? ` ${exactText(args[1]?.slice(0, MAX_SCRIPT_CHARS) ?? '')}` : ''
  return exactText(asciiUpper(name)) + script
}

/** For each command of a transaction, its error if it has one. Empty if a watched key has changed, so that none has run. */
function errorsIn(execReply: Bytes): (Bytes | undefined)[] {
  const decoder = new ReplyDecoder()
  decoder.push(Buffer.from(execReply, 'latin1'))
  return (replyItems(decoder.next()) ?? []).map((reply) => (reply.type === 'error' ? reply.message : undefined))
}
