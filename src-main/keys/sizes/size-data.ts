import type { JobStatus } from '../../shared/job-status.ts'
import type { Message } from '../../shared/message.ts'
import type { NodeLabel, ScanSpeed } from '../../topology/connections/connections-data.ts'
import type { KeyFilter, WalkProgress } from '../walk/walk-data.ts'

/* Names are written as `exactText` writes them. */

export interface SurveyChoices {
  readonly filter: KeyFilter
  readonly speed: ScanSpeed
  /** One key in so many is measured. */
  readonly oneIn: number
  readonly separator: string
  /** How many parts of a name make its prefix. */
  readonly depth: number
  /** Ask for lengths even where that counts as a use of the key. */
  readonly mayTouch?: boolean | undefined
}

export interface Amount {
  readonly keyCount: number
  readonly sizeBytes: number
}

export interface SizedKey<Node = NodeLabel> {
  readonly name: string
  /** The name is too long, and this is only its start. */
  readonly isCut: boolean
  readonly type: string
  readonly slot: number | undefined
  readonly node: Node
  readonly sizeBytes: number | undefined
  /** Bytes of a string, elements of the other types. */
  readonly length: number | undefined
  /** The server's logarithmic counter of uses, from 0 to 255. */
  readonly frequency: number | undefined
}

/** What a node can't tell. */
export interface NodeLimits {
  /** Its `maxmemory-policy`, if it says so. */
  readonly policy: string | undefined
  readonly countsUses: boolean
  /** Asking for a length would count as a use of the key, and so change what the node evicts. */
  readonly skipsLengths: boolean
}

export interface ShardSizes extends Amount {
  readonly node: NodeLabel
  /** Undefined until its first key is measured. */
  readonly limits: NodeLimits | undefined
  /** Keys that are left out, since not even their type could be read. */
  readonly missedCount: number
  /** Keys that count with no bytes, since MEMORY USAGE failed. */
  readonly unsizedCount: number
  readonly failure: Message | undefined
}

export interface SlotSizes<Node = NodeLabel> extends Amount {
  readonly slot: number
  readonly node: Node
  /** The hash tag that brings at least half of the slot's keys or bytes, and how many keys were seen with it. */
  readonly tag: { readonly name: string; readonly keyCount: number } | undefined
}

/** The keys of one type, or with one prefix. */
export interface KeyGroup extends Amount {
  /** Undefined for the keys that have no prefix. */
  readonly name: string | undefined
  /** What finds these keys, if anything does. */
  readonly filter: KeyFilter | undefined
  /** If not, there were too many names to count them all, and the metrics may be too low. */
  readonly isExact: boolean
  /** In the order of the report's shards. */
  readonly keyCounts: readonly number[]
  readonly sizesBytes: readonly number[]
}

/** All amounts are of the measured keys. Nothing is projected from a sample. */
export interface SizeReport extends Amount {
  readonly choices: SurveyChoices
  readonly state: Exclude<JobStatus, 'stopping' | 'failed'>
  readonly startedAtMs: number
  readonly progress: WalkProgress
  /** Keys that the scan has found, measured or not. */
  readonly foundCount: number
  readonly shards: readonly ShardSizes[]
  readonly biggest: readonly SizedKey[]
  /** The longest of each type. */
  readonly longest: readonly SizedKey[]
  readonly hottest: readonly SizedKey[]
  readonly slotsByKeys: readonly SlotSizes[]
  readonly slotsBySize: readonly SlotSizes[]
  readonly types: readonly KeyGroup[]
  /** The biggest. What is missing to the totals belongs to other prefixes. */
  readonly prefixes: readonly KeyGroup[]
}

export type SizeTable =
  'biggest' | 'longest' | 'hottest' | 'nodes' | 'slotsByKeys' | 'slotsBySize' | 'types' | 'prefixes'

/** A primary whose keys are missing from a table. */
export interface NodeGap {
  readonly node: NodeLabel
  /** Undefined if it has answered, but has no such numbers. */
  readonly failure: Message | undefined
}

export interface SizeHistograms {
  /** A bucket has the strings of `least` bytes up to twice that, or the collections of so many elements. */
  readonly types: readonly {
    readonly type: string
    readonly buckets: readonly { readonly least: number; readonly keyCount: number }[]
  }[]
  readonly gaps: readonly NodeGap[]
}

/** An amount is undefined if the key is not among its server's hottest by that measure. */
export interface TrackedKey {
  readonly name: string
  readonly isCut: boolean
  readonly node: NodeLabel
  readonly cpuUs: number | undefined
  readonly netBytes: number | undefined
}

export interface TrackedKeys {
  readonly state: 'running' | 'ended'
  /** Whether a primary is not counting. */
  readonly canStart: boolean
  /** By the servers' clocks; undefined if none has counted yet. */
  readonly startedAtMs: number | undefined
  /** Somebody has told a primary to count only a sample of its commands. */
  readonly isSampled: boolean
  readonly keys: readonly TrackedKey[]
  readonly gaps: readonly NodeGap[]
}
