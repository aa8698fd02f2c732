import { textFromBytes } from '../text.ts'
import type { Bytes } from '../bytes.ts'

/**
 * Characters that could control a terminal or change the reading order: C0 except tab and newline, DEL, C1, and the bidirectional
 * controls ("Trojan Source", CVE-2021-42574). CR is one of them, as it could overwrite a line.
 */
const HOSTILE = /[\x00-\x08\x0b-\x1f\x7f-\x9f\u061c\u200e\u200f\u2028\u2029\u202a-\u202e\u2066-\u2069\ufeff]/g

/**
 * Makes text from a server safe to print. Escapes hostile characters as \xHH, like redis-cli does, or \uHHHH. Keeps newlines, since
 * replies like INFO have many lines, and turns CRLF into a newline.
 */
export function safeText(text: string): string {
  return text.replaceAll('\r\n', '\n').replace(HOSTILE, escapeCharacter)
}

/** Like {@link safeText}, for bytes in UTF-8. */
export function safeTextFromBytes(bytes: Bytes): string {
  return safeText(textFromBytes(bytes))
}

/** Like {@link safeText}, but also escapes newlines and tabs, so that the text stays on one line. */
export function safeLine(text: string): string {
  return safeText(text).replaceAll('\n', '\\n').replaceAll('\t', '\\t')
}

function escapeCharacter(char: string): string {
  const code = char.charCodeAt(0)
  return code < 0x100 ? `\\x${code.toString(16).padStart(2, '0')}` : `\\u${code.toString(16).padStart(4, '0')}`
}
