import { type Bytes, detached } from '../../shared/bytes.ts'
import { SLOT_COUNT } from '../../shared/key-slot.ts'
import type { NodeDirectory } from '../../client/router/command-run.ts'
import { argumentText, replySummary } from '../../client/commands/command-text.ts'
import { ConnectFailure } from '../../client/connect-failure.ts'
import { hopReplyOf } from '../../client/router/hop-reply.ts'
import type { Hop, HopReply } from '../../client/router/hop-trace.ts'
import type { NodeAddress } from '../../shared/address.ts'
import type { UnnumberedTrace } from '../../client/router/trace-log.ts'
import { typedFromKey } from '../../shared/quoting/typed-key.ts'
import type { CommandFacts } from '../command-facts.ts'
import { isScript } from '../../client/next-hop.ts'
import { bytesOf, decoded, isError, messageOf } from '../replies.ts'
import type { SlotMap } from '../slot-map.ts'
import { findingsOf } from './findings.ts'
import { addCounts, LibraryTally, noCounts } from './library-tally.ts'
import { type Journey, OpenJourneys, summaryOf } from './open-journeys.ts'
import { Outages } from './outages.ts'
import type { FindingCode, HotSlot, ProxyCounts, ProxyMode, ProxyReport } from './report-data.ts'

const SHORT_CONNECTION_MS = 1000
const MAX_LIBRARIES = 32
const HOT_SLOTS_SHOWN = 8
/** More hops of one command are counted, but not kept. */
const MAX_HOPS = 32
const NEXT_REASONS: Readonly<Partial<Record<HopReply['kind'], Hop['reason']>>> = {
  moved: 'moved',
  ask: 'ask',
  tryagain: 'tryagain',
  clusterdown: 'tryagain',
  unreachable: 'random',
}

type RecordedMap = Pick<SlotMap, 'isReplica' | 'ownerOf' | 'nodeIdAt' | 'primaries' | 'failure'>

/** One connection of an application. */
export interface Visitor {
  library: LibraryTally
  readonly openedAtMs: number
  isClosedByProxy: boolean
  /** It has closed while it waited for a reply. */
  hasGivenUp: boolean
}

/** A command that was sent to a node. */
export interface Attempt {
  readonly command: CommandFacts
  readonly visitor: Visitor
  readonly node: NodeAddress
  readonly asking: boolean
  /** By `performance.now()`. */
  readonly sentAtMs: number
}

export interface ProxyObserver {
  opened(nowMs: number): void
  /** @param outcome the node's reply, or why there is none */
  hop(attempt: Attempt, outcome: Bytes | ConnectFailure, nowMs: number): void
  /** The connection of a blocking command was lost while it waited. */
  waitLost(attempt: Attempt, nowMs: number): void
}

export interface RecorderOptions {
  readonly mode: ProxyMode
  readonly onTrace?: ((trace: UnnumberedTrace) => void) | undefined
  readonly directory?: NodeDirectory | undefined
  /** Times are by `performance.now()`. */
  readonly observer?: ProxyObserver | undefined
}

/** Counts what passes the proxy, and joins the hops of each command into a trace. */
export class Recorder {
  readonly outages: Outages
  readonly #map: RecordedMap
  readonly #options: RecorderOptions
  readonly #libraries = new Map<string, LibraryTally>()
  readonly #journeys = new OpenJourneys()
  readonly #slotCounts = new Float64Array(SLOT_COUNT)
  readonly #slotKeys = new Map<number, string>()
  #sinceMs = Date.now()
  #openConnections = 0

  constructor(map: RecordedMap, options: RecorderOptions) {
    this.#map = map
    this.#options = options
    this.outages = new Outages(map)
  }

  opened(nowMs: number): Visitor {
    const library = this.#library('')
    library.counts.connections++
    this.#openConnections++
    this.#options.observer?.opened(nowMs)
    return { library, openedAtMs: nowMs, isClosedByProxy: false, hasGivenUp: false }
  }

  closed({ library, openedAtMs, isClosedByProxy }: Visitor, nowMs: number): void {
    this.#openConnections--
    if (nowMs - openedAtMs < SHORT_CONNECTION_MS && !isClosedByProxy) library.countSymptom('shortConnections', nowMs)
  }

  disconnected(visitor: Visitor, reason: string): void {
    visitor.isClosedByProxy = true
    visitor.library.counts.disconnected++
    visitor.library.examples.set('disconnected', reason)
  }

  dropped({ library }: Visitor): void {
    library.countSymptom('abandoned', performance.now())
  }

  refused({ library }: Visitor, { args }: CommandFacts): void {
    for (const name of ['commands', 'errors', 'notAvailable'] as const) library.counts[name]++
    library.noteExample('not-available', args)
  }

  /** Libraries name themselves with CLIENT SETINFO, which counts also where the server is too old for it. */
  noteName(visitor: Visitor, [, subcommand = '', attribute = '', name]: readonly Bytes[]): void {
    if (name === undefined || !/^setinfo$/i.test(subcommand) || !/^lib-name$/i.test(attribute)) return
    if (visitor.library.counts.connections > 0) visitor.library.counts.connections--
    visitor.library = this.#library(argumentText(detached(name.slice(0, 64))))
    visitor.library.counts.connections++
  }

  /** @param outcome the node's reply, or why there is none */
  /** It is no failure in the report: the command may have had nothing to return. */
  waitLost(attempt: Attempt, nowMs: number): void {
    this.#options.observer?.waitLost(attempt, nowMs)
  }

  hop(attempt: Attempt, outcome: Bytes | ConnectFailure, nowMs: number): void {
    this.#options.observer?.hop(attempt, outcome, nowMs)
    const { command, visitor } = attempt
    const earlier = this.#journeys.isEmpty ? undefined : this.#journeys.take(command, attempt.sentAtMs)
    if (earlier === undefined) this.countCommand(command, visitor.library)
    if (typeof outcome !== 'string' || visitor.hasGivenUp)
      this.outages.noteSilence(attempt.node, command.mayBlock ? nowMs : attempt.sentAtMs, nowMs)
    if (typeof outcome === 'string') this.outages.noteReply(attempt.node, nowMs)
    const isPlain = typeof outcome === 'string' && !isError(outcome)
    if (isPlain && command.isRead && command.hasKeys && this.#map.isReplica(attempt.node))
      visitor.library.counts.replicaReads++
    if (isPlain && this.#options.onTrace === undefined) return
    const journey = earlier ?? {
      summary: summaryOf(command),
      library: visitor.library,
      hops: [],
      startedAtMs: attempt.sentAtMs,
      repliedAtMs: nowMs,
      isLoop: false,
    }
    const hop = this.#hopOf(attempt, outcome, journey, nowMs)
    this.#countHop(hop, attempt, journey, nowMs)
    journey.hops[Math.min(journey.hops.length, MAX_HOPS - 1)] = hop
    journey.repliedAtMs = nowMs
    if (NEXT_REASONS[hop.reply.kind] === undefined || !this.#journeys.keep(journey, command)) this.#end(journey)
  }

  /** Ends the commands that nobody has sent again. To be called now and then. */
  sweep(nowMs: number): void {
    for (const journey of this.#journeys.takeOverdue(nowMs)) this.#end(journey)
    for (const library of this.#libraries.values()) library.settle(nowMs, this.outages.explains)
  }

  get report(): ProxyReport {
    const tallies = [...this.#libraries.values()].filter(({ counts }) => counts.commands + counts.connections > 0)
    const totals = noCounts()
    for (const { counts } of tallies) addCounts(totals, counts)
    const busy = [...this.#slotKeys]
      .map(([slot, key]): HotSlot => ({ slot, key, commands: this.#slotCounts[slot]!, owner: this.#map.ownerOf(slot) }))
      .sort((a, b) => b.commands - a.commands || a.slot - b.slot)
    return {
      sinceMs: this.#sinceMs,
      openConnections: this.#openConnections,
      totals,
      libraries: tallies.map(({ name, counts }) => ({ name, counts: { ...counts } })),
      hotSlots: busy.slice(0, HOT_SLOTS_SHOWN),
      tableFailure: this.#map.failure?.message,
      outages: this.outages.list(performance.now()),
      findings: findingsOf(
        this.#options.mode,
        tallies.map((tally) => ({
          name: tally.name,
          examples: tally.examples,
          counts: tally.ownCounts(this.outages.explains),
        })),
        busy,
      ),
    }
  }

  clear(): void {
    for (const library of this.#libraries.values()) library.clear()
    this.outages.clear()
    this.#slotCounts.fill(0)
    this.#slotKeys.clear()
    this.#sinceMs = Date.now()
  }

  #library(name: string): LibraryTally {
    if (!this.#libraries.has(name) && this.#libraries.size >= MAX_LIBRARIES) return this.#libraries.get('')!
    if (!this.#libraries.has(name)) this.#libraries.set(name, new LibraryTally(name))
    return this.#libraries.get(name)!
  }

  countCommand({ slot, keys }: CommandFacts, library: LibraryTally): void {
    library.counts.commands++
    if (typeof slot !== 'number') return
    const count = ++this.#slotCounts[slot]!
    // At each power of two: the key that is kept is then likely to be the slot's busiest, and costs next to nothing.
    if ((count & (count - 1)) === 0) this.#slotKeys.set(slot, typedFromKey(detached(keys[0]!.slice(0, 200))))
  }

  #countHop(
    { reply, node }: Hop,
    { command, visitor: { library }, sentAtMs }: Attempt,
    journey: Journey,
    nowMs: number,
  ): void {
    const note = (count: keyof ProxyCounts, code: FindingCode): void => {
      library.countSymptom(count, nowMs)
      library.noteExample(code, command.args)
    }
    if (reply.kind === 'crossslot') countCrossSlot(command, library)
    if (reply.kind === 'ask') note('ask', 'redirects')
    if (reply.kind !== 'moved') return
    note('moved', 'redirects')
    if (!journey.isLoop && journey.hops.some((hop) => hop.node === node && hop.reply.kind === 'moved')) {
      journey.isLoop = true
      note('loops', 'moved-loop')
    }
    if (this.#map.isReplica(node)) note('replicaMoved', 'replica-moved')
    else if (library.wasTold(reply.slot, reply.to, sentAtMs) && journey.hops.length === 0)
      note('staleMoved', 'stale-table')
  }

  #hopOf(
    { command, node, asking, sentAtMs }: Attempt,
    outcome: Bytes | ConnectFailure,
    { hops }: Journey,
    nowMs: number,
  ): Hop {
    const known = this.#options.directory?.lookup(node)
    const before = hops.at(-1)
    const reason =
      before !== undefined
        ? NEXT_REASONS[before.reply.kind]!
        : typeof command.slot === 'number'
          ? 'slot-table'
          : 'connected'
    const reply: HopReply =
      outcome instanceof ConnectFailure
        ? { kind: 'unreachable', message: outcome.detail }
        : structuredClone(hopReplyOfBytes(outcome, node))
    return {
      node,
      nodeId: known?.nodeId ?? this.#map.nodeIdAt(node),
      shard: known?.shard,
      reason,
      asking,
      sentAtMs: Math.round(performance.timeOrigin + sentAtMs),
      durationMs: nowMs - sentAtMs,
      reply,
    }
  }

  #end({ summary, library, hops, startedAtMs, repliedAtMs, isLoop }: Journey): void {
    const outcome = hops.at(-1)!.reply.kind
    if (outcome !== 'reply') library.counts.errors++
    this.#options.onTrace?.({
      startedAtMs: hops[0]!.sentAtMs,
      ...summary,
      hops,
      outcome,
      stopped: isLoop && outcome === 'moved' ? 'redirect-loop' : undefined,
      durationMs: repliedAtMs - startedAtMs,
      slotTableChange: undefined,
    })
  }
}

function countCrossSlot({ name, args }: CommandFacts, library: LibraryTally): void {
  library.counts.crossSlot++
  if (name === 'exec') library.counts.crossSlotTransactions++
  if (isScript(name)) library.counts.crossSlotScripts++
  library.noteExample(
    name === 'exec' ? 'crossslot-transaction' : isScript(name) ? 'crossslot-script' : 'crossslot',
    args,
  )
}

/** Large replies are not decoded for a summary. */
function hopReplyOfBytes(reply: Bytes, { host }: NodeAddress): HopReply {
  if (isError(reply)) return hopReplyOf({ type: 'error', message: messageOf(reply) }, host)
  if (reply[1] !== '-' && '*~%>|'.includes(reply[0]!))
    return { kind: 'reply', summary: `(${parseInt(reply.slice(1, 12))} ${reply[0] === '%' ? 'pairs' : 'items'})` }
  if (reply[0] === '+') return { kind: 'reply', summary: replySummary({ type: 'simple', text: reply.slice(1, -2) }) }
  return {
    kind: 'reply',
    summary: replySummary(
      reply[0] === '$' && reply[1] !== '-' ? { type: 'bulk', bytes: bytesOf(reply) } : decoded(reply),
    ),
  }
}
