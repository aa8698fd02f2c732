/**
 * CRC-64 as Redis uses it (crc64.c: "Jones" polynomial 0xad93d23594c935a9, reflected, initial value 0, no final xor).
 * The 64-bit register is kept as two 32-bit halves, because BigInt arithmetic is some fifty times slower. Eight tables
 * handle eight bytes per round ("slicing by 8").
 */
const POLYNOMIAL_LOW = 0xac4bc9b5
const POLYNOMIAL_HIGH = 0x95ac9329

const LOW = new Uint32Array(8 * 256)
const HIGH = new Uint32Array(8 * 256)
fillTables()

function fillTables(): void {
  for (let byte = 0; byte < 256; byte++) {
    let low = byte
    let high = 0
    for (let bit = 0; bit < 8; bit++) {
      const carry = low & 1
      low = (low >>> 1) | (high << 31)
      high >>>= 1
      if (carry) {
        low ^= POLYNOMIAL_LOW
        high ^= POLYNOMIAL_HIGH
      }
    }
    LOW[byte] = low
    HIGH[byte] = high
  }
  for (let at = 256; at < LOW.length; at++) {
    const low = LOW[at - 256]!
    const high = HIGH[at - 256]!
    const index = low & 255
    LOW[at] = LOW[index]! ^ ((low >>> 8) | (high << 24))
    HIGH[at] = HIGH[index]! ^ (high >>> 8)
  }
}

/** A running CRC-64 over any number of chunks. */
export class Crc64 {
  private low: number
  private high: number

  /** @param before a checksum to go on from, which stays as it is */
  constructor(before?: Crc64) {
    this.low = before?.low ?? 0
    this.high = before?.high ?? 0
  }

  update(bytes: Uint8Array, start = 0, end = bytes.length): this {
    let low = this.low
    let high = this.high
    let at = start
    for (; at + 7 < end; at += 8) {
      const a = low ^ (bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24))
      const b = high ^ (bytes[at + 4]! | (bytes[at + 5]! << 8) | (bytes[at + 6]! << 16) | (bytes[at + 7]! << 24))
      const i0 = 1792 + (a & 255)
      const i1 = 1536 + ((a >>> 8) & 255)
      const i2 = 1280 + ((a >>> 16) & 255)
      const i3 = 1024 + (a >>> 24)
      const i4 = 768 + (b & 255)
      const i5 = 512 + ((b >>> 8) & 255)
      const i6 = 256 + ((b >>> 16) & 255)
      const i7 = b >>> 24
      low = LOW[i0]! ^ LOW[i1]! ^ LOW[i2]! ^ LOW[i3]! ^ LOW[i4]! ^ LOW[i5]! ^ LOW[i6]! ^ LOW[i7]!
      high = HIGH[i0]! ^ HIGH[i1]! ^ HIGH[i2]! ^ HIGH[i3]! ^ HIGH[i4]! ^ HIGH[i5]! ^ HIGH[i6]! ^ HIGH[i7]!
    }
    for (; at < end; at++) {
      const index = (low ^ bytes[at]!) & 255
      low = ((low >>> 8) | (high << 24)) ^ LOW[index]!
      high = (high >>> 8) ^ HIGH[index]!
    }
    this.low = low
    this.high = high
    return this
  }

  /** The checksum so far, as the eight little-endian bytes that files and payloads end with. */
  littleEndian(): Buffer {
    const bytes = Buffer.alloc(8)
    this.writeTo(bytes, 0)
    return bytes
  }

  /** Writes the same eight bytes to `out`. @returns the position after them */
  writeTo(out: Buffer, at: number): number {
    return out.writeUInt32LE(this.high >>> 0, out.writeUInt32LE(this.low >>> 0, at))
  }

  get value(): bigint {
    return this.littleEndian().readBigUInt64LE()
  }
}

/** CRC-64 of a whole byte sequence. */
export function crc64(bytes: Uint8Array): bigint {
  return new Crc64().update(bytes).value
}
