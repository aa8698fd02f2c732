import type { Bytes } from '../../shared/bytes.ts'
import { LongBytes } from '../long-bytes.ts'
import type { Clock } from '../ports/clock.ts'
import type { AppendFile } from '../ports/append-disk.ts'

export type FsyncPolicy = 'always' | 'everysec' | 'no'

const NO_DATABASE = -1
const SYNC_PERIOD_MS = 1000

export interface AofLogDeps {
  readonly clock: Clock
  readonly policy: () => FsyncPolicy
  /** Whether to write the time before commands, at most once a second (aof-timestamp-enabled). */
  readonly isTimed: () => boolean
  /** Whether to postpone syncs (no-appendfsync-on-rewrite during a rewrite). The policy `always` ignores it. */
  readonly putsOffSync: () => boolean
  /** Called before each write. Blocks the node to delay the write (DEBUG AOF-FLUSH-SLEEP). */
  readonly beforeWrite?: (() => void) | undefined
  /** Called after each background sync; `error` is undefined if it succeeded. */
  onSync(error: Error | undefined): void
}

/** The annotation with the time of the commands that follow (genAofTimestampAnnotationIfNeeded). */
export function timeAnnotation(clock: Clock): Bytes {
  return `#TS:${Math.floor(clock.nowMs() / 1000)}\r\n`
}

/** The file that is being appended to. Collects commands, writes them once per turn, and syncs according to the policy. */
export class AofLog {
  readonly file: AppendFile
  /** How many writes happened during a background sync. */
  delayedWrites = 0
  private readonly deps: AofLogDeps
  private readonly pending = new LongBytes()
  private selectedDb = NO_DATABASE
  private annotatedSecond = 0
  private syncedBytes: number
  private syncedAtMs: number
  private isSyncing = false

  constructor(file: AppendFile, deps: AofLogDeps) {
    this.file = file
    this.deps = deps
    this.syncedBytes = file.sizeBytes
    this.syncedAtMs = deps.clock.monotonicMs()
  }

  /** How many bytes have not been written yet. */
  get pendingBytes(): number {
    return this.pending.length
  }

  get isSyncPending(): boolean {
    return this.isSyncing
  }

  /** Whether everything fed so far is on disk. */
  get isOnDisk(): boolean {
    return this.pending.length === 0 && this.syncedBytes === this.file.sizeBytes
  }

  /** Returns a function that says whether everything fed up to this call is on disk. */
  syncMark(): () => boolean {
    const untilBytes = this.file.sizeBytes + this.pending.length
    return () => this.syncedBytes >= untilBytes
  }

  /** Adds a command. `write` puts it into the file (feedAppendOnlyFile). */
  feed(dbIndex: number, args: readonly Bytes[]): void {
    if (this.deps.isTimed()) this.annotate()
    if (dbIndex !== this.selectedDb && dbIndex >= 0) {
      this.pending.appendRequest(['SELECT', String(dbIndex)])
      this.selectedDb = dbIndex
    }
    this.pending.appendRequest(args)
  }

  /**
   * Writes everything fed so far. With the policy `always`, it also waits for the disk.
   * @throws the system's error; what was not written stays pending
   */
  write(): void {
    if (this.pending.length === 0) return
    if (this.isSyncing) this.delayedWrites++
    this.deps.beforeWrite?.()
    this.pending.drain((part) => this.file.append(Buffer.from(part, 'latin1')))
    if (this.deps.policy() === 'always') this.sync()
  }

  /** Waits until everything written is on disk. @throws the system's error */
  sync(): void {
    if (this.syncedBytes === this.file.sizeBytes) return
    this.file.sync()
    this.noteSynced(this.file.sizeBytes)
  }

  /** Starts a background sync if the last one was over a second ago. Does nothing with the policy `no`. Call often. */
  tick(): void {
    if (
      this.deps.policy() === 'no' ||
      this.isSyncing ||
      this.syncedBytes === this.file.sizeBytes ||
      this.deps.putsOffSync()
    )
      return
    if (this.deps.clock.monotonicMs() - this.syncedAtMs >= SYNC_PERIOD_MS) this.syncInBackground()
  }

  /**
   * Call when nothing more will be fed. Syncs the rest in the background and closes the file. If some of it could
   * not be written, the file stays open.
   */
  retire(): void {
    if (this.pending.length > 0) return
    if (this.syncedBytes !== this.file.sizeBytes) this.syncInBackground()
    this.file.close()
  }

  private syncInBackground(): void {
    const sizeBytes = this.file.sizeBytes
    this.isSyncing = true
    this.file.syncInBackground((error) => {
      this.isSyncing = false
      if (error === undefined) this.noteSynced(sizeBytes)
      this.deps.onSync(error)
    })
  }

  private noteSynced(sizeBytes: number): void {
    this.syncedBytes = sizeBytes
    this.syncedAtMs = this.deps.clock.monotonicMs()
  }

  private annotate(): void {
    const second = Math.floor(this.deps.clock.nowMs() / 1000)
    if (second <= this.annotatedSecond) return
    this.annotatedSecond = second
    this.pending.append(timeAnnotation(this.deps.clock))
  }
}
