import { Cluster, Command as IoredisCommand, type Redis } from 'ioredis'
import { classifyError } from '../../client/classify-error.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { HOST } from '../../sandbox/host.ts'
import { asciiLower } from '../../shared/ascii.ts'
import { keySlot } from '../../shared/key-slot.ts'
import { withTimeout } from '../../shared/timeout.ts'
import type { ClientHabit } from '../drill-data.ts'
import { type Command, errorWordOf } from './node-links.ts'

/** How long ioredis itself waits after a failure before it reads the slot table. */
const REFRESH_INTERVAL_MS = 100
const REFRESH_TIMEOUT_MS = 250

export interface Outcome {
  /** Undefined if the node has not answered. */
  readonly replies: readonly RespValue[] | undefined
  /** The node that was asked last. */
  readonly port: number
  readonly moved: number
  readonly ask: number
}

interface Call {
  readonly slot: number
  node: Redis | undefined
  moved: number
  ask: number
  isAbandoned: boolean
}

/** ioredis reads its whole slot table after each MOVED. A drill can switch that off, to show what other libraries do. */
class SwitchableCluster extends Cluster {
  skipsRefresh = false

  override refreshSlotsCache(...args: Parameters<Cluster['refreshSlotsCache']>): void {
    if (!this.skipsRefresh) super.refreshSlotsCache(...args)
  }
}

/**
 * An application's client: ioredis routes the commands, and this class reports where they went. Its retries after a failure are off,
 * because a drill counts each write once and must know whether it was acknowledged.
 */
export class ExampleClient {
  readonly #cluster: SwitchableCluster
  readonly #calls = new WeakMap<IoredisCommand, Call>()
  readonly #firstPort: number
  readonly #timeoutMs: number
  readonly #habit: ClientHabit
  #refreshedAtMs = 0

  constructor(ports: readonly number[], timeoutMs: number, habit: ClientHabit = 'reloads') {
    this.#firstPort = ports[0]!
    this.#timeoutMs = timeoutMs
    this.#habit = habit
    this.#cluster = new SwitchableCluster(
      ports.map((port) => ({ host: HOST, port })),
      {
        lazyConnect: true,
        enableReadyCheck: false,
        retryDelayOnFailover: 0,
        retryDelayOnClusterDown: 0,
        slotsRefreshTimeout: REFRESH_TIMEOUT_MS,
        redisOptions: { protocol: 2, enableReadyCheck: false, disableClientInfo: true, disconnectTimeout: 0 },
      },
    )
    // Nodes fail on purpose here, and each command that this affects reports it.
    this.#cluster.on('error', () => undefined).on('+node', (node: Redis) => this.#observe(node))
  }

  /** If no node answers yet, ioredis keeps trying, and commands wait for it until their timeout. */
  async connect(): Promise<void> {
    await Promise.allSettled([this.#cluster.connect()])
  }

  /** Sends a command to the node that serves its first argument, and then the others on the same connection. */
  async send(first: Command, ...others: readonly Command[]): Promise<Outcome> {
    const call: Call = { slot: keySlot(first[1]!), node: undefined, moved: 0, ask: 0, isAbandoned: false }
    const replies = await withTimeout(this.#run(call, first, others), this.#timeoutMs)
    call.isAbandoned = true
    if (replies === undefined || errorWordOf(replies[0]) === 'CLUSTERDOWN') this.#refreshAfterFailure()
    return { replies, port: call.node?.options.port ?? this.#firstPort, moved: call.moved, ask: call.ask }
  }

  close(): void {
    this.#cluster.disconnect()
  }

  async #run(call: Call, first: Command, others: readonly Command[]): Promise<RespValue[] | undefined> {
    const replies = [await this.#route(call, ioredisCommand(first))]
    if (replies[0] !== undefined && replies[0].type !== 'error')
      for (const other of others) replies.push(await replyTo(call.node!.sendCommand(ioredisCommand(other))))
    return replies.every((reply) => reply !== undefined) ? replies : undefined
  }

  #route(call: Call, command: IoredisCommand): Promise<RespValue | undefined> {
    this.#calls.set(command, call)
    const result = this.#cluster.sendCommand(command)
    // ioredis has just put its handling of redirects here.
    const handleError = command.reject.bind(command)
    command.reject = (error) => {
      if (call.isAbandoned) return
      const kind = classifyError(error.message)
      if (kind === 'moved' || kind === 'ask') call[kind]++
      if (kind === 'moved') this.#followMoved(call.slot, () => handleError(error))
      else handleError(error)
    }
    return replyTo(result)
  }

  #followMoved(slot: number, follow: () => void): void {
    const { slots } = this.#cluster
    const before = slots[slot] ?? []
    // The slots of a range share one list, in which ioredis would change the owner of them all.
    slots[slot] = [...before]
    this.#cluster.skipsRefresh = this.#habit !== 'reloads'
    follow()
    this.#cluster.skipsRefresh = false
    if (this.#habit === 'forgets') slots[slot] = before
  }

  #refreshAfterFailure(): void {
    if (this.#cluster.status !== 'ready' || performance.now() - this.#refreshedAtMs < REFRESH_INTERVAL_MS) return
    this.#refreshedAtMs = performance.now()
    this.#cluster.refreshSlotsCache()
  }

  /** ioredis doesn't say which node it has chosen for a command. */
  #observe(node: Redis): void {
    const send = node.sendCommand.bind(node)
    node.sendCommand = (command, stream) => {
      const call = this.#calls.get(command)
      if (call !== undefined) call.node = node
      return send(command, stream)
    }
  }
}

function ioredisCommand([name, ...args]: Command): IoredisCommand {
  return new IoredisCommand(
    asciiLower(name!),
    args.map((arg) => Buffer.from(arg, 'latin1')),
  )
}

/** @returns undefined if the connection has failed */
function replyTo(result: unknown): Promise<RespValue | undefined> {
  return Promise.resolve(result).then(respValue, ({ name, message }: Error) =>
    name === 'ReplyError' ? { type: 'error', message } : undefined,
  )
}

function respValue(reply: unknown): RespValue {
  if (Buffer.isBuffer(reply)) return { type: 'bulk', bytes: reply.latin1Slice() }
  if (Array.isArray(reply)) return { type: 'array', items: reply.map(respValue) }
  return typeof reply === 'number' ? { type: 'integer', value: BigInt(reply) } : { type: 'nil' }
}
