import type { Bytes } from '../../shared/bytes.ts'
import type { RespValue } from '../../resp/reply-value.ts'
import { escapeBytes } from '../../shared/quoting/quoted.ts'
import { withHiddenSecrets } from './hidden-secrets.ts'

const MAX_COMMAND_CHARS = 200
const MAX_SUMMARY_CHARS = 80

/** A command as it may be shown and stored: escaped, at most 200 characters, passwords hidden. */
export function commandText(args: readonly Bytes[], textOf = argumentText): string {
  let text = ''
  for (const arg of withHiddenSecrets(args) ?? args) {
    text += (text === '' ? '' : ' ') + textOf(arg)
    if (text.length > MAX_COMMAND_CHARS) return `${text.slice(0, MAX_COMMAND_CHARS - 1)}…`
  }
  return text
}

/** Bytes for display, at most 200 of them. Quoted only if needed, with every control and non-ASCII byte escaped. */
export function argumentText(arg: Bytes): string {
  if (arg.length <= MAX_COMMAND_CHARS && /^[!#-&(-[\]-~]+$/.test(arg)) return arg
  return `"${escapeBytes(arg.slice(0, MAX_COMMAND_CHARS))}"`
}

/** A reply in a few words, for a trace. */
export function replySummary(reply: RespValue): string {
  switch (reply.type) {
    case 'simple':
    case 'bignum':
    case 'double':
      return clip(escapeBytes(reply.text.slice(0, MAX_SUMMARY_CHARS)), reply.text.length)
    case 'error':
      return clip(`(error) ${escapeBytes(reply.message.slice(0, MAX_SUMMARY_CHARS))}`, reply.message.length)
    case 'integer':
      return `(integer) ${reply.value}`
    case 'bulk':
    case 'verbatim':
      return `"${clip(escapeBytes(reply.bytes.slice(0, MAX_SUMMARY_CHARS)), reply.bytes.length)}"`
    case 'nil':
      return '(nil)'
    case 'boolean':
      return reply.value ? '(true)' : '(false)'
    case 'map':
      return `(${reply.entries.length} pairs)`
    default:
      return `(${reply.items.length} items)`
  }
}

function clip(text: string, fullLength: number): string {
  return fullLength > MAX_SUMMARY_CHARS ? `${text}…` : text
}
