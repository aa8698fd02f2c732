import type { Bytes } from '../../shared/bytes.ts'

/** Stands for a number. It sorts among the other bytes as any digit does. */
const NUMBER = '0'
const LAST_BYTE = 255

/**
 * Bytes whose order is the natural order of the names: digits count as numbers, so `2` comes before `10`. Of two equal numbers, the one with
 * more zeros in front is the first. Comparing such keys takes a fraction of the time that comparing the names would.
 */
export function naturalSortKey(name: Bytes): Bytes {
  return name.replace(
    /(?=\d)(0*)(\d*)/g,
    (_, zeros: string, digits: string) => NUMBER + rising(digits.length) + digits + falling(zeros.length),
  )
}

export function nameOfSortKey(key: Bytes): Bytes {
  let name = ''
  let at = 0
  const readCount = (countOf: (code: number) => number): number => {
    for (let count = 0; ; count += LAST_BYTE) {
      const part = countOf(key.charCodeAt(at++))
      if (part < LAST_BYTE) return count + part
    }
  }
  for (let numberAt = key.indexOf(NUMBER); numberAt !== -1; numberAt = key.indexOf(NUMBER, at)) {
    name += key.slice(at, numberAt)
    at = numberAt + 1
    const digitCount = readCount((code) => code)
    const digits = key.slice(at, (at += digitCount))
    name += '0'.repeat(readCount((code) => LAST_BYTE - code)) + digits
  }
  return name + key.slice(at)
}

export function inNaturalOrder(names: Iterable<Bytes>): Bytes[] {
  return Array.from(names, naturalSortKey).sort().map(nameOfSortKey)
}

function rising(count: number): Bytes {
  return '\xff'.repeat(count / LAST_BYTE) + String.fromCharCode(count % LAST_BYTE)
}

function falling(count: number): Bytes {
  return '\0'.repeat(count / LAST_BYTE) + String.fromCharCode(LAST_BYTE - (count % LAST_BYTE))
}
