import type { Bytes } from '../../shared/bytes.ts'

/** The pattern that matches these bytes and nothing else. */
export function patternOfName(name: Bytes): Bytes {
  return name.replace(/[*?[\]\\]/g, '\\$&')
}

/** The only name that a pattern matches; undefined if it has a wildcard. */
export function nameOfPattern(pattern: Bytes): Bytes | undefined {
  const plain = pattern.replace(/\\[^]/g, '')
  return /[*?[]/.test(plain) ? undefined : pattern.replace(/\\([^])/g, '$1')
}
