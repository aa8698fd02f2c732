/**
 * CRC-64 as Redis uses it (crc64.c: "Jones" polynomial 0xad93d23594c935a9, reflected, initial value 0, no final xor).
 * The 64-bit register is kept as two 32-bit halves. Eight tables handle eight bytes per round ("slicing by 8").
 */
const POLYNOMIAL_LOW = 0xac4bc9b5
const POLYNOMIAL_HIGH = 0x95ac9329

/** Each entry as its low and its high half. */
const HALVES = new Int32Array(2 * 8 * 256)
/** The same as whole entries. Between two such arrays, V8 computes with machine words and makes no BigInt. */
const ENTRIES = new BigInt64Array(HALVES.buffer)
const REGISTER_HALVES = new Int32Array(2)
const REGISTER = new BigInt64Array(REGISTER_HALVES.buffer)
/** A DataView reads faster, but making one takes as long as some hundred bytes. */
const MIN_VIEW_BYTES = 1024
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
    HALVES[2 * byte] = low
    HALVES[2 * byte + 1] = high
  }
  for (let at = 512; at < HALVES.length; at += 2) {
    const low = HALVES[at - 512]!
    const high = HALVES[at - 511]!
    HALVES[at] = HALVES[2 * (low & 255)]! ^ ((low >>> 8) | (high << 24))
    HALVES[at + 1] = HALVES[2 * (low & 255) + 1]! ^ (high >>> 8)
  }
}

/** Takes the register through all whole rounds of eight bytes. @returns where the rest begins */
function addRounds(bytes: Uint8Array, start: number, end: number): number {
  const entries = ENTRIES
  const register = REGISTER
  const halves = REGISTER_HALVES
  const view = end - start < MIN_VIEW_BYTES ? undefined : new DataView(bytes.buffer, bytes.byteOffset, end)
  let at = start
  for (; at + 7 < end; at += 8) {
    const a = halves[0]! ^ (view === undefined ? int32At(bytes, at) : view.getInt32(at, true))
    const b = halves[1]! ^ (view === undefined ? int32At(bytes, at + 4) : view.getInt32(at + 4, true))
    register[0] =
      entries[1792 + (a & 255)]! ^
      entries[1536 + ((a >>> 8) & 255)]! ^
      (entries[1280 + ((a >>> 16) & 255)]! ^ entries[1024 + (a >>> 24)]!) ^
      (entries[768 + (b & 255)]! ^
        entries[512 + ((b >>> 8) & 255)]! ^
        (entries[256 + ((b >>> 16) & 255)]! ^ entries[b >>> 24]!))
  }
  return at
}

function int32At(bytes: Uint8Array, at: number): number {
  return bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24)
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
    REGISTER_HALVES[0] = this.low
    REGISTER_HALVES[1] = this.high
    let at = addRounds(bytes, start, end)
    let low = REGISTER_HALVES[0]
    let high = REGISTER_HALVES[1]
    for (; at < end; at++) {
      const index = 2 * ((low ^ bytes[at]!) & 255)
      low = ((low >>> 8) | (high << 24)) ^ HALVES[index]!
      high = (high >>> 8) ^ HALVES[index + 1]!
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
