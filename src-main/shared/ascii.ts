import type { Bytes } from './bytes.ts'

/**
 * Letters and blanks as in C's own locale: ASCII only. JavaScript's text functions know more. To them, byte A0 is a blank and DF a letter, although
 * in UTF-8 each can be part of any character. So the linter forbids them in `src-main`.
 */

const BEYOND_ASCII = /[\x80-\uffff]/

export function asciiLower(text: Bytes): Bytes
export function asciiLower(text: Bytes | undefined): Bytes | undefined
export function asciiLower(text: Bytes | undefined): Bytes | undefined {
  if (text === undefined || !BEYOND_ASCII.test(text)) return text?.toLowerCase()
  return text.replace(/[A-Z]+/g, (letters) => letters.toLowerCase())
}

export function asciiUpper(text: Bytes): Bytes
export function asciiUpper(text: Bytes | undefined): Bytes | undefined
export function asciiUpper(text: Bytes | undefined): Bytes | undefined {
  if (text === undefined || !BEYOND_ASCII.test(text)) return text?.toUpperCase()
  return text.replace(/[a-z]+/g, (letters) => letters.toUpperCase())
}

/** Whether C's `isspace` counts a character as a blank. */
export function isBlank(char: string | undefined): boolean {
  return char === ' ' || (char !== undefined && char >= '\t' && char <= '\r')
}

export function asciiTrimStart(text: Bytes): Bytes {
  let start = 0
  while (start < text.length && isBlank(text[start])) start++
  return text.slice(start)
}

export function asciiTrimEnd(text: Bytes): Bytes {
  let end = text.length
  while (end > 0 && isBlank(text[end - 1])) end--
  return text.slice(0, end)
}

export function asciiTrim(text: Bytes): Bytes
export function asciiTrim(text: Bytes | undefined): Bytes | undefined
export function asciiTrim(text: Bytes | undefined): Bytes | undefined {
  return text === undefined ? undefined : asciiTrimEnd(asciiTrimStart(text))
}
