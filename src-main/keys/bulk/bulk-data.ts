import type { Message } from '../../shared/message.ts'
import type { Keyspace, NodeLabel } from '../../topology/connections/connections-data.ts'
import type { KeyFilter, WalkProgress } from '../walk/walk-data.ts'

export type ExportFormat = 'jsonl' | 'csv'

/** What a job is to do. Prefixes are written as `exactText` writes. */
export type BulkOrder =
  | { readonly kind: 'delete'; readonly filter: KeyFilter }
  /** Without `seconds` the expiry is removed. */
  | { readonly kind: 'expire'; readonly filter: KeyFilter; readonly seconds?: number | undefined }
  | {
      readonly kind: 'copy'
      readonly filter: KeyFilter
      readonly targetId: string
      readonly targetKeyspace?: Keyspace | undefined
      readonly oldPrefix: string
      readonly newPrefix: string
      readonly replaces: boolean
    }
  | { readonly kind: 'export'; readonly filter: KeyFilter; readonly format: ExportFormat; readonly path: string }
  /** `restartsExpiries`: each key gets the time that it had left at the export, instead of the time of expiry that is in the file. */
  | {
      readonly kind: 'import'
      readonly fileName: string
      readonly replaces: boolean
      readonly restartsExpiries?: boolean | undefined
    }

/** `gone`: the key had expired or was deleted before its turn. `unknown`: the command was sent but not answered. */
export type Outcome = 'done' | 'gone' | 'skipped' | 'failed' | 'unknown'

export type Tally = Readonly<Record<Outcome, number>>

export interface NodeTally extends Tally {
  /** Undefined for lines of a file that are no key, and for slots that nobody serves. */
  readonly node: NodeLabel | undefined
  /** The keys that still matched after a delete; undefined if the node was not checked to its end. */
  readonly leftCount: number | undefined
}

/** A key or a line that needs the user's attention. */
export interface Problem {
  /** `left`: it still matched after a delete. */
  readonly outcome: 'skipped' | 'failed' | 'unknown' | 'left'
  /** As `exactText` writes it. A very long name is cut. */
  readonly key: string | undefined
  readonly line: number | undefined
  readonly node: NodeLabel | undefined
  readonly reason: Message
}

/** Something about the job as a whole. */
export interface Remark {
  readonly text: Message
  readonly node?: NodeLabel | undefined
  readonly detail?: Message | undefined
  /** The first keys that it is about, as `exactText` writes them. */
  readonly keys?: readonly string[] | undefined
  /** Whether the job is incomplete because of it. */
  readonly isGap: boolean
}

export interface JobReport {
  readonly jobId: string
  readonly connectionId: string
  readonly connectionName: string
  readonly keyspace: Keyspace
  readonly order: BulkOrder
  /** The name of the connection that a copy goes to. */
  readonly targetName: string | undefined
  readonly targetKeyspace: Keyspace | undefined
  readonly state: 'working' | 'checking' | 'stopping' | 'complete' | 'incomplete' | 'stopped'
  readonly startedAtMs: number
  readonly endedAtMs: number | undefined
  /** From 0 to 1, of the scan or the file that is being read. */
  readonly doneShare: number
  readonly total: Tally
  readonly nodes: readonly NodeTally[]
  /** The latest scan. */
  readonly walk: WalkProgress | undefined
  readonly remarks: readonly Remark[]
  /** Problems that can be listed, and those for which the list had no room. */
  readonly listedCount: number
  readonly unlistedCount: number
  /** The file that an export has written. */
  readonly saved:
    { readonly path: string; readonly sizeBytes: number; readonly modifiedAtMs?: number | undefined } | undefined
}

/** What a job would work on. */
export interface BulkPreview {
  readonly previewId: string
  readonly isOver: boolean
  readonly keyCount: number
  /** Some of the keys, as `exactText` writes them. */
  readonly names: readonly string[]
  readonly walk: WalkProgress | undefined
  readonly file: FilePreview | undefined
}

export interface FilePreview {
  readonly doneShare: number
  readonly badCount: number
  readonly firstBad: readonly { readonly line: number; readonly reason: Message }[]
  /** What shows that keys are missing in the file. */
  readonly flaw: Message | undefined
  /** Why the file can't be imported at all. */
  readonly refusal: Message | undefined
  /** Undefined for JSON Lines. */
  readonly columns: TableColumns | undefined
  /** When the export was made, if the file says so. */
  readonly madeAtMs: number | undefined
  /** Keys that expire or have fields that do, and the keys whose time has passed. */
  readonly expiringCount: number
  readonly expiredCount: number
  /** What may surprise the user, such as keys that come twice. */
  readonly remarks: readonly Remark[]
}

/** By their names in the header. One without a name is `#` and its number. */
export interface TableColumns {
  readonly used: readonly string[]
  readonly ignored: readonly string[]
}

/** How much a primary can still take. */
export interface NodeMemory {
  readonly node: NodeLabel
  /** Undefined if the node doesn't say. `freeBytes` is undefined where there is no limit. */
  readonly memory: { readonly freeBytes: number | undefined; readonly policy: string } | undefined
}
