import type { Bytes } from '../../../shared/bytes.ts'
import { DENSE_BYTES, denseRegister, raiseDenseRegister, setDenseRegister } from './dense-registers.ts'
import { REGISTER_COUNT, registerOf } from './element-register.ts'
import { emptyHistogram, estimateCardinality, type RegisterHistogram } from './estimate.ts'
import { opcodeAt, runBytes } from './sparse-opcodes.ts'
import { raiseSparseRegister, type SparseCursor } from './sparse-registers.ts'

/**
 * The header: "HYLL", the encoding, three unused bytes, and the cached cardinality in 8 bytes, little-endian. The
 * cache's top bit is set when it is stale.
 */
const HEADER_BYTES = 16
const MAGIC = 'HYLL'
const ENCODING_AT = 4
const CACHE_AT = 8
const CACHE_END = 16
const STALE = 0x80
const DENSE = 0
const SPARSE = 1
/** What llroundl gives on x86 for a number that int64_t can't hold. */
const NO_CARDINALITY = -(2n ** 63n)

/** The header says HyperLogLog, but the registers are incomplete or too many. */
export class CorruptHyperLogLog extends Error {
  override readonly name = 'CorruptHyperLogLog'
}

/** A HyperLogLog, read from a string value and written back to one. Its bytes are the same as Redis's (hyperloglog.c). */
export class HyperLogLog {
  private bytes: Uint8Array<ArrayBuffer>

  private constructor(bytes: Uint8Array<ArrayBuffer>) {
    this.bytes = bytes
  }

  /** A HyperLogLog without elements: sparse, with a single XZERO opcode (createHLLObject). */
  static empty(): HyperLogLog {
    const opcodes = runBytes(0, REGISTER_COUNT)
    const bytes = new Uint8Array(HEADER_BYTES + opcodes.length)
    bytes.set(Buffer.from(MAGIC))
    bytes[ENCODING_AT] = SPARSE
    bytes.set(opcodes, HEADER_BYTES)
    return new HyperLogLog(bytes)
  }

  /** Reads a string value; undefined if it is no HyperLogLog (isHLLObjectOrReply). Does not check the opcodes of a sparse one. */
  static from(text: Bytes): HyperLogLog | undefined {
    if (text.length < HEADER_BYTES || !text.startsWith(MAGIC)) return undefined
    const encoding = text.charCodeAt(ENCODING_AT)
    if (encoding > SPARSE || (encoding === DENSE && text.length !== HEADER_BYTES + DENSE_BYTES)) return undefined
    return new HyperLogLog(new Uint8Array(Buffer.from(text, 'latin1')))
  }

  get isDense(): boolean {
    return this.bytes[ENCODING_AT] === DENSE
  }

  toBytes(): Bytes {
    const { buffer, byteOffset, byteLength } = this.bytes
    return Buffer.from(buffer, byteOffset, byteLength).latin1Slice()
  }

  /**
   * Adds an element; true if a register was raised. A sparse HyperLogLog becomes dense when it would grow beyond `sparseLimitBytes`.
   * @throws CorruptHyperLogLog
   */
  add(element: Bytes, sparseLimitBytes: number): boolean {
    const { index, run } = registerOf(element)
    return this.raise(index, run, sparseLimitBytes)
  }

  /** Raises each register to at least its value in `registers`, the result of a merge (PFMERGE). @throws CorruptHyperLogLog */
  raiseAll(registers: Uint8Array, sparseLimitBytes: number): void {
    const cursor = { at: HEADER_BYTES, first: 0 }
    for (let index = 0; index < REGISTER_COUNT; index++)
      if (registers[index] !== 0) this.raise(index, registers[index]!, sparseLimitBytes, cursor)
  }

  /**
   * Raises a register to a value; true if it was lower. When raising several in ascending order, pass the same `cursor`. @throws CorruptHyperLogLog
   */
  private raise(index: number, value: number, sparseLimitBytes: number, cursor?: SparseCursor): boolean {
    if (this.isDense) return raiseDenseRegister(this.bytes, HEADER_BYTES, index, value)
    const change = raiseSparseRegister(this.bytes, HEADER_BYTES, index, value, sparseLimitBytes, cursor)
    if (change.outcome === 'unchanged') return false
    if (change.outcome === 'corrupt') throw new CorruptHyperLogLog()
    if (change.outcome === 'changed') this.bytes = change.bytes
    else {
      this.makeDense()
      raiseDenseRegister(this.bytes, HEADER_BYTES, index, value)
    }
    this.forgetCardinality()
    return true
  }

  /** Converts a sparse HyperLogLog to the dense encoding. The cached cardinality stays valid (hllSparseToDense). @throws CorruptHyperLogLog */
  makeDense(): void {
    if (this.isDense) return
    const dense = new Uint8Array(HEADER_BYTES + DENSE_BYTES)
    dense.set(this.bytes.subarray(0, HEADER_BYTES))
    dense[ENCODING_AT] = DENSE
    this.visitSparse((index, value) => setDenseRegister(dense, HEADER_BYTES, index, value))
    this.bytes = dense
  }

  /** The value of a register. Only for the dense encoding. */
  register(index: number): number {
    return denseRegister(this.bytes, HEADER_BYTES, index)
  }

  /** Raises each entry of `registers` to at least this HyperLogLog's value (hllMerge). @throws CorruptHyperLogLog */
  mergeInto(registers: Uint8Array): void {
    const take = (index: number, value: number): void => {
      if (value > registers[index]!) registers[index] = value
    }
    if (!this.isDense) return this.visitSparse(take)
    for (let index = 0; index < REGISTER_COUNT; index++) take(index, this.register(index))
  }

  /** The opcodes of a sparse HyperLogLog as PFDEBUG DECODE prints them: z or Z with the length, v with value and length. */
  describeSparse(): string {
    const words: string[] = []
    for (let at = HEADER_BYTES; at < this.bytes.length;) {
      const { kind, value, span, sizeBytes } = opcodeAt(this.bytes, at)
      words.push(kind === 'VAL' ? `v:${value},${span}` : `${kind === 'ZERO' ? 'z' : 'Z'}:${span}`)
      at += sizeBytes
    }
    return words.join(' ')
  }

  forgetCardinality(): void {
    this.bytes[CACHE_END - 1]! |= STALE
  }

  /** The cardinality from the last estimate; undefined if a register has changed since. */
  get cachedCardinality(): bigint | undefined {
    if ((this.bytes[CACHE_END - 1]! & STALE) !== 0) return undefined
    return this.cache.getBigUint64(0, true)
  }

  /** Estimates the cardinality and caches it in the header. @throws CorruptHyperLogLog */
  findCardinality(): bigint {
    const cardinality = integerOf(estimateCardinality(this.histogram()))
    this.cache.setBigInt64(0, cardinality, true)
    return cardinality
  }

  private get cache(): DataView {
    return new DataView(this.bytes.buffer, this.bytes.byteOffset + CACHE_AT, CACHE_END - CACHE_AT)
  }

  private histogram(): RegisterHistogram {
    const histogram = emptyHistogram()
    if (this.isDense) {
      for (let index = 0; index < REGISTER_COUNT; index++) histogram[this.register(index)]!++
      return histogram
    }
    let covered = 0
    for (let at = HEADER_BYTES; at < this.bytes.length;) {
      const { value, span, sizeBytes } = opcodeAt(this.bytes, at)
      histogram[value]! += span
      covered += span
      at += sizeBytes
    }
    if (covered !== REGISTER_COUNT) throw new CorruptHyperLogLog()
    return histogram
  }

  /** Visits the registers that are above zero. Opcodes that cover more or fewer registers than there are mean corruption (CVE-2025-32023). */
  private visitSparse(visit: (index: number, value: number) => void): void {
    let first = 0
    for (let at = HEADER_BYTES; at < this.bytes.length;) {
      const { value, span, sizeBytes } = opcodeAt(this.bytes, at)
      if (first + span > REGISTER_COUNT) throw new CorruptHyperLogLog()
      if (value > 0) for (let index = first; index < first + span; index++) visit(index, value)
      first += span
      at += sizeBytes
    }
    if (first !== REGISTER_COUNT) throw new CorruptHyperLogLog()
  }
}

/** The cardinality of registers that were merged from several HyperLogLogs (hllCount, HLL_RAW). */
export function cardinalityOf(registers: Uint8Array): bigint {
  const histogram = emptyHistogram()
  for (const value of registers) histogram[value]!++
  return integerOf(estimateCardinality(histogram))
}

function integerOf(cardinality: number): bigint {
  return cardinality < 2 ** 63 ? BigInt(cardinality) : NO_CARDINALITY
}
