import type { RefusingNode } from '../acl/refusals.ts'
import type { Bytes } from '../../shared/bytes.ts'
import type { Client } from '../client/client.ts'
import type { Redirection } from '../cluster/route.ts'
import type { AnyCommand } from '../commands/any-command.ts'
import type { CommandTable } from '../commands/table.ts'
import type { DebugSwitches } from '../diagnostics/debug-switches.ts'
import type { SavingNode } from '../dispatch/disk-refusal.ts'
import type { DatasetClock } from '../keyspace/dataset-clock.ts'
import type { LogLevel } from '../log.ts'
import type { ReplicationRole } from '../replication/replication-deps.ts'
import type { NodeStats } from '../stats.ts'

/** What scripts need of the node in which they run. */
export interface ScriptingNode extends RefusingNode, SavingNode {
  readonly datasetClock: DatasetClock
  readonly commands: CommandTable
  readonly stats: NodeStats
  readonly debugSwitches: DebugSwitches
  readonly evictor: { readonly isOn: boolean; readonly wasFull: boolean }
  readonly replication: {
    readonly role: ReplicationRole
    readonly linkStatus: 'up' | 'down'
    readonly lacksGoodReplicas: boolean
  }
  /** undefined outside cluster mode. */
  readonly cluster: object | undefined
  /** True inside a command of a transaction or script. */
  readonly isInTransaction: boolean
  log(level: LogLevel, message: string): void
  /** Creates the client on which the commands of scripts run. */
  clientWithoutPeer(): Client
  /** Runs a command whose checks are already done. The reply goes to the client's writer. */
  execute(client: Client, spec: AnyCommand, args: readonly Bytes[]): void
  /** Counts a command that a script was refused. The error counts for the command, not for the script. */
  countRejected(spec: AnyCommand | undefined, message: Bytes): void
  /** Where a command would have to be served; undefined if it is here. */
  routeOf(client: Client, spec: AnyCommand, args: readonly Bytes[]): Redirection | undefined
}
