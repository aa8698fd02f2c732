import type { JobStatus } from '../../shared/job-status.ts'
import type { Message } from '../../shared/message.ts'
import type { ScanSpeed } from '../../topology/connections/connections-data.ts'

/* Names are written as `exactText` writes them. */

export interface CompareChoices {
  /** Only how many keys each database has. */
  readonly countsOnly: boolean
  /** One key in so many is compared. */
  readonly oneIn: number
  /** As SCAN's MATCH takes it. Empty for all keys. */
  readonly pattern: string
  readonly speed: ScanSpeed
  /** How long a difference must last to be reported. */
  readonly lagMs: number
  readonly expiryToleranceMs: number
  readonly withFunctions: boolean
  /** The target of two deployments is not scanned for keys that only it has. */
  readonly skipsExtra?: boolean | undefined
}

/**
 * `missing`: only the source has it. `extra`: only the target has it. `changing`: it was written so often that the two sides were never
 * seen at rest. `unchecked`: it could not be read or compared.
 */
export type DifferenceKind = 'missing' | 'extra' | 'type' | 'value' | 'expiry' | 'count' | 'changing' | 'unchecked'

export interface Finding {
  readonly kind: DifferenceKind
  readonly detail: Message
}

export interface Difference extends Finding {
  readonly of: 'key' | 'library' | 'database'
  /** The source's. Libraries belong to none. */
  readonly db: number | undefined
  /** Empty for a database. */
  readonly name: string
}

/** `unsettled`: nothing differs, but some keys kept changing. `incomplete`: nothing differs in the part that could be compared. */
export type Verdict = 'equal' | 'unsettled' | 'incomplete' | 'different'

export interface CompareReport {
  readonly source: string
  readonly target: string
  readonly choices: CompareChoices
  readonly state: Exclude<JobStatus, 'stopping'>
  /** From 0 to 1; an estimate. */
  readonly doneShare: number
  /** Undefined while it runs, and after a failure. */
  readonly verdict: Verdict | undefined
  /** The verdict or the failure in a sentence. */
  readonly summary: Message | undefined
  /** With `countsOnly`, the keys of databases with equal counts. */
  readonly equalKeyCount: number
  readonly equalLibraryCount: number
  /** Keys that looked different and are being read again. */
  readonly openCount: number
  readonly counts: Readonly<Record<DifferenceKind, number>>
  /** Why keys or libraries may have been missed. */
  readonly gaps: readonly Message[]
  readonly remarks: readonly Message[]
}
