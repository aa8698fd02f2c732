import type { Bytes } from '../bytes.ts'

const NAMED: ReadonlyMap<string, string> = new Map([
  ['\\', '\\\\'],
  ['"', '\\"'],
  ['\n', '\\n'],
  ['\r', '\\r'],
  ['\t', '\\t'],
  ['\x07', '\\a'],
  ['\b', '\\b'],
])

/** Puts bytes in double quotes and escapes what is not printable (sdscatrepr). `splitInlineArguments` reads the result back. */
export function quoted(bytes: Bytes): Bytes {
  // All printable ASCII except the quote and the backslash needs no escape.
  return `"${bytes.replace(/[^ !#-[\]-~]/g, escapeByte)}"`
}

function escapeByte(char: string): string {
  return NAMED.get(char) ?? `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`
}

/** Bytes in double quotes, at full length, with every control and non-ASCII byte escaped. */
export function quotedText(bytes: Bytes): string {
  return `"${escapeBytes(bytes)}"`
}

export function escapeBytes(bytes: Bytes): string {
  return bytes.replace(/[^ !#-[\]-~]/g, (char) => {
    if (char === '"' || char === '\\') return `\\${char}`
    if (char === '\n') return '\\n'
    if (char === '\r') return '\\r'
    if (char === '\t') return '\\t'
    return `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`
  })
}
