import type { Config } from '../config/config.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { LogLevel } from '../log.ts'
import type { Clock } from '../ports/clock.ts'
import type { Replication } from '../replication/replication.ts'
import type { AppendOnlyFile } from './aof.ts'
import { loadInTurns, type LoadSteps } from './load-turns.ts'
import type { RdbPersistence } from './rdb-persistence.ts'
import { resumeSavedPosition } from './resume-position.ts'

export interface StartupLoadDeps {
  readonly clock: Clock
  readonly config: Config
  readonly databases: readonly Keyspace[]
  readonly persistence: RdbPersistence
  readonly appendOnlyFile: AppendOnlyFile
  readonly replication: Replication
  log(level: LogLevel, message: string): void
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
  /** Whether the node is stopping, so that the load can end early. */
  isStopped(): boolean
}

/** Loads the dataset when a node starts: from the append-only file if it is on, otherwise from the RDB file (loadDataFromDisk). */
export class StartupLoad {
  /** True from the creation of the node, so that clients get LOADING until the dataset is there. */
  isRunning = true
  /** Unix milliseconds. */
  startedAtMs = 0
  loadedBytes = 0
  private readonly deps: StartupLoadDeps

  constructor(deps: StartupLoadDeps) {
    this.deps = deps
  }

  /** The total size of the files to load. */
  get totalBytes(): number {
    return this.isOfCommands ? this.deps.appendOnlyFile.folder.sizeBytes : (this.deps.persistence.fileBytes ?? 0)
  }

  /**
   * Loads in turns; false if the node was stopped before the end. A replica keeps expired keys until its primary deletes them.
   * @throws RdbLoadError, AofLoadError or AofManifestError if files are damaged; the reason is logged
   */
  async run({ isReplica }: { isReplica: boolean }): Promise<boolean> {
    const { clock, databases, persistence, appendOnlyFile, replication } = this.deps
    this.startedAtMs = clock.nowMs()
    for (const database of databases) database.isReplica = isReplica
    if (this.isOfCommands) {
      if (!(await this.load(appendOnlyFile.loading(), 'append only file'))) return false
      appendOnlyFile.open()
      return true
    }
    const steps = persistence.loading({
      keepExpired: isReplica,
      onExpired: (dbIndex, key) => replication.noteExpired(dbIndex, key),
    })
    if (steps === undefined) {
      this.isRunning = false
      return true
    }
    if (!(await this.load(steps, 'disk'))) return false
    resumeSavedPosition(replication, persistence.lastLoad!, isReplica)
    return true
  }

  private get isOfCommands(): boolean {
    return this.deps.config.boolean('appendonly')
  }

  private async load(steps: LoadSteps, from: string): Promise<boolean> {
    const { clock, log } = this.deps
    const startedAtMs = clock.monotonicMs()
    if (!(await loadInTurns(steps, { ...this.deps, progress: this }))) return false
    this.isRunning = false
    log('notice', `DB loaded from ${from}: ${((clock.monotonicMs() - startedAtMs) / 1000).toFixed(3)} seconds`)
    return true
  }
}
