import { AppError } from './error.ts'
import { sharedMessages } from './messages.ts'

/* Reads text files from users. Editors and spreadsheets save them as UTF-8, as UTF-16 or in some unknown code page. */

/** A text that cannot be decoded. The message says why and what to do. */
export class UnreadableText extends AppError {
  override readonly name = 'UnreadableText'
}

/** Share of ASCII characters that marks UTF-16, where each has a zero byte. Any list has some, if only line ends, separators or braces. */
const MIN_SHARE_OF_ZEROS = 0.05

type ByteOrder = 'utf-16le' | 'utf-16be'

/** The text of a file, without its byte-order mark. @throws UnreadableText */
export function textOfFile(bytes: Uint8Array): string {
  const order = orderByMark(bytes) ?? orderByZeros(bytes)
  try {
    return new TextDecoder(order ?? 'utf-8', { fatal: true }).decode(bytes)
  } catch {
    throw new UnreadableText(
      order === undefined
        ? sharedMessages.unknownEncoding(sharedMessages.saveAsUtf8)
        : sharedMessages.damagedUtf16(sharedMessages.saveAsUtf8),
    )
  }
}

/** The encoding of a file that is too large to read at once, by its first bytes. */
export function encodingOfFile(head: Uint8Array): ByteOrder | 'utf-8' {
  return orderByMark(head) ?? orderByZeros(head) ?? 'utf-8'
}

/** The text of a file that a browser has read. Browsers decode every file as UTF-8 and replace other bytes with U+FFFD. @throws UnreadableText */
export function textOfBrowser(read: string): string {
  const text = read.replace(/^\ufeff/, '')
  const isMarked = text.startsWith('\ufffd\ufffd')
  const bytes = Buffer.from(isMarked ? text.slice(2) : text, 'utf8')
  const order = orderByZeros(bytes)
  const isWhole = !text.includes('\ufffd', isMarked && order !== undefined ? 2 : 0)
  if (isWhole) return order === undefined ? text : textOfFile(bytes)
  throw new UnreadableText(sharedMessages.charactersLost(order, sharedMessages.saveAsUtf8))
}

/**
 * A stream of commands without the byte-order mark that an editor or PowerShell put first, and in UTF-8 if the mark says UTF-16. Without a
 * mark nothing changes: commands may hold any bytes.
 */
export async function* withoutMark(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
  let convert: ((chunk: Buffer) => Buffer) | undefined
  for await (const chunk of chunks) {
    const markBytes = convert === undefined && chunk.toString('latin1', 0, 3) === '\xef\xbb\xbf' ? 3 : 0
    convert ??= converterFrom(orderByMark(chunk))
    yield convert(chunk.subarray(markBytes))
  }
}

function converterFrom(order: ByteOrder | undefined): (chunk: Buffer) => Buffer {
  if (order === undefined) return (chunk) => chunk
  const decoder = new TextDecoder(order)
  return (chunk) => Buffer.from(decoder.decode(chunk, { stream: true }))
}

function orderByMark([first, second]: Uint8Array): ByteOrder | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined
}

function orderByZeros(bytes: Uint8Array): ByteOrder | undefined {
  const zeros = [0, 0]
  for (let at = bytes.indexOf(0); at !== -1; at = bytes.indexOf(0, at + 1)) zeros[at % 2]!++
  const [even, odd] = zeros as [number, number]
  if (
    Math.max(even, odd) < (MIN_SHARE_OF_ZEROS * bytes.length) / 2 ||
    Math.max(even, odd) < 4 * Math.min(even, odd) ||
    even === odd
  )
    return undefined
  return odd > even ? 'utf-16le' : 'utf-16be'
}
