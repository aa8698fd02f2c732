import { asciiTrim } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'
import { cellText } from '../tables/cell-text.ts'
import { pairsOf } from '../tables/paired-replies.ts'
import { repliesWithText } from '../../client/replies/verbatim-command.ts'

/** One part of an answer. Its label matches it to the same part of the other nodes' answers. */
export interface Fact {
  readonly label: string
  readonly value: string
}

/** Splits an answer into parts: fields by name, list elements by number, text by line. A single value stays whole. */
export function factsOf(args: readonly Bytes[], reply: RespValue): Fact[] {
  if (reply.type === 'error') return [{ label: '', value: cellText(reply) }]
  if (repliesWithText(args)) return factsOfText(textFromBytes(replyBytes(reply) ?? ''))
  const pairs = pairsOf(args, reply)
  if (pairs !== undefined) return pairs.map(([name, value]) => ({ label: cellText(name), value: cellText(value) }))
  const items = replyItems(reply)
  if (items === undefined) return [{ label: '', value: cellText(reply) }]
  return items.length === 0
    ? [{ label: '', value: '(empty)' }]
    : items.map((item, index) => ({ label: String(index + 1), value: cellText(item) }))
}

function factsOfText(text: string): Fact[] {
  const lines = text.split(/\r?\n/).filter((line) => asciiTrim(line) !== '' && !line.startsWith('#'))
  return lines.map(
    (line, index) => nodeFact(line) ?? fieldFact(line) ?? { label: String(index + 1), value: safeLine(line) },
  )
}

/** A line of CLUSTER NODES, without what always differs between nodes: the flag `myself` and the ping times. */
function nodeFact(line: string): Fact | undefined {
  const words = line.split(' ')
  if (!/^[0-9a-f]{40}$/.test(words[0]!) || words.length < 8) return undefined
  const [id, address, flags, primary, , , epoch, link, ...slots] = words
  const shownFlags = flags!
    .split(',')
    .filter((flag) => flag !== 'myself')
    .join(',')
  return { label: id!, value: safeLine([address, shownFlags, primary, epoch, link, ...slots].join(' ')) }
}

function fieldFact(line: string): Fact | undefined {
  const match = /^([\w.-]+):(.*)$/.exec(line)
  return match === null ? undefined : { label: match[1]!, value: safeLine(match[2]!) }
}
