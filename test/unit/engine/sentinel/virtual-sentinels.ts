import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import type { Random } from '../../../../src-main/engine/ports/random.ts'
import type { RespValue } from '../../../../src-main/resp/reply-value.ts'
import { splitInlineArguments } from '../../../../src-main/shared/quoting/inline.ts'
import type { CommandReply, SentinelCommand } from '../../../../src-main/engine/sentinel/core/commands.ts'
import type { SentinelCore } from '../../../../src-main/engine/sentinel/core/core.ts'
import type { SentinelEffect } from '../../../../src-main/engine/sentinel/core/effects.ts'
import type { SentinelInput } from '../../../../src-main/engine/sentinel/core/inputs.ts'
import type { Primary } from '../../../../src-main/engine/sentinel/core/instance.ts'
import { openCore } from '../../../../src-main/engine/sentinel/core/open-core.ts'
import { nextTickMs } from '../../../../src-main/engine/sentinel/core/tick.ts'
import { seededRandom } from '../cluster/seeded-random.ts'
import { array, bulk, integer, ModelServer, type ServerSide, simple, type WriteGuard } from './model-server.ts'
import { TimedQueue } from './timed-queue.ts'

const START_MS = 1_700_000_000_000
const HOP_MS = 1
const SERVER_TICK_MS = 100

/** One sentinel on virtual time: a real core, the lines of its file, and all it has told. */
export interface VirtualSentinel {
  readonly port: number
  core: SentinelCore
  /** The file as it was last saved. */
  lines: readonly Bytes[]
  /** `type text`, in order. */
  readonly events: Bytes[]
  readonly effects: SentinelEffect[]
  isUp: boolean
  isStopped: boolean
  /** How far its clock is ahead. */
  clockAheadMs: number
  generation: number
  readonly random: Random
}

interface Wire extends ServerSide {
  readonly from: VirtualSentinel
  readonly connectionId: number
  readonly generation: number
  readonly toPort: number
  isOpen: boolean
  /** What waits for the network or for a process that stands still, in order. */
  held: (() => void)[]
  /** When the network tries again to deliver it. */
  retriedMs: number
}

export interface GroupOptions {
  readonly sentinels?: number
  readonly replicas?: number
  readonly quorum?: number
  readonly seed?: number
  /** Of each server. Without one, a primary accepts writes whatever its replicas do. */
  readonly writeGuard?: WriteGuard | undefined
  /** Further `sentinel` lines, without that word. */
  readonly lines?: readonly Bytes[]
}

/** Sentinels and the servers they watch, joined by a network that can be cut. The primary's name is `main`, and its port 7000. */
export class VirtualSentinels {
  /** Told after each step of a sentinel. */
  onStep:
    | ((sentinel: VirtualSentinel, effects: readonly SentinelEffect[], reply: CommandReply | undefined) => void)
    | undefined
  /** Told ten times a second, after the servers have replicated. */
  onReplicated: (() => void) | undefined
  readonly servers = new Map<number, ModelServer>()
  readonly sentinels = new Map<number, VirtualSentinel>()
  readonly #queue = new TimedQueue(START_MS)
  readonly #random: Random
  readonly #wires = new Map<string, Wire>()
  readonly #cuts = new Set<string>()

  constructor({ sentinels = 3, replicas = 2, quorum = 2, seed = 1, writeGuard, lines = [] }: GroupOptions = {}) {
    this.#random = seededRandom(seed)
    const network = {
      peers: this.servers,
      reaches: (one: number, other: number) => this.reaches(one, other),
      writeGuard,
    }
    for (let at = 0; at <= replicas; at++)
      this.servers.set(7000 + at, new ModelServer(7000 + at, at === 0 ? undefined : 7000, network, this.#random))
    const own = [
      `monitor main 127.0.0.1 7000 ${quorum}`,
      'down-after-milliseconds main 2000',
      'failover-timeout main 10000',
      ...lines,
    ]
    for (let at = 0; at < sentinels; at++)
      this.add(
        26000 + at,
        own.map((line) => `sentinel ${line}`),
      )
    this.#tickServers()
  }

  get nowMs(): number {
    return this.#queue.nowMs
  }

  run(ms: number): void {
    this.#queue.run(ms)
  }

  /** Runs until something holds. @returns how long that took @throws Error after `limitMs` */
  until(what: string, holds: () => boolean, limitMs = 60_000): number {
    const startMs = this.nowMs
    while (!holds()) {
      if (this.nowMs - startMs > limitMs) throw new Error(`Not within ${limitMs} ms: ${what}`)
      this.run(50)
    }
    return this.nowMs - startMs
  }

  add(port: number, lines: readonly Bytes[]): VirtualSentinel {
    const sentinel: VirtualSentinel = {
      port,
      lines,
      core: undefined as never,
      events: [],
      effects: [],
      isUp: false,
      isStopped: false,
      clockAheadMs: 0,
      generation: 0,
      random: seededRandom(this.#random.uint32()),
    }
    this.sentinels.set(port, sentinel)
    this.start(sentinel)
    return sentinel
  }

  /** Starts a sentinel from its file. */
  start(sentinel: VirtualSentinel): void {
    const lines = sentinel.lines.map((line) => ({ words: splitInlineArguments(line)!.slice(1) }))
    const opened = openCore(
      lines,
      { port: sentinel.port, requirepass: '' },
      { isExecutable: (path) => path.startsWith('/bin/') },
      this.#env(sentinel),
    )
    sentinel.core = opened.core
    sentinel.isUp = true
    const generation = ++sentinel.generation
    this.#carryOut(sentinel, opened.effects)
    this.input(sentinel, { kind: 'begin' })
    const tick = (): void => {
      if (sentinel.generation !== generation || !sentinel.isUp) return
      if (!sentinel.isStopped) this.input(sentinel, { kind: 'tick' })
      this.#queue.after(nextTickMs(sentinel.random), tick)
    }
    this.#queue.after(sentinel.random.below(100), tick)
  }

  crash(sentinel: VirtualSentinel): void {
    sentinel.isUp = false
    for (const wire of [...this.#wires.values()])
      if (wire.from === sentinel || wire.toPort === sentinel.port) wire.drop()
  }

  input(sentinel: VirtualSentinel, input: SentinelInput): CommandReply | undefined {
    const { effects, reply } = sentinel.core.step(input, this.#env(sentinel))
    this.#carryOut(sentinel, effects)
    this.onStep?.(sentinel, effects, reply)
    return reply
  }

  command(sentinel: VirtualSentinel, command: SentinelCommand): CommandReply {
    return this.input(sentinel, { kind: 'command', command })!
  }

  primaryOf(sentinel: VirtualSentinel, name = 'main'): Primary {
    return sentinel.core.state.primaries.get(name)!
  }

  /** Lets nothing through between two ports, in either direction. Connections stay open, and what is sent on them waits. */
  cut(one: number, other: number): void {
    this.#cuts.add(`${one}-${other}`).add(`${other}-${one}`)
  }

  reaches(one: number, other: number): boolean {
    return !this.#cuts.has(`${one}-${other}`)
  }

  /**
   * Ends all cuts. New connections work at once. What waits on an old one arrives up to `latestMs` later, because TCP tries again ever more seldom
   * the longer a cut lasts.
   */
  heal(latestMs = 0): void {
    this.#cuts.clear()
    for (const wire of this.#wires.values())
      if (wire.held.length > 0 && latestMs > 0) wire.retriedMs = this.nowMs + this.#random.below(latestMs)
  }

  #env(sentinel: VirtualSentinel): { nowMs: number; random: Random } {
    return { nowMs: this.nowMs + sentinel.clockAheadMs, random: sentinel.random }
  }

  #tickServers(): void {
    for (const server of this.servers.values()) {
      if (server.isReachable && server.primaryPort === undefined) server.offset += 10n
      server.replicate(this.nowMs)
    }
    for (const wire of [...this.#wires.values()]) this.#release(wire)
    this.onReplicated?.()
    this.#queue.after(SERVER_TICK_MS, () => this.#tickServers())
  }

  #carryOut(sentinel: VirtualSentinel, effects: readonly SentinelEffect[]): void {
    for (const effect of effects) {
      sentinel.effects.push(effect)
      if (effect.kind === 'persist')
        sentinel.lines = effect.settings.flatMap(({ lines }) =>
          lines.filter(({ isForced }) => isForced).map(({ line }) => line),
        )
      else if (effect.kind === 'dial') this.#dial(sentinel, effect.connectionId, effect.port)
      else if (effect.kind === 'send') this.#send(sentinel, effect.connectionId, effect.args)
      else if (effect.kind === 'close') this.#close(sentinel, effect.connectionId)
      else if (effect.kind === 'event') sentinel.events.push(`${effect.type} ${effect.text}`)
      else if (effect.kind === 'crash') this.crash(sentinel)
    }
  }

  #isReachable(port: number): boolean {
    return this.servers.get(port)?.isUp ?? this.sentinels.get(port)?.isUp ?? false
  }

  /** Whether what is on a connection gets to the other end and is read there. */
  #isPassable({ from, toPort, retriedMs }: Wire): boolean {
    const peer = this.servers.get(toPort) ?? this.sentinels.get(toPort)
    return this.reaches(from.port, toPort) && this.nowMs >= retriedMs && !from.isStopped && peer?.isStopped !== true
  }

  /** Does what something on a connection causes, as soon as it can arrive and everything before it has. */
  #pass(wire: Wire, arrive: () => void): void {
    if (wire.held.length > 0 || !this.#isPassable(wire)) wire.held.push(arrive)
    else arrive()
  }

  #release(wire: Wire): void {
    if (wire.held.length === 0 || !this.#isPassable(wire)) return
    const { held } = wire
    wire.held = []
    for (const arrive of held) arrive()
  }

  #dial(from: VirtualSentinel, connectionId: number, toPort: number): void {
    const key = `${from.port}/${from.generation}/${connectionId}`
    const { generation } = from
    const tell = (input: SentinelInput): void => {
      if (from.isUp && from.generation === generation) this.input(from, input)
    }
    const wire: Wire = {
      from,
      connectionId,
      generation,
      toPort,
      isOpen: true,
      isSubscribed: false,
      held: [],
      retriedMs: 0,
      push: (value) => this.#deliver(wire, value),
      drop: () => {
        if (!wire.isOpen) return
        this.#forget(key, wire)
        this.#queue.after(HOP_MS, () => tell({ kind: 'disconnected', connectionId }))
      },
    }
    this.#wires.set(key, wire)
    this.servers.get(toPort)?.connections.add(wire)
    this.#queue.after(HOP_MS, () =>
      this.#pass(wire, () => {
        if (!this.#isReachable(toPort)) wire.drop()
        else if (wire.isOpen) tell({ kind: 'connected', connectionId, localIp: '127.0.0.1' })
      }),
    )
  }

  #forget(key: string, wire: Wire): void {
    wire.isOpen = false
    this.#wires.delete(key)
    this.servers.get(wire.toPort)?.connections.delete(wire)
  }

  #close(from: VirtualSentinel, connectionId: number): void {
    const key = `${from.port}/${from.generation}/${connectionId}`
    const wire = this.#wires.get(key)
    if (wire !== undefined) this.#forget(key, wire)
  }

  #send(from: VirtualSentinel, connectionId: number, args: readonly Bytes[]): void {
    const wire = this.#wires.get(`${from.port}/${from.generation}/${connectionId}`)
    if (wire === undefined) return
    this.#queue.after(HOP_MS * 2, () =>
      this.#pass(wire, () => {
        if (!wire.isOpen || !this.#isReachable(wire.toPort)) return
        const server = this.servers.get(wire.toPort)
        const reply =
          server === undefined
            ? this.#serveAsSentinel(this.sentinels.get(wire.toPort)!, args)
            : server.serve(wire, args, this.nowMs)
        this.#deliver(wire, reply)
      }),
    )
  }

  #deliver(wire: Wire, reply: RespValue): void {
    const { from, generation, connectionId } = wire
    this.#queue.after(HOP_MS, () =>
      this.#pass(wire, () => {
        if (wire.isOpen && from.isUp && from.generation === generation)
          this.input(from, { kind: 'reply', connectionId, reply })
      }),
    )
  }

  #serveAsSentinel(sentinel: VirtualSentinel, args: readonly Bytes[]): RespValue {
    const [name, , host, port, epoch, candidate] = args
    if (name === 'PING') return simple('PONG')
    if (name === 'PUBLISH') {
      this.input(sentinel, { kind: 'hello', message: args[2]! })
      return integer(1)
    }
    if (name !== 'SENTINEL') return simple('OK')
    const reply = this.command(sentinel, {
      kind: 'is-primary-down',
      host: host!,
      port: Number(port),
      epoch: BigInt(epoch!),
      candidate: candidate!,
    })
    if (reply.kind !== 'primary-state') throw new Error(`unexpected ${reply.kind}`)
    return array([integer(reply.isDown ? 1 : 0), bulk(reply.leader || '*'), integer(reply.epoch)])
  }
}
