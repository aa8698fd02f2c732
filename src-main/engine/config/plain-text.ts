import type { Bytes } from '../../shared/bytes.ts'
import { bytesFromText } from '../../shared/text.ts'

const UTF_8_MARK = /^\xef\xbb\xbf/
const UTF_16_MARKS = new Map([
  ['\xff\xfe', 'utf-16le'],
  ['\xfe\xff', 'utf-16be'],
])

/**
 * A file of settings or users as the server reads it, whichever editor saved it: in UTF-8, without a byte-order mark, and with LF in its
 * line ends. With CR alone, a comment at the top would hide the whole file, and with it the password.
 */
export function plainText(file: Bytes): Bytes {
  const encoding = UTF_16_MARKS.get(file.slice(0, 2))
  const text =
    encoding === undefined
      ? file.replace(UTF_8_MARK, '')
      : bytesFromText(new TextDecoder(encoding).decode(Buffer.from(file, 'latin1')))
  return text.includes('\n') ? text : text.replaceAll('\r', '\n')
}
