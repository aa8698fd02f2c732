import * as v from 'valibot'
import type { BulkPreview, JobReport, NodeMemory, Problem } from '../keys/bulk/bulk-data.ts'
import { id, key, keyFilter as filter, keyspace, scanSpeed as speed } from './fields.ts'

/* Work on many keys: delete, expire, copy, export and import. */

export type {
  BulkOrder,
  BulkPreview,
  ExportFormat,
  JobReport,
  NodeMemory,
  NodeTally,
  Outcome,
  Problem,
  Remark,
} from '../keys/bulk/bulk-data.ts'

const whole = v.pipe(v.number(), v.safeInteger(), v.minValue(0))
const name = v.pipe(v.string(), v.minLength(1), v.maxLength(4096))

const order = v.variant('kind', [
  v.object({ kind: v.literal('delete'), filter }),
  v.object({ kind: v.literal('expire'), filter, seconds: v.optional(v.pipe(whole, v.minValue(1), v.maxValue(1e11))) }),
  v.object({
    kind: v.literal('copy'),
    filter,
    targetId: id,
    targetKeyspace: keyspace,
    oldPrefix: key,
    newPrefix: key,
    replaces: v.boolean(),
  }),
  v.object({ kind: v.literal('export'), filter, format: v.picklist(['jsonl', 'csv']), path: name }),
  v.object({
    kind: v.literal('import'),
    fileName: name,
    replaces: v.boolean(),
    restartsExpiries: v.optional(v.boolean()),
  }),
])

export const bulkSchemas = {
  /** Counts the keys that match, or without a filter those in the file that this page has sent. `bulk.previewed` tells the result. It ends the page's last preview. */
  'bulk.preview': v.object({ previewId: id, connectionId: id, keyspace, filter: v.optional(filter), speed }),
  /** Ends this page's preview and drops its file. */
  'bulk.dismiss': v.object({}),
  /** Sends the next piece of a file to import. Offset 0 begins a new file. */
  'bulk.upload': v.object({ offset: whole, base64: v.pipe(v.string(), v.maxLength(2_000_000)) }),
  /** Answers at once; `bulk.changed` tells the rest. An import takes the file that this page has sent. */
  'bulk.start': v.object({ connectionId: id, keyspace, order, speed }),
  'bulk.stop': v.object({ jobId: id }),
  /** Removes the report of a job that has ended. */
  'bulk.forget': v.object({ jobId: id }),
  'bulk.jobs': v.object({}),
  /** The first 100, failures first. */
  'bulk.problems': v.object({ jobId: id }),
  /** A part of the report as CSV. Begin with 0, and go on with `next`. */
  'bulk.report': v.object({ jobId: id, from: whole }),
  /** The next bytes of an export's file, in Base64. */
  'bulk.download': v.object({ jobId: id, startByte: whole }),
  /** How much each primary can still take, and what it does when it is full. */
  'bulk.memory': v.object({ connectionId: id, keyspace }),
} as const

export const bulkTimeLimitsS = {} as const

export interface BulkAnswers {
  'bulk.preview': null
  'bulk.dismiss': null
  'bulk.upload': null
  'bulk.start': JobReport
  'bulk.stop': null
  'bulk.forget': null
  /** The newest first. */
  'bulk.jobs': readonly JobReport[]
  'bulk.download': string
  'bulk.problems': readonly Problem[]
  'bulk.report': { readonly text: string; readonly next: number | undefined }
}

export interface BulkMemoryAnswers {
  'bulk.memory': readonly NodeMemory[]
}

export interface BulkEvents {
  'bulk.changed': { readonly jobs: readonly JobReport[] }
  'bulk.previewed': BulkPreview
}
