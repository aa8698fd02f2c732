import type { JobStatus } from '../../shared/job-status.ts'
import type { Message } from '../../shared/message.ts'
import type { RDB_TABLES } from '../../shared/rdb-tables.ts'
import type { SlotRange } from '../../shared/slots.ts'
import type { Amount, KeyGroup, SizedKey, SlotSizes } from '../sizes/size-data.ts'

/* Names are written as `exactText` writes them. Sizes of keys are estimates of their memory. */

export interface RdbFileFacts {
  readonly path: string
  /** Up to the end of its checksum. */
  readonly sizeBytes: number
  readonly version: number
  /** Such as `Redis 7.4.7`. */
  readonly server: string | undefined
  readonly madeAtMs: number | undefined
  /** All that its server used then, with buffers. */
  readonly usedMemoryBytes: number | undefined
  readonly keyCount: number
  readonly libraryCount: number
  readonly hasChecksum: boolean
  /** Something follows, as the commands of an append-only file do. */
  readonly hasMore: boolean
}

export interface RdbChoices {
  /** Files, or folders with files. */
  readonly paths: readonly string[]
  /** Of the planned layout. */
  readonly shardCount: number
  readonly separator: string
  /** How many parts of a name make its prefix. */
  readonly depth: number
}

/** How long keys had left when their file was made. */
export type ExpiryClass = 'expired' | 'hour' | 'day' | 'week' | 'later' | 'never'
export type RdbKey = Omit<SizedKey, 'node'>

export interface RdbReport extends Amount {
  readonly files: readonly RdbFileFacts[]
  readonly remarks: readonly Message[]
  readonly types: readonly RdbGroup[]
  /** The biggest. What is missing to the totals belongs to other prefixes. */
  readonly prefixes: readonly RdbGroup[]
  readonly expiries: readonly (Amount & { readonly within: ExpiryClass })[]
  readonly databases: readonly (Amount & { readonly db: number })[]
  readonly shards: readonly (Amount & { readonly slots: SlotRange })[]
  /** The fullest, by memory. */
  readonly slots: readonly Omit<SlotSizes, 'node'>[]
  readonly biggest: readonly RdbKey[]
  /** Empty unless the server had an LFU policy. */
  readonly hottest: readonly RdbKey[]
}

export type RdbGroup = Pick<KeyGroup, 'name' | 'isExact' | 'keyCount' | 'sizeBytes'>
export type RdbTable = (typeof RDB_TABLES)[number]

export interface RdbSurveyState {
  readonly choices: RdbChoices
  readonly state: Exclude<JobStatus, 'stopping'>
  /** From 0 to 1. */
  readonly doneShare: number
  readonly report: RdbReport | undefined
  readonly failure: Message | undefined
}
