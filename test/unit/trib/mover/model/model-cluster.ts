import { duplexPair } from 'node:stream'
import { onTestFinished } from 'vitest'
import { RequestDecoder } from '../../../../../src-main/resp/request-decoder.ts'
import { ConnectFailure } from '../../../../../src-main/client/connect-failure.ts'
import { NetworkPath } from '../../../../../src-main/client/transport/network-path.ts'
import type { NodeStream } from '../../../../../src-main/client/transport/node-stream.ts'
import type { NodeAddress } from '../../../../../src-main/shared/address.ts'
import type { TribEvent } from '../../../../../src-main/trib/event.ts'
import { MoveMeter } from '../../../../../src-main/trib/mover/move-meter.ts'
import { moveSlots } from '../../../../../src-main/trib/mover/move-slots.ts'
import { DEFAULT_MOVE_SETTINGS, type MoveSettings } from '../../../../../src-main/trib/mover/move-settings.ts'
import { NodePool } from '../../../../../src-main/trib/operation/node-pool.ts'
import type { StepContext } from '../../../../../src-main/trib/operation/operation-context.ts'
import type { TribRefusal } from '../../../../../src-main/trib/refusal.ts'
import type { NodeAccess } from '../../../../../src-main/client/target.ts'
import type { TribNode } from '../../../../../src-main/trib/trib-node.ts'
import { inEnglish } from '../../../../tools/support/in-english.ts'
import { PHRASES } from '../../../../tools/support/people-data/people-values.ts'
import { tagOfSlot } from '../../../../tools/support/people-data/slot-tags.ts'
import { ModelServer, type Session } from './model-server.ts'
import { encodeReply, LOST, SILENCE } from './reply.ts'
import { useStillTime } from '../../../../tools/support/still-time.ts'

/** Some primaries that trib reaches without a socket. None hears another's news by itself: `gossip` spreads them. */
export class ModelCluster {
  readonly servers: readonly ModelServer[]
  readonly access: NodeAccess
  readonly events: TribEvent[] = []
  /** What the journal was told: the slots, and who is given copies of them. */
  readonly touched: { readonly slots: readonly number[]; readonly copies?: unknown }[] = []
  readonly stop = new AbortController()
  /** Of the last move. */
  meter = new MoveMeter(() => undefined)
  private readonly pool: NodePool
  private readonly streams = new Map<number, NodeStream[]>()
  /** By port: when a server that is down comes back. */
  private readonly downUntilMs = new Map<number, number>()

  /** @param slots of the source; each other server has one of its own, from 16000 on */
  private constructor(slots: readonly number[]) {
    this.servers = Array.from({ length: 3 }, (_, i) => new ModelServer(i, () => this.servers))
    for (const { slots: known } of this.servers) {
      for (const slot of slots) known.owners.set(slot, this.servers[0]!.nodeId)
      this.servers.slice(1).forEach(({ nodeId }, i) => known.owners.set(16000 + i, nodeId))
    }
    this.access = {
      path: new NetworkPath({ tunnel: { forward: async (address) => this.dial(address), close: () => undefined } }),
    }
    this.pool = new NodePool(
      this.servers.map(({ nodeId, port }) => ({ nodeId, host: '127.0.0.1', port, role: 'primary' })),
      this.access,
    )
  }

  /** For the test that runs, in which nobody really waits (see still-time.ts). */
  static start(slots: readonly number[]): ModelCluster {
    useStillTime({ stopsTimeouts: true })
    const cluster = new ModelCluster(slots)
    onTestFinished(() => cluster.pool.close())
    return cluster
  }

  get source(): ModelServer {
    return this.servers[0]!
  }

  get target(): ModelServer {
    return this.servers[1]!
  }

  get third(): ModelServer {
    return this.servers[2]!
  }

  /** Gives the source keys of these slots with names and values as people have them. @returns all keys it has in this database */
  fill(slots: readonly number[], database = 0): Map<string, string> {
    const keys = this.source.keys(database)
    const bytes = (text: string): string => Buffer.from(text).toString('latin1')
    for (const slot of slots)
      for (const phrase of PHRASES) keys.set(bytes(`{${tagOfSlot(slot)}}:${phrase}`), bytes(`${phrase}, ${phrase}`))
    return new Map(keys)
  }

  /** Leaves slots half moved: clients are sent on for keys that the source lacks. */
  open(slots: readonly number[]): void {
    for (const slot of slots) {
      this.source.slots.migrating.set(slot, this.target.nodeId)
      this.target.slots.importing.set(slot, this.source.nodeId)
    }
  }

  /** Moves slots from the source to the target, as any operation does. */
  move(slots: readonly number[], settings: Partial<MoveSettings> = {}): Promise<void> {
    return moveSlots({ sourceId: this.source.nodeId, targetId: this.target.nodeId, slots }, this.context(settings))
  }

  /** The same where it can't be done. @returns why not */
  async refusal(slots: readonly number[], settings: Partial<MoveSettings> = {}): Promise<TribRefusal> {
    return this.move(slots, settings).then(
      () => Promise.reject(new Error('The slots have moved.')),
      (error: unknown) => error as TribRefusal,
    )
  }

  node(server: ModelServer): Promise<TribNode> {
    return this.pool.get(server.nodeId)
  }

  /** What the user is told in words. */
  get said(): string[] {
    return inEnglish(this.events.flatMap((event) => ('text' in event ? [event.text] : [])))
  }

  context(settings: Partial<MoveSettings> = {}): StepContext {
    const onEvent = (event: TribEvent): unknown => this.events.push(event)
    this.meter = new MoveMeter(onEvent, { keysPerSecond: settings.keysPerSecond })
    return {
      nodes: this.pool,
      access: this.access,
      settings: { ...DEFAULT_MOVE_SETTINGS, ...settings },
      meter: this.meter,
      onEvent,
      signal: this.stop.signal,
      operationId: 'model',
      touched: [],
      copied: undefined,
      noteOpened: () => undefined,
      touch: (slots, copies) => this.touched.push({ slots, ...(copies === undefined ? {} : { copies }) }),
    }
  }

  /** Everybody hears what each node says of its own slots. */
  gossip(): void {
    for (const owner of this.servers) {
      const owned = [...owner.slots.owners.keys()].filter((slot) => owner.slots.owns(slot))
      for (const { slots } of this.servers)
        for (const slot of owned) if (!slots.owns(slot)) slots.owners.set(slot, owner.nodeId)
    }
  }

  /** Nobody answers at this port for so long, and its connections end. */
  takeDown(port: number, forMs = Infinity): void {
    this.downUntilMs.set(port, performance.now() + forMs)
    for (const stream of this.streams.get(port) ?? []) stream.destroy()
  }

  /** How many connections to this port there have been. */
  connectionCount(port: number): number {
    return this.streams.get(port)?.length ?? 0
  }

  /** How many of them are open. */
  openCount(port: number): number {
    return this.streams.get(port)?.filter(({ destroyed }) => !destroyed).length ?? 0
  }

  private dial(address: NodeAddress): NodeStream {
    const server = this.servers.find(({ port }) => port === address.port)
    if (server === undefined || performance.now() < (this.downUntilMs.get(address.port) ?? 0))
      throw new ConnectFailure('unreachable', address, 'Connection refused')
    const [near, far] = duplexPair()
    const stream = Object.assign(near, {
      setNoDelay: () => undefined,
      setKeepAlive: () => undefined,
      setTimeout: () => undefined,
    })
    this.streams.set(address.port, [...(this.streams.get(address.port) ?? []), stream])
    const decoder = new RequestDecoder()
    const session: Session = {
      database: 0,
      isAsking: false,
      transaction: undefined,
      push: (reply) => far.write(encodeReply(reply), 'latin1'),
    }
    far.on('data', (chunk: Buffer) => {
      decoder.push(chunk)
      for (let command = decoder.next(); command !== undefined; command = decoder.next()) {
        const reply = server.answer(command, session)
        if (reply === LOST) return void stream.destroy()
        if (reply !== SILENCE) far.write(encodeReply(reply), 'latin1')
      }
    })
    return stream
  }
}
