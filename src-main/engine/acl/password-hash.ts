import { createHash, timingSafeEqual } from 'node:crypto'
import type { Bytes } from '../../shared/bytes.ts'

/** The SHA-256 of a password as 64 lower-case hexadecimal characters. The password itself is never stored. */
export function passwordHash(password: Bytes): string {
  return createHash('sha256').update(password, 'latin1').digest('hex')
}

export function isPasswordHash(text: Bytes): boolean {
  return /^[0-9a-f]{64}$/.test(text)
}

/** Whether a password matches one of the hashes. Always compares all of them in constant time, so timing reveals nothing. */
export function matchesAny(password: Bytes, hashes: Iterable<string>): boolean {
  const given = Buffer.from(passwordHash(password), 'latin1')
  let isFound = false
  for (const hash of hashes) isFound = timingSafeEqual(given, Buffer.from(hash, 'latin1')) || isFound
  return isFound
}
