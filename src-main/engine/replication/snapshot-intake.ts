import type { Keyspace } from '../keyspace/keyspace.ts'
import { DatasetLoader, type LoadReport } from './dataset-loader.ts'
import { keyDelayOf } from './key-delay.ts'
import { PayloadReceiver } from './payload-receiver.ts'
import { EXPIRING_HASH_RDB_VERSION } from './rdb/expiring-hash.ts'
import { RdbFormatError } from './rdb/rdb-format-error.ts'
import type { ReplicationDeps } from './replication-deps.ts'
import { SnapshotSpool } from './snapshot-spool.ts'

/** How much may have been received but not loaded. Beyond this, the primary must wait. */
const MAX_PENDING_BYTES = 1024 * 1024

const HEADER_BYTES = 'REDIS0012'.length

/** How many pieces of a file are loaded in one turn, if they don't hold too many keys. */
const CHUNKS_PER_TURN = 4

/**
 * How a snapshot gets from the socket into the databases (repl-diskless-load).
 * - `file`: into a file first. Our own data is served until the file is complete, and is then replaced.
 * - `empty`: straight into our databases, which hold nothing.
 * - `beside`: straight into other databases, which replace ours at the end. Also where we may be unable to load all of it.
 */
export type IntakeWay = 'file' | 'empty' | 'beside'

export interface IntakeEvents {
  /** Loading begins. */
  loading(way: IntakeWay): void
  /** Everything has been loaded, into `beside` if that was the way. `rest` is what followed the payload. */
  loaded(report: LoadReport, beside: readonly Keyspace[] | undefined, rest: Buffer): void
  /** It has keys that we can't hold, of which we may have earlier values. So it has replaced nothing. */
  refused(report: LoadReport): void
  /** The snapshot can't be loaded. `reason` is for the log. */
  failed(reason: string): void
  /** The primary must stop sending for now (true), or may go on (false). */
  hold(isHeld: boolean): void
}

/** Receives and loads one snapshot, from its first byte on the socket to the last key (readSyncBulkPayload). */
export class SnapshotIntake {
  private readonly deps: ReplicationDeps
  private readonly events: IntakeEvents
  private readonly mayBeUnloadable: boolean
  private readonly receiver = new PayloadReceiver({
    begin: (totalBytes) => this.begin(totalBytes),
    bytes: (chunk) => this.take(chunk),
  })
  private way: IntakeWay = 'file'
  private spool: SnapshotSpool | undefined
  private fileChunks: Iterator<Buffer> | undefined
  private beside: readonly Keyspace[] | undefined
  private loader: DatasetLoader | undefined
  /** The first bytes, until they hold the header. */
  private start: Buffer | undefined = Buffer.alloc(0)
  private isLoaded = false
  /** What followed the payload. Undefined until the payload is complete. */
  private rest: Buffer | undefined
  private isHolding = false
  private isScheduled = false
  private isOver = false

  /** @param mayBeUnloadable the primary has sent something that we could not follow, so our data and our file stay until its snapshot has loaded */
  constructor(deps: ReplicationDeps, events: IntakeEvents, mayBeUnloadable: boolean) {
    this.mayBeUnloadable = mayBeUnloadable
    this.deps = deps
    this.events = events
  }

  /** For INFO: the size of the snapshot (0 if unknown), and how much of it has arrived. */
  get transfer(): { readonly totalBytes: number; readonly receivedBytes: number } {
    return this.receiver
  }

  get isLoading(): boolean {
    return this.loader !== undefined
  }

  /** Our databases no longer hold their old data, and don't hold all of the new data yet. */
  get isDatasetIncomplete(): boolean {
    return this.isLoading && this.way !== 'beside'
  }

  /** Everything has been received and is being loaded, so the primary is no longer needed. */
  get isWhole(): boolean {
    return this.rest !== undefined && !this.isOver
  }

  /** False while we make the primary wait: then its silence is not its fault. */
  get isWaitingForPrimary(): boolean {
    return !this.isHolding
  }

  /** Handles the next bytes from the primary. @throws RdbFormatError if they are no payload */
  receive(chunk: Buffer): void {
    const rest = this.receiver.push(chunk)
    if (rest === undefined || this.isOver) return
    this.rest = rest
    this.hold(true)
    if (this.way === 'file') this.spool?.complete(this.deps.config.get('dbfilename'), (error) => this.loadFile(error))
    else this.endStreaming()
  }

  /** Gives up, because the link is lost. */
  abandon(): void {
    if (this.isOver) return
    if (this.isLoading)
      for (const line of this.failureLines('Unexpected EOF reading RDB file')) this.deps.log('warning', line)
    this.finish()
  }

  /** Called with the header. The way depends on the configuration and on what the databases hold at this moment (useDisklessLoad). */
  private begin(totalBytes: number | undefined): void {
    const usualWay = this.chooseWay()
    this.way = this.mayBeUnloadable && this.hasKeys ? 'beside' : usualWay
    const target = this.way === 'file' ? 'to disk' : 'to parser'
    const what = totalBytes === undefined ? 'streamed RDB from master with EOF' : `${totalBytes} bytes from master`
    this.deps.log('notice', `MASTER <-> REPLICA sync: receiving ${what} ${target}`)
    if (this.way !== 'file') this.startLoading()
    if (usualWay !== 'file') return
    try {
      this.spool = new SnapshotSpool(
        this.deps.disk,
        `temp-${Math.floor(this.deps.clock.nowMs() / 1000)}.${process.pid}.rdb`,
      )
    } catch (error) {
      this.fail(`Opening the temp file needed for MASTER <-> REPLICA synchronization: ${messageOf(error)}`)
    }
  }

  private get hasKeys(): boolean {
    return this.deps.databases.some(({ size }) => size > 0)
  }

  private chooseWay(): IntakeWay {
    const setting = this.deps.config.get('repl-diskless-load')
    if (setting === 'swapdb') return 'beside'
    return setting === 'on-empty-db' && !this.hasKeys ? 'empty' : 'file'
  }

  private take(chunk: Buffer): void {
    if (this.isOver) return
    if (this.spool !== undefined) this.write(this.spool, chunk)
    if (this.way === 'file') return this.readHeader(chunk)
    this.loader?.push(chunk)
    this.wake()
  }

  /** A newer server may have given one of our keys a form that we can't hold. */
  private readHeader(chunk: Buffer): void {
    if (this.start === undefined || this.isOver) return
    const start = Buffer.concat([this.start, chunk])
    this.start = start.length < HEADER_BYTES ? start : undefined
    const version = Number(/^[A-Z]+(\d+)$/.exec(start.toString('latin1', 0, HEADER_BYTES))?.[1])
    if (this.start !== undefined || !(version > EXPIRING_HASH_RDB_VERSION) || !this.hasKeys) return
    this.way = 'beside'
    this.startLoading()
    this.loader!.push(start)
    this.wake()
  }

  private write(spool: SnapshotSpool, chunk: Buffer): void {
    try {
      spool.append(chunk)
    } catch (error) {
      this.fail(
        `Write error or short write writing to the DB dump file needed for MASTER <-> REPLICA synchronization: ${messageOf(error)}`,
      )
    }
  }

  private endStreaming(): void {
    this.loader?.end()
    if (this.isLoaded) this.succeed()
    else this.wake()
  }

  private loadFile(error: Error | undefined): void {
    if (this.isOver || this.isPutOff(() => this.loadFile(error))) return
    if (error !== undefined)
      return this.fail(`Failed trying to rename the temp DB in MASTER <-> REPLICA synchronization: ${error.message}`)
    this.fileChunks = this.deps.disk.chunks(this.deps.config.get('dbfilename'))[Symbol.iterator]()
    this.startLoading()
    // Now, so that clients don't get LOADING if one turn is enough to load everything.
    this.load()
  }

  private startLoading(): void {
    if (this.way === 'beside') this.beside = this.deps.emptyDatabases()
    else this.deps.log('notice', 'MASTER <-> REPLICA sync: Flushing old data')
    this.deps.log('notice', 'MASTER <-> REPLICA sync: Loading DB in memory')
    this.events.loading(this.way)
    this.loader = new DatasetLoader(undefined, {
      databases: this.beside ?? this.deps.databases,
      dropExpiredAtMs: undefined,
      skipsOtherDatabases: true,
    })
  }

  private wake(): void {
    if (this.isScheduled) return
    this.isScheduled = true
    this.deps.soon(() => this.load())
  }

  /** A suspended script must find the dataset and the functions unchanged when it goes on (CVE-2026-23631). */
  private isPutOff(run: () => void): boolean {
    return this.deps.putOff?.(run) === true
  }

  private load(): void {
    const { loader } = this
    if (!this.isOver && this.isPutOff(() => this.load())) return
    this.isScheduled = false
    if (loader === undefined || this.isOver || this.isLoaded) return
    const delay = keyDelayOf(this.deps.config.integer('key-load-delay'))
    try {
      // Only keys are delayed, so that a snapshot without any is loaded in one turn.
      do if (this.stepFed(loader, delay?.keys)) return this.endLoading(loader)
      while (delay !== undefined && loader.report.loadedKeys === 0 && !loader.isStarved)
    } catch (error) {
      if (!(error instanceof RdbFormatError)) throw error
      return this.failLoading(error.message)
    }
    if (loader.isStarved && this.fileChunks === undefined) return this.hold(this.rest !== undefined)
    if (this.rest === undefined) this.hold(loader.pendingBytes > MAX_PENDING_BYTES)
    if (delay === undefined) return this.wake()
    this.isScheduled = true
    this.deps.clock.setTimeout(() => this.load(), delay.pauseMs)
  }

  /** Does one step of the load. There is always more to read from a file, while the socket may have to be waited for. */
  private stepFed(loader: DatasetLoader, limit: number | undefined): boolean {
    for (let chunks = 0; ; chunks++) {
      if (loader.step(limit)) return true
      if (!loader.isStarved || this.fileChunks === undefined || chunks === CHUNKS_PER_TURN) return false
      const next = this.fileChunks.next()
      if (next.done === true) loader.end()
      else loader.push(next.value)
    }
  }

  private endLoading(loader: DatasetLoader): void {
    this.isLoaded = true
    if (this.way !== 'file' && this.rest === undefined) {
      // Only the end mark may follow the last byte of the file.
      if (loader.pendingBytes > 0 && this.receiver.totalBytes === 0)
        return this.failLoading('Replication stream EOF marker is broken')
      return this.hold(false)
    }
    this.succeed()
  }

  private succeed(): void {
    const { loader, beside, rest } = this
    const { report } = loader!
    if (this.way === 'beside' && report.unsupportedKeys > 0 && this.hasKeys) {
      this.finish()
      return this.events.refused(report)
    }
    try {
      this.deps.functions?.replace(report.functions)
    } catch (error) {
      return this.failLoading(`the library cannot be loaded: ${messageOf(error)}`)
    }
    if (this.way === 'beside' && report.unsupportedKeys === 0) this.keepFile()
    this.removeFileUnlessKept()
    this.finish()
    this.events.loaded(report, beside, rest!)
  }

  private keepFile(): void {
    const error = this.spool?.completeNow(this.deps.config.get('dbfilename'))
    if (error !== undefined)
      this.deps.log(
        'warning',
        `Failed trying to rename the temp DB in MASTER <-> REPLICA synchronization: ${error.message}`,
      )
  }

  private failLoading(reason: string): void {
    const lines = this.failureLines(reason)
    for (const line of lines.slice(0, -1)) this.deps.log('warning', line)
    this.removeFileUnlessKept()
    this.fail(lines.at(-1)!)
  }

  private fail(reason: string): void {
    this.finish()
    this.events.failed(reason)
  }

  /** In the words rdbReportError uses. */
  private failureLines(reason: string): string[] {
    const source = this.way === 'file' ? 'disk' : 'socket'
    return [
      `Internal error in RDB reading offset ${this.loader?.takenBytes ?? 0}, function at rdb-reader -> ${reason}`,
      `Failed trying to load the MASTER synchronization DB from ${source}: ${reason}`,
    ]
  }

  /** rdb-del-sync-files: a node that keeps nothing on disk must not keep its primary's data either. */
  private removeFileUnlessKept(): void {
    const { config, disk, saves } = this.deps
    if (this.spool === undefined || !config.boolean('rdb-del-sync-files') || !saves.keepsNothing) return
    this.deps.log('notice', 'Removing the RDB file obtained from the master. This replica has persistence disabled')
    disk.remove(config.get('dbfilename'))
  }

  private finish(): void {
    this.isOver = true
    this.fileChunks?.return?.()
    this.spool?.discard()
  }

  private hold(isHeld: boolean): void {
    if (isHeld === this.isHolding) return
    this.isHolding = isHeld
    this.events.hold(isHeld)
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}
