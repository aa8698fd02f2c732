import { lookup } from 'node:dns/promises'
import { isIP } from 'node:net'
import type { Bytes } from '../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../resp/reply-value.ts'
import { formatAddress, type NodeAddress } from '../shared/address.ts'
import { parseClusterNodes, type ClusterNodeLine } from '../client/replies/nodes.ts'
import { parseInfoFields, infoFields } from '../client/replies/info.ts'
import { ConnectFailure, refusalFailure } from '../client/connect-failure.ts'
import { fieldMap } from '../client/commands/key-spec.ts'
import { closeOnceOpen, ConnectionPool } from '../client/connection-pool.ts'
import { NodeConnection } from '../client/node-connection.ts'
import type { NodeAccess } from '../client/target.ts'
import { english } from '../shared/message.ts'
import { tribMessages } from './messages/trib.ts'
import { refusalOfFailure, TribRefusal } from './refusal.ts'

/** What a node says about itself and the cluster, at one moment. */
export interface NodeView {
  readonly myself: ClusterNodeLine
  readonly lines: readonly ClusterNodeLine[]
  /** CLUSTER INFO. */
  readonly info: ReadonlyMap<string, string>
}

/** What went out in one write: commands, or their number and how they begin if they are encoded already. */
export type SentCommands = readonly (readonly Bytes[])[] | { readonly encoded: Bytes | Buffer; readonly count: number }
export type SentListener = (node: TribNode, commands: SentCommands) => void

/** A channel that trib listens to until it closes it. */
export interface Subscription {
  /** Never settles if no message comes. */
  readonly firstMessage: Promise<void>
  close(): void
}

const CONNECT_TIMEOUT_MS = 5000
const COMMAND_TIMEOUT_MS = 15000

/** A node that trib works with: its address as the user gave it, a connection, and typed questions. */
export class TribNode {
  readonly address: NodeAddress
  /** The database in which all its commands run. */
  readonly database: number
  readonly access: NodeAccess
  private readonly connection: NodeConnection
  /** More connections to the same node, by database and number. */
  private readonly siblings = new ConnectionPool<TribNode>()
  private manyDatabases: Promise<boolean> | undefined
  private onSent: SentListener | undefined

  private constructor(address: NodeAddress, access: NodeAccess, database: number, connection: NodeConnection) {
    this.address = address
    this.access = access
    this.database = database
    this.connection = connection
  }

  /** @throws ConnectFailure, also if the server refuses the database */
  static async connect(address: NodeAddress, access: NodeAccess, database = 0): Promise<TribNode> {
    const connection = await NodeConnection.open({
      address,
      ...access,
      db: database,
      reachesStray: true,
      connectTimeoutMs: CONNECT_TIMEOUT_MS,
      commandTimeoutMs: COMMAND_TIMEOUT_MS,
    })
    return new TribNode(address, access, database, connection)
  }

  get speaksTls(): boolean {
    const { path, tls = false } = this.access
    return path?.speaksTls ?? tls !== false
  }

  get hasPassword(): boolean {
    return this.access.credentials?.password !== undefined
  }

  /** Tries it on another connection. @throws ConnectFailure */
  async answersWithoutLogin(): Promise<boolean> {
    try {
      const visitor = await TribNode.connect(this.address, { ...this.access, credentials: undefined })
      const reply = await visitor.send(['DBSIZE']).finally(() => visitor.close())
      return reply.type !== 'error' || !/^(NOAUTH|NOPERM)/.test(reply.message)
    } catch (error) {
      if (error instanceof ConnectFailure && error.reason === 'no-auth') return false
      throw error
    }
  }

  /** Tells a listener of everything that is sent to this node from now on, also over its further connections. */
  tellSent(listener: SentListener | undefined): void {
    this.onSent = listener
  }

  /**
   * The same node with another database selected. It has its own connection, so that no command can reach the wrong database. Closed
   * together with this node.
   * @throws ConnectFailure
   */
  inDatabase(database: number): Promise<TribNode> {
    return database === this.database ? Promise.resolve(this) : this.sibling(database, 0)
  }

  /**
   * Another connection to this node, by its number, for commands that hold up those after them. Closed together with this node.
   * @throws ConnectFailure
   */
  lane(number: number): Promise<TribNode> {
    return number === 0 ? Promise.resolve(this) : this.sibling(this.database, number)
  }

  private sibling(database: number, number: number): Promise<TribNode> {
    return this.siblings.get(`${database}:${number}`, async () => {
      const node = await TribNode.connect(this.address, this.access, database)
      node.tellSent(this.onSent)
      return node
    })
  }

  /** Whether a cluster node has, or may have, numbered databases (Valkey 9, `cluster-databases`). @throws ConnectFailure */
  hasManyDatabases(): Promise<boolean> {
    this.manyDatabases ??= this.askForManyDatabases()
    return this.manyDatabases
  }

  /** For work that deletes nothing, when there is no telling. */
  assumeOneDatabase(): void {
    this.manyDatabases = Promise.resolve(false)
  }

  private async askForManyDatabases(): Promise<boolean> {
    const reply = await this.connection.send(['CONFIG', 'GET', 'cluster-databases'])
    const items = replyItems(reply)
    if (items !== undefined) return Number(replyBytes(items[1]) ?? 1) > 1
    const access = await this.accessTo(1)
    return access === 'forbidden' ? this.isValkey9() : access === 'allowed'
  }

  /** Every user may send HELLO, while INFO may be forbidden. */
  private async isValkey9(): Promise<boolean> {
    const [hello, info] = await this.connection.pipeline([['HELLO'], ['INFO', 'server']])
    const fields = fieldMap(hello)
    const version =
      replyBytes(fields.get('server')) === 'valkey'
        ? replyBytes(fields.get('version'))
        : infoFields(info).get('valkey_version')
    return Number.parseInt(version ?? '0') >= 9
  }

  /** A database that this user may not select may have keys all the same. @throws ConnectFailure */
  async accessTo(database: number): Promise<'allowed' | 'forbidden' | 'absent'> {
    try {
      await this.inDatabase(database)
      return 'allowed'
    } catch (error) {
      if (error instanceof ConnectFailure && error.reason === 'no-permission') return 'forbidden'
      if (error instanceof ConnectFailure && /out of range|not allowed in cluster mode/.test(english(error.detail)))
        return 'absent'
      throw error
    }
  }

  /** `host:port` */
  get name(): string {
    return formatAddress(this.address)
  }

  /** Reads CLUSTER NODES and CLUSTER INFO in one round trip. @throws ConnectFailure */
  async view(): Promise<NodeView> {
    const [nodes, info] = await this.connection.pipeline([
      ['CLUSTER', 'NODES'],
      ['CLUSTER', 'INFO'],
    ])
    const lines = parseClusterNodes(this.textOf(nodes!))
    const myself = lines.find((line) => line.flags.has('myself'))
    if (myself === undefined) throw new ConnectFailure('not-a-cluster', this.address, tribMessages.noOwnLine)
    return { myself, lines, info: parseInfoFields(this.textOf(info!)) }
  }

  /** Number of keys in the selected database. @throws ConnectFailure; TribRefusal if this user may not ask, which no new connection changes */
  async databaseSize(): Promise<number> {
    const reply = await this.connection.send(['DBSIZE'])
    if (reply.type === 'error' && /^NOPERM|unknown command/.test(reply.message))
      throw new TribRefusal('COMMAND_FAILED', [tribMessages.replied(this.name, 'DBSIZE', reply.message)])
    return Number(this.textOf(reply))
  }

  /**
   * Sends commands in one write, and throws if a reply is an error.
   * @throws TribRefusal naming the node and the command; ConnectFailure
   */
  async run(...commands: readonly (readonly Bytes[])[]): Promise<void> {
    this.onSent?.(this, commands)
    const replies = await this.connection.pipeline(commands)
    replies.forEach((reply, i) => {
      if (reply.type === 'error')
        throw new TribRefusal('COMMAND_FAILED', [
          tribMessages.replied(this.name, commands[i]!.slice(0, 3).join(' '), reply.message),
        ])
    })
  }

  /**
   * Sends one command. An error reply is returned, not thrown.
   * @throws ConnectFailure, also if no reply comes within `timeoutMs`
   */
  send(args: readonly Bytes[], timeoutMs?: number): Promise<RespValue> {
    this.onSent?.(this, [args])
    return timeoutMs === undefined ? this.connection.send(args) : this.connection.send(args, timeoutMs)
  }

  /**
   * Sends several commands in one write. Error replies are returned, not thrown.
   * @throws ConnectFailure
   */
  sendAll(commands: readonly (readonly Bytes[])[], timeoutMs?: number): Promise<RespValue[]> {
    this.onSent?.(this, commands)
    return timeoutMs === undefined ? this.connection.pipeline(commands) : this.connection.pipeline(commands, timeoutMs)
  }

  /**
   * Sends very many small commands, already encoded, in one write. Error replies are returned, not thrown.
   * @throws ConnectFailure
   */
  exchange(encoded: Bytes | Buffer, replyCount: number, timeoutMs: number): Promise<RespValue[]> {
    this.onSent?.(this, { encoded, count: replyCount })
    return this.connection.exchange(encoded, replyCount, timeoutMs)
  }

  /**
   * Sends one command, already encoded, and returns the reply as it came over the wire.
   * @throws ConnectFailure
   */
  exchangeRaw(encoded: Bytes | Buffer, timeoutMs: number): Promise<Buffer> {
    this.onSent?.(this, { encoded, count: 1 })
    return this.connection.exchangeRaw(encoded, timeoutMs)
  }

  /**
   * Subscribes to a channel on a connection of its own.
   * @returns undefined if the server refuses
   * @throws ConnectFailure
   */
  async subscribe(channel: Bytes): Promise<Subscription | undefined> {
    const { connection } = await TribNode.connect(this.address, this.access)
    const close = (): void => connection.close()
    if ((await connection.send(['SUBSCRIBE', channel])).type === 'error') return void close()
    return { firstMessage: new Promise((resolve) => connection.listen(() => resolve())), close }
  }

  get isOpen(): boolean {
    return this.connection.isOpen
  }

  /**
   * The node's IP address, for CLUSTER MEET, which takes no host names.
   * @throws TribRefusal
   */
  async ip(): Promise<string> {
    if (isIP(this.address.host) !== 0) return this.address.host
    const inPod = this.access.path?.pods?.podAddressOf(this.address)
    if (inPod !== undefined) return inPod.host
    try {
      const found = await lookup(this.address.host, { all: true })
      return (found.find(({ family }) => family === 4) ?? found[0]!).address
    } catch {
      throw new TribRefusal('UNREACHABLE', [tribMessages.nameWithoutAddress(this.name)])
    }
  }

  close(): void {
    this.siblings.close()
    this.connection.close()
  }

  private textOf(reply: RespValue): Bytes {
    if (reply.type === 'error') throw refusalFailure(reply.message, this.address)
    return replyBytes(reply) ?? ''
  }
}

/**
 * Connects to all nodes at once. If some fail, the first failure in the order given is thrown.
 * @throws TribRefusal
 */
export async function connectAll(addresses: readonly NodeAddress[], access: NodeAccess): Promise<TribNode[]> {
  const attempts = addresses.map((address) => TribNode.connect(address, access))
  try {
    return await allOrFirstFailure(attempts)
  } catch (error) {
    attempts.forEach(closeOnceOpen)
    throw asRefusal(error)
  }
}

/** Waits for all promises. If some fail, the first failure in the order given is thrown, whichever came first in time. */
export async function allOrFirstFailure<T>(attempts: readonly Promise<T>[]): Promise<T[]> {
  const settled = await Promise.allSettled(attempts)
  return settled.map((one) => {
    if (one.status === 'rejected') throw one.reason
    return one.value
  })
}

/** Turns the failure of a connection into a refusal. Any other error is returned as it is. */
export function asRefusal(error: unknown): unknown {
  return error instanceof ConnectFailure ? refusalOfFailure(error) : error
}
