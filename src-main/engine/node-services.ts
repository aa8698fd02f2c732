import type { Acl } from './acl/acl.ts'
import type { ClusterRuntime } from './bus/cluster-runtime.ts'
import type { Client } from './client/client.ts'
import type { OutputLimits } from './client/output-limits.ts'
import type { ClientPause } from './client/client-pause.ts'
import type { ClientRegistry } from './client/client-registry.ts'
import type { Redirection } from './cluster/route.ts'
import type { AnyCommand } from './commands/any-command.ts'
import type { CommandTable } from './commands/table.ts'
import type { BlockedClients } from './blocking/blocked-clients.ts'
import type { Bytes } from '../shared/bytes.ts'
import type { Config } from './config/config.ts'
import type { CommandLatencies } from './diagnostics/command-latencies.ts'
import type { DebugSwitches } from './diagnostics/debug-switches.ts'
import type { LatencyMonitor } from './diagnostics/latency-monitor.ts'
import type { MemoryFigures } from './diagnostics/memory-figures.ts'
import type { Monitors } from './diagnostics/monitors.ts'
import type { Slowlog } from './diagnostics/slowlog.ts'
import type { Evictor } from './eviction/evictor.ts'
import type { UsedMemory } from './eviction/used-memory.ts'
import type { DatasetClock } from './keyspace/dataset-clock.ts'
import type { Keyspace } from './keyspace/keyspace.ts'
import type { LogLevel } from './log.ts'
import type { Clock } from './ports/clock.ts'
import type { Surroundings } from './ports/surroundings.ts'
import type { AppendDisk } from './ports/append-disk.ts'
import type { Random } from './ports/random.ts'
import type { OrderlyShutdown } from './orderly-shutdown.ts'
import type { ChannelKind, PubSub } from './pubsub/pubsub.ts'
import type { AppendOnlyFile } from './persistence/aof.ts'
import type { RdbPersistence } from './persistence/rdb-persistence.ts'
import type { StartupLoad } from './persistence/startup-load.ts'
import type { MigrationTargets } from './replication/migrate/migration-targets.ts'
import type { Replication } from './replication/replication.ts'
import type { Snapshots } from './replication/snapshots.ts'
import type { Scripting } from './scripting/scripting.ts'
import type { SentinelRuntime } from './sentinel/runtime.ts'
import type { SlotMigrations } from './slot-migration/slot-migrations.ts'
import type { NodeStats } from './stats.ts'
import type { NodeTls } from './tls/node-tls.ts'
import type { Tracking } from './tracking/tracking.ts'
import type { WatchedKeys } from './transactions/watched-keys.ts'

/** What a node offers its commands, as `ctx.node`. */
export interface NodeServices {
  readonly clock: Clock
  /** The clock that decides when keys expire. */
  readonly datasetClock: DatasetClock
  readonly random: Random
  readonly disk: AppendDisk
  readonly surroundings: Surroundings
  readonly config: Config
  readonly tls: NodeTls
  /** 16 by default, or one in cluster mode. */
  readonly databases: readonly Keyspace[]
  readonly commands: CommandTable
  /** Users, their rights, and the log of refusals. */
  readonly acl: Acl
  readonly clients: ClientRegistry
  readonly pubsub: PubSub
  readonly stats: NodeStats
  readonly watchedKeys: WatchedKeys
  readonly tracking: Tracking
  readonly outputLimits: OutputLimits
  readonly clientPause: ClientPause
  readonly blockedClients: BlockedClients
  readonly slowlog: Slowlog
  readonly monitors: Monitors
  readonly latency: LatencyMonitor
  readonly commandLatencies: CommandLatencies
  readonly debugSwitches: DebugSwitches
  /** Measures the memory of the whole process. */
  readonly memory: () => MemoryFigures
  /** Estimates the memory of this node alone. */
  readonly usedMemory: UsedMemory
  readonly evictor: Evictor
  readonly replication: Replication
  readonly snapshots: Snapshots
  readonly persistence: RdbPersistence
  readonly startupLoad: StartupLoad
  readonly appendOnlyFile: AppendOnlyFile
  readonly migrationTargets: MigrationTargets
  /** Atomic slot migrations to and from other nodes. */
  readonly slotMigrations: SlotMigrations
  readonly scripting: Scripting
  /** undefined unless `cluster-enabled` is yes. */
  readonly cluster: ClusterRuntime | undefined
  /** undefined unless the node was started with `--sentinel`. */
  readonly sentinel: SentinelRuntime | undefined
  /** 40 hexadecimal characters, different at each start. */
  readonly runId: string
  readonly startedAtMs: number
  /** The client port the node listens on; its TLS port if it has no other. */
  readonly port: number
  /** The service manager that watches the process, if there is one. */
  readonly supervisor: string | undefined
  /** True while the dataset is being loaded from disk or from a primary. */
  readonly isLoading: boolean
  /** True inside a command of a transaction or script. */
  readonly isInTransaction: boolean
  log(level: LogLevel, message: string): void
  /** Runs a command of a transaction or script, whose checks are already done. The reply goes to the client's writer. */
  execute(client: Client, spec: AnyCommand, args: readonly Bytes[]): void
  /** Counts a command that a script was refused. The error counts for the command, not for the script. */
  countRejected(spec: AnyCommand | undefined, message: Bytes): void
  /** Moves to the current `port`, `tls-port` and `bind`. If that fails, rejects and keeps listening where it did. */
  listenAnew(): Promise<void>
  /** Stops the node when asked to. */
  readonly orderlyShutdown: OrderlyShutdown
  /** Call this if the node finds itself broken: it logs where, closes all sockets and saves nothing. */
  crash(reason: string, stack?: string): void
  /** Where a script's command would have to be served; undefined if it is here. */
  routeOf(client: Client, spec: AnyCommand, args: readonly Bytes[]): Redirection | undefined
  /** Creates a client without a connection, for commands that the node runs itself. */
  clientWithoutPeer(): Client
  /** Puts a command into the replication stream and the append-only file, as if a client had sent it. */
  propagate(dbIndex: number, args: readonly Bytes[]): void
  /** Sends a published message to the other nodes of the cluster, if there is one. */
  publishToPeers(kind: ChannelKind, channel: Bytes, message: Bytes): void
}
