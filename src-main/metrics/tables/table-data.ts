import type { NodeLabel } from '../../topology/connections/connections-data.ts'
import type { Silence } from '../silence.ts'

/* All texts of servers in these types are exact texts. */

/** What every node said to one question. */
export interface NodeReport<T> {
  readonly takenAtMs: number
  readonly nodeCount: number
  readonly answers: readonly NodeAnswer<T>[]
  readonly silences: readonly Silence[]
}

export interface NodeAnswer<T> {
  readonly node: NodeLabel
  readonly value: T
}

/** Some rows of a node, out of `totalCount`. */
export interface Rows<T> {
  readonly rows: readonly T[]
  readonly totalCount: number
}

export interface LoggedCommand {
  /** By the node's clock, in whole seconds. */
  readonly atMs: number | undefined
  /** Microseconds in the slow log, bytes in the logs of big commands. */
  readonly amount: number | undefined
  readonly command: string
  readonly clientAddress: string
  readonly clientName: string
  readonly isOwn: boolean
}

/** The newest entries of a log of commands. */
export interface CommandLog extends Rows<LoggedCommand> {
  /** In the unit of `amount`. The log is off if it is below 0. */
  readonly threshold: number | undefined
}

/** Both are undefined on a server that keeps no such logs. */
export interface BigCommands {
  readonly requests: CommandLog | undefined
  readonly replies: CommandLog | undefined
}

export interface LatencySpike {
  readonly event: string
  readonly atMs: number | undefined
  readonly durationMs: number | undefined
  /** The longest that this event has ever taken on the node. */
  readonly worstMs: number | undefined
}

export interface LatencyEvents extends Rows<LatencySpike> {
  /** Nothing is recorded if it is 0. */
  readonly thresholdMs: number | undefined
}

/** `remains`: the node has said OK, but still lists it. */
export type ActionOutcome = 'done' | 'gone' | 'remains'

/** One line of INFO. */
export interface InfoRow {
  readonly section: string
  readonly name: string
  readonly value: string
}

export interface ClientRow {
  readonly id: string
  readonly address: string
  readonly name: string
  readonly user: string
  readonly library: string
  readonly lastCommand: string
  readonly flags: string
  readonly ageS: number | undefined
  readonly idleS: number | undefined
  readonly memoryBytes: number | undefined
  readonly outputBytes: number | undefined
  readonly isOwn: boolean
}

/** Since the node started or its statistics were reset. */
export interface CommandCost {
  readonly command: string
  readonly callCount: number | undefined
  readonly totalUs: number | undefined
  /** Its part of the time of all commands on the node. */
  readonly share: number | undefined
  readonly p50Us: number | undefined
  readonly p99Us: number | undefined
  readonly failedCount: number | undefined
  readonly rejectedCount: number | undefined
}

export type DifferenceArea = 'version' | 'config' | 'user' | 'password' | 'function' | 'module'

export interface Difference {
  readonly area: DifferenceArea
  readonly name: string
  /** `own`: each node has its own value by nature. `partial`: a setting that some servers lack, while all others agree. */
  readonly nature: 'differs' | 'own' | 'partial'
  /** The largest first. */
  readonly groups: readonly ValueGroup[]
}

export interface ValueGroup {
  /** `absent`: these nodes have no such thing. `hidden`: a secret, which only these nodes share. */
  readonly kind: 'shown' | 'hidden' | 'absent'
  readonly text: string
  /** Places in the `nodes` of the answer. */
  readonly places: readonly number[]
}

export interface Differences extends Rows<Difference> {
  readonly takenAtMs: number
  readonly nodeCount: number
  /** Those that answered. */
  readonly nodes: readonly NodeLabel[]
  readonly silences: readonly Silence[]
  /** How many things at least two nodes were compared in. */
  readonly comparedCount: number
  /** How many nodes have told each area. With fewer than two, it was not compared. */
  readonly toldCounts: Readonly<Record<DifferenceArea, number>>
}
