/** The longest runs and the largest value that opcodes of the sparse encoding can hold (hyperloglog.c). */
export const LONGEST_ZERO = 64
export const LONGEST_VAL = 4
export const LARGEST_VAL = 32

/** A run of registers with the same value: ZERO `00nnnnnn`, XZERO `01nnnnnn nnnnnnnn`, VAL `1vvvvvnn`. */
export interface Opcode {
  readonly kind: 'ZERO' | 'XZERO' | 'VAL'
  /** The value of these registers; always 0 for ZERO and XZERO. */
  readonly value: number
  /** How many registers the opcode covers. */
  readonly span: number
  readonly sizeBytes: 1 | 2
}

/** Reads the opcode at a position. If an XZERO is cut off, its second byte counts as zero. */
export function opcodeAt(bytes: Uint8Array, at: number): Opcode {
  const first = bytes[at]!
  if ((first & 0x80) !== 0)
    return { kind: 'VAL', value: ((first >>> 2) & 0x1f) + 1, span: (first & 3) + 1, sizeBytes: 1 }
  if ((first & 0x40) === 0) return { kind: 'ZERO', value: 0, span: (first & 0x3f) + 1, sizeBytes: 1 }
  return { kind: 'XZERO', value: 0, span: (((first & 0x3f) << 8) | (bytes[at + 1] ?? 0)) + 1, sizeBytes: 2 }
}

/** How many registers the opcode at a position covers. Creates no object, because a search goes through thousands of opcodes. */
export function spanAt(bytes: Uint8Array, at: number): number {
  const first = bytes[at]!
  if ((first & 0x80) !== 0) return (first & 3) + 1
  return (first & 0x40) === 0 ? (first & 0x3f) + 1 : (((first & 0x3f) << 8) | (bytes[at + 1] ?? 0)) + 1
}

/** The size in bytes of an opcode that starts with this byte. */
export function opcodeBytes(first: number): 1 | 2 {
  return (first & 0xc0) === 0x40 ? 2 : 1
}

export function isVal(byte: number): boolean {
  return (byte & 0x80) !== 0
}

export function valByte(value: number, span: number): number {
  return 0x80 | ((value - 1) << 2) | (span - 1)
}

/** Encodes a run of `span` registers with the same value; no bytes for an empty run. A run of zeros uses ZERO if it fits, otherwise XZERO. */
export function runBytes(value: number, span: number): readonly number[] {
  if (span === 0) return []
  if (value > 0) return [valByte(value, span)]
  return span > LONGEST_ZERO ? [0x40 | ((span - 1) >>> 8), (span - 1) & 0xff] : [span - 1]
}
