import type { Bytes } from '../../../../../src-main/shared/bytes.ts'

const MULTIPLIER = 0xc6a4a7935bd1e995n
/** MULTIPLIER times this is 1, modulo 2^64. */
const INVERSE = 0x5f7a0ea7e59b19bdn
const SEED = 0xadc83b19n
const INDEX_BITS = 14n
const INDEX_MASK = (1n << INDEX_BITS) - 1n

const wrapped = (value: bigint): bigint => BigInt.asUintN(64, value)
const fold = (value: bigint): bigint => value ^ (value >> 47n)

/** MurmurHash64A as its author wrote it, in whole 64-bit numbers. */
export function plainMurmur(text: Bytes): bigint {
  const bytes = [...Buffer.from(text, 'latin1')].map(BigInt)
  const wordAt = (at: number): bigint => bytes.slice(at, at + 8).reduceRight((word, byte) => (word << 8n) | byte, 0n)
  const whole = bytes.length - (bytes.length % 8)
  let hash = SEED ^ wrapped(BigInt(bytes.length) * MULTIPLIER)
  for (let at = 0; at < whole; at += 8)
    hash = wrapped((hash ^ wrapped(fold(wrapped(wordAt(at) * MULTIPLIER)) * MULTIPLIER)) * MULTIPLIER)
  if (whole < bytes.length) hash = wrapped((hash ^ wordAt(whole)) * MULTIPLIER)
  return fold(wrapped(fold(hash) * MULTIPLIER))
}

/** Eight bytes that have this hash: the way back through `plainMurmur`. */
function elementWithHash(hash: bigint): Bytes {
  const mixed = wrapped(fold(wrapped(fold(hash) * INVERSE)) * INVERSE) ^ SEED ^ wrapped(8n * MULTIPLIER)
  const word = wrapped(fold(wrapped(mixed * INVERSE)) * INVERSE)
  const bytes = Buffer.alloc(8)
  bytes.writeBigUInt64LE(word)
  return bytes.toString('latin1')
}

/** An element that raises a register to a value from 1 to 51. */
export function elementFor(register: number, value: number): Bytes {
  return elementWithHash(wrapped((1n << (INDEX_BITS + BigInt(value) - 1n)) | (BigInt(register) & INDEX_MASK)))
}
