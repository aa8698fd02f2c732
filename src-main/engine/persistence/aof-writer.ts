import type { Bytes } from '../../shared/bytes.ts'
import { systemReason } from '../ports/system-error.ts'
import type { AofDeps } from './aof-deps.ts'
import type { AofFolder } from './aof-folder.ts'
import { AofLog, type FsyncPolicy } from './aof-log.ts'

/** How long to wait before retrying a failed write. */
const RETRY_MS = 1000

/** Appends changes to the last increment, before the client that made a change gets its reply. */
export class AofWriter {
  /** The increment that is being written; undefined while changes need not be recorded. */
  log: AofLog | undefined
  /** Earlier increments that are not completely on disk yet. */
  private retired: AofLog[] = []
  private readonly deps: AofDeps
  private readonly folder: AofFolder
  private readonly isRewriting: () => boolean
  private writeFailure: string | undefined
  private syncFailure: string | undefined
  private triedAtMs = 0
  private isWriteDue = false
  /** The total size of all files except the one being written. */
  private settledBytes = 0
  private delayedWritesBefore = 0

  constructor(deps: AofDeps, folder: AofFolder, isRewriting: () => boolean) {
    this.deps = deps
    this.folder = folder
    this.isRewriting = isRewriting
  }

  /** The system's reason why the last write or the last background sync failed; undefined if both succeeded. */
  get error(): string | undefined {
    return this.writeFailure ?? this.syncFailure
  }

  get delayedWrites(): number {
    return this.delayedWritesBefore + (this.log?.delayedWrites ?? 0)
  }

  /** The size of the base and all increments. */
  get sizeBytes(): number {
    return this.settledBytes + (this.log?.file.sizeBytes ?? 0)
  }

  /** Records a change of the dataset. It is written at the end of the turn. */
  feed(dbIndex: number, args: readonly Bytes[]): void {
    // Before the first rewrite starts, changes need not be recorded: its base will contain them.
    if (this.log === undefined) return
    this.log.feed(dbIndex, args)
    if (this.isWriteDue) return
    this.isWriteDue = true
    this.deps.soon(() => {
      this.write()
      this.deps.onWritten()
    })
  }

  /**
   * Writes everything fed so far. A failed write is retried later. With the policy `always` it stops the node instead, because clients were
   * promised that their writes are on disk.
   */
  write(): void {
    this.isWriteDue = false
    try {
      for (const log of this.retired) if (log.pendingBytes > 0) writeRest(log)
      this.log?.write()
      this.writeFailure = undefined
    } catch (error) {
      this.noteFailure(error)
    }
  }

  /** Writes and syncs everything fed so far, as far as possible. Returns when that is done. */
  finish(): void {
    this.write()
    try {
      for (const log of this.unsettled) log.sync()
    } catch (error) {
      this.deps.log('warning', `Fail to fsync the AOF file: ${systemReason(error)}`)
    }
  }

  /** Returns a function that says whether everything fed up to this call is on disk. */
  syncMark(): () => boolean {
    const marks = this.unsettled.map((log) => log.syncMark())
    return () => marks.every((isSynced) => isSynced())
  }

  /** Syncs, and retries a failed write. Call several times a second. */
  tick(): void {
    this.log?.tick()
    if (this.writeFailure !== undefined && this.deps.clock.monotonicMs() - this.triedAtMs >= RETRY_MS) this.write()
  }

  /** Opens a file of the folder for appending. @throws the system's error */
  open(name: Bytes): AofLog {
    const { clock, config, disk, log } = this.deps
    return new AofLog(disk.openForAppend(this.folder.pathOf(name)), {
      clock,
      policy: () => config.get('appendfsync') as FsyncPolicy,
      isTimed: () => config.boolean('aof-timestamp-enabled'),
      beforeWrite: () => this.deps.beforeWrite?.(),
      putsOffSync: () => this.isRewriting() && config.boolean('no-appendfsync-on-rewrite'),
      onSync: (error) => {
        this.syncFailure = error && systemReason(error)
        if (error !== undefined) log('warning', `Fail to fsync the AOF file: ${systemReason(error)}`)
      },
    })
  }

  /** Switches to this file; undefined means that changes are no longer recorded. The previous file is synced and closed. */
  turnTo(log: AofLog | undefined): void {
    this.delayedWritesBefore += this.log?.delayedWrites ?? 0
    this.log?.retire()
    this.retired = this.unsettled
    this.log = log
  }

  /** Call when a new base contains everything that the earlier increments do. */
  forgetRetired(): void {
    for (const { file } of this.retired) file.close()
    this.retired = []
  }

  /** Closes the files without writing anything more, like a process that is killed. */
  abandon(): void {
    this.forgetRetired()
    this.log?.file.close()
    this.log = undefined
  }

  forgetFailure(): void {
    this.writeFailure = undefined
  }

  /** Call after a change of the manifest, to read the sizes of the files it now lists. */
  settleSizes(): void {
    this.settledBytes = this.folder.sizeBytes - (this.log?.file.sizeBytes ?? 0)
  }

  private get unsettled(): AofLog[] {
    return [...this.retired, ...(this.log === undefined ? [] : [this.log])].filter((log) => !log.isOnDisk)
  }

  private noteFailure(error: unknown): void {
    const message = systemReason(error)
    if (this.writeFailure === undefined) this.deps.log('warning', `Error writing to the AOF file: ${message}`)
    this.writeFailure = message
    this.triedAtMs = this.deps.clock.monotonicMs()
    if (this.deps.config.get('appendfsync') !== 'always') return
    this.deps.onFatal("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...")
  }
}

/** Writes what a full disk refused while this file was still in use. */
function writeRest(log: AofLog): void {
  log.write()
  log.retire()
}
