import { asciiLower } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { formatDouble } from '../../../resp/double.ts'
import type { ByteSource } from './byte-source.ts'
import { corrupt } from './rdb-format-error.ts'

const DECIMAL = /^[+-]?(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?$/

/** A score as text that reads back as the same double (util.c, d2string). */
export function scoreText(score: number): Bytes {
  return formatDouble(score)
}

/**
 * Parses a score from a listpack, ziplist or old sorted set.
 * @throws RdbFormatError for text that is no number, and for NaN, which no sorted set may hold
 */
export function parseScore(text: Bytes): number {
  if (DECIMAL.test(text)) return Number(text)
  const word = asciiLower(text)
  if (word === 'inf' || word === '+inf' || word === 'infinity') return Infinity
  if (word === '-inf' || word === '-infinity') return -Infinity
  throw corrupt('score is not a number')
}

/** Reads a score in the oldest format of sorted sets: a length byte and text. Three lengths stand for NaN and the infinities (rdbLoadDoubleValue). */
export function readScoreText(source: ByteSource): number {
  const length = source.byte()
  if (length === 255) return -Infinity
  if (length === 254) return Infinity
  if (length === 253) throw corrupt('score is NaN')
  return parseScore(source.bytes(length))
}
