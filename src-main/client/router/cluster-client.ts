import { asciiLower } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { formatAddress, sameAddress, type NodeAddress } from '../../shared/address.ts'
import { CommandRun, type NodeDirectory, type RedirectListener, type RoutingMode, type RunHost } from './command-run.ts'
import { CommandTable } from '../commands/command-table.ts'
import { foreignFailure, ConnectFailure } from '../connect-failure.ts'
import type { NetworkPath } from '../transport/network-path.ts'
import { ConnectionPool } from '../connection-pool.ts'
import type { Credentials } from '../credentials.ts'
import { localError } from '../local-error.ts'
import { clientMessages } from '../messages.ts'
import { MAX_REDIRECTS } from '../next-hop.ts'
import type { CommandTrace, Hop } from './hop-trace.ts'
import { NodeConnection, type NodeConnectionOptions } from '../node-connection.ts'
import { slotOfKeys } from '../redirect.ts'
import { pathOf, type Target } from '../target.ts'
import { SlotTable } from './slot-table.ts'
import { TraceLog } from './trace-log.ts'

export interface ClusterClientOptions extends Target, Omit<NodeConnectionOptions, 'address'> {
  readonly mode: RoutingMode
  readonly maxHops?: number | undefined
  readonly traceLog?: TraceLog | undefined
  readonly directory?: NodeDirectory | undefined
  /** Nobody reads the traces, so the server's command table isn't fetched just to name keys in them. */
  readonly isUntraced?: boolean | undefined
}

/** What a second client needs to reach the same nodes, as the same user and in the same database. */
export type ClientAccess = Omit<ClusterClientOptions, 'mode'>

export interface TracedReply {
  readonly reply: RespValue
  readonly trace: CommandTrace
}

const HOUSEKEEPING_TIMEOUT_MS = 5000

/**
 * Sends commands to a cluster and follows redirects itself, so that every hop is seen. In `follow` mode it behaves like
 * `redis-cli -c`: commands go to the current node, and a redirect makes its target the current node. In `smart` mode the slot table
 * picks the node. Commands of one client run one after another, as on one connection.
 */
export class ClusterClient {
  readonly traceLog: TraceLog
  /** Its connections and slot table, for whoever routes commands over them. */
  readonly host: RunHost
  private readonly options: ClusterClientOptions
  private readonly path: NetworkPath
  private readonly slots = new SlotTable()
  private readonly connections = new ConnectionPool<NodeConnection>()
  private credentials: Credentials | undefined
  private protocol: 2 | 3 | undefined
  private db: number | undefined
  private at: NodeAddress
  private table: Promise<CommandTable> | undefined
  private queue: Promise<unknown> = Promise.resolve()
  private closed = false
  /** A MULTI is open on the current connection. */
  private inTransaction = false

  constructor(options: ClusterClientOptions) {
    this.options = options
    this.path = pathOf(options)
    this.at = options.seed
    this.credentials = options.credentials
    this.protocol = options.protocol
    this.db = options.db
    this.traceLog = options.traceLog ?? new TraceLog()
    this.host = {
      mode: options.mode,
      maxHops: options.maxHops ?? MAX_REDIRECTS,
      isForeign: (address) => this.path.isForeign(address),
      slots: this.slots,
      directory: options.directory,
      connectionTo: (address) => this.connectionTo(address),
      moveTo: (address) => this.moveTo(address),
      refreshSlots: () => this.refreshSlots(),
    }
  }

  /** The node that keyless commands and, in `follow` mode, all commands go to first. */
  get current(): NodeAddress {
    return this.at
  }

  get access(): ClientAccess {
    return {
      seed: this.at,
      path: this.path,
      credentials: this.credentials,
      db: this.db,
      checkedServer: this.options.checkedServer,
      connectTimeoutMs: this.options.connectTimeoutMs,
    }
  }

  /** Connects to the current node; in `smart` mode also reads the slot table and the command table. @throws ConnectFailure */
  async connect(): Promise<void> {
    const connection = await this.connectionTo(this.at)
    if (this.options.mode !== 'smart') return
    await this.commandTable()
    const reply = await connection.send(['CLUSTER', 'SLOTS'], HOUSEKEEPING_TIMEOUT_MS)
    if (reply.type === 'error')
      throw new ConnectFailure(
        reply.message.includes('cluster support disabled') ? 'not-a-cluster' : 'refused',
        this.at,
        reply.message,
      )
    this.slots.load(reply, this.at.host)
  }

  /**
   * Sends a command and follows redirects as the mode says. Returns error replies, does not throw them.
   * @throws ConnectFailure when a node on the way cannot be reached
   */
  async send(args: readonly Bytes[], listener?: RedirectListener): Promise<RespValue> {
    return (await this.sendTraced(args, listener)).reply
  }

  /** Like {@link send}, but also returns the recorded trace. */
  sendTraced(args: readonly Bytes[], listener?: RedirectListener): Promise<TracedReply> {
    const turn = this.queue.then(() => this.runOne(args, listener))
    this.queue = turn.catch(() => undefined)
    return turn
  }

  /** Sends a command to one node. Follows no redirects and records no trace. @throws ConnectFailure */
  async sendTo(
    address: NodeAddress,
    args: readonly Bytes[],
    timeoutMs: number | undefined = HOUSEKEEPING_TIMEOUT_MS,
  ): Promise<RespValue> {
    return (await this.connectionTo(address)).send(args, timeoutMs)
  }

  /** Like {@link sendTo}, but sends ASKING first: for keys in a slot that the node is importing. @throws ConnectFailure */
  async sendAskingTo(address: NodeAddress, args: readonly Bytes[]): Promise<RespValue> {
    const replies = await (await this.connectionTo(address)).pipeline([['ASKING'], args], HOUSEKEEPING_TIMEOUT_MS)
    return replies[1]!
  }

  /** Sends one node its copy of a broadcast command. Copies run side by side and follow no redirects. @throws ConnectFailure */
  async sendBeside(address: NodeAddress, args: readonly Bytes[], timeoutMs: number): Promise<TracedReply> {
    const table = this.inTransaction ? await this.table : await this.commandTable()
    const keys = table?.keysOf(args) ?? []
    const slot = slotOfKeys(keys)
    const run = new CommandRun(
      { ...this.host, mode: 'direct' },
      { args, keys, slot: slot === 'mixed' ? undefined : slot, timeoutMs },
    )
    return this.traced(run, () => run.run({ address, reason: 'broadcast', asking: false }))
  }

  /** The connection to the current node, for streams (SUBSCRIBE, MONITOR). @throws ConnectFailure */
  currentConnection(): Promise<NodeConnection> {
    return this.connectionTo(this.at)
  }

  /** The server's command table, read once; empty if the user may not run COMMAND. */
  commandTable(): Promise<CommandTable> {
    this.table ??= this.readCommandTable()
    return this.table
  }

  /** The keys of a command, from the command table or else from COMMAND GETKEYS. */
  async keysOf(args: readonly Bytes[]): Promise<readonly Bytes[]> {
    // Inside MULTI, a COMMAND GETKEYS of ours would be queued and run with the user's commands.
    if (this.inTransaction) return (await this.table)?.keysOf(args) ?? []
    const known = (await this.commandTable()).keysOf(args)
    if (known) return known
    const reply = await this.sendTo(this.at, ['COMMAND', 'GETKEYS', ...args]).catch(() => undefined)
    if (reply?.type !== 'array') return []
    return (replyItems(reply) ?? []).map(replyBytes).filter((key) => key !== undefined)
  }

  /** Why a read-only connection must not send a command, as an error reply; undefined if it may. @throws ConnectFailure */
  async refusalOf(args: readonly Bytes[]): Promise<Bytes | undefined> {
    const { guard } = this.path
    if (guard?.isOn !== true) return undefined
    const connection = await this.connectionTo(this.at)
    await guard.learn(this.at, (command) => connection.send(command, HOUSEKEEPING_TIMEOUT_MS))
    const refusal = guard.refusal(this.at, args)
    return refusal && localError(refusal).message
  }

  /** The owner of a slot by the slot table; undefined if the table has none. */
  ownerOf(slot: number): NodeAddress | undefined {
    return this.slots.ownerOf(slot)
  }

  /** Overwrites the slot table, even with wrong owners, to show how redirects correct it. */
  rewriteTable(ownerOf: (slot: number, owner: NodeAddress | undefined) => NodeAddress | undefined): void {
    this.slots.rewrite(ownerOf)
  }

  /** The id of the node at an address; undefined if the slot table does not have it. */
  nodeIdAt(address: NodeAddress): string | undefined {
    return this.slots.nodeIdAt(address)
  }

  /** Sets the credentials for new connections, after the user typed AUTH. */
  setCredentials(credentials: Credentials | undefined): void {
    this.credentials = credentials
    this.dropOthers()
  }

  /** Sets the database for new connections, after the user typed SELECT. */
  setDb(db: number): void {
    if (db !== (this.db ?? 0)) this.dropOthers()
    this.db = db
  }

  /** Sets the protocol version for new connections, after the user typed HELLO. */
  setProtocol(protocol: 2 | 3): void {
    this.protocol = protocol
    this.dropOthers()
  }

  /** Closes the connection to the current node. The next command opens a new one. */
  disconnect(): void {
    this.drop(this.at)
  }

  /** Makes another node the current one. */
  moveTo(address: NodeAddress): void {
    if (sameAddress(address, this.at)) return
    if (this.options.mode !== 'smart') this.drop(this.at)
    this.at = address
  }

  /** Closes every connection. Commands still running fail. */
  close(): void {
    this.closed = true
    this.connections.close()
  }

  private async runOne(args: readonly Bytes[], listener: RedirectListener | undefined): Promise<TracedReply> {
    const keys = await this.keysForTrace(args)
    const slot = slotOfKeys(keys)
    // At the target of a redirect no MULTI is open, so the command would run there by itself.
    const host: RunHost = this.inTransaction ? { ...this.host, mode: 'direct' } : this.host
    const run = new CommandRun(host, { args, keys, slot: slot === 'mixed' ? undefined : slot }, listener)
    return this.traced(run, async () => {
      const reply = await run.run({ ...this.firstTarget(slot), asking: false })
      this.noteTransaction(args, reply)
      return reply
    })
  }

  /** Runs a command and records its trace, also when no node could be reached. */
  private async traced(run: CommandRun, going: () => Promise<RespValue>): Promise<TracedReply> {
    try {
      const reply = await going()
      return { reply, trace: this.traceLog.record(run.trace) }
    } catch (error) {
      this.traceLog.record(run.trace)
      throw error
    }
  }

  private noteTransaction(args: readonly Bytes[], reply: RespValue): void {
    const name = asciiLower(args[0]) ?? ''
    if (name === 'multi' && reply.type !== 'error') this.inTransaction = true
    // With an argument they are refused, and the transaction stays open.
    else if (['exec', 'discard', 'reset'].includes(name) && args.length === 1) this.inTransaction = false
  }

  /** The command's keys. In `direct` mode only if the command table is already read: the trace alone is not worth an extra request. */
  private async keysForTrace(args: readonly Bytes[]): Promise<readonly Bytes[]> {
    if (this.options.isUntraced === true || (this.options.mode === 'direct' && this.table === undefined)) return []
    return this.keysOf(args)
  }

  private firstTarget(slot: number | 'mixed' | undefined): { address: NodeAddress; reason: Hop['reason'] } {
    const owner = this.options.mode === 'smart' && typeof slot === 'number' ? this.slots.ownerOf(slot) : undefined
    return owner ? { address: owner, reason: 'slot-table' } : { address: this.at, reason: 'connected' }
  }

  private async readCommandTable(): Promise<CommandTable> {
    try {
      return CommandTable.fromReply(await this.sendTo(this.at, ['COMMAND']))
    } catch {
      // The command that needs the table will hit the same failure and report it. The next command reads the table again.
      this.table = undefined
      return CommandTable.fromReply({ type: 'nil' })
    }
  }

  private async refreshSlots(): Promise<boolean> {
    const others = this.slots.nodes().filter((node) => !sameAddress(node, this.at))
    for (const node of [this.at, ...others]) {
      const reply = await this.sendTo(node, ['CLUSTER', 'SLOTS']).catch(() => undefined)
      if (reply && this.slots.load(reply, node.host)) return true
    }
    return false
  }

  private async connectionTo(address: NodeAddress): Promise<NodeConnection> {
    if (this.closed) throw new ConnectFailure('lost', address, clientMessages.closed)
    if (this.isUnasked(address)) throw foreignFailure(address)
    const { credentials, path, protocol, db } = this
    const { connectTimeoutMs, commandTimeoutMs, checkedServer } = this.options
    return this.connections.get(formatAddress(address), () =>
      NodeConnection.open({
        address,
        credentials,
        path,
        protocol,
        db,
        connectTimeoutMs,
        commandTimeoutMs,
        checkedServer,
      }),
    )
  }

  /** Whether only the cluster names this foreign machine, in CLUSTER NODES or CLUSTER SLOTS. The user chose the seed and the current node. */
  private isUnasked(address: NodeAddress): boolean {
    return this.path.isForeign(address) && !sameAddress(address, this.at) && !sameAddress(address, this.options.seed)
  }

  private drop(address: NodeAddress): void {
    this.inTransaction = false
    this.connections.close((name) => name === formatAddress(address))
  }

  /** Connections to other nodes have missed what the user told the current one. */
  private dropOthers(): void {
    this.connections.close((name) => name !== formatAddress(this.at))
  }
}
