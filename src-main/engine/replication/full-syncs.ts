import { keySlot } from '../../shared/key-slot.ts'
import type { HashValue } from '../keyspace/types/hash-value.ts'
import { fieldExpiryCommands } from './field-expiry-commands.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { FullSync } from './full-sync.ts'
import type { ReplicationHistory } from './history.ts'
import { positionFields } from './position-fields.ts'
import type { ReplicaFacts } from './replica-facts.ts'
import type { ReplicaLink } from './replica-link.ts'
import type { ReplicationDeps } from './replication-deps.ts'
import { SavedSync } from './saved-sync.ts'
import type { StreamCursor } from './stream-buffer.ts'
import { StreamedSync } from './streamed-sync.ts'
import { least } from '../../shared/extremes.ts'

const END_MARK_LENGTH = 40

/** What full resyncs need from the replication stream that follows them. */
export interface SyncedStream {
  replicas(): readonly ReplicaLink[]
  /** Sends what this turn has added to the stream, so that the offset includes it. */
  flush(): void
  forgetSelectedDatabase(): void
  /** Adds a command that stands for a part of the snapshot. Like the snapshot, it doesn't count against a replica's output limit. */
  complete(dbIndex: number, args: readonly Bytes[]): void
  openCursor(offset: bigint): StreamCursor
  /** Whether the stream comes from a primary and is only passed on. */
  isRelay(): boolean
}

/**
 * Sends a snapshot to replicas that can't continue the stream. One is made at a time, for all replicas that wait for it
 * (syncCommand, startBgsaveForReplication).
 */
export class FullSyncs {
  private readonly deps: ReplicationDeps
  private readonly history: ReplicationHistory
  private readonly stream: SyncedStream
  private sync: FullSync | undefined
  /** The file on disk was made for replicas, while rdb-del-sync-files was on. */
  private mustRemoveFile = false

  constructor(deps: ReplicationDeps, history: ReplicationHistory, stream: SyncedStream) {
    this.deps = deps
    this.history = history
    this.stream = stream
  }

  /** Whether a snapshot is being made. */
  get isUnderWay(): boolean {
    return this.sync !== undefined
  }

  /** Adds a replica that needs a snapshot. */
  accept(link: ReplicaLink): void {
    if (this.sync?.attach(link) === true) return this.repeatFieldExpiries([link])
    // Wait for the end of the turn, so that replicas that arrive together share one snapshot.
    this.deps.soon(() => this.startWaiting())
  }

  /** Removes a replica that went away. */
  drop(link: ReplicaLink): void {
    this.sync?.drop(link)
  }

  /**
   * The dataset was flushed (FLUSHALL), so the snapshot that is being made is outdated. Disconnects its replicas; they
   * will come back for another one (killRDBChild, updateSlavesWaitingBgsave).
   */
  abandon(): void {
    for (const link of this.sync?.waiting ?? []) {
      this.deps.log(
        'warning',
        `SYNC failed for replica ${link.name}: the dataset was flushed while its snapshot was made`,
      )
      link.close()
    }
  }

  /** Called once a second. */
  tick(): void {
    this.startWaiting()
    this.removeSyncFile()
  }

  /** Starts a snapshot for the replicas that wait, unless one is under way. The end of that one starts the next. */
  private startWaiting(): void {
    if (this.sync !== undefined) return
    const waiting = this.stream.replicas().filter((link) => link.state === 'waiting')
    const first = waiting[0]
    if (first === undefined) return
    const batch = waiting.filter(
      ({ facts }) =>
        facts.excludesData === first.facts.excludesData && facts.excludesFunctions === first.facts.excludesFunctions,
    )
    // A partial snapshot must not become the node's own RDB file.
    const isWanted =
      this.deps.config.boolean('repl-diskless-sync') || first.facts.excludesData || first.facts.excludesFunctions
    const isDiskless = isWanted && batch.every(({ facts }) => facts.understandsEofMark)
    if (isDiskless ? !this.mayStart(batch) : this.deps.saves.isSaving) return
    this.stream.flush()
    this.stream.forgetSelectedDatabase()
    this.deps.log('notice', `Starting BGSAVE for SYNC with target: ${isDiskless ? 'replicas sockets' : 'disk'}`)
    if (isDiskless) this.startStreamed(batch, first.facts)
    else this.startSaved(batch)
    this.repeatFieldExpiries(batch)
  }

  /**
   * The snapshot is of a version that Redis 7.0 reads, so real servers find no expiries of fields in it, and the handshake doesn't tell their
   * version. They get the expiries as the first commands of the stream instead. For all other replicas these change nothing.
   */
  private repeatFieldExpiries(links: readonly ReplicaLink[]): void {
    const { databases, log } = this.deps
    const lacking = links.find(({ facts }) => !facts.readsFieldExpiries && !facts.wantsSnapshotOnly)
    if (lacking === undefined || databases.every(({ fields }) => fields.hashCount === 0)) return
    // What a replica passes on must be its primary's stream, byte for byte.
    if (this.stream.isRelay())
      return log(
        'warning',
        `Replica ${lacking.name} gets no expiries of hash fields with the snapshot: let it follow the primary itself`,
      )
    for (const [dbIndex, { fields, slots }] of databases.entries())
      for (const key of fields.hashKeys()) {
        const hash = slots.get(keySlot(key), key) as HashValue
        for (const args of fieldExpiryCommands(key, hash, hash.expiringFields().keys()))
          this.stream.complete(dbIndex, args)
      }
  }

  private startStreamed(batch: readonly ReplicaLink[], { excludesData, excludesFunctions }: ReplicaFacts): void {
    const { databases, clock, functions, random } = this.deps
    this.deps.log('notice', `Background RDB transfer started by pid ${process.pid}`)
    for (const link of batch) this.letFollow(link, this.history.offset)
    this.sync = new StreamedSync(
      {
        replicas: batch,
        replicationId: this.history.id,
        offset: this.history.offset,
        endMark: random.hex(END_MARK_LENGTH),
        databases: excludesData ? [] : databases,
        auxiliary: this.auxiliary(),
        functions: excludesFunctions ? [] : (functions?.sources() ?? []),
        onDone: (receivers) => this.endStreamed(receivers),
      },
      this.deps.snapshots,
      clock,
    )
  }

  private startSaved(batch: readonly ReplicaLink[]): void {
    const { config, disk, log, saves } = this.deps
    const { offset } = this.history
    this.mustRemoveFile = config.boolean('rdb-del-sync-files')
    let isDone = false
    const sync = new SavedSync({
      replicas: batch,
      replicationId: this.history.id,
      offset,
      saves,
      disk,
      path: () => config.get('dbfilename'),
      follow: (link) => this.letFollow(link, offset),
      log,
      onDone: () => {
        isDone = true
        this.endSync()
      },
    })
    if (!isDone) this.sync = sync
  }

  private letFollow(link: ReplicaLink, offset: bigint): void {
    if (!link.facts.wantsSnapshotOnly) link.follow(this.stream.openCursor(offset + 1n))
  }

  /** Whether a streamed transfer may start. Replicas can't join it later, so it waits a while for more of them (shouldStartChildReplication). */
  private mayStart(batch: readonly ReplicaLink[]): boolean {
    const { clock, config } = this.deps
    const enough = config.integer('repl-diskless-sync-max-replicas')
    if (enough > 0 && batch.length >= enough) return true
    const waitedMs = clock.monotonicMs() - least(batch.map(({ openedAtMs }) => openedAtMs))
    return waitedMs >= config.integer('repl-diskless-sync-delay') * 1000
  }

  private endStreamed(receivers: readonly ReplicaLink[]): void {
    const { log } = this.deps
    log('notice', transferEnd(receivers.length))
    for (const link of receivers) {
      if (!link.facts.wantsSnapshotOnly)
        log(
          'notice',
          `Streamed RDB transfer with replica ${link.name} succeeded (socket). Waiting for REPLCONF ACK from replica to enable streaming`,
        )
    }
    this.endSync()
  }

  private endSync(): void {
    this.sync = undefined
    this.deps.soon(() => this.startWaiting())
  }

  private auxiliary(): (readonly [Bytes, Bytes])[] {
    return [
      ...this.deps.snapshotFacts(),
      ...positionFields({
        id: this.history.id,
        offset: this.history.offset,
        selectedDb: this.stream.isRelay() ? this.history.selectedDb : 0,
      }),
    ]
  }

  /** If the node keeps no data on disk, deletes the RDB file that was made for replicas (removeRDBUsedToSyncReplicas). */
  private removeSyncFile(): void {
    const { config, disk, log, saves } = this.deps
    if (
      !this.mustRemoveFile ||
      !saves.keepsNothing ||
      this.stream.replicas().some(({ state }) => state === 'waiting' || state === 'taking')
    )
      return
    this.mustRemoveFile = false
    log('notice', 'Removing the RDB file used to feed replicas in a persistence-less instance')
    disk.remove(config.get('dbfilename'))
  }
}

function transferEnd(replicasUp: number): string {
  return replicasUp === 0
    ? 'Diskless rdb transfer, last replica dropped, killing fork child.'
    : `Diskless rdb transfer, done reading from pipe, ${replicasUp} replicas still up.`
}
