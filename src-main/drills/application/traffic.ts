import type { ConnectFailure } from '../../client/connect-failure.ts'
import { parseRedirect } from '../../client/redirect.ts'
import { isError, messageOf } from '../../proxy/replies.ts'
import { LibraryTally } from '../../proxy/report/library-tally.ts'
import type { Attempt, ProxyObserver, Visitor } from '../../proxy/report/recorder.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { CastShard } from '../stage/stage.ts'

const QUEUED = '+QUEUED\r\n'
const NIL_REPLY = /^(\*-1|_)\r\n$/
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

interface Work {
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
  mostConnectionsPerSecond = 0
  readonly #cast: readonly CastShard[]
  readonly #owners = new LibraryTally('')
  readonly #transactions = new WeakMap<Visitor, Work[]>()
  /** By port. */
  readonly #firstAnswers = new Map<number, FirstAnswers>()
  #recentConnectionsMs: number[] = []
  #measuredFromMs = Infinity
  #longestStallMs = 0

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
    const work = this.#workOf(attempt)
    if (work.length === 0) return
    for (const { slot, isWrite } of work) this.#useOf(slot, nowMs).hasWritten ||= isWrite
    if (typeof outcome !== 'string' || isError(outcome)) return this.#countFailure(attempt, outcome)
    if (outcome === QUEUED) this.#transactions.set(visitor, [...(this.#transactions.get(visitor) ?? []), ...work])
    // A client that has closed gets no reply, and a transaction whose watched key has changed does nothing.
    else if (!visitor.hasGivenUp && !(command.name === 'exec' && NIL_REPLY.test(outcome)))
      for (const each of work) this.#countAnswer(each, node.port, nowMs)
  }

  #workOf({ command: { name, slot, isRead }, visitor }: Attempt): Work[] {
    if (typeof slot === 'number') return [{ slot, isWrite: !isRead }]
    if (name !== 'exec' && name !== 'multi') return []
    const queued = this.#transactions.get(visitor) ?? []
    this.#transactions.delete(visitor)
    return name === 'exec' ? queued : []
  }

  #countFailure({ node, sentAtMs }: Attempt, outcome: Bytes | ConnectFailure): void {
    const redirect = typeof outcome === 'string' ? parseRedirect(messageOf(outcome), node.host) : undefined
    if (redirect === undefined) return void this.counts.failed++
    this.counts.redirects++
    if (redirect.kind === 'moved' && this.#owners.wasTold(redirect.slot, redirect.to, sentAtMs)) this.staleRedirects++
  }

  #countAnswer({ slot, isWrite }: Work, port: number, nowMs: number): void {
    this.counts.answered++
    if (isWrite) this.counts.writesAcknowledged++
    const use = this.#useOf(slot, nowMs)
    if (isWrite || !use.hasWritten) {
      this.#longestStallMs = Math.max(this.#longestStallMs, this.#stallMs(use, nowMs))
      use.answeredAtMs = nowMs
    }
    const first = this.#firstAnswers.get(port)
    if (first !== undefined) first[isWrite ? 'writeAtMs' : 'readAtMs'] ??= nowMs
  }

  #useOf(slot: number, nowMs: number): ShardUse {
    const shard = this.#cast.findLast(({ firstSlot }) => firstSlot <= slot)!
    if (!this.shards.has(shard)) this.shards.set(shard, { answeredAtMs: nowMs, hasWritten: false })
    return this.shards.get(shard)!
  }

  #stallMs({ answeredAtMs }: ShardUse, nowMs: number): number {
    return nowMs - Math.max(answeredAtMs, this.#measuredFromMs)
  }
}
