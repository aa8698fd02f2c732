const BITS_SET = Uint8Array.from({ length: 256 }, (_, byte) => byte.toString(2).replaceAll('0', '').length)

export function setBitCount(bytes: Buffer): number {
  let count = 0
  for (let at = 0; at < bytes.length; at++) count += BITS_SET[bytes[at]!]!
  return count
}

/** The offsets of the bits that are set, as SETBIT counts them: `7, 100-131`. */
export function setBitsText(bytes: Buffer, firstBit: number): string {
  const isSet = (bit: number): boolean => ((bytes[bit >> 3] ?? 0) & (0x80 >> (bit & 7))) !== 0
  const runs: string[] = []
  for (let bit = 0; bit < 8 * bytes.length; bit++) {
    if (!isSet(bit)) continue
    const start = bit
    while (isSet(bit + 1)) bit++
    runs.push(start === bit ? String(firstBit + bit) : `${firstBit + start}-${firstBit + bit}`)
  }
  return runs.join(', ')
}
