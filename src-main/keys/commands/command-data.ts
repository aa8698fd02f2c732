import type { Message } from '../../shared/message.ts'
import type { NodeLabel } from '../../topology/connections/connections-data.ts'

/** Where a command would go. */
export interface CommandRoute {
  /** Undefined without cluster mode, and for a command without keys. */
  readonly slot?: number | undefined
  /** Undefined if the server doesn't say where a command's keys are, or nobody serves the slot. */
  readonly node?: NodeLabel | undefined
  readonly problem?: Message | undefined
}

export interface LineProblem {
  /** Counts from 1. */
  readonly line: number
  readonly problem: Message
}

export interface PlanSummary {
  readonly planId: string
  readonly commandCount: number
  /** Those that may change something. */
  readonly writeCount: number
  /** The first of them and the first use of each further command, cut and without passwords. */
  readonly firstWrites: readonly string[]
  /** The primaries that they go to; undefined if that is not known of all. */
  readonly writtenNodes: readonly NodeLabel[] | undefined
  /** Whether one of them may also change another database than the chosen one, or another server. */
  readonly changesOtherDatabases: boolean
  /** The first ones. With any, the plan can't be run. */
  readonly problems: readonly LineProblem[]
  readonly problemCount: number
}

/** Of one command, or of a transaction. */
export interface CommandResult {
  readonly line: number
  /** Its start, without passwords. */
  readonly command: string
  readonly node: NodeLabel | undefined
  /** `unknown`: it was sent but not answered, so it may have run. */
  readonly outcome: 'ok' | 'error' | 'unknown' | 'unsent'
  /** As redis-cli prints it, cut if it is long. */
  readonly reply: string
}

export interface RunReport {
  readonly state: 'running' | 'ended'
  readonly commandCount: number
  /** Commands by their outcome. The others were not sent. */
  readonly counts: Readonly<Record<'ok' | 'error' | 'unknown', number>>
  /** From this line on nothing was sent, and all before it was. Undefined if there is no such line. */
  readonly nextLine: number | undefined
  /** The first ones that went well, and the first ones that didn't. */
  readonly results: readonly CommandResult[]
  readonly unlistedCount: number
  /** Why writes that were answered may be lost, or why the run has ended early. */
  readonly doubts: readonly Message[]
}
