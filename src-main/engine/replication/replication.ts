import type { Bytes } from '../../shared/bytes.ts'
import type { TakenSocket } from '../client/client.ts'
import type { LiveSetting } from '../config/config.ts'
import type { Cancel } from '../ports/clock.ts'
import { CoordinatedFailover } from './coordinated-failover.ts'
import { FlawFile } from './flaw-file.ts'
import { ReplicationHistory, type StreamPosition } from './history.ts'
import { type ContinuationRequest, PrimaryFeed } from './primary-feed.ts'
import type { ReplicaFacts } from './replica-facts.ts'
import type { ReplicaLink } from './replica-link.ts'
import { ReplicaSession } from './replica-session.ts'
import type { IntakeWay } from './snapshot-intake.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { ReplicationPeer } from './replication-peer.ts'
import type { ReplicationDeps, ReplicationRole } from './replication-deps.ts'

const TICK_MS = 1000

/**
 * Replication of one node. As a primary it feeds replicas; as a replica it follows a primary and may feed other
 * replicas in turn. The rest of the node talks to no other class of this folder.
 */
export class Replication {
  readonly history: ReplicationHistory
  /** The FAILOVER command. */
  readonly failover: CoordinatedFailover
  private readonly deps: ReplicationDeps
  private readonly feed: PrimaryFeed
  private readonly acknowledgementListeners = new Set<() => void>()
  private session: ReplicaSession | undefined
  private stopTicking: Cancel | undefined
  private loading = false
  private isLoadingBeside = false
  private readonly goodReplicasWanted: LiveSetting
  /** While true, no PING goes into the stream, because a failover waits for the offsets to match (replicationCron, manual_failover_in_progress). */
  isPaused = false

  constructor(deps: ReplicationDeps) {
    this.deps = deps
    this.goodReplicasWanted = deps.config.live('min-replicas-to-write')
    this.history = new ReplicationHistory(deps.random)
    this.feed = new PrimaryFeed(
      deps,
      this.history,
      () => this.session !== undefined,
      () => this.onAcknowledged(),
    )
    this.failover = this.makeFailover()
    this.stopTicking = deps.clock.setInterval(() => this.tick(), TICK_MS)
  }

  get role(): ReplicationRole {
    return this.session === undefined ? 'primary' : 'replica'
  }

  /** The address of our primary; undefined on a primary. */
  get primary(): { readonly host: string; readonly port: number } | undefined {
    return this.session && { host: this.session.host, port: this.session.port }
  }

  /** The link to our primary; undefined on a primary. */
  get link(): ReplicaSession | undefined {
    return this.session
  }

  get linkStatus(): 'up' | 'down' {
    return this.session?.isUp === true ? 'up' : 'down'
  }

  /** Wall-clock time since when a replica has had no link. Undefined while it has one, or if it never had one. */
  get masterLinkDownSinceMs(): number | undefined {
    return this.session?.downSinceMs
  }

  /** On a replica, milliseconds since it last heard from its primary (the data age in a cluster election). */
  get dataAgeMs(): number {
    if (this.session === undefined) return 0
    const { clock } = this.deps
    if (this.session.isUp) return clock.monotonicMs() - this.session.lastInputAtMs
    return this.session.downSinceMs === undefined ? Number.POSITIVE_INFINITY : clock.nowMs() - this.session.downSinceMs
  }

  /** Bytes of the stream written (primary) or applied (replica): master_repl_offset. */
  get offset(): bigint {
    return this.feed.offset
  }

  /**
   * The offset that a cluster may rely on: 0 while the data is being replaced or is known to be incomplete
   * (replicationGetSlaveOffset without a cached master). While a snapshot is only on its way, the old data is still there and counts.
   */
  get dataOffset(): bigint {
    return this.loading || this.dataFlaw !== undefined ? 0n : this.offset
  }

  /** Why this replica is known to lack data of its primary, in words. It must then not take the primary's place. */
  get dataFlaw(): string | undefined {
    return this.session && this.history.flaw
  }

  /** True while the primary's data is loaded beside ours, which is still being served. */
  get isLoadingAside(): boolean {
    return this.isLoadingBeside
  }

  /** True while the dataset is being replaced by the primary's: commands get -LOADING. */
  get isLoading(): boolean {
    return this.loading
  }

  get replicas(): readonly ReplicaLink[] {
    return this.feed.replicas
  }

  /** The connections of replication that clients can list and kill: to the primary, and from replicas. */
  get peers(): readonly ReplicationPeer[] {
    const primary = this.session?.peer
    const replicas = this.feed.replicas.map((link) => link.peer)
    return primary === undefined ? replicas : [primary, ...replicas]
  }

  /** Whether a snapshot for replicas is being made. */
  get isSendingSnapshot(): boolean {
    return this.feed.isSendingSnapshot
  }

  get replicaCount(): number {
    return this.feed.replicaCount
  }

  /** Counters of INFO stats: sync_full, sync_partial_ok, sync_partial_err. */
  get counters(): PrimaryFeed['counters'] {
    return this.feed.counters
  }

  /** CONFIG RESETSTAT. */
  resetCounters(): void {
    this.feed.resetCounters()
  }

  get backlogState(): PrimaryFeed['backlogState'] {
    return this.feed.backlogState
  }

  get goodReplicaCount(): number {
    return this.feed.countGoodReplicas()
  }

  /** Whether writes must be refused with -NOREPLICAS (min-replicas-to-write). */
  get lacksGoodReplicas(): boolean {
    const wanted = this.goodReplicasWanted.number
    if (wanted === 0 || this.session !== undefined || this.deps.config.integer('min-replicas-max-lag') === 0)
      return false
    return this.feed.countGoodReplicas() < wanted
  }

  /** Follows a primary from now on. What was written here can only survive if the primary shares our history. */
  becomeReplicaOf(host: string, port: number, options: { asFailover?: boolean } = {}): void {
    this.feed.flush()
    const wasPrimary = this.session === undefined
    const former = this.session
    this.session = this.openSession(host, port)
    former?.close()
    this.session.asksForFailover = options.asFailover === true
    this.deps.config.note('replicaof', `${host} ${port}`)
    this.setReplicaMode(true)
    this.deps.log('notice', `Connecting to MASTER ${host}:${port}`)
    if (wasPrimary) this.deps.onRoleChange('replica')
    this.session.connect()
  }

  /** Stops following: the data stays, and a new history branches off here (replicationUnsetMaster). */
  becomePrimary(): void {
    if (this.session === undefined) return
    const former = this.session
    this.session = undefined
    former.close()
    this.deps.config.note('replicaof', '')
    this.history.branchOff()
    new FlawFile(this.deps).remove()
    // Replicas must learn the new id. They reconnect at once and continue where they were.
    this.feed.disconnectReplicas()
    this.feed.forgetSelectedDatabase()
    this.feed.restartIdleClock()
    this.setReplicaMode(false)
    this.deps.onRoleChange('primary')
  }

  /** A command has changed the dataset: sends it to the replicas. Does nothing on a replica, because its own writes are local. */
  propagate(dbIndex: number, args: readonly Bytes[]): void {
    if (this.session === undefined) this.feed.propagate(dbIndex, args)
  }

  /** Sends what this turn has propagated now, instead of at the end of the turn. */
  flush(): void {
    this.feed.flush()
  }

  /** Why a SYNC or PSYNC cannot be served now, in Redis's words. */
  get syncRefusal(): string | undefined {
    if (this.failover.isUnderWay) return "NOMASTERLINK Can't SYNC while failing over"
    if (this.session !== undefined && !this.session.isUp)
      return "NOMASTERLINK Can't SYNC while not connected with my master"
    return undefined
  }

  /** A client asked for the stream; `request` is undefined for the old SYNC. */
  acceptReplica(taken: TakenSocket, facts: ReplicaFacts, request: ContinuationRequest | undefined): void {
    this.feed.accept(taken, facts, request)
  }

  /** Asks the replicas to acknowledge their offset now. A replica must not ask, because its stream is its primary's. */
  requestAcknowledgement(): void {
    // In the pause of a failover, the replica waits for exactly our offset. It acknowledges each second anyway.
    if (this.session === undefined && !this.isPaused) this.feed.requestAcknowledgement()
  }

  countAcknowledged(offset: bigint): number {
    return this.feed.countAcknowledged(offset)
  }

  countSynced(offset: bigint): number {
    return this.feed.countSynced(offset)
  }

  /** Asks the replicas to acknowledge now, and calls `listener` after each acknowledgement until it is cancelled. */
  watchAcknowledgements(listener: () => void): Cancel {
    this.acknowledgementListeners.add(listener)
    this.requestAcknowledgement()
    return () => void this.acknowledgementListeners.delete(listener)
  }

  /** Gives the history a new id, as after DEBUG CHANGE-REPL-ID. */
  changeId(): void {
    this.history.startAfresh()
  }

  /**
   * The position of the dataset in the stream, to be stored in saved files. Undefined if there is no stream, or if the
   * dataset is known not to match it.
   */
  get savedPosition(): StreamPosition | undefined {
    if (this.session === undefined ? !this.feed.backlogState.isActive : this.history.flaw !== undefined)
      return undefined
    return {
      id: this.history.id,
      offset: this.offset,
      selectedDb: this.session === undefined ? this.feed.streamDb : this.history.selectedDb,
    }
  }

  /** A key was left out while loading at start, because it has expired. Replicas that come back must be told (RDBFLAGS_FEED_REPL). */
  noteExpired(dbIndex: number, key: Bytes): void {
    this.feed.keepBacklog()
    this.feed.propagate(dbIndex, ['DEL', key])
  }

  /** Call it at the start, before any data is loaded. Whoever starts a node as a primary has promoted it. */
  recallFlaw({ isReplica }: { isReplica: boolean }): void {
    const file = new FlawFile(this.deps)
    if (!isReplica) return file.remove()
    this.history.flaw = file.read()
    if (this.history.flaw !== undefined)
      this.deps.log('warning', `This replica still lacks data of its master: ${this.history.flaw}`)
  }

  /**
   * Continues from the position at which a file was saved (loadDataFromDisk). A replica asks its primary to continue
   * from there. A primary lets replicas continue under the saved id if they are no further than that. `position` is
   * undefined if the file has none.
   */
  resumePosition(position: StreamPosition | undefined, options: { isReplica: boolean }): void {
    this.feed.flush()
    if (position === undefined) return this.feed.dropBacklog()
    if (options.isReplica) return this.history.flaw === undefined ? this.history.adopt(position) : undefined
    this.feed.keepBacklog()
    this.feed.shift(position.offset)
    this.history.resume(position)
  }

  /** All keys are about to be deleted, so a snapshot that is being made is of no use any more. */
  abandonSnapshot(): void {
    this.feed.abandonSnapshot()
  }

  close(): void {
    this.stopTicking?.()
    this.stopTicking = undefined
    this.failover.close()
    this.session?.close()
    this.feed.flush()
    this.feed.disconnectReplicas()
  }

  private openSession(host: string, port: number): ReplicaSession {
    const session: ReplicaSession = new ReplicaSession(host, port, this.deps, this.history, {
      loading: (way) => this.beginLoading(way),
      replaced: (databases) => this.swapIn(databases),
      loaded: (position) => this.endLoading(position),
      loadFailed: (isIncomplete) => this.failLoading(isIncomplete),
      continued: (id) => this.continueUnder(id),
      applied: (bytes) => this.feed.passOn(bytes),
      linkChanged: (isUp) => this.deps.onLinkChange?.(isUp),
      failoverAnswered: (isAccepted) => this.failover.answered(isAccepted),
    })
    return session
  }

  private makeFailover(): CoordinatedFailover {
    const hold = (isHeld: boolean): void => {
      this.isPaused = isHeld
      this.deps.holdWrites?.(isHeld)
    }
    return new CoordinatedFailover({
      clock: this.deps.clock,
      log: (level, message) => this.deps.log(level, message),
      replicas: () => this.feed.replicas,
      offset: () => this.offset,
      pause: () => hold(true),
      resume: () => hold(false),
      handOver: (host, port) => this.becomeReplicaOf(host, port, { asFailover: true }),
      takeBack: () => this.becomePrimary(),
    })
  }

  private onAcknowledged(): void {
    for (const listener of [...this.acknowledgementListeners]) listener()
    this.failover.check()
  }

  /** While data is loaded beside ours, ours is only served if both have the same history (readSyncBulkPayload, asyncLoading). */
  private beginLoading(way: IntakeWay): void {
    this.isLoadingBeside = way === 'beside' && this.session?.incomingId === this.history.id
    this.loading = !this.isLoadingBeside
    this.endPendingSave()
    if (way === 'beside') return
    this.deps.functions?.replace([])
    // Our replicas have followed data that is about to be deleted (replicationAttachToNewMaster).
    this.feed.disconnectReplicas()
    this.feed.dropBacklog()
    this.clearDatabases()
  }

  /** A save of the old data must not replace the node's file once the new data is there (readSyncBulkPayload, killRDBChild). */
  private endPendingSave(): void {
    const { log, saves } = this.deps
    if (!saves.isSaving) return
    log(
      'notice',
      "Replica is about to load its primary's data, but a background save is under way. It is given up to avoid any race",
    )
    saves.cancel()
  }

  private swapIn(databases: readonly Keyspace[]): void {
    this.feed.disconnectReplicas()
    this.feed.dropBacklog()
    this.deps.snapshots.beforeSwap()
    for (const [index, database] of this.deps.databases.entries()) database.swapContent(databases[index]!)
  }

  private endLoading(position: StreamPosition): void {
    this.history.adopt(position)
    this.feed.keepBacklog()
    this.stopLoading()
    this.deps.onDatasetReplaced?.()
  }

  private failLoading(isIncomplete: boolean): void {
    if (isIncomplete) {
      this.clearDatabases()
      // What is here now belongs to no point of any stream, so nobody may continue from it.
      this.history.startAfresh()
    } else this.deps.log('notice', 'MASTER <-> REPLICA sync: Discarding temporary DB in background')
    this.stopLoading()
  }

  private stopLoading(): void {
    this.loading = false
    this.isLoadingBeside = false
  }

  private continueUnder(id: string | undefined): void {
    if (id !== undefined && id !== this.history.id) {
      this.deps.log('warning', `Master replication ID changed to ${id}`)
      this.history.continueUnder(id)
      this.feed.disconnectReplicas()
    }
    this.feed.keepBacklog()
  }

  private clearDatabases(): void {
    for (const database of this.deps.databases) database.clear()
  }

  private setReplicaMode(isReplica: boolean): void {
    for (const database of this.deps.databases) database.isReplica = isReplica
  }

  private tick(): void {
    if (this.deps.putOff?.(() => undefined) === true) return
    this.session?.tick()
    this.feed.tick({ isPrimary: this.session === undefined, isPaused: this.isPaused })
  }
}
