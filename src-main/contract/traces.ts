import * as v from 'valibot'
import type { CommandTrace } from '../client/router/hop-trace.ts'
import type { TraceTallies } from '../client/router/trace-counts.ts'
import { id } from './fields.ts'

/* Traces: each command with the nodes that were asked. */

export const traceSchemas = {
  /** The newest traces, oldest first, at most `limit` (1000). */
  'trace.list': v.object({
    connectionId: id,
    limit: v.optional(v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(1000))),
  }),
  'trace.clear': v.object({ connectionId: id }),
  'trace.tallies': v.object({ connectionId: id }),
  /** Exports the traces with these ids, or all that are kept. */
  'trace.export': v.object({
    connectionId: id,
    format: v.picklist(['json', 'mermaid', 'text']),
    traceIds: v.optional(v.pipe(v.array(v.pipe(v.number(), v.integer(), v.minValue(1))), v.maxLength(5000))),
  }),
} as const

export interface TraceCounters {
  readonly commands: number
  readonly moved: number
  readonly ask: number
  readonly errors: number
}

export interface TraceAnswers {
  'trace.list': { readonly traces: readonly CommandTrace[]; readonly counters: TraceCounters }
  'trace.clear': null
  'trace.tallies': TraceTallies
  'trace.export': { readonly text: string; readonly traceCount: number; readonly extension: 'json' | 'mmd' | 'txt' }
}

export interface TraceEvents {
  'trace.batch': {
    readonly connectionId: string
    readonly traces: readonly CommandTrace[]
    readonly dropped: number
    readonly counters: TraceCounters
  }
}
