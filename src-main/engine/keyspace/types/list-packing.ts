import type { Bytes } from '../../../shared/bytes.ts'
import { integerFromText } from '../integer-text.ts'
import { backLengthBytes, integerElement } from './stream/listpack-text.ts'

/* When a list counts as one listpack (t_list.c, quicklistNodeExceedsLimit). `listSize` is list-max-listpack-size. */

export const EMPTY_LISTPACK_BYTES = 7
const LONGEST_INTEGER_TEXT = 20
/** The size limit that holds when `listSize` limits the number of entries (SIZE_SAFETY_LIMIT). */
const SAFETY_LIMIT_BYTES = 8192
const LARGEST_SIZE_STEP = 5

/** The bytes that an element takes in a listpack. */
export function packedBytesOf(element: Bytes): number {
  const { length } = element
  const integer = length <= LONGEST_INTEGER_TEXT ? integerFromText(element) : undefined
  if (integer !== undefined) return integerElement(integer).length
  const headBytes = length < 64 ? 1 : length < 4096 ? 2 : 5
  return headBytes + length + backLengthBytes(headBytes + length)
}

/** Whether a list fits into `share` of a listpack. */
export function fitsListpack(listSize: number, sizeBytes: number, count: number, share = 1): boolean {
  if (listSize < 0) return sizeBytes <= (2048 << Math.min(-listSize, LARGEST_SIZE_STEP)) * share
  return sizeBytes <= SAFETY_LIMIT_BYTES && count <= Math.max(listSize, 1) * share
}
