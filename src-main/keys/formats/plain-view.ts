import { isUtf8 } from 'node:buffer'
import { inQuotes } from '../../shared/quoting/exact-text.ts'
import { setBitCount, setBitsText } from './bitmap.ts'
import type { PlainFormat, Shown } from './format-data.ts'
import { EDITED, PART_BYTES } from './limits.ts'
import { fitsTextField, typedText } from './typed-value.ts'

/** Some bytes of a value, or all of them. */
export interface Stretch {
  readonly bytes: Buffer
  readonly startByte: number
  /** Of the whole value. */
  readonly sizeBytes: number
}

const LINE_BYTES = 16
/** In Base64 it stays below the length at which texts for the page are cut. */
const MAX_COPIED_BYTES = 512 * 1024
/** A part ends after a whole character, which may take three more bytes. */
export const STRETCH_BYTES = PART_BYTES.text + 4

export function wholeStretch(bytes: Buffer): Stretch {
  return { bytes, startByte: 0, sizeBytes: bytes.length }
}

/** The last part stands for those that the value doesn't have. */
export function partStart(format: PlainFormat, part: number, sizeBytes: number): number {
  return Math.min(part, partCountOf(format, sizeBytes) - 1) * PART_BYTES[format]
}

function partCountOf(format: PlainFormat, sizeBytes: number): number {
  return Math.max(1, Math.ceil(sizeBytes / PART_BYTES[format]))
}

/** Judges by the first part. */
export function plainFormatOf({ bytes }: Stretch): PlainFormat {
  const start = bytes.subarray(0, characterStart(bytes, PART_BYTES.text))
  // A long text isn't edited, so it may have invisible characters and mixed line ends.
  if (bytes.length > EDITED.bytes && isUtf8(start) && !start.includes(0)) return 'text'
  return typedText(start) === undefined ? 'exact' : 'text'
}

/** @param stretch must hold the part */
export function plainView(stretch: Stretch, format: PlainFormat, wantedPart: number): Shown {
  const partCount = partCountOf(format, stretch.sizeBytes)
  const part = Math.min(wantedPart, partCount - 1)
  const startByte = part * PART_BYTES[format]
  const edge = (at: number): number =>
    format === 'hex' || format === 'bits' || at === 0
      ? at - stretch.startByte
      : characterStart(stretch.bytes, at - stretch.startByte)
  const bytes = stretch.bytes.subarray(edge(startByte), edge(startByte + PART_BYTES[format]))
  const shown = { formats: [format], part, partCount }
  const isWhole = bytes.length === stretch.sizeBytes
  if (format === 'hex') return { ...shown, text: hexDump(bytes, startByte) }
  if (format === 'bits') {
    const first = 8 * startByte
    const totalCount = stretch.bytes.length === stretch.sizeBytes ? setBitCount(stretch.bytes) : undefined
    const bits = { first, last: first + 8 * bytes.length - 1, setCount: setBitCount(bytes), totalCount }
    return { ...shown, text: setBitsText(bytes, first), bits }
  }
  if (format === 'text') {
    const typed = typedText(bytes)
    const text = typed?.text ?? bytes.toString('utf8')
    return {
      ...shown,
      text,
      storedBase64: forClipboard(bytes),
      ...(isWhole && fitsTextField(text) ? { editable: typed } : { isTooLongToEdit: true }),
    }
  }
  const text = inQuotes(bytes.toString('latin1'))
  return isWhole ? { ...shown, text, editable: { text, as: 'exact' } } : { ...shown, text, isTooLongToEdit: true }
}

/** @returns undefined if a clipboard can't hold these bytes as text, or they are too many to send along */
export function forClipboard(bytes: Buffer): string | undefined {
  return bytes.length <= MAX_COPIED_BYTES && isUtf8(bytes) ? bytes.toString('base64') : undefined
}

/** The first place from `at` on that is not inside a character of UTF-8. */
function characterStart(bytes: Buffer, at: number): number {
  let start = at
  while (start < at + 3 && ((bytes[start] ?? 0) & 0xc0) === 0x80) start++
  return start
}

function hexDump(bytes: Buffer, startByte: number): string {
  const lines: string[] = []
  for (let at = 0; at < bytes.length; at += LINE_BYTES) {
    const line = bytes.subarray(at, at + LINE_BYTES)
    const digits = line
      .toString('hex')
      .replace(/.{4}/g, '$& ')
      .padEnd(2.5 * LINE_BYTES)
    lines.push(
      `${(startByte + at).toString(16).padStart(8, '0')}  ${digits} ${line.toString('latin1').replace(/[^ -~]/g, '.')}`,
    )
  }
  return lines.join('\n')
}
