import type { Bytes } from '../bytes.ts'

/** Controls, format characters (bidi, zero width), private use, surrogates, line and paragraph separators. */
const INVISIBLE = /[\p{C}\u2028\u2029]/gu
const MAX_SHORT_CHARS = 512

/**
 * Converts a server's bytes to text in which every character is visible. Escapes invisible characters and those that change the text
 * direction. If the bytes are not UTF-8, escapes every byte that is not printable ASCII. `isExact`: nothing was escaped or cut.
 * @param maxChars longer texts are cut, with an ellipsis
 */
export function displayText(bytes: Bytes, maxChars: number): { text: string; isExact: boolean } {
  const decoded = decode(bytes, maxChars * 4)
  const shown =
    decoded === undefined
      ? bytes.slice(0, maxChars).replace(/[^ -[\]-~]/g, byteEscape)
      : decoded.replace(INVISIBLE, characterEscape)
  const isExact = decoded !== undefined && shown === decoded && bytes.length <= maxChars * 4 && shown.length <= maxChars
  return { text: shown.length > maxChars ? `${shown.slice(0, maxChars)}…` : shown, isExact }
}

/** Escapes invisible characters in a short text from a server (a host name, a version, an error). */
export function visibleText(text: string): string {
  return text.slice(0, MAX_SHORT_CHARS).replace(INVISIBLE, characterEscape)
}

/** Decodes in stream mode, so that a character cut in half at the end is dropped, not taken for invalid UTF-8. */
function decode(bytes: Bytes, maxBytes: number): string | undefined {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(
      Buffer.from(bytes.slice(0, maxBytes), 'latin1'),
      { stream: bytes.length > maxBytes },
    )
  } catch {
    return undefined // Not UTF-8. The caller shows it byte by byte.
  }
}

function byteEscape(char: string): string {
  return char === '\\' ? '\\\\' : `\\x${char.charCodeAt(0).toString(16).padStart(2, '0')}`
}

function characterEscape(char: string): string {
  return `\\u{${char.codePointAt(0)!.toString(16)}}`
}
