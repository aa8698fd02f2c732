import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Bytes } from '../../../../../src-main/shared/bytes.ts'
import {
  murmurHash64A,
  REGISTER_COUNT,
  registerOf,
} from '../../../../../src-main/engine/keyspace/hyperloglog/element-register.ts'
import { cardinalityOf, HyperLogLog } from '../../../../../src-main/engine/keyspace/hyperloglog/hyperloglog.ts'
import { elementFor, plainMurmur } from './murmur.ts'

/** hll-sparse-max-bytes, as it is by default. */
const LIMIT_BYTES = 3000

function counting(elements: Iterable<Bytes>, limitBytes = LIMIT_BYTES): HyperLogLog {
  const counted = HyperLogLog.empty()
  for (const element of elements) counted.add(element, limitBytes)
  return counted
}

const users = (count: number, from = 1): Bytes[] => Array.from({ length: count }, (_, index) => `user:${from + index}`)
/** All registers, a character each. */
const registersOf = (counted: HyperLogLog): string => {
  const registers = new Uint8Array(REGISTER_COUNT)
  counted.mergeInto(registers)
  return Buffer.from(registers).toString('latin1')
}

describe('an element', () => {
  it('has the hash that MurmurHash64A gives it, whatever its length and bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 40 }), (bytes) => {
        const text = Buffer.from(bytes).toString('latin1')
        const { high, low } = murmurHash64A(text)
        expect((BigInt(high) << 32n) | BigInt(low)).toBe(plainMurmur(text))
      }),
      { numRuns: 300 },
    )
  })

  it.each([
    [0, 1],
    [16383, 2],
    [5, 18],
    [77, 31],
    [1, 32],
    [9, 33],
    [4711, 40],
    [8, 50],
    [300, 51],
  ])('falls into register %i with a run of %i', (index, run) => {
    expect(registerOf(elementFor(index, run))).toEqual({ index, run })
  })
})

describe('the bytes are those of redis-server 7.0', () => {
  // What PFDEBUG DECODE replies after a PFADD for each register and value.
  it.each<[string, [number, number][], string, string]>([
    ['no element', [], '', 'Z:16384'],
    ['the first register', [[0, 1]], '1', 'v:1,1 Z:16383'],
    ['the last register', [[16383, 1]], '1', 'Z:16383 v:1,1'],
    [
      'equal ones side by side',
      [
        [10, 3],
        [11, 3],
        [12, 3],
        [13, 3],
        [14, 3],
      ],
      '11111',
      'z:10 v:3,4 v:3,1 Z:16369',
    ],
    [
      'the same from behind',
      [
        [14, 3],
        [13, 3],
        [12, 3],
        [11, 3],
        [10, 3],
      ],
      '11111',
      'z:10 v:3,1 v:3,4 Z:16369',
    ],
    [
      'a gap closed',
      [
        [10, 2],
        [12, 2],
        [11, 2],
      ],
      '111',
      'z:10 v:2,3 Z:16371',
    ],
    [
      'one within a run',
      [
        [10, 2],
        [11, 2],
        [12, 2],
        [13, 2],
        [11, 5],
      ],
      '11111',
      'z:10 v:2,1 v:5,1 v:2,2 Z:16370',
    ],
    [
      'one raised to its neighbours',
      [
        [10, 5],
        [11, 2],
        [12, 5],
        [11, 5],
      ],
      '1111',
      'z:10 v:5,3 Z:16371',
    ],
    [
      'zeros that fit the short form',
      [
        [63, 1],
        [128, 1],
        [193, 1],
      ],
      '111',
      'z:63 v:1,1 z:64 v:1,1 z:64 v:1,1 Z:16190',
    ],
    [
      'one zero more',
      [
        [64, 1],
        [130, 1],
      ],
      '11',
      'z:64 v:1,1 Z:65 v:1,1 Z:16253',
    ],
    ['the greatest value there is room for', [[5, 32]], '1', 'z:5 v:32,1 Z:16378'],
    [
      'values that are no greater',
      [
        [5, 4],
        [5, 3],
        [5, 4],
      ],
      '100',
      'z:5 v:4,1 Z:16378',
    ],
    [
      'the first of a run',
      [
        [20, 1],
        [21, 1],
        [22, 1],
        [20, 7],
      ],
      '1111',
      'z:20 v:7,1 v:1,2 Z:16361',
    ],
    [
      'the last of a run',
      [
        [20, 1],
        [21, 1],
        [22, 1],
        [22, 7],
      ],
      '1111',
      'z:20 v:1,2 v:7,1 Z:16361',
    ],
    [
      'runs too long to be joined',
      [
        [20, 1],
        [21, 1],
        [23, 1],
        [24, 1],
        [22, 1],
      ],
      '11111',
      'z:20 v:1,3 v:1,2 Z:16359',
    ],
    [
      'a few of all this',
      [
        [100, 1],
        [102, 1],
        [104, 1],
        [101, 1],
        [103, 1],
        [105, 2],
        [106, 2],
        [105, 1],
        [99, 2],
        [100, 2],
      ],
      '1111111011',
      'Z:99 v:2,2 v:1,4 v:2,2 Z:16277',
    ],
  ])('after %s', (_, raises, replies, opcodes) => {
    const counted = HyperLogLog.empty()
    expect(
      raises.map(([register, value]) => Number(counted.add(elementFor(register, value), LIMIT_BYTES))).join(''),
    ).toBe(replies)
    expect(counted.describeSparse()).toBe(opcodes)
    expect(counted.findCardinality()).toBe(BigInt(new Set(raises.map(([register]) => register)).size))
  })

  it.each([
    [0, 0n, false, 18, '6892f6e9'],
    [1000, 1007n, false, 1911, 'b3584b33'],
    [2000, 2008n, true, 12304, 'a1506b78'],
    [5000, 5024n, true, 12304, 'a86e1a4e'],
  ])('after %i elements', (count, cardinality, isDense, sizeBytes, sha1) => {
    const counted = counting(users(count))
    expect([counted.findCardinality(), counted.isDense]).toEqual([cardinality, isDense])
    const bytes = counted.toBytes()
    expect([bytes.length, createHash('sha1').update(bytes, 'latin1').digest('hex').slice(0, 8)]).toEqual([
      sizeBytes,
      sha1,
    ])
  })

  it('registers are packed once a value is too great, or the opcodes would outgrow their limit', () => {
    expect(counting([elementFor(5, 32)]).isDense).toBe(false)
    expect(counting([elementFor(5, 33)]).isDense).toBe(true)
    const elements = [1000, 2000, 3000].map((register) => elementFor(register, 2))
    expect(counting(elements.slice(0, 2), 24).toBytes()).toHaveLength(24)
    expect(counting(elements, 24).isDense).toBe(true)
    expect(registersOf(counting(elements, 24))).toBe(registersOf(counting(elements)))
  })

  it('stay with runs beyond the limit as long as they need no more room', () => {
    const counted = counting([elementFor(5, 3), elementFor(9000, 3)])
    expect([counted.add(elementFor(5, 7), 0), counted.isDense, counted.describeSparse()]).toEqual([
      true,
      false,
      'z:5 v:7,1 Z:8994 v:3,1 Z:7383',
    ])
    expect([counted.add(elementFor(6, 1), 0), counted.isDense]).toEqual([true, true])
  })

  it('are read again as they were written, also with registers packed, which rise one by one', () => {
    const written = counting([...[4, 5, 6, 7].map((register) => elementFor(register, 9)), elementFor(8, 33)])
    const counted = HyperLogLog.from(written.toBytes())!
    expect([counted.isDense, counted.toBytes() === written.toBytes()]).toEqual([true, true])
    const raises = [
      [5, 9],
      [5, 8],
      [5, 10],
      [6, 51],
      [7, 32],
      [16_383, 31],
      [16_383, 31],
      [0, 1],
    ] as const
    expect(raises.map(([register, value]) => counted.add(elementFor(register, value), LIMIT_BYTES))).toEqual([
      false,
      false,
      true,
      true,
      true,
      true,
      false,
      true,
    ])
    expect([0, 3, 4, 5, 6, 7, 8, 9, 16_382, 16_383].map((register) => counted.register(register))).toEqual([
      1, 0, 9, 10, 51, 32, 33, 0, 0, 31,
    ])
  })
})

describe('the cardinality', () => {
  it('is kept with the bytes until a register rises', () => {
    const counted = counting(users(8))
    expect(counted.cachedCardinality).toBeUndefined()
    counted.findCardinality()
    const again = HyperLogLog.from(counted.toBytes())!
    expect([again.cachedCardinality, again.add('user:1', LIMIT_BYTES), again.cachedCardinality]).toEqual([
      8n,
      false,
      8n,
    ])
    expect([again.add('user:9', LIMIT_BYTES), again.cachedCardinality]).toEqual([true, undefined])
    expect([again.findCardinality(), again.cachedCardinality]).toEqual([9n, 9n])
  })

  // What PFCOUNT replies to registers that are all alike.
  it.each([
    [0, 0n],
    [1, 23_637n],
    [50, -(2n ** 63n)],
    [51, -(2n ** 63n)],
    [63, -(2n ** 63n)],
  ])('of registers that are all %i is that of redis-server', (value, cardinality) => {
    expect(cardinalityOf(new Uint8Array(REGISTER_COUNT).fill(value))).toBe(cardinality)
  })
})

describe('a merge', () => {
  it.each([
    ['few into few', 30, 40],
    ['few into many', 3000, 40],
    ['many into few', 40, 3000],
    ['many into many', 3000, 4000],
  ])('of %s counts what either has counted', (_, ours, theirs) => {
    const merged = counting(users(ours))
    const other = counting(users(theirs, 21))
    const all = counting([...users(ours), ...users(theirs, 21)])
    const registers = new Uint8Array(REGISTER_COUNT)
    for (const source of [merged, other]) source.mergeInto(registers)
    expect(cardinalityOf(registers)).toBe(all.findCardinality())
    merged.raiseAll(registers, LIMIT_BYTES)
    expect(registersOf(merged)).toBe(registersOf(all))
    expect(merged.isDense).toBe(all.isDense)
    merged.makeDense()
    expect([merged.isDense, merged.toBytes().length, merged.findCardinality()]).toEqual([
      true,
      12_304,
      all.findCardinality(),
    ])
    expect(Buffer.from(registers.map((__, index) => merged.register(index))).toString('latin1')).toBe(registersOf(all))
  })
})

describe('a string that is no HyperLogLog', () => {
  const sparse = (opcodes: Bytes): Bytes => `HYLL\x01${'\0'.repeat(10)}\x80${opcodes}`

  it.each([
    ['is too short', 'HYLL\x01'],
    ['has another beginning', `HYLX${sparse('\x7f\xff').slice(4)}`],
    ['has an encoding nobody knows', `HYLL\x02${'\0'.repeat(12_299)}`],
    ['lacks a register', `HYLL\0${'\0'.repeat(12_298)}`],
    ['has a byte too many', `HYLL\0${'\0'.repeat(12_300)}`],
  ])('%s', (_, text) => {
    expect(HyperLogLog.from(text)).toBeUndefined()
  })

  it.each([
    ['fall short of all registers', '\x7f\xfe'],
    ['go beyond the last one', '\x7f\xff\0'],
    ['go beyond it with a value', '\x7f\xff\x80'],
    ['are none', ''],
  ])('is called corrupt when its runs %s', (_, opcodes) => {
    const damaged = (): HyperLogLog => HyperLogLog.from(sparse(opcodes))!
    const error = { name: 'CorruptHyperLogLog' }
    expect(() => damaged().findCardinality()).toThrow(expect.objectContaining(error))
    expect(() => damaged().mergeInto(new Uint8Array(REGISTER_COUNT))).toThrow(expect.objectContaining(error))
    expect(() => damaged().makeDense()).toThrow(expect.objectContaining(error))
  })

  it('is called corrupt when an element falls behind its last run', () => {
    const damaged = HyperLogLog.from(sparse('\x7f\xfe'))!
    expect(() => damaged.add(elementFor(16_383, 1), LIMIT_BYTES)).toThrow(
      expect.objectContaining({ name: 'CorruptHyperLogLog' }),
    )
    expect(damaged.add(elementFor(16_382, 1), LIMIT_BYTES)).toBe(true)
  })
})
