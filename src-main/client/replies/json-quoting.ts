import type { Bytes } from '../../shared/bytes.ts'
import { quoted } from '../../shared/quoting/quoted.ts'

const NAMED: ReadonlyMap<string, string> = new Map([
  ['\\', '\\\\'],
  ['"', '\\"'],
  ['\n', '\\n'],
  ['\f', '\\f'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\b', '\\b'],
])

/** Bytes as a JSON string. Leaves bytes from 0x20 up as they are, so UTF-8 stays UTF-8 (escapeJsonString in cli_common.c). */
export function jsonQuoted(bytes: Bytes): Bytes {
  return `"${bytes.replace(/[\x00-\x1f"\\]/g, escapeCharacter)}"`
}

/** The ASCII-only form for --quoted-json: quoted as for a terminal, with doubled backslashes (jsonStringOutput). */
export function jsonAsciiQuoted(bytes: Bytes): Bytes {
  return quoted(bytes).replaceAll('\\', '\\\\')
}

function escapeCharacter(char: string): string {
  return NAMED.get(char) ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`
}
