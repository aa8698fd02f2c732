import type { Bytes } from '../../shared/bytes.ts'

/** The start of a character of UTF-8 whose end is missing. */
const HALF_CHARACTER = /(?:[\xc2-\xf4]|[\xe0-\xf4][\x80-\xbf]|[\xf0-\xf4][\x80-\xbf]{2})$/

/** The first bytes, as a copy: a mere slice would keep the whole in memory. */
export function cutBytes(bytes: Bytes, mostBytes: number): Bytes {
  return bytes.length <= mostBytes ? bytes : copyOf(withoutHalfCharacter(bytes.slice(0, mostBytes)))
}

/** Text that was cut inside a character would show as bytes from start to end. */
export function withoutHalfCharacter(bytes: Bytes): Bytes {
  return bytes.slice(0, bytes.length - (HALF_CHARACTER.exec(bytes.slice(-3))?.[0].length ?? 0))
}

export function copyOf(bytes: Bytes): Bytes {
  return Buffer.from(bytes, 'latin1').toString('latin1')
}
