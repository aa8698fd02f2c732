import type { ValidArgument } from '../contract/contract.ts'
import { Refusal } from '../contract/errors.ts'
import type { BusAccess, GossipAnswers, PlaybackPlan } from '../contract/gossip.ts'
import type { BusRecord } from '../gossip/bus-record.ts'
import { planOf } from '../gossip/plan.ts'
import type { PlaybackAnswers, PlaybackRequest } from '../gossip/playback.ts'
import { PlaybackEnded, Player } from '../gossip/player.ts'
import { SandboxBus } from '../gossip/sandbox-bus.ts'
import { scenarioFor } from '../gossip/wanted-scenario.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import type { CallTable } from './call-table.ts'
import type { Connections } from './connections.ts'
import { serviceMessages } from '../contract/service-messages.ts'
import { readable } from './refusals.ts'
import type { Sandboxes } from './sandbox.ts'

interface Watch {
  readonly bus: SandboxBus
  readonly record: BusRecord
}

/** What each page watches on a cluster bus, and the simulation that it plays. */
export class GossipWatches {
  readonly #connections: Connections
  readonly #sandboxes: Sandboxes
  readonly #buses = new WeakMap<Sandbox, SandboxBus>()
  readonly #watches = new Map<string, Watch>()
  readonly #players = new Map<string, Player>()

  constructor(connections: Connections, sandboxes: Sandboxes) {
    this.#connections = connections
    this.#sandboxes = sandboxes
  }

  watch(sessionId: string, connectionId: string): BusAccess {
    const { sandboxId, kind } = this.#connections.get(connectionId).info
    this.unwatch(sessionId)
    if (kind !== 'cluster') return 'no-bus'
    if (sandboxId === undefined) return 'no-sandbox'
    const sandbox = this.#sandboxes.find(sandboxId)
    if (sandbox === undefined) return 'other-process'
    if (sandbox.snapshot.engine !== 'embedded') return 'real-servers'
    const bus = this.#buses.get(sandbox) ?? new SandboxBus(sandbox)
    this.#buses.set(sandbox, bus)
    this.#watches.set(sessionId, { bus, record: bus.open() })
    return 'built-in'
  }

  watchOf(sessionId: string): Watch {
    const watch = this.#watches.get(sessionId)
    if (watch === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSandboxWatched)
    return watch
  }

  unwatch(sessionId: string): void {
    const watch = this.#watches.get(sessionId)
    this.#watches.delete(sessionId)
    watch?.bus.close(watch.record)
  }

  play(sessionId: string, { what, speed, isPaused }: ValidArgument<'gossip.play'>): PlaybackPlan {
    const scenario = readable(() => scenarioFor(what))
    void this.stop(sessionId)
    this.#players.set(sessionId, new Player({ scenario, speed, isPaused }))
    return planOf(scenario)
  }

  async ask<Request extends PlaybackRequest>(
    sessionId: string,
    request: Request,
  ): Promise<PlaybackAnswers[Request['kind']]> {
    const player = this.#players.get(sessionId)
    if (player === undefined) throw new Refusal('NOT_FOUND', serviceMessages.noSimulation)
    try {
      return await player.ask(request)
    } catch (failure) {
      throw failure instanceof PlaybackEnded ? new Refusal('REFUSED', failure.text) : failure
    }
  }

  async stop(sessionId: string): Promise<void> {
    const player = this.#players.get(sessionId)
    this.#players.delete(sessionId)
    await player?.stop()
  }

  closeOf(sessionId: string): void {
    this.unwatch(sessionId)
    void this.stop(sessionId)
  }
}

export function gossipCalls(watches: GossipWatches): CallTable<keyof GossipAnswers> {
  return {
    'gossip.watch': ({ connectionId }, { sessionId }) => watches.watch(sessionId, connectionId),
    'gossip.unwatch': (_, { sessionId }) => {
      watches.unwatch(sessionId)
      return null
    },
    'gossip.play': (order, { sessionId }) => watches.play(sessionId, order),
    'gossip.steer': (steering, { sessionId }) => watches.ask(sessionId, { kind: 'steer', steering }),
    'gossip.stop': async (_, { sessionId }) => {
      await watches.stop(sessionId)
      return null
    },
    'gossip.look': ({ of, ...query }, { sessionId }) => {
      if (of === 'simulator') return watches.ask(sessionId, { kind: 'look', query })
      const { bus, record } = watches.watchOf(sessionId)
      return bus.look(record, query)
    },
    'gossip.spread': ({ of, newsId }, { sessionId }) =>
      of === 'simulator'
        ? watches.ask(sessionId, { kind: 'spread', newsId })
        : watches.watchOf(sessionId).record.spread(newsId),
    'gossip.packet': ({ of, packetId }, { sessionId }) =>
      of === 'simulator'
        ? watches.ask(sessionId, { kind: 'packet', packetId })
        : watches.watchOf(sessionId).record.packet(packetId),
  }
}
