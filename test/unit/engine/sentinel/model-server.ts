import type { Bytes } from '../../../../src-main/shared/bytes.ts'
import type { Random } from '../../../../src-main/engine/ports/random.ts'
import type { RespValue } from '../../../../src-main/resp/reply-value.ts'

export const bulk = (bytes: Bytes): RespValue => ({ type: 'bulk', bytes })
export const simple = (text: Bytes): RespValue => ({ type: 'simple', text })
export const integer = (value: number | bigint): RespValue => ({ type: 'integer', value: BigInt(value) })
export const array = (items: readonly RespValue[]): RespValue => ({ type: 'array', items })

/** A connection as the server sees it. */
export interface ServerSide {
  /** Sends something that was not asked for: a published message. */
  push(value: RespValue): void
  drop(): void
  isSubscribed: boolean
}

/** `min-replicas-to-write` and `min-replicas-max-lag`. */
export interface WriteGuard {
  readonly replicas: number
  readonly maxLagSeconds: number
}

/** What servers have in common. */
export interface ServerNetwork {
  readonly peers: ReadonlyMap<number, ModelServer>
  /** Whether the network lets something through between two ports. */
  reaches(one: number, other: number): boolean
  readonly writeGuard: WriteGuard | undefined
}

/** What sentinels see of a Redis server: its answers to their commands, and the offset it has reached. */
export class ModelServer {
  readonly port: number
  runId: Bytes
  isUp = true
  /** Stopped: connections stay open, and nothing answers. */
  isStopped = false
  primaryPort: number | undefined
  offset = 0n
  priority = 100
  linkDownSinceMs = 0
  /** What PING answers, where it isn't PONG. */
  pingReply: RespValue | undefined
  /** Every command that was served, by its words. */
  readonly served: Bytes[] = []
  readonly connections = new Set<ServerSide>()
  private readonly network: ServerNetwork
  private readonly random: Random
  private queued: Bytes[][] | undefined
  /** When each replica last acknowledged, by its port. */
  private readonly acknowledgedMs = new Map<number, number>()

  constructor(port: number, primaryPort: number | undefined, network: ServerNetwork, random: Random) {
    this.port = port
    this.primaryPort = primaryPort
    this.network = network
    this.random = random
    this.runId = random.hex(40)
  }

  get isReachable(): boolean {
    return this.isUp && !this.isStopped
  }

  get isLinkUp(): boolean {
    const primary = this.primaryPort === undefined ? undefined : this.network.peers.get(this.primaryPort)
    return primary !== undefined && primary.isReachable && this.network.reaches(this.port, primary.port)
  }

  /** Whether a client that reaches it could write now. */
  acceptsWrites(nowMs: number): boolean {
    const { writeGuard } = this.network
    if (!this.isReachable || this.primaryPort !== undefined) return false
    return (
      writeGuard === undefined ||
      [...this.acknowledgedMs.values()].filter((ms) => Math.floor((nowMs - ms) / 1000) <= writeGuard.maxLagSeconds)
        .length >= writeGuard.replicas
    )
  }

  restart(): void {
    this.isUp = true
    this.runId = this.random.hex(40)
    this.acknowledgedMs.clear()
  }

  crash(): void {
    this.isUp = false
    for (const connection of [...this.connections]) connection.drop()
  }

  /** Copies what the primary has, once a moment. A primary notices which replicas have closed their connections. */
  replicate(nowMs: number): void {
    if (!this.isReachable) return
    for (const port of this.acknowledgedMs.keys()) if (this.hasLeft(port)) this.acknowledgedMs.delete(port)
    if (this.primaryPort === undefined) return
    if (this.isLinkUp) this.copy(this.network.peers.get(this.primaryPort)!, nowMs)
    this.linkDownSinceMs = this.isLinkUp ? 0 : this.linkDownSinceMs || nowMs
  }

  private hasLeft(port: number): boolean {
    const { isUp, primaryPort } = this.network.peers.get(port)!
    return this.network.reaches(port, this.port) && (!isUp || primaryPort !== this.port)
  }

  private copy(primary: ModelServer, nowMs: number): void {
    this.offset = primary.offset
    primary.acknowledgedMs.set(this.port, nowMs)
  }

  serve(connection: ServerSide, args: readonly Bytes[], nowMs: number): RespValue {
    this.served.push(args.join(' '))
    const name = args[0]!.toUpperCase()
    if (name === 'MULTI') this.queued = []
    else if (name === 'EXEC') return this.exec(connection, nowMs)
    else if (this.queued !== undefined) {
      this.queued.push([...args])
      return simple('QUEUED')
    }
    return this.run(connection, name, args, nowMs)
  }

  private exec(connection: ServerSide, nowMs: number): RespValue {
    const queued = this.queued ?? []
    this.queued = undefined
    return array(queued.map((args) => this.run(connection, args[0]!.toUpperCase(), args, nowMs)))
  }

  private run(connection: ServerSide, name: Bytes, args: readonly Bytes[], nowMs: number): RespValue {
    if (name === 'PING') return this.pingReply ?? simple('PONG')
    if (name === 'INFO') return bulk(this.info(nowMs))
    if (name === 'SUBSCRIBE') {
      connection.isSubscribed = true
      return array([bulk('subscribe'), bulk(args[1]!), integer(1)])
    }
    if (name === 'PUBLISH') return this.publish(args[1]!, args[2]!)
    if (name === 'SLAVEOF') this.primaryPort = args[1] === 'NO' ? undefined : Number(args[2])
    if (name === 'CLIENT' && args[1] === 'KILL') this.killClients(connection, args[3] === 'pubsub')
    return simple('OK')
  }

  private publish(channel: Bytes, message: Bytes): RespValue {
    const listeners = [...this.connections].filter(({ isSubscribed }) => isSubscribed)
    for (const listener of listeners) listener.push(array([bulk('message'), bulk(channel), bulk(message)]))
    return integer(listeners.length)
  }

  private killClients(but: ServerSide, isSubscribed: boolean): void {
    for (const connection of [...this.connections])
      if (connection !== but && connection.isSubscribed === isSubscribed) connection.drop()
  }

  private info(nowMs: number): Bytes {
    const replicas = [...this.network.peers.values()].filter(
      (peer) => peer.isReachable && peer.primaryPort === this.port,
    )
    const downSeconds = Math.floor((nowMs - this.linkDownSinceMs) / 1000)
    const role =
      this.primaryPort === undefined
        ? [
            'role:master',
            ...replicas.map(
              (peer, at) => `slave${at}:ip=127.0.0.1,port=${peer.port},state=online,offset=${peer.offset},lag=0`,
            ),
            `master_repl_offset:${this.offset}`,
          ]
        : [
            'role:slave',
            'master_host:127.0.0.1',
            `master_port:${this.primaryPort}`,
            `master_link_status:${this.isLinkUp ? 'up' : 'down'}`,
            `slave_repl_offset:${this.offset}`,
            ...(this.isLinkUp || this.linkDownSinceMs === 0 ? [] : [`master_link_down_since_seconds:${downSeconds}`]),
            `slave_priority:${this.priority}`,
            'replica_announced:1',
          ]
    return ['# Server', `run_id:${this.runId}`, '', '# Replication', ...role, ''].join('\r\n')
  }
}
