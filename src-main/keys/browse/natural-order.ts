import type { Bytes } from '../../shared/bytes.ts'

const ZERO = 48

/** By bytes, but digits count as numbers, so `2` comes before `10`. Only equal names give 0. */
export function compareNaturally(one: Bytes, other: Bytes): number {
  let at = 0
  while (at < one.length && one.charCodeAt(at) === other.charCodeAt(at)) at++
  let start = at
  while (isDigitAt(one, start - 1)) start--
  if (isDigitAt(one, start) && isDigitAt(other, start)) {
    const order = compareNumbersAt(one, other, start)
    if (order !== 0) return order
  }
  return one < other ? -1 : one > other ? 1 : 0
}

/** Of two equal numbers, the one with more zeros in front is the first. */
function compareNumbersAt(one: Bytes, other: Bytes, start: number): number {
  const oneFirst = afterZeros(one, start)
  const otherFirst = afterZeros(other, start)
  let order = 0
  for (let at = 0; ; at++) {
    const oneGoesOn = isDigitAt(one, oneFirst + at)
    if (oneGoesOn !== isDigitAt(other, otherFirst + at)) return oneGoesOn ? 1 : -1
    if (!oneGoesOn) return order || otherFirst - oneFirst
    order ||= one.charCodeAt(oneFirst + at) - other.charCodeAt(otherFirst + at)
  }
}

function afterZeros(name: Bytes, start: number): number {
  let at = start
  while (at < name.length && name.charCodeAt(at) === ZERO) at++
  return at
}

function isDigitAt(name: Bytes, at: number): boolean {
  if (at < 0 || at >= name.length) return false
  const code = name.charCodeAt(at)
  return code >= ZERO && code <= ZERO + 9
}
