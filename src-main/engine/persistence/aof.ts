import { systemReason } from '../ports/system-error.ts'
import { snapshotNow } from '../replication/snapshot.ts'
import type { AofDeps } from './aof-deps.ts'
import { AofFolder } from './aof-folder.ts'
import { aofLoading } from './aof-loader.ts'
import { withNewBase, withNewIncrement } from './aof-manifest.ts'
import { AofRewrites, type AofState } from './aof-rewrites.ts'
import { AofWriter } from './aof-writer.ts'
import { loadAtOnce, type LoadSteps } from './load-turns.ts'

/**
 * The append-only file: records every change of the dataset before the client that made it gets its reply (aof.c). It consists of a base,
 * increments and a manifest that lists them, as in Redis 7.
 */
export class AppendOnlyFile {
  state: AofState = 'off'
  /** Set while the files are being loaded, because the changes made by loading must not be recorded again. */
  isLoading = false
  readonly deps: AofDeps
  readonly folder: AofFolder
  readonly writer: AofWriter
  readonly rewrites: AofRewrites

  constructor(deps: AofDeps) {
    this.deps = deps
    this.folder = new AofFolder(deps.disk, deps.config)
    this.writer = new AofWriter(deps, this.folder, () => this.rewrites.isUnderWay)
    this.rewrites = new AofRewrites(deps, this.folder, this.writer, this)
  }

  /** The system's reason why new writes might not be kept; undefined if there is none. */
  get writeError(): string | undefined {
    return this.state === 'off' ? undefined : this.writer.error
  }

  /**
   * Loads the existing files step by step. If they are damaged, it logs the reason, and the node must not start.
   * @throws AofLoadError or AofManifestError if the files are damaged
   */
  *loading(): Generator<number, void> & LoadSteps {
    const { config, functions } = this.deps
    this.isLoading = true
    try {
      this.folder.read()
      yield* aofLoading(this.folder.manifest, (name) => this.folder.pathOf(name), {
        ...this.deps,
        cutsUnfinishedTail: config.boolean('aof-load-truncated'),
        verifiesChecksum: config.boolean('rdbchecksum'),
        replaceFunctions: (sources) => functions?.replace(sources),
      })
    } catch (error) {
      this.deps.log('warning', systemReason(error))
      throw error
    } finally {
      this.isLoading = false
    }
  }

  /** Clears the dataset and loads it again from everything recorded so far (DEBUG LOADAOF). @throws like `loading` */
  reload(): void {
    this.writer.write()
    for (const db of this.deps.databases) db.clear()
    loadAtOnce(this.loading())
  }

  /** Continues to write where the loaded files end. If there are none, writes a base first (aofOpenIfNeededOnServerStart). */
  open(): void {
    const { folder, writer } = this
    folder.make()
    const { baseBytes } = folder
    if (folder.isEmpty) this.writeFirstBase()
    const last = folder.manifest.increments.at(-1)
    const { manifest, increment } = last
      ? { manifest: folder.manifest, increment: last }
      : withNewIncrement(folder.manifest, folder.fileName)
    writer.turnTo(writer.open(increment.name))
    folder.save(manifest)
    folder.removeHistory()
    this.state = 'on'
    writer.settleSizes()
    this.rewrites.pace.rewrittenTo(baseBytes || writer.sizeBytes)
  }

  /** Returns a function that says whether everything recorded up to this call is on disk; undefined if the append-only file is off. */
  syncMark(): (() => boolean) | undefined {
    if (this.state === 'off') return undefined
    const isWritten = this.writer.syncMark()
    // Without their first base, the increments can't be loaded.
    const needsBase = this.state === 'waiting'
    return () => isWritten() && (!needsBase || this.state === 'on')
  }

  /** Handles CONFIG SET appendonly yes. Starts with a rewrite (startAppendOnly). @throws the system's error */
  start(): void {
    if (this.state !== 'off') return
    const { rewrites } = this
    this.state = 'waiting'
    this.writer.forgetFailure()
    rewrites.isScheduled = rewrites.mustWait
    if (rewrites.isScheduled) return
    rewrites.cancel()
    try {
      rewrites.begin()
    } catch (error) {
      this.stop()
      throw error
    }
  }

  /** Handles CONFIG SET appendonly no. The files stay as they are (stopAppendOnly). */
  stop(): void {
    this.writer.finish()
    this.rewrites.cancel()
    this.state = 'off'
    this.rewrites.isScheduled = false
    this.writer.turnTo(undefined)
  }

  /** Starts with a new base after a primary's dataset has replaced the node's own (restartAOFAfterSYNC). */
  restart(): void {
    if (this.state === 'off') return
    this.stop()
    try {
      this.start()
    } catch (error) {
      this.deps.onFatal(
        `FATAL: this replica instance finished the synchronization with its master, but the AOF can't be turned on: ${systemReason(error)}`,
      )
    }
  }

  /** Syncs, retries failed writes, and starts rewrites that are due. Call several times a second (serverCron). */
  tick(): void {
    this.writer.tick()
    this.rewrites.tick()
  }

  /**
   * Call before the node stops. Writes everything recorded to disk and cancels a running rewrite.
   * @throws Error if the first base is still being written and `isForced` is false, because the files can't be loaded without it
   */
  settleForShutdown(isForced: boolean): void {
    if (this.rewrites.isUnderWay && this.state === 'waiting') {
      this.deps.log('warning', isForced ? 'Writing initial AOF. Exit anyway.' : "Writing initial AOF, can't exit.")
      if (!isForced) throw new Error('the first base of the append-only file is being written')
    }
    this.rewrites.cancel()
    if (this.state === 'off') return
    this.deps.log('notice', 'Calling fsync() on the AOF file.')
    this.writer.finish()
  }

  /** Closes the files without writing anything more, like a process that is killed. */
  close(): void {
    this.rewrites.cancel()
    this.state = 'off'
    this.writer.abandon()
  }

  /** Writes the base of a new append-only file. If it is to hold commands, it is an empty file. */
  private writeFirstBase(): void {
    const format = this.deps.config.boolean('aof-use-rdb-preamble') ? 'rdb' : 'aof'
    const { manifest, base } = withNewBase(this.folder.manifest, this.folder.fileName, format)
    const content = format === 'rdb' ? snapshotNow(this.rewrites.snapshotRequest()) : ''
    this.deps.disk.writeAtomic(this.folder.pathOf(base.name), content, { fsync: true })
    this.folder.manifest = manifest
    this.deps.log('notice', `Creating AOF base file ${base.name} on server start`)
  }
}
