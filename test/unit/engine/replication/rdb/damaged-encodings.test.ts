import { describe, expect, it } from 'vitest'
import { ByteSource } from '../../../../../src-main/engine/replication/rdb/byte-source.ts'
import { readScoreText } from '../../../../../src-main/engine/replication/rdb/double-text.ts'
import { decodeIntset, encodeIntset } from '../../../../../src-main/engine/replication/rdb/intset.ts'
import { readLength, readLengthOrEncoding } from '../../../../../src-main/engine/replication/rdb/length.ts'
import { decodeListpack, encodeListpack } from '../../../../../src-main/engine/replication/rdb/listpack.ts'
import { lzfDecompress } from '../../../../../src-main/engine/replication/rdb/lzf.ts'
import { readObject } from '../../../../../src-main/engine/replication/rdb/object-reader.ts'
import { OBJECT_TYPE } from '../../../../../src-main/engine/replication/rdb/object-type.ts'
import { readBlob, readString } from '../../../../../src-main/engine/replication/rdb/string-encoding.ts'
import { decodeZiplist } from '../../../../../src-main/engine/replication/rdb/ziplist.ts'
import { decodeZipmap } from '../../../../../src-main/engine/replication/rdb/zipmap.ts'

const source = (...bytes: number[]): ByteSource => new ByteSource(Buffer.from(bytes))
/** A packed structure's bytes, as a string that holds it. */
const blob = (...bytes: number[]): number[] => [bytes.length, ...bytes]
const listpack = (count: number, ...elements: number[]): number[] => [
  elements.length + 7,
  0,
  0,
  0,
  count,
  0,
  ...elements,
  255,
]
const ziplist = (tail: number, count: number, ...entries: number[]): number[] => [
  entries.length + 11,
  0,
  0,
  0,
  tail,
  0,
  0,
  0,
  count,
  0,
  ...entries,
  255,
]
const [A, B] = [97, 98]

describe('what contradicts itself is refused, with the reason', () => {
  it.each<[string, string, () => unknown]>([
    ['a listpack without room for one', 'listpack is too short', () => decodeListpack(Buffer.from([6, 0, 0, 0, 0, 0]))],
    [
      'a listpack of another size',
      'listpack size does not match',
      () => decodeListpack(Buffer.from([8, 0, 0, 0, 0, 0, 255])),
    ],
    [
      'a listpack with another count',
      'listpack count does not match',
      () => decodeListpack(Buffer.from(listpack(2, 5, 1))),
    ],
    [
      'a listpack without its end',
      'listpack has no end mark',
      () => decodeListpack(Buffer.from([9, 0, 0, 0, 1, 0, 5, 1, 254])),
    ],
    [
      'a listpack whose element has another length',
      'listpack back length does not match',
      () => decodeListpack(Buffer.from(listpack(1, 0x81, A, 1))),
    ],
    [
      'a listpack with an unknown element',
      'unknown listpack encoding 245',
      () => decodeListpack(Buffer.from(listpack(1, 0xf5, 1))),
    ],
    ['a ziplist without room for one', 'ziplist is too short', () => decodeZiplist(Buffer.alloc(10))],
    [
      'a ziplist of another size',
      'ziplist size does not match',
      () => decodeZiplist(Buffer.from([12, 0, 0, 0, 10, 0, 0, 0, 0, 0, 255])),
    ],
    [
      'a ziplist with another count',
      'ziplist count does not match',
      () => decodeZiplist(Buffer.from(ziplist(10, 2, 0, 1, A))),
    ],
    [
      'a ziplist with another tail',
      'ziplist tail does not match',
      () => decodeZiplist(Buffer.from(ziplist(11, 1, 0, 1, A))),
    ],
    [
      'a ziplist whose entry links to nowhere',
      'ziplist back link does not match',
      () => decodeZiplist(Buffer.from(ziplist(13, 2, 0, 1, A, 4, 1, B))),
    ],
    [
      'a ziplist that ends twice',
      'ziplist ends before its end',
      () => decodeZiplist(Buffer.from(ziplist(10, 1, 255, 255))),
    ],
    [
      'a ziplist without its end',
      'ziplist has no end mark',
      () => decodeZiplist(Buffer.from([...ziplist(10, 1, 0, 1, A).slice(0, -1), 1])),
    ],
    [
      'a ziplist with an unknown entry',
      'unknown ziplist encoding 255',
      () => decodeZiplist(Buffer.from(ziplist(10, 1, 0, 255))),
    ],
    ['a zipmap whose field has no value', 'zipmap field has no value', () => decodeZipmap(Buffer.from([1, 1, A, 255]))],
    [
      'a zipmap that goes on',
      'zipmap goes on after its end',
      () => decodeZipmap(Buffer.from([1, 1, A, 1, 0, B, 255, 0])),
    ],
    [
      'a zipmap with another count',
      'zipmap count does not match',
      () => decodeZipmap(Buffer.from([2, 1, A, 1, 0, B, 255])),
    ],
    ['an intset without its head', 'intset is too short', () => decodeIntset(Buffer.from([2, 0, 0, 0]))],
    [
      'an intset of odd width',
      'intset has an unknown integer width',
      () => decodeIntset(Buffer.from([3, 0, 0, 0, 1, 0, 0, 0, 1, 0, 0])),
    ],
    [
      'an intset of another size',
      'intset size does not match',
      () => decodeIntset(Buffer.from([2, 0, 0, 0, 2, 0, 0, 0, 1, 0])),
    ],
    [
      'an intset with a number twice',
      'intset is not in ascending order',
      () => decodeIntset(Buffer.from([2, 0, 0, 0, 2, 0, 0, 0, 5, 0, 5, 0])),
    ],
    [
      'a text where a length belongs',
      'an encoded string stands where a length belongs',
      () => readLength(source(0xc0)),
    ],
    ['a length of no known kind', 'unknown length encoding 130', () => readLength(source(0x82))],
    ['a text of no known kind', 'unknown string encoding 4', () => readString(source(0xc4))],
    ['a compression that promises too much', 'LZF size is out of reach', () => lzfDecompress(Buffer.from([0, A]), 529)],
    [
      'a compression that gives more',
      'LZF data is longer than announced',
      () => lzfDecompress(Buffer.from([1, A, B]), 1),
    ],
    [
      'a compression that gives less',
      'LZF data is shorter than announced',
      () => lzfDecompress(Buffer.from([0, A]), 2),
    ],
    [
      'a compression that reaches before its start',
      'LZF match reaches before the start',
      () => lzfDecompress(Buffer.from([0, A, 32, 1]), 4),
    ],
    ['a compression cut off in a text', 'LZF literal run is cut off', () => lzfDecompress(Buffer.from([2, A, B]), 3)],
    ['a compression cut off in a repetition', 'LZF match is cut off', () => lzfDecompress(Buffer.from([0, A, 32]), 4)],
    ['a score that is none', 'score is not a number', () => readScoreText(source(3, A, B, A))],
    ['a score of NaN', 'score is NaN', () => readScoreText(source(253))],
    [
      'a list node of no known kind',
      'unknown quicklist container 3',
      () => readObject(source(1, 3, 0), OBJECT_TYPE.listQuicklist2),
    ],
    [
      'a list node with nothing in it',
      'quicklist node is empty',
      () => readObject(source(1, 1, 0), OBJECT_TYPE.listQuicklist2),
    ],
    ['an empty list', 'aggregate without elements', () => readObject(source(0), OBJECT_TYPE.list)],
    [
      'a packed hash with a field twice',
      'listpack with dup elements',
      () => readObject(source(...blob(...listpack(4, 1, 1, 2, 1, 1, 1, 3, 1))), OBJECT_TYPE.hashListpack),
    ],
    [
      'a packed hash with a field alone',
      'field without value',
      () => readObject(source(...blob(...listpack(1, 1, 1))), OBJECT_TYPE.hashListpack),
    ],
    [
      'a packed sorted set with a member alone',
      'member without score',
      () => readObject(source(...blob(...listpack(1, 1, 1))), OBJECT_TYPE.zsetListpack),
    ],
    [
      'a sorted set with a member twice',
      'sorted set holds a member twice',
      () => readObject(source(2, 1, A, 254, 1, A, 255), OBJECT_TYPE.zset),
    ],
    ['a set with a member twice', 'set holds a member twice', () => readObject(source(2, 1, A, 1, A), OBJECT_TYPE.set)],
    ['a type nobody knows', 'unknown object type 99', () => readObject(source(0), 99)],
    ['what ends too early', '5 bytes announced, 2 left', () => source(1, 2).bytes(5)],
  ])('%s', (_, reason, read) => {
    expect(read).toThrow(reason)
  })
})

describe('numbers and texts at the edge of each encoding', () => {
  it.each([
    ['-4097', [0xf1, 0xff, 0xef, 3]],
    ['32767', [0xf1, 0xff, 0x7f, 3]],
    ['32768', [0xf2, 0, 0x80, 0, 4]],
    ['-32769', [0xf2, 0xff, 0x7f, 0xff, 4]],
    ['-8388608', [0xf2, 0, 0, 0x80, 4]],
    ['8388608', [0xf3, 0, 0, 0x80, 0, 5]],
    ['-8388609', [0xf3, 0xff, 0xff, 0x7f, 0xff, 5]],
    ['2147483647', [0xf3, 0xff, 0xff, 0xff, 0x7f, 5]],
    ['2147483648', [0xf4, 0, 0, 0, 0x80, 0, 0, 0, 0, 9]],
    ['-2147483649', [0xf4, 0xff, 0xff, 0xff, 0x7f, 0xff, 0xff, 0xff, 0xff, 9]],
  ])('%s in a listpack', (text, bytes) => {
    const packed = encodeListpack([text])
    expect([...packed]).toEqual(listpack(1, ...bytes))
    expect(decodeListpack(packed)).toEqual([text])
  })

  it.each([
    [['-32768', '32767'], 2],
    [['32768'], 4],
    [['-32769'], 4],
    [['-2147483648', '2147483647'], 4],
    [['2147483648'], 8],
    [['-2147483649'], 8],
  ])('%j in an intset', (members, width) => {
    const packed = encodeIntset(members)!
    expect([packed.readUInt32LE(0), packed.length]).toEqual([width, 8 + members.length * width])
    expect(decodeIntset(packed)).toEqual(members)
  })

  it('a word is in no intset', () => {
    expect(encodeIntset(['1', 'one'])).toBeUndefined()
  })

  it.each<[number[], object]>([
    [[63], { length: 63 }],
    [[0x40, 64], { length: 64 }],
    [[0x7f, 0xff], { length: 16383 }],
    [[0x80, 0, 0, 0x40, 0], { length: 16384 }],
    [[0x81, 0, 0, 0, 1, 0, 0, 0, 0], { length: 2 ** 32 }],
    [[0xc3], { encoding: 3 }],
  ])('a length of %j', (bytes, expected) => {
    expect(readLengthOrEncoding(source(...bytes))).toEqual(expected)
  })

  it('a packed structure may stand there compressed, or as a number', () => {
    expect(readBlob(source(0xc3, 4, 6, 0, A, 96, 0)).toString()).toBe('aaaaaa')
    expect(readBlob(source(0xc1, 0x39, 0x30)).toString()).toBe('12345')
  })

  it.each([
    ['1e3', 1000],
    ['+2.5', 2.5],
    ['.5', 0.5],
    ['inf', Infinity],
    ['+INF', Infinity],
    ['Infinity', Infinity],
    ['-inf', -Infinity],
    ['-infinity', -Infinity],
    ['5.', 5],
  ])('the score %s', (text, score) => {
    expect(readScoreText(source(text.length, ...Buffer.from(text)))).toBe(score)
  })
})
