import { isUtf8 } from 'node:buffer'
import { exactText } from '../../shared/quoting/exact-text.ts'
import { type Clip, PREVIEW_BYTES } from './clipped-read.ts'

export function previewOf({ bytes, sizeBytes }: Pick<Clip, 'bytes' | 'sizeBytes'>): string {
  if (sizeBytes <= PREVIEW_BYTES) return exactText(bytes)
  // A character that is cut in half would turn all letters before it into escapes.
  const start = [0, 1, 2, 3]
    .map((less) => bytes.slice(0, PREVIEW_BYTES - less))
    .find((each) => isUtf8(Buffer.from(each, 'latin1')))
  return (
    exactText(start === undefined ? bytes.slice(0, PREVIEW_BYTES) : `${start}\xe2\x80\xa6`) +
    (start === undefined ? '…' : '')
  )
}
