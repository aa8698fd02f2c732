import { setImmediate as nextTurn } from 'node:timers/promises'
import { formatAddress } from '../../shared/address.ts'
import { BYTE_ORDER_MARK, type Cell, csvLine } from '../../shared/csv.ts'
import { english } from '../../shared/message.ts'
import { bytesFromExact } from '../../shared/quoting/exact-text.ts'
import type { Line } from './listening-data.ts'

const CHARS_A_TURN = 50_000

/** The lines that have all words of the filter, and all gaps. */
export async function lineCsv(
  lines: readonly (() => Line)[],
  what: 'message' | 'command',
  filter: string,
): Promise<string> {
  const words = wordPatterns(filter.split(' '))
  let text =
    BYTE_ORDER_MARK +
    csvLine(['time', 'shard', 'node', what === 'message' ? 'channel' : 'client', what, 'bytes', 'note'])
  let workChars = 0
  for (const make of lines) {
    const line = make()
    const searched = line.kind === 'heard' ? `${line.source} ${line.text}` : ''
    if (line.kind !== 'heard' || words.every((word) => word.test(searched)))
      text += csvLine([
        `UTC ${new Date(line.atMs).toISOString().slice(0, -1)}`,
        line.node.shard,
        formatAddress(line.node),
        ...cellsOf(line, what),
      ])
    workChars += searched.length + 100
    if (workChars < CHARS_A_TURN) continue
    workChars = 0
    await nextTurn()
  }
  return text
}

/** Each finds its word as it is, in either case. */
export function wordPatterns(words: readonly string[]): RegExp[] {
  return words.filter((word) => word !== '').map((word) => new RegExp(word.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'), 'i'))
}

function cellsOf(line: Line, what: 'message' | 'command'): Cell[] {
  if (line.kind === 'heard')
    return [
      { bytes: bytesFromExact(line.source) },
      what === 'message' ? { bytes: bytesFromExact(line.text) } : line.text,
      line.sizeBytes,
      line.isCut ? 'cut' : undefined,
    ]
  const notes = {
    moved: 'gap begins: the slot has moved',
    lost: `gap begins: ${english(line.reason ?? '')}`,
    back: `gap ends after ${line.lastedMs} ms`,
  }
  return [line.names.length === 0 ? undefined : line.names.join(' '), undefined, undefined, notes[line.kind]]
}
