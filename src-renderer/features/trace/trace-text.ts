import type { CommandTrace } from '../../../src-main/contract/model.ts'
import { formatDuration } from '../../../src-main/shared/format.ts'
import { displayAddress } from '../../../src-main/shared/address.ts'
import { replyLabel } from './trace-story.ts'

/** A trace as plain text for a ticket or chat: the command, one line per hop, the change of the slot table, and the explanation. */
export function traceAsText(trace: CommandTrace, why: string): string {
  const head = `${trace.command}${trace.slot === undefined ? '' : `  (slot ${trace.slot})`}  ${formatDuration(trace.durationMs)}`
  const hops = trace.hops.map((hop, index) => {
    const shard = hop.shard === undefined ? '' : `${hop.shard} `
    const asking = hop.asking ? 'ASKING, ' : ''
    return `  ${index + 1}. ${shard}${displayAddress(hop.node)}: ${asking}${replyLabel(hop.reply)}  ${formatDuration(hop.durationMs)}`
  })
  const change = trace.slotTableChange
  const table =
    change &&
    `  slot ${change.slot}: ${change.before === undefined ? '?' : displayAddress(change.before)} -> ${displayAddress(change.after)}`
  return [head, ...hops, ...(table === undefined ? [] : [table]), `  ${why}`].join('\n')
}
