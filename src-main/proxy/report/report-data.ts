import type { NodeAddress } from '../../shared/address.ts'

/* What a proxy has seen. Plain data: it goes to the page as it is. */

export type ProxyMode = 'recording' | 'single'

export interface ProxyCounts {
  /** A command that was sent again after a redirect counts once. */
  readonly commands: number
  readonly moved: number
  readonly ask: number
  /** MOVED for a slot whose owner the application had been told more than a second before. */
  readonly staleMoved: number
  /** Commands that MOVED sent back to a node that had sent them away. */
  readonly loops: number
  readonly crossSlot: number
  /** Those of `crossSlot` that were scripts, and those that were transactions. */
  readonly crossSlotScripts: number
  readonly crossSlotTransactions: number
  /** Reads that a replica has answered. */
  readonly replicaReads: number
  /** Commands that a replica has sent on to its primary. */
  readonly replicaMoved: number
  /** Commands whose last reply was an error or a redirect, or that got none. */
  readonly errors: number
  readonly connections: number
  /** Connections that the application closed within a second. */
  readonly shortConnections: number
  /** Connections that the proxy closed for what their clients did, such as using too much memory. */
  readonly disconnected: number
  /** Connections that were closed while commands waited, which were then not sent. */
  readonly abandoned: number
  /** Commands that a single endpoint does not offer. */
  readonly notAvailable: number
}

export type FindingCode =
  | 'redirects'
  | 'stale-table'
  | 'moved-loop'
  | 'crossslot'
  | 'crossslot-script'
  | 'crossslot-transaction'
  | 'replica-moved'
  | 'replica-reads'
  | 'hot-slot'
  | 'hot-tag'
  | 'churn'
  | 'disconnected'
  | 'abandoned'
  | 'not-available'

export interface ProxyFinding {
  readonly code: FindingCode
  /** `note`: it may be what the user wants. */
  readonly level: 'problem' | 'note'
  /** The client library, as it names itself; empty if it doesn't, or if the finding is about all of them. */
  readonly library: string
  readonly count: number
  /** Of the commands, or for `churn`, `disconnected` and `abandoned` of the connections, from 0 to 1. */
  readonly share: number
  /** The last command or key that showed it, fit for display. */
  readonly example: string | undefined
  /** What was seen and what to do, in English. */
  readonly seen: string
  readonly advice: string
  /** The same advice in the library's own code; undefined if the library is unknown or has nothing for it. */
  readonly setting: string | undefined
}

export interface HotSlot {
  readonly slot: number
  readonly commands: number
  /** One of its keys, fit for display. */
  readonly key: string
  readonly owner: NodeAddress | undefined
}

/** A failover, or a time in which a primary could not be reached. */
export interface ProxyOutage {
  readonly node: NodeAddress
  /** The replica that took over. */
  readonly successor: NodeAddress | undefined
  readonly sinceMs: number
  /** As far as applications noticed: 0 for a failover in which no command went unanswered. */
  readonly lengthMs: number
  readonly isOver: boolean
  /** Connections of applications that the proxy had to close. */
  readonly closedConnections: number
}

export interface ProxyReport {
  readonly sinceMs: number
  readonly openConnections: number
  readonly totals: ProxyCounts
  readonly libraries: readonly { readonly name: string; readonly counts: ProxyCounts }[]
  /** The busiest first. */
  readonly hotSlots: readonly HotSlot[]
  /** Why the proxy can't read the slot table just now, in English. */
  readonly tableFailure: string | undefined
  /** The last twenty. What follows from them is in the counts, but is no cause for a finding. */
  readonly outages: readonly ProxyOutage[]
  readonly findings: readonly ProxyFinding[]
}
