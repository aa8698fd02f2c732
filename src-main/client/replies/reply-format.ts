import type { Bytes } from '../../shared/bytes.ts'
import { quoted } from '../../shared/quoting/quoted.ts'
import { replyBytes, replyItems, type RespValue } from '../../resp/reply-value.ts'
import { jsonAsciiQuoted, jsonQuoted } from './json-quoting.ts'

/** The output modes of redis-cli: the one for terminals (--no-raw), --raw, --csv, --json and --quoted-json. `table` is our addition. */
export type OutputMode = 'standard' | 'raw' | 'csv' | 'json' | 'quoted-json' | 'table'

const MODE_NAMES: ReadonlyMap<string, OutputMode> = new Map<string, OutputMode>([
  ['redis-cli', 'standard'],
  ['standard', 'standard'],
  ['raw', 'raw'],
  ['csv', 'csv'],
  ['json', 'json'],
  ['quoted-json', 'quoted-json'],
  ['table', 'table'],
])

/** The mode for `:set format NAME`; undefined for an unknown name. */
export function modeNamed(name: string): OutputMode | undefined {
  return MODE_NAMES.get(name)
}

export interface ReplyFormat {
  readonly mode: OutputMode
  /** Printed between the elements of an aggregate in raw mode (-d). */
  readonly elementDelimiter: Bytes
  /** Printed after each reply in raw mode (-D). */
  readonly replyDelimiter: Bytes
}

export const STANDARD_FORMAT: ReplyFormat = { mode: 'standard', elementDelimiter: '\n', replyDelimiter: '\n' }

/**
 * Formats a reply exactly as redis-cli prints it. `table` gives the standard form here, which stream messages keep. The tables for replies
 * to commands are made in tables/. `asText` is for replies that are text for people (INFO, CLUSTER NODES; see `repliesWithText`): they are
 * raw in every mode, without an added newline. Source: redis-cli.c, cliFormatReply.
 */
export function formatReply(reply: RespValue, format: ReplyFormat, asText = false): Bytes {
  if (asText) return formatRaw(reply, format.elementDelimiter)
  switch (format.mode) {
    case 'standard':
    case 'table':
      return formatStandard(reply)
    case 'raw':
      return formatRaw(reply, format.elementDelimiter) + format.replyDelimiter
    case 'csv':
      return `${formatCsv(reply)}\n`
    case 'json':
      return `${formatJson(reply, jsonQuoted)}\n`
    case 'quoted-json':
      return `${formatJson(reply, jsonAsciiQuoted)}\n`
  }
}

/** Formats a push that arrives outside a stream, for a terminal. Invalidations have a special form (cliFormatInvalidateTTY). */
export function formatPush(push: RespValue): Bytes {
  const items = replyItems(push)
  const [kind, keys] = items ?? []
  if (items?.length !== 2 || kind?.type !== 'bulk' || !kind.bytes.startsWith('invalidate') || keys?.type !== 'array')
    return formatStandard(push)
  return `-> invalidate: ${keys.items.map((key) => `'${replyBytes(key) ?? ''}'`).join(', ')}\n`
}

const EMPTY_FORMS = {
  array: '(empty array)\n',
  map: '(empty hash)\n',
  set: '(empty set)\n',
  push: '(empty push)\n',
} as const

/** The form for people: with types, quoted strings, and numbered, indented elements (cliFormatReplyTTY). Ends with a newline. */
export function formatStandard(reply: RespValue, prefix = '', quote = quoted): Bytes {
  switch (reply.type) {
    case 'simple':
      return `${reply.text}\n`
    case 'error':
      return `(error) ${reply.message}\n`
    case 'integer':
      return `(integer) ${reply.value}\n`
    case 'double':
      return `(double) ${reply.text}\n`
    case 'bignum':
      return `(big number) ${reply.text}\n`
    case 'bulk':
      return `${quote(reply.bytes)}\n`
    case 'verbatim':
      return `${reply.bytes}\n`
    case 'nil':
      return '(nil)\n'
    case 'boolean':
      return `(${reply.value})\n`
    case 'map':
      return reply.entries.length === 0 ? EMPTY_FORMS.map : standardMap(reply.entries, prefix, quote)
    case 'array':
    case 'set':
    case 'push':
      return reply.items.length === 0
        ? EMPTY_FORMS[reply.type]
        : standardItems(reply.items, prefix, reply.type === 'set' ? '~' : ')', quote)
  }
}

/** The first element is on the same row as its parent's number, so only the others get the prefix. */
function standardItems(items: readonly RespValue[], prefix: string, mark: ')' | '~', quote: typeof quoted): Bytes {
  const digits = String(items.length).length
  const inner = prefix + ' '.repeat(digits + 2)
  return items
    .map(
      (item, index) =>
        `${index === 0 ? '' : prefix}${number(index, digits)}${mark} ${formatStandard(item, inner, quote)}`,
    )
    .join('')
}

function standardMap(
  entries: readonly (readonly [RespValue, RespValue])[],
  prefix: string,
  quote: typeof quoted,
): Bytes {
  const digits = String(entries.length).length
  const inner = prefix + ' '.repeat(digits + 2)
  return entries
    .map(([key, value], index) => {
      const keyText = formatStandard(key, inner, quote).slice(0, -1)
      const gap = takesSeveralRows(value) ? `\n${inner}` : ''
      return `${index === 0 ? '' : prefix}${number(index, digits)}# ${keyText} => ${gap}${formatStandard(value, inner, quote)}`
    })
    .join('')
}

function number(index: number, digits: number): string {
  return String(index + 1).padStart(digits)
}

/** Whether a value needs several rows. A single element does not, however deep it is (cliIsMultilineValueTTY). */
function takesSeveralRows(reply: RespValue): boolean {
  if (reply.type === 'map')
    return reply.entries.length > 1 || (reply.entries.length === 1 && takesSeveralRows(reply.entries[0]![1]))
  const items = replyItems(reply)
  if (items === undefined || items.length === 0) return false
  return items.length > 1 || takesSeveralRows(items[0]!)
}

/** Plain values, with the delimiter between elements (cliFormatReplyRaw). Nil is empty. An error has its own newline. */
function formatRaw(reply: RespValue, delimiter: Bytes): Bytes {
  switch (reply.type) {
    case 'nil':
      return ''
    case 'error':
      return `${reply.message}\n`
    case 'boolean':
      return `(${reply.value})`
    case 'map':
      return reply.entries
        .map(([key, value]) => `${formatRaw(key, delimiter)} ${formatRaw(value, delimiter)}`)
        .join(delimiter)
    case 'array':
    case 'set':
    case 'push':
      return reply.items.map((item) => formatRaw(item, delimiter)).join(delimiter)
    default:
      return scalarText(reply)
  }
}

/** One line of comma-separated values. Maps are flattened (cliFormatReplyCSV). */
function formatCsv(reply: RespValue): Bytes {
  switch (reply.type) {
    case 'nil':
      return 'NULL'
    case 'error':
      return `ERROR,${quoted(reply.message)}`
    case 'boolean':
      return String(reply.value)
    case 'simple':
    case 'bulk':
    case 'verbatim':
      return quoted(scalarText(reply))
    case 'map':
    case 'array':
    case 'set':
    case 'push':
      return replyItems(reply)!.map(formatCsv).join(',')
    default:
      return scalarText(reply)
  }
}

/** Like cliFormatReplyJson, which prints errors as `error:"…"`. That is not valid JSON, but scripts expect it. */
function formatJson(reply: RespValue, quote: (bytes: Bytes) => Bytes): Bytes {
  switch (reply.type) {
    case 'nil':
      return 'null'
    case 'error':
      return `error:${quote(reply.message)}`
    case 'boolean':
      return String(reply.value)
    case 'simple':
    case 'bulk':
    case 'verbatim':
      return quote(scalarText(reply))
    case 'array':
    case 'set':
    case 'push':
      return `[${reply.items.map((item) => formatJson(item, quote)).join(',')}]`
    case 'map':
      return `{${reply.entries.map(([key, value]) => `${jsonKey(key, quote)}:${formatJson(value, quote)}`).join(',')}}`
    default:
      return scalarText(reply)
  }
}

/** JSON keys must be strings, so any other key is formatted and put in quotes. */
function jsonKey(key: RespValue, quote: (bytes: Bytes) => Bytes): Bytes {
  const text = formatJson(key, quote)
  return text.startsWith('"') || key.type === 'error' ? text : `"${text}"`
}

function scalarText(
  reply: Extract<RespValue, { type: 'simple' | 'integer' | 'double' | 'bignum' | 'bulk' | 'verbatim' }>,
): Bytes {
  switch (reply.type) {
    case 'integer':
      return reply.value.toString()
    case 'bulk':
    case 'verbatim':
      return reply.bytes
    default:
      return reply.text
  }
}
