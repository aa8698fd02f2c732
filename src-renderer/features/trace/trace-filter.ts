import type { CommandTrace, Hop } from '../../../src-main/contract/model.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { parseTraceQuery, type TraceQuery } from './trace-query.ts'
import { hasFailed, replyLabel, wasRedirected } from './trace-story.ts'

export interface TraceFilter {
  readonly only: 'all' | 'redirected' | 'errors'
  /** The text of the filter field; see trace-query.ts for its terms. */
  readonly text: string
}

/** Keeps the traces that match every term and contain the words in their command, replies, nodes or slot. */
export function filterTraces(traces: readonly CommandTrace[], filter: TraceFilter): readonly CommandTrace[] {
  if (filter.only === 'all' && filter.text.trim() === '') return traces
  const query = parseTraceQuery(filter.text)
  return traces.filter((trace) => isOfSort(trace, filter.only) && fits(trace, query))
}

function isOfSort(trace: CommandTrace, only: TraceFilter['only']): boolean {
  if (only === 'redirected') return wasRedirected(trace)
  return only === 'all' || hasFailed(trace)
}

function fits(trace: CommandTrace, { words, slot, node, key, minMs }: TraceQuery): boolean {
  if (slot !== undefined && trace.slot !== slot) return false
  if (minMs !== undefined && trace.durationMs < minMs) return false
  if (node !== undefined && !trace.hops.some((hop) => isAt(hop, node))) return false
  if (key !== undefined && !trace.keys.some((each) => each.toLowerCase().includes(key))) return false
  return words === '' || mentions(trace, words)
}

function isAt(hop: Hop, wanted: string): boolean {
  return hop.shard?.toLowerCase() === wanted || displayAddress(hop.node).includes(wanted)
}

function mentions(trace: CommandTrace, wanted: string): boolean {
  if (trace.command.toLowerCase().includes(wanted) || String(trace.slot ?? '').includes(wanted)) return true
  return trace.hops.some(
    (hop) => replyLabel(hop.reply).toLowerCase().includes(wanted) || displayAddress(hop.node).includes(wanted),
  )
}
