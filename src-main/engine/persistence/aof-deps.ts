import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { LogLevel } from '../log.ts'
import type { AppendDisk } from '../ports/append-disk.ts'
import type { Clock } from '../ports/clock.ts'
import type { FunctionLibraries } from '../replication/replication-deps.ts'
import type { Snapshots } from '../replication/snapshots.ts'

/** What the append-only file needs from its node. */
export interface AofDeps {
  readonly clock: Clock
  readonly config: Config
  readonly databases: readonly Keyspace[]
  readonly disk: AppendDisk
  readonly snapshots: Snapshots
  readonly functions?: FunctionLibraries | undefined
  log(level: LogLevel, message: string): void
  snapshotFacts(): (readonly [Bytes, Bytes])[]
  /** Runs a command from the file, in the same way as one from a primary's stream. @throws ReplyError if the command is unknown */
  apply(dbIndex: number, args: readonly Bytes[]): void
  /** Whether a background save is under way. Rewrites wait until it has ended. */
  isSaving(): boolean
  /** Whether a transaction is running. Some of its changes may not have been passed to `feed` yet. */
  isInTransaction(): boolean
  /** Called after each attempt to write what was fed, even a failed one. Replies that waited for it can then be sent. */
  onWritten(): void
  /** Called before each write to the files (DEBUG AOF-FLUSH-SLEEP). */
  beforeWrite?(): void
  /** Must stop the node: it has promised clients something that it can't keep. */
  onFatal(reason: string): void
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
}
