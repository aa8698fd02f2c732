import type { Bytes } from './bytes.ts'
import { anyOf } from './text-patterns.ts'

/** Half of a UTF-16 surrogate pair without its other half. It stands for a byte that was not valid UTF-8, like Python's `surrogateescape`. */
const RAW_BYTE = /((?<![\ud800-\udbff])[\udc80-\udcff])/

/** The UTF-8 bytes of ordinary text. Text from {@link textFromRawBytes} becomes its original bytes again. */
export function bytesFromText(text: string): Bytes {
  if (text.isWellFormed()) return utf8(text)
  return text
    .split(RAW_BYTE)
    .map((part, at) => (at % 2 === 1 ? String.fromCharCode(part.charCodeAt(0) & 0xff) : utf8(part)))
    .join('')
}

function utf8(text: string): Bytes {
  return Buffer.from(text, 'utf8').latin1Slice()
}

/** Ordinary text from UTF-8 bytes. Invalid sequences become U+FFFD. */
export function textFromBytes(bytes: Bytes): string {
  return Buffer.from(bytes, 'latin1').utf8Slice()
}

/** Text from bytes that may not be UTF-8, without losing any. Not fit to be shown; {@link bytesFromText} turns it back into the same bytes. */
export function textFromRawBytes(bytes: Bytes): string {
  const text = textFromBytes(bytes)
  if (utf8(text) === bytes) return text
  return bytes.replace(UTF8_OR_BYTE, (part) =>
    part.length > 1 ? textFromBytes(part) : String.fromCharCode(0xdc00 + part.charCodeAt(0)),
  )
}

/** One multi-byte character of UTF-8, or a single byte beyond ASCII. */
const UTF8_OR_BYTE = anyOf(
  /[\xc2-\xdf][\x80-\xbf]|\xe0[\xa0-\xbf][\x80-\xbf]|[\xe1-\xec\xee\xef][\x80-\xbf]{2}|\xed[\x80-\x9f][\x80-\xbf]/g,
  /\xf0[\x90-\xbf][\x80-\xbf]{2}|[\xf1-\xf3][\x80-\xbf]{3}|\xf4[\x80-\x8f][\x80-\xbf]{2}|[\x80-\xff]/g,
)
