import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import { openEventOf } from '../ports/dial.ts'
import { ProtocolError } from '../../resp/request-decoder.ts'
import type { Cancel } from '../ports/clock.ts'
import { CommandStream } from './command-stream.ts'
import type { LoadReport } from './dataset-loader.ts'
import { FlawFile } from './flaw-file.ts'
import { Handshake, type HandshakeOutcome } from './handshake.ts'
import type { ReplicationHistory, StreamPosition } from './history.ts'
import { RdbFormatError } from './rdb/rdb-format-error.ts'
import { streamDbOf } from './position-fields.ts'
import type { ReplicationDeps } from './replication-deps.ts'
import type { ReplicationPeer } from './replication-peer.ts'
import { requestBytes } from '../../resp/request-bytes.ts'
import { type IntakeEvents, type IntakeWay, SnapshotIntake } from './snapshot-intake.ts'
import { SyncedOffset } from './synced-offset.ts'
import { SyncPauses } from './sync-pauses.ts'

const RETRY_MS = 1000
const LF = 10
const MAX_LINE_BYTES = 4096

/** What replicationCron logs when the primary has been silent for repl-timeout. */
const TIMEOUT_WORDS: Readonly<Record<LinkState, string>> = {
  connect: 'Timeout connecting to the MASTER...',
  connecting: 'Timeout connecting to the MASTER...',
  handshake: 'Timeout connecting to the MASTER...',
  sync: "Timeout receiving bulk data from MASTER... If the problem persists try to set the 'repl-timeout' parameter in redis.conf to a larger value.",
  connected: 'MASTER timeout: no data nor PING received...',
}

/** The state of the link to the primary, in ROLE's words. */
export type LinkState = 'connect' | 'connecting' | 'handshake' | 'sync' | 'connected'

export interface ReplicaSessionEvents {
  /** The primary's data is being loaded. With `file` and `empty`, our former data must not be used from here on. */
  loading(way: IntakeWay): void
  /** The primary's data has been loaded into other databases. They now replace the ones that are being served. */
  replaced(databases: readonly Keyspace[]): void
  /** All of the primary's data is here. `position` is its position in the stream. */
  loaded(position: StreamPosition): void
  /** The primary continues the stream from where we were, possibly under a new id. */
  continued(id: string | undefined): void
  /** The data could not be loaded. With `isIncomplete`, our former data is gone too; otherwise it is unchanged. */
  loadFailed(isIncomplete: boolean): void
  /** Bytes of the stream that have been applied. */
  applied(bytes: Buffer): void
  linkChanged(isUp: boolean): void
  /** The other node has answered our request to take over from us (`asksForFailover`). */
  failoverAnswered(isAccepted: boolean): void
}

/** A command of the stream could not be applied, so the dataset no longer matches the primary's. */
class LostTrackError extends Error {
  override readonly name = 'LostTrackError'
}

/**
 * Follows one primary: connects, does the handshake, receives a snapshot or continues the stream, applies it, and
 * acknowledges every second. If the link is lost or silent, it starts over. Only `close` ends it.
 *
 * Sources: replication.c, syncWithMaster, readSyncBulkPayload, replicationCron.
 */
export class ReplicaSession {
  readonly host: string
  readonly port: number
  state: LinkState = 'connect'
  /** Monotonic time of the last byte from the primary. */
  lastInputAtMs: number
  /** When the link went down. Undefined while it is up, and if it was never up. */
  downSinceMs: number | undefined
  /** Set for FAILOVER: the next PSYNC asks the other node to take over from us. */
  asksForFailover = false
  private readonly deps: ReplicationDeps
  private readonly history: ReplicationHistory
  private readonly events: ReplicaSessionEvents
  private readonly pauses: SyncPauses
  private synced = new SyncedOffset()
  private socket: Socket | undefined
  private handshake: Handshake | undefined
  private lines: Buffer = Buffer.alloc(0)
  private intake: SnapshotIntake | undefined
  private stream: CommandStream | undefined
  private target: { readonly id: string; readonly offset: bigint } | undefined
  private retry: Cancel | undefined
  private isClosed = false
  private clientId = 0
  private upSinceMs = 0

  constructor(
    host: string,
    port: number,
    deps: ReplicationDeps,
    history: ReplicationHistory,
    events: ReplicaSessionEvents,
  ) {
    this.host = host
    this.port = port
    this.deps = deps
    this.history = history
    this.events = events
    this.pauses = new SyncPauses(deps.clock)
    this.lastInputAtMs = deps.clock.monotonicMs()
  }

  get isUp(): boolean {
    return this.state === 'connected'
  }

  /** For INFO: the size of the snapshot that is being received (0 if unknown), and how much of it has arrived. */
  get transfer(): { readonly totalBytes: number; readonly receivedBytes: number } {
    return this.intake?.transfer ?? { totalBytes: 0, receivedBytes: 0 }
  }

  /** The link as an entry in the node's list of clients, while the stream flows. */
  get peer(): ReplicationPeer | undefined {
    const { socket } = this
    if (!this.isUp || socket === undefined) return undefined
    return {
      type: 'master',
      id: this.clientId,
      name: '',
      userName: undefined,
      ip: socket.remoteAddress ?? '',
      port: socket.remotePort ?? 0,
      localIp: socket.localAddress ?? '',
      localPort: socket.localPort ?? 0,
      connectedAtMs: this.upSinceMs,
      lastActiveAtMs: this.deps.clock.nowMs() - (this.deps.clock.monotonicMs() - this.lastInputAtMs),
      outputBufferBytes: socket.writableLength,
      lastCommand: 'NULL',
      close: () => this.lose('Connection with master lost.'),
    }
  }

  connect(): void {
    this.retry?.()
    this.retry = undefined
    if (this.isClosed) return
    this.state = 'connecting'
    this.lastInputAtMs = this.deps.clock.monotonicMs()
    const socket = this.deps.connect(this.host, this.port)
    this.socket = socket
    const mine = (run: () => void) => (): void => {
      if (this.socket === socket) run()
    }
    socket.on(
      openEventOf(socket),
      mine(() => this.shakeHands(socket)),
    )
    socket.on('data', (chunk: Buffer) => {
      if (this.socket === socket) this.receive(socket, chunk)
    })
    socket.on('error', (error: Error) =>
      mine(() => this.lose(`Error condition on socket for SYNC: ${error.message}`))(),
    )
    // `end` comes before other input of the same turn, `close` after it. A client that asks in between must not hear that the link is up.
    socket.on(
      'end',
      mine(() => this.lose('Connection with master lost.')),
    )
    socket.on(
      'close',
      mine(() => this.lose('Connection with master lost.')),
    )
  }

  close(): void {
    this.isClosed = true
    this.retry?.()
    const { socket } = this
    this.socket = undefined
    socket?.destroy()
    this.endIntake()
    if (this.isUp) this.events.linkChanged(false)
    this.state = 'connect'
  }

  /** Called once a second: acknowledges, and drops a primary that has been silent for too long. */
  tick(): void {
    const timeoutMs = this.deps.config.integer('repl-timeout') * 1000
    const isItsTurn = this.state !== 'connect' && this.intake?.isWaitingForPrimary !== false
    if (isItsTurn && this.deps.clock.monotonicMs() - this.lastInputAtMs > timeoutMs)
      return this.lose(TIMEOUT_WORDS[this.state])
    this.acknowledge()
    // A newline during the load keeps the primary from disconnecting us (rdbLoadProgressCallback).
    if (this.intake?.isLoading === true) this.socket?.write('\n')
  }

  acknowledge(): void {
    if (!this.isUp) return
    const { offset } = this.history
    const isSynced = this.deps.syncMark?.()
    const synced = isSynced === undefined ? [] : ['FACK', String(this.synced.reach(offset, isSynced))]
    this.socket?.write(requestBytes(['REPLCONF', 'ACK', String(offset), ...synced]), 'latin1')
  }

  private shakeHands(socket: Socket): void {
    const { config } = this.deps
    socket.setNoDelay(true)
    this.state = 'handshake'
    this.lines = Buffer.alloc(0)
    this.handshake = new Handshake({
      user: config.get('masteruser'),
      password: config.get('masterauth'),
      listeningPort: config.integer('replica-announce-port') || this.deps.ownPort(),
      announcedIp: config.get('replica-announce-ip'),
      position:
        this.history.flaw === undefined ? { id: this.history.id, nextOffset: this.history.offset + 1n } : undefined,
      isFailover: this.asksForFailover,
      hasExpiringFields: this.deps.databases.some(({ fields }) => fields.hashCount > 0),
    })
    socket.write(this.handshake.start(), 'latin1')
  }

  private receiveLate(socket: Socket, chunk: Buffer): void {
    if (this.socket !== socket) return
    socket.resume()
    this.receive(socket, chunk)
  }

  private receive(socket: Socket, chunk: Buffer): void {
    this.lastInputAtMs = this.deps.clock.monotonicMs()
    // Nothing may change the dataset in the middle of a script (processInputBuffer, scriptIsTimedout).
    if (this.deps.putOff?.(() => this.receiveLate(socket, chunk)) === true) {
      socket.pause()
      return
    }
    this.deps.traffic?.replicationReceived(chunk.length)
    try {
      if (this.stream !== undefined) this.stream.push(chunk)
      else if (this.intake !== undefined) this.intake.receive(chunk)
      else this.receiveLines(chunk)
    } catch (error) {
      if (!(error instanceof RdbFormatError) && !(error instanceof ProtocolError) && !(error instanceof LostTrackError))
        throw error
      if (this.isUp) this.loseTrack(error.message)
      else this.loseForAWhile(error.message)
    }
  }

  private receiveLines(chunk: Buffer): void {
    this.lines = this.lines.length === 0 ? chunk : Buffer.concat([this.lines, chunk])
    for (let end = this.lines.indexOf(LF); end !== -1; end = this.lines.indexOf(LF)) {
      const line = this.lines.toString('latin1', 0, end).replace(/\r$/, '')
      this.lines = this.lines.subarray(end + 1)
      const outcome = this.handshake!.onLine(line)
      if (outcome.kind === 'waiting') continue
      if (outcome.kind === 'send') this.socket?.write(outcome.bytes, 'latin1')
      else return this.settle(outcome)
    }
    if (this.lines.length > MAX_LINE_BYTES) this.lose('Line too long from primary.')
  }

  private settle(outcome: Exclude<HandshakeOutcome, { kind: 'waiting' | 'send' }>): void {
    const rest = this.lines
    this.lines = Buffer.alloc(0)
    if (outcome.kind === 'failed') {
      this.lose(outcome.reason)
      if (outcome.isPsyncRefused === true) this.endFailover(false)
      return
    }
    this.endFailover(true)
    if (outcome.kind === 'full-sync') {
      this.deps.log('notice', `Full resync from master: ${outcome.id}:${outcome.offset}`)
      this.target = { id: outcome.id, offset: outcome.offset }
      this.intake = this.openIntake()
      this.state = 'sync'
    } else if (this.handshake?.lacksFieldExpiries === true && (outcome.id ?? this.history.id) !== this.history.id) {
      this.history.startAfresh()
      return this.lose(
        'The new primary has dropped the expiries of hash fields. Asking for a full resynchronization.',
        0,
      )
    } else {
      this.deps.log('notice', 'Successful partial resynchronization with master.')
      this.events.continued(outcome.id)
      this.follow()
    }
    if (rest.length > 0 && this.socket !== undefined) this.receive(this.socket, rest)
  }

  private endFailover(isAccepted: boolean): void {
    if (!this.asksForFailover) return
    this.asksForFailover = false
    this.events.failoverAnswered(isAccepted)
  }

  /** The id of the stream whose snapshot is being received. If it is our own id, our data is an earlier state of that stream. */
  get incomingId(): string | undefined {
    return this.target?.id
  }

  private openIntake(): SnapshotIntake {
    const events: IntakeEvents = {
      loading: (way) => {
        if (way !== 'beside') this.history.flaw = "its primary's data is not here as a whole"
        this.events.loading(way)
      },
      loaded: (report, beside, rest) => this.finishLoading(report, beside, rest),
      refused: (report) => this.loseTrack(describeUnsupported(report)),
      failed: (reason) => this.loseForAWhile(reason),
      hold: (isHeld) => this.hold(isHeld),
    }
    return new SnapshotIntake(this.deps, events, this.history.flaw !== undefined)
  }

  private hold(isHeld: boolean): void {
    this.lastInputAtMs = this.deps.clock.monotonicMs()
    if (isHeld) this.socket?.pause()
    else this.socket?.resume()
  }

  private finishLoading(report: LoadReport, beside: readonly Keyspace[] | undefined, rest: Buffer): void {
    const { log } = this.deps
    this.intake = undefined
    if (beside !== undefined) {
      log('notice', 'MASTER <-> REPLICA sync: Swapping active DB with loaded DB')
      this.events.replaced(beside)
      log('notice', 'MASTER <-> REPLICA sync: Discarding old DB in background')
    }
    this.events.loaded({ ...this.target!, selectedDb: streamDbOf(report.auxiliary) })
    if (report.unsupportedKeys > 0) return this.loseTrack(describeUnsupported(report))
    new FlawFile(this.deps).remove()
    log('notice', 'MASTER <-> REPLICA sync: Finished with success')
    // The link broke while the rest was being loaded. The dataset is complete all the same.
    if (this.socket === undefined) return this.connect()
    this.follow()
    this.acknowledge()
    this.socket.resume()
    if (rest.length > 0 && this.socket !== undefined) this.receive(this.socket, rest)
  }

  private follow(): void {
    const stream: CommandStream = new CommandStream(
      {
        apply: (dbIndex, args) => this.refuseIf(dbIndex, args, () => this.deps.applyFromPrimary(dbIndex, args)),
        check: (dbIndex, args) => this.refuseIf(dbIndex, args, () => this.deps.whyUnknown?.(args)),
        acknowledge: () => this.acknowledge(),
        applied: (bytes) => {
          this.history.selectedDb = stream.selectedDb
          this.events.applied(bytes)
        },
      },
      this.history.selectedDb,
    )
    this.stream = stream
    this.synced = new SyncedOffset()
    this.state = 'connected'
    this.clientId = this.deps.nextClientId()
    this.upSinceMs = this.deps.clock.nowMs()
    this.downSinceMs = undefined
    this.lastInputAtMs = this.deps.clock.monotonicMs()
    this.events.linkChanged(true)
  }

  private refuseIf(dbIndex: number, args: readonly Bytes[], problemOf: () => string | undefined): void {
    if (this.deps.databases[dbIndex] === undefined)
      throw new ProtocolError(`The primary writes to database ${dbIndex}, of ${this.deps.databases.length} here.`)
    const problem = problemOf()
    if (problem !== undefined)
      throw new LostTrackError(`The primary's command '${args[0]}' cannot be followed: ${problem}`)
  }

  /** From now on, the dataset lacks something that the primary has. Only a full resync can mend that. */
  private loseTrack(reason: string): void {
    this.history.flaw = reason
    this.deps.log(
      'warning',
      'This replica lacks data of its master. It will not take its place before a full synchronization has succeeded.',
    )
    this.loseForAWhile(reason)
  }

  /** Drops the connection and waits before the next try, because the same problem would come back at once. */
  private loseForAWhile(reason: string): void {
    if (this.history.flaw !== undefined) new FlawFile(this.deps).write(this.history.flaw)
    const pauseMs = this.pauses.next()
    this.lose(`${reason.replace(/\.$/, '')}. Trying again in ${pauseMs / 1000} s.`, pauseMs)
  }

  /** Drops the connection and tries again: after `pauseMs` if given, at once if the link was up or a snapshot was cut off, else after a second. */
  private lose(reason: string, pauseMs?: number): void {
    const { state } = this
    const wasUp = this.isUp
    this.deps.log(wasUp && pauseMs === undefined ? 'notice' : 'warning', reason)
    const { socket } = this
    this.socket = undefined
    socket?.destroy()
    if (this.intake?.isWhole === true) return
    this.stream = undefined
    this.handshake = undefined
    this.endIntake()
    this.state = 'connect'
    if (wasUp) {
      this.downSinceMs = this.deps.clock.nowMs()
      this.events.linkChanged(false)
    }
    if (this.isClosed) return
    if (pauseMs === undefined && (wasUp || state === 'sync')) {
      if (state === 'sync') this.deps.log('notice', `Reconnecting to MASTER ${this.host}:${this.port} after failure`)
      this.deps.soon(() => this.connect())
    } else this.retry = this.deps.clock.setTimeout(() => this.connect(), pauseMs ?? RETRY_MS)
  }

  private endIntake(): void {
    const { intake } = this
    if (intake === undefined) return
    this.intake = undefined
    intake.abandon()
    if (intake.isLoading) this.events.loadFailed(intake.isDatasetIncomplete)
  }
}

function describeUnsupported(report: LoadReport): string {
  const first = report.unsupported[0]
  return `${report.unsupportedKeys} keys of the primary are missing here, because their types or databases are not supported; the first: ${first?.key} (${first?.why})`
}
