import { asciiTrim, asciiTrimEnd } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { quoted } from '../../shared/quoting/quoted.ts'
import { replyItems, type RespValue } from '../../resp/reply-value.ts'
import { textFromBytes } from '../../shared/text.ts'
import { formatReply, STANDARD_FORMAT } from '../../client/replies/reply-format.ts'
import { safeLine } from '../../shared/quoting/screen-safety.ts'

/** A reply on one line, for a cell. Strings have quotes only if needed, and aggregates are JSON. */
export function cellText(reply: RespValue): string {
  if (reply.type === 'bulk' || reply.type === 'verbatim') return stringText(reply.bytes)
  if (replyItems(reply) !== undefined)
    return safeLine(asciiTrimEnd(textFromBytes(formatReply(reply, { ...STANDARD_FORMAT, mode: 'json' }))))
  return safeLine(
    textFromBytes(formatReply(reply, STANDARD_FORMAT))
      .replace(/\n$/, '')
      .replace(/^\((?:integer|double|big number)\) /, ''),
  )
}

/** Puts a string in quotes if it is empty, begins or ends with a space, or is not valid UTF-8. */
export function stringText(bytes: Bytes): string {
  const text = textFromBytes(bytes)
  return text === '' || asciiTrim(text) !== text || text.includes('\ufffd') ? quoted(bytes) : safeLine(text)
}
