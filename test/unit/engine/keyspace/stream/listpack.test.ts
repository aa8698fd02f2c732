import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  backLength,
  elementBytes,
  integerElement,
  ListpackReader,
  textElement,
} from '../../../../../src-main/engine/keyspace/types/stream/listpack-text.ts'
import { StreamNode } from '../../../../../src-main/engine/keyspace/types/stream/stream-node.ts'
import { toWide } from '../../../../../src-main/engine/keyspace/wide-integer.ts'

const hex = (bytes: string): string => Buffer.from(bytes, 'latin1').toString('hex')

describe('an element of a listpack has the bytes redis-server 7.0 gives it', () => {
  it.each([
    ['0', '0001'],
    ['127', '7f01'],
    ['128', 'c08002'],
    ['-1', 'dfff02'],
    ['4095', 'cfff02'],
    ['4096', 'f1001003'],
    ['-4096', 'd00002'],
    ['-4097', 'f1ffef03'],
    ['32767', 'f1ff7f03'],
    ['32768', 'f200800004'],
    ['-32768', 'f1008003'],
    ['-32769', 'f2ff7fff04'],
    ['8388607', 'f2ffff7f04'],
    ['8388608', 'f30000800005'],
    ['-8388608', 'f200008004'],
    ['-8388609', 'f3ffff7fff05'],
    ['2147483647', 'f3ffffff7f05'],
    ['2147483648', 'f4000000800000000009'],
    ['-2147483648', 'f30000008005'],
    ['-2147483649', 'f4ffffff7fffffffff09'],
    ['9007199254740993', 'f4010000000000200009'],
    ['9223372036854775807', 'f4ffffffffffffff7f09'],
    ['-9223372036854775808', 'f4000000000000008009'],
    ['9223372036854775808', '933932323333373230333638353437373538303814'],
    ['', '8001'],
    ['007', '8330303704'],
    ['a', '816102'],
    ['\xc3\xa0', '82c3a003'],
  ])('%s', (text, bytes) => {
    expect(hex(textElement(text))).toBe(bytes)
    expect(new ListpackReader(`\0\x01${textElement(text)}`, 2).string()).toBe(text)
  })

  // Before the text its length, after it that of the whole element.
  it.each([
    [63, 'bf', '40'],
    [64, 'e040', '42'],
    [125, 'e07d', '7f'],
    [126, 'e07e', '0180'],
    [4095, 'efff', '2081'],
    [4096, 'f000100000', '2085'],
    [16_377, 'f0f93f0000', '7ffe'],
    [16_378, 'f0fa3f0000', '00ffff'],
    [16_379, 'f0fb3f0000', '018080'],
    [2_097_145, 'f0f9ff1f00', '7ffffe'],
    [2_097_146, 'f0faff1f00', '00ffffff'],
  ])('a text of %i bytes', (length, head, back) => {
    const text = 'x'.repeat(length)
    const element = textElement(text)
    const headLength = head.length / 2
    expect([
      hex(element.slice(0, headLength)),
      element.slice(headLength, headLength + length) === text,
      hex(element.slice(headLength + length)),
    ]).toEqual([head, true, back])
    expect(elementBytes(element, 0)).toBe(headLength + length)
    expect(new ListpackReader(element).string() === text).toBe(true)
  })

  it.each([
    [268_435_454, '7ffffffe'],
    [268_435_455, '00ffffffff'],
    [2 ** 32 - 1, '0fffffffff'],
  ])('the length %i behind it', (length, bytes) => {
    expect(hex(backLength(length))).toBe(bytes)
  })

  it('is unknown where a listpack ends', () => {
    expect([elementBytes('\xff', 0), elementBytes('\xf5', 0), elementBytes('', 0)]).toEqual([-1, -1, -1])
  })
})

describe('a reader of a listpack', () => {
  const texts = fc.array(
    fc.oneof(
      fc.string({ maxLength: 5 }),
      fc.constantFrom('x'.repeat(64), 'x'.repeat(130), 'x'.repeat(5000)),
      fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }).map(String),
      fc.integer({ min: -5000, max: 5000 }).map(String),
      fc.integer().map(String),
    ),
    { minLength: 1, maxLength: 12 },
  )

  it('finds every element from either end', async () => {
    await fc.assert(
      fc.property(texts, fc.nat(), (all, number) => {
        const latin = all.map((text) => Buffer.from(text).toString('latin1'))
        const reader = new ListpackReader(latin.map(textElement).join(''))
        expect(latin.map(() => reader.string())).toEqual(latin)
        const end = reader.at
        const at = number % latin.length
        reader.back(latin.length - at)
        expect(reader.string()).toBe(latin[at])
        reader.at = 0
        reader.skip(at)
        expect(reader.string()).toBe(latin[at])
        reader.skip(latin.length - at - 1)
        expect(reader.at).toBe(end)
      }),
    )
  })

  it('reads integers as numbers', async () => {
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.bigInt({ min: -(2n ** 63n), max: 2n ** 63n - 1n }),
          fc.bigInt({ min: -70_000n, max: 70_000n }),
          fc.bigInt({ min: -(2n ** 32n), max: 2n ** 32n }),
        ),
        (value) => {
          const reader = new ListpackReader(integerElement(toWide(value)) + integerElement(7))
          expect([reader.integer(), reader.integer()]).toEqual([toWide(value), 7])
        },
      ),
      { numRuns: 300 },
    )
  })

  it.each(['', 'a', 'x'.repeat(64), 'x'.repeat(5000)])('refuses a text where an integer must be (%#)', (text) => {
    expect(() => new ListpackReader(textElement(text)).integer()).toThrow(
      'A text stands where a listpack holds an integer.',
    )
  })

  it('refuses the end where an integer must be', () => {
    for (const end of ['\xff', '\xf5'])
      expect(() => new ListpackReader(end).integer()).toThrow('A text stands where a listpack holds an integer.')
  })
})

describe('a node of a stream has the bytes redis-server 7.0 gives it', () => {
  const node = new StreamNode({ ms: 1_526_919_030_474, seq: 5 }, ['temp', 'unit'])
  node.append({ ms: 1_526_919_030_474, seq: 5 }, ['temp', '21', 'unit', 'C'])
  node.append({ ms: 1_526_919_030_474, seq: 6 }, ['temp', '-300', 'unit', 'C'])
  node.append({ ms: 1_526_919_030_999, seq: 0 }, ['other', 'x'])
  node.append({ ms: 1_526_919_031_000, seq: 0 }, ['temp', '1', 'unit', 'F'])
  /** The listpack, entry by entry; an entry begins with its flags, of which the lowest says that it was deleted. */
  const listpackOf = (live: number, dead: number, flags: readonly number[]): string =>
    `5b0000001f000${live}010${dead}0102018474656d700584756e6974050001` +
    `0${flags[0]}010001000115018143020501` +
    `0${flags[1]}0100010101ded4028143020501` +
    `0${flags[2]}01c20d02dffb020101856f74686572068178020601` +
    `0${flags[3]}01c20e02dffb0201018146020501ff`

  it.each([
    ['as it was made', [], listpackOf(4, 0, [2, 2, 0, 2])],
    ['with an entry deleted', [{ ms: 1_526_919_030_999, seq: 0 }], listpackOf(3, 1, [2, 2, 1, 2])],
    [
      'with its first entry deleted, too',
      [
        { ms: 1_526_919_030_999, seq: 0 },
        { ms: 1_526_919_030_474, seq: 5 },
      ],
      listpackOf(2, 2, [3, 2, 1, 2]),
    ],
  ])('%s', (_, deleted, bytes) => {
    const copy = node.copy()
    for (const id of deleted) expect([copy.delete(id), copy.delete(id)]).toEqual([true, false])
    expect(hex(copy.encode())).toBe(bytes)
    expect([copy.live, copy.dead, copy.sizeBytes]).toEqual([4 - deleted.length, deleted.length, bytes.length / 2])
    expect(copy.lastId()).toEqual({ ms: 1_526_919_031_000, seq: 0 })
  })

  it('and says that it cannot tell how many elements it has beyond 65534', () => {
    const large = new StreamNode({ ms: 1, seq: 0 }, ['f'])
    for (let seq = 0; seq < 13_105; seq++) large.append({ ms: 1, seq }, ['f', 'v'])
    const count = (): string => hex(large.encode().slice(4, 6))
    // Each entry has five elements, and the node five before them.
    expect(count()).toBe('faff')
    large.append({ ms: 2, seq: 0 }, ['f', 'v'])
    expect(count()).toBe('ffff')
    large.append({ ms: 3, seq: 0 }, ['f', 'v'])
    expect(count()).toBe('ffff')
  })
})
