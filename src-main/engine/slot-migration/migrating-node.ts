import type { ClusterRuntime } from '../bus/cluster-runtime.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { ClientPause } from '../client/client-pause.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import type { CommandTable } from '../commands/table.ts'
import type { Config } from '../config/config.ts'
import type { DatasetClock } from '../keyspace/dataset-clock.ts'
import type { Keyspace } from '../keyspace/keyspace.ts'
import type { LogLevel } from '../log.ts'
import type { Clock } from '../ports/clock.ts'
import type { Random } from '../ports/random.ts'

/** What migrations need of the node that gives slots away or takes them. */
export interface MigratingNode {
  readonly clock: Clock
  readonly datasetClock: DatasetClock
  readonly random: Random
  readonly config: Config
  readonly databases: readonly Keyspace[]
  readonly commands: CommandTable
  readonly clientPause: ClientPause
  /** undefined outside cluster mode, where there are no migrations. */
  readonly cluster: ClusterRuntime | undefined
  readonly replication: { readonly backlogState: { readonly isActive: boolean } }
  /** `busy` is set while a script is suspended in the middle of its changes. */
  readonly scripting: { readonly busy: object | undefined }
  log(level: LogLevel, message: string): void
  clientWithoutPeer(): Client
  /** Runs a command and nothing else: it is neither checked nor counted, and goes to no replica. */
  runAlone(client: Client, spec: AnyCommand, args: readonly Bytes[]): void
  /** Puts a command into the replication stream and the append-only file, as if a client had sent it. */
  propagate(dbIndex: number, args: readonly Bytes[]): void
}
