import type { Socket } from 'node:net'
import type { User } from '../acl/user.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import type { FoundCommand } from '../commands/found-command.ts'
import { EVERYWHERE } from '../dispatch/propagation.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { isEncrypted } from '../ports/dial.ts'
import { OutputLimitGuard } from '../replication/output-limit.ts'
import type { ReplicaFacts } from '../replication/replica-facts.ts'
import { RequestDecoder } from '../../resp/request-decoder.ts'
import { ReplyWriter } from '../../resp/reply-writer.ts'
import type { TrackingState } from '../tracking/tracking-state.ts'

/** A command in a transaction. `flags` are those of this request (CommandSpec.flagsFor), by which EXEC is judged (queueMultiCommand). */
export interface QueuedCommand {
  readonly spec: AnyCommand
  readonly args: readonly Bytes[]
  readonly flags: AnyCommand['flags']
}

export interface Transaction {
  /** A queued command was refused, so EXEC answers EXECABORT. */
  aborted: boolean
  readonly queue: QueuedCommand[]
}

/** A socket handed over for another protocol, such as a replica's stream. */
export interface TakenSocket {
  /** Id of the client it belonged to. */
  readonly id: number
  readonly name: Bytes
  readonly userName: Bytes
  readonly connectedAtMs: number
  readonly socket: Socket
  readonly ip: string
  readonly port: number
  /** Bytes that were received but not read as requests yet. */
  readonly pendingInput: Buffer
}

/** What everybody may know of the context in which a client's commands run. CommandContext has the rest. */
export interface ClientContext {
  /** The selected database; always 0 in cluster mode. */
  db: Keyspace
  /** The time for this command in Unix milliseconds. It doesn't change while the command runs. */
  nowMs: number
}

/** One connected client: its socket, its protocol state, and everything commands remember about it. */
export class Client {
  readonly id: number
  readonly reply = new ReplyWriter()
  readonly decoder = new RequestDecoder()
  readonly ip: string
  readonly port: number
  readonly localIp: string
  readonly localPort: number
  readonly connectedAtMs: number
  /** Set once by the node. */
  context!: ClientContext
  lastActiveAtMs: number
  /** Bytes received since its replies were last sent. */
  turnInputBytes = 0
  name: Bytes = ''
  libName: Bytes = ''
  libVersion: Bytes = ''
  /** The user whose rights it has. undefined for the node itself: the primary's stream and the append-only file may do anything. */
  user: User | undefined
  isAuthenticated = false
  dbIndex = 0
  /** ASKING was sent: the next command may use a slot that is being imported. */
  isAsking = false
  /** READONLY was sent: a replica may serve reads of its primary's slots. */
  isReadonlyMode = false
  replyMode: 'on' | 'off' | 'skip-next' | 'skip' = 'on'
  /** Messages written while replies are off. They are not replies, so they are sent anyway (CLIENT_PUSHING). */
  unsilenced = ''
  /** Messages that its own command has published to it. They follow the reply; undefined while no command runs (pending_push_messages). */
  ownMessages: Bytes | undefined
  noEvict = false
  noTouch = false
  isMonitor = false
  /** Applies commands of the primary's stream or the append-only file, which are never refused (mustObeyClient). */
  isPrimaryStream = false
  /** Runs the commands of a script. */
  isScript = false
  /** The client that runs that script. */
  caller: Client | undefined
  /** Set while the client tracks keys (CLIENT TRACKING). */
  tracking: TrackingState | undefined
  /** Where its changes go. A script may leave out replicas, the append-only file, or both (redis.set_repl). */
  changesGoTo = EVERYWHERE
  /** The command it is blocked in, and how long that ran before it blocked. Unset once the client is served. */
  blockedRequest:
    { readonly found: FoundCommand; readonly args: readonly Bytes[]; readonly microseconds: number } | undefined
  /** The offset of the replication stream after its last write. */
  writeOffset = 0n
  /** Whether its last write is on disk. Unset if no append-only file got it. */
  isWriteOnDisk: (() => boolean) | undefined
  transaction: Transaction | undefined
  /** Watched keys by database index. `isWatchDirty` is set when one of them changes. */
  readonly watched = new Map<number, Set<Bytes>>()
  isWatchDirty = false
  readonly channels = new Set<Bytes>()
  readonly patterns = new Set<Bytes>()
  readonly shardChannels = new Set<Bytes>()
  /** Checks how much output waits to be sent. */
  readonly outputGuard = new OutputLimitGuard()
  /** What REPLCONF told us. If set, this client is a replica or about to become one. */
  replica: ReplicaFacts | undefined
  /** The full name of the current or last command, for CLIENT LIST ("cluster|nodes"). */
  lastCommand = 'NULL'
  /** Close the connection once all replies are sent (QUIT, protocol errors, CLIENT KILL of itself). */
  closeAfterReply = false
  /** Its connection is closed, or was handed over to another protocol. */
  isGone = false
  /** Ends a blocking command, with its timeout reply or an error. Unset while the client is not blocked. */
  unblock: ((how: 'timeout' | 'error') => void) | undefined
  private suspensions = 0
  private atomicSuspensions = 0
  private deferred: (() => void)[] | undefined = undefined
  private readonly socket: Socket
  private readonly onResume: (client: Client) => void
  private readonly onDetach: (client: Client) => TakenSocket
  private readonly onFlush: (client: Client) => void
  private readonly onDestroy: (client: Client) => void

  constructor(opts: {
    id: number
    socket: Socket
    /** Path of the Unix socket it connected to. */
    localPath?: string | undefined
    nowMs: number
    onResume: (client: Client) => void
    onDetach: (client: Client) => TakenSocket
    onFlush: (client: Client) => void
    onDestroy: (client: Client) => void
  }) {
    this.id = opts.id
    this.socket = opts.socket
    this.ip = opts.localPath ?? opts.socket.remoteAddress ?? ''
    this.port = opts.socket.remotePort ?? 0
    this.localIp = opts.localPath ?? opts.socket.localAddress ?? ''
    this.localPort = opts.socket.localPort ?? 0
    this.connectedAtMs = opts.nowMs
    this.lastActiveAtMs = opts.nowMs
    this.onResume = opts.onResume
    this.onDetach = opts.onDetach
    this.onFlush = opts.onFlush
    this.onDestroy = opts.onDestroy
  }

  get isTls(): boolean {
    return isEncrypted(this.socket)
  }

  /** "127.0.0.1:50312", "[::1]:50312". */
  get address(): string {
    return this.ip.includes(':') ? `[${this.ip}]:${this.port}` : `${this.ip}:${this.port}`
  }

  get isSuspended(): boolean {
    return this.suspensions > 0
  }

  /** The number of all subscriptions: channels, patterns and shard channels. */
  get subscriptionCount(): number {
    return this.channels.size + this.patterns.size + this.shardChannels.size
  }

  /** Bytes in the socket's write queue, plus replies not yet written to the socket. */
  get outputBufferBytes(): number {
    return this.socket.writableLength + this.reply.length
  }

  /**
   * Stops reading this client's requests until the returned function is called. For commands that answer later (MIGRATE, WAIT,
   * blocking pops). Replies already written are still sent.
   * @param isAtomic Redis would serve nobody meanwhile. So it would run all that the client has sent before it sees the connection end.
   */
  suspend({ isAtomic = false } = {}): () => void {
    this.suspensions++
    if (isAtomic) this.atomicSuspensions++
    let isOver = false
    return () => {
      if (isOver) return
      isOver = true
      this.suspensions--
      if (isAtomic) this.atomicSuspensions--
      if (this.suspensions === 0) this.onResume(this)
      if (this.atomicSuspensions === 0) for (const run of this.deferred?.splice(0) ?? []) run()
    }
  }

  get isSuspendedAtomically(): boolean {
    return this.atomicSuspensions > 0
  }

  /** Runs `run` now, or when the atomic suspensions are over and the requests behind them have been served. */
  afterAtomicWork(run: () => void): void {
    if (this.atomicSuspensions === 0) run()
    else (this.deferred ??= []).push(run)
  }

  /** Whether CLIENT REPLY silences the command that is running. */
  get isSilenced(): boolean {
    return this.replyMode === 'off' || this.replyMode === 'skip'
  }

  /** Hands over the socket and ends request handling. For PSYNC, whose stream is not made of requests. */
  takeOver(): TakenSocket {
    return this.onDetach(this)
  }

  /** Sends what was written outside a command of this client, such as pub/sub messages and MONITOR lines, at the end of this turn. */
  scheduleFlush(): void {
    this.onFlush(this)
  }

  /**
   * Closes the connection, and removes the client at once from everything it waits for or listens to. The socket's own close event only
   * comes in a later turn. Until then, the client could be served elements that nobody receives (CVE-2026-23479).
   */
  destroy(): void {
    this.socket.destroy()
    this.onDestroy(this)
  }
}
