import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { bytesFromText, textFromBytes } from '../../shared/text.ts'
import { formatStandard } from '../../client/replies/reply-format.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'
import { repliesWithText } from '../../client/replies/verbatim-command.ts'
import { cellText } from './cell-text.ts'
import { pairsOf, recordsOf } from './paired-replies.ts'
import { tableOfText } from './text-replies.ts'
import { tableLines, type TextTable } from './text-table.ts'

/**
 * Formats a reply as a table. Pairs get two columns, records get one column per field, and other lists are numbered. INFO, CLUSTER NODES
 * and CLIENT LIST have their own columns. A reply that makes no table is formatted as in redis-cli.
 * Cut to `columns` if given. Ends with a newline.
 */
export function formatTable(args: readonly Bytes[], reply: RespValue, columns?: number): Bytes {
  const table = tableOfReply(args, reply)
  if (table !== undefined) return bytesFromText(`${tableLines(table, columns).join('\n')}\n`)
  return repliesWithText(args) && reply.type !== 'error' ? (replyBytes(reply) ?? '') : formatStandard(reply)
}

function tableOfReply(args: readonly Bytes[], reply: RespValue): TextTable | undefined {
  if (repliesWithText(args) && reply.type !== 'error') return tableOfText(textFromBytes(replyBytes(reply) ?? ''))
  const pairs = pairsOf(args, reply)
  if (pairs !== undefined && pairs.length > 0)
    return { head: ['field', 'value'], rows: pairs.map((pair) => pair.map(cellText)) }
  const records = recordsOf(reply)
  if (records !== undefined)
    return {
      head: [...records[0]!.keys()].map(nameText),
      rows: records.map((record) => [...record.values()].map(cellText)),
    }
  const items = replyItems(reply)
  return items === undefined || items.length === 0 ? undefined : listTable(items)
}

/** Lists of equal length become rows with one column per element. All other lists are numbered. */
function listTable(items: readonly RespValue[]): TextTable {
  const inner = items.map((item) => (item.type === 'array' || item.type === 'set' ? item.items : undefined))
  const width = inner[0]?.length ?? 0
  if (width > 1 && inner.every((cells) => cells?.length === width)) {
    return {
      head: ['#', ...Array.from({ length: width }, (_, at) => String(at + 1))],
      rows: inner.map((cells, index) => [String(index + 1), ...cells!.map(cellText)]),
    }
  }
  return { head: ['#', 'value'], rows: items.map((item, index) => [String(index + 1), cellText(item)]) }
}

function nameText(bytes: Bytes): string {
  return safeLine(textFromBytes(bytes))
}
