import type { Socket } from 'node:net'
import type { Bytes } from '../../shared/bytes.ts'
import type { Config } from '../config/config.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { LogLevel } from '../log.ts'
import type { AppendDisk } from '../ports/append-disk.ts'
import type { Clock } from '../ports/clock.ts'
import type { Random } from '../ports/random.ts'
import type { Snapshots } from './snapshots.ts'

export type ReplicationRole = 'primary' | 'replica'

/** Function libraries, as source code. Snapshots carry them beside the keys. */
export interface FunctionLibraries {
  sources(): Iterable<Bytes>
  /** Replaces all libraries. Throws if a source doesn't load. */
  replace(sources: readonly Bytes[]): void
  /**
   * Adds libraries to the existing ones. If a name is taken, `append` throws and `replace` keeps the new library.
   * Throws if a source doesn't load.
   */
  restore?(sources: readonly Bytes[], policy: 'append' | 'replace'): void
}

/** The node's background saves to disk. Full resyncs through the disk use them too. */
export interface BackgroundSaves {
  readonly isSaving: boolean
  /** The node saves files to disk anyway (`save`). */
  readonly hasSavePoints: boolean
  /** There are neither save points nor an append-only file, so no data should stay on disk. */
  readonly keepsNothing: boolean
  /** Starts to save the dataset as it is now, unless a save is under way. Returns false if it could not start; otherwise `done` is called once. */
  begin(done: (error: Error | undefined) => void): boolean
  /** Cancels the save. `done` gets an error. */
  cancel(): void
}

/** Counts the bytes that are sent over the links between primaries and replicas (INFO stats). */
export interface ReplicationTraffic {
  replicationReceived(sizeBytes: number): void
  replicationSent(sizeBytes: number): void
}

/** What replication needs from the node around it. */
export interface ReplicationDeps {
  readonly clock: Clock
  readonly random: Random
  readonly config: Config
  readonly databases: readonly Keyspace[]
  /** For snapshots that go through a file. */
  readonly disk: AppendDisk
  /** Shared with background saves. The node must announce every write to it beforehand. */
  readonly snapshots: Snapshots
  readonly saves: BackgroundSaves
  readonly functions?: FunctionLibraries
  readonly traffic?: ReplicationTraffic
  log(level: LogLevel, message: string): void
  /** The port on which this node serves clients, as it tells a primary. */
  ownPort(): number
  /** Auxiliary fields of a snapshot's header, such as redis-ver (rdbSaveInfoAuxFields). */
  snapshotFacts(): (readonly [Bytes, Bytes])[]
  /**
   * Runs a command from the primary's stream, without a client and without the refusals that apply on a replica. If the
   * dataset then no longer matches the primary's, returns the reason.
   */
  applyFromPrimary(dbIndex: number, args: readonly Bytes[]): string | undefined
  /** Why a command of the primary can't be run here at all, by its name and its number of arguments. */
  whyUnknown?(args: readonly Bytes[]): string | undefined
  /** Returns a function that tells whether the append-only file, as it is now, has reached the disk. Undefined if there is no such file. */
  syncMark?(): (() => boolean) | undefined
  /**
   * If a script currently keeps the node from serving others, puts `run` off until it ends and returns true. Otherwise
   * does nothing and returns false.
   */
  putOff?(run: () => void): boolean
  /** The node became a primary or a replica. */
  onRoleChange(role: ReplicationRole): void
  /** The link to the primary came up or went down. */
  onLinkChange?(isUp: boolean): void
  /** Holds clients' writes back for a failover, without a time limit; false lets them go on. */
  holdWrites?(isHeld: boolean): void
  /** The whole dataset has been replaced by the primary's. */
  onDatasetReplaced?(): void
  /** Runs a function after pending input and output have been handled (setImmediate). */
  soon(run: () => void): void
  /** As many empty databases as the node has, for data that is not served yet. */
  emptyDatabases(): readonly Keyspace[]
  /** The full name of a request's command, and whether it reads or writes keys. */
  describeCommand(request: readonly Bytes[]): { readonly name: string; readonly touchesKeys: boolean }
  /** The next connection id for CLIENT LIST. */
  nextClientId(): number
  /** Opens a connection (net.connect, or TLS). */
  connect(host: string, port: number): Socket
}
