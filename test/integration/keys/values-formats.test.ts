import { gzipSync } from 'node:zlib'
import * as fc from 'fast-check'
import { afterAll, describe, expect, it } from 'vitest'
import type { FormatChoice, Shown } from '../../../src-main/keys/formats/format-data.ts'
import { Formatter } from '../../../src-main/keys/formats/formatter.ts'
import { plainFormatOf, plainView, wholeStretch } from '../../../src-main/keys/formats/plain-view.ts'
import { bytesFromTyped, typedText } from '../../../src-main/keys/formats/typed-value.ts'
import { safePayload } from '../../../src-main/services/safe-payload.ts'
import { sample } from './values-samples.ts'

const formatter = new Formatter(60_000)
afterAll(() => formatter.stop())

const show = (value: Buffer | string, choice: FormatChoice = 'auto', part = 0): Promise<Shown> =>
  formatter.show(wholeStretch(Buffer.from(value)), choice, part)
const inOneLine = async (value: Buffer): Promise<string> =>
  show(value).then(({ formats, text }) => `${formats.join('+')} ${text.replace(/\n */g, ' ')}`)

describe('what real producers wrote', { timeout: 60_000 }, () => {
  it.each(['gzip', 'zstd'] as const)('%s of JSON, whose long number stays exact', async (name) => {
    expect(await inOneLine(sample(name))).toBe(`${name}+json { "id": 12345678901234567890, "name": "键" }`)
    expect((await show(sample(name))).editable).toBeUndefined()
  })

  it('MessagePack, with keys of any type in their order', async () => {
    expect(await inOneLine(sample('msgpack'))).toBe(
      'msgpack { "id": 18446744073709551615, 2: "键", 1: b"\\xff\\x00", "list": [ null, -1.5 ] }',
    )
    expect((await show(gzipSync(sample('msgpack')), 'msgpack')).formats).toEqual(['gzip', 'msgpack'])
  })

  it.each(['pickle0', 'pickle2', 'pickle5'] as const)(
    '%s, with long and negative numbers and a cycle',
    async (name) => {
      const text = await inOneLine(sample(name))
      expect(text).toContain(
        'pickle { "big": 1180591620717411303424, "minus": -1099511627776, "text": "é键\\n", "none": None, "user": ',
      )
      expect(text).toMatch(
        /__main__\.User.*"name": "张三", "me": <cycle> }, "od": collections\.OrderedDict { "a": 1 }, 1: /,
      )
    },
  )

  it('a pickle that asks for a call only shows it', async () => {
    expect(await inOneLine(sample('pickleCall'))).toBe('pickle posix.system [ "echo hello" ]')
  })

  it('Java, with signs, a cycle and collections', async () => {
    const text = await inOneLine(sample('java'))
    for (const part of [
      'java F$U { "age": -3, "id": -9007199254740993',
      '"c": F$C.RED',
      'java.time.Ser {',
      'java.util.ArrayList [ "x" ]',
      'java.util.HashMap { "a": -1 }',
      '"name": "张三"',
      '"self": <cycle>',
    ])
      expect(text).toContain(part)
  })

  it('PHP, whose strings are bytes; references are named as the reason', async () => {
    expect(await inOneLine(sample('php'))).toBe(
      'php { "user": User { "name": "张三", "id": 9223372036854775807, "raw": "\\xff\\x00", "tags": [ "a", null, 1.5, true ] } }',
    )
    expect(await show(sample('phpReference'))).toMatchObject({
      formats: ['text'],
      problem: 'references and enums of PHP can’t be read',
    })
  })

  it('data that only starts like a format is shown plainly, unless that format was chosen', async () => {
    expect(await show('[INFO] started')).toMatchObject({ formats: ['text'], problem: undefined })
    expect(await show('[INFO] started', 'json')).toMatchObject({
      text: '[INFO] started',
      problem: expect.stringContaining('JSON'),
    })
    for (const name of ['gzip', 'zstd', 'java'] as const)
      expect(await show(sample(name).subarray(0, 30))).toMatchObject({
        formats: ['exact'],
        problem: expect.any(String),
      })
  })
})

describe('bombs', { timeout: 120_000 }, () => {
  it.each([
    ['gzip of zeros', gzipSync(Buffer.alloc(20 << 20)), 'auto', /more than 16 MB/],
    ['zstd of zeros', sample('zstdBomb'), 'auto', /more than 16 MB/],
    ['zstd that asks for a window of 1 GB', sample('zstdWindow'), 'auto', /more than 16 MB/],
    ['a pickle of 2^60 strings', sample('pickleLaughs'), 'auto', /more than 16 MB/],
    ['deep JSON', '['.repeat(2000) + ']'.repeat(2000), 'json', /deeper/],
    ['deep PHP', 'a:1:{i:0;'.repeat(50_000), 'auto', /deeper/],
    ['MessagePack that declares 4 billion items', Buffer.from('ddffffffff', 'hex'), 'msgpack', /length/],
    [
      'MessagePack that declares a million items again and again',
      Buffer.from('dd000f4240'.repeat(200_000), 'hex'),
      'msgpack',
      /damaged/,
    ],
    [
      'MessagePack of seven million empty byte strings and maps',
      Buffer.from(`97${`dd000f4240${'c400'.repeat(100_000)}${'80'.repeat(900_000)}`.repeat(7)}`, 'hex'),
      'msgpack',
      /more than 384 MB/,
    ],
  ] as const)('%s', async (_, value, choice, reason) => {
    expect((await show(value, choice)).problem).toMatch(reason)
    expect((await show('{}')).formats).toEqual(['json'])
  })

  it('decoding that takes too long is ended', async () => {
    const hasty = new Formatter(1)
    expect((await hasty.show(wholeStretch(sample('pickleLaughs')), 'auto', 0)).problem).toBe(
      'it takes more than 0.001 s',
    )
  })
})

describe('editing', () => {
  it('any bytes come back the same from the page', async () => {
    const piece = fc.oneof(
      fc.constantFrom('\r\n', '\n', '\r', '\ufeff', '\u200b', '\u200d', '"', '\\', ' ', '键'),
      fc.string({ unit: 'binary', maxLength: 2 }),
    )
    const bytes = fc.oneof(
      fc.uint8Array().map((each) => Buffer.from(each)),
      fc.array(piece).map((pieces) => Buffer.from(pieces.join(''))),
    )
    await fc.assert(
      fc.property(bytes, (value) => {
        const { editable } = safePayload(plainView(wholeStretch(value), plainFormatOf(wholeStretch(value)), 0), true)
        // A text field turns each CR into LF.
        expect(bytesFromTyped({ ...editable!, text: editable!.text.replace(/\r\n?/g, '\n') })).toBe(
          value.toString('latin1'),
        )
      }),
      { numRuns: 2000 },
    )
  })

  it('a text keeps its BOM and CRLF, also in new lines', () => {
    const typed = typedText(Buffer.from('\ufeffa\r\nb\r\n'))!
    expect(typed.text).toBe('a\nb\n')
    expect(bytesFromTyped({ ...typed, text: 'a\nnew\nb\n' })).toBe('\xef\xbb\xbfa\r\nnew\r\nb\r\n')
  })

  it.each([
    '{"b":1.0,"2":[],"b":"\\u00e9 , :","n":7}',
    '{"a": [1, {}], "n": 7}',
    '{\r\n\t"n" : 7\r\n}\r\n',
    '\ufeff{"n":7}\n',
  ])('JSON changes only where it was edited: %j', { timeout: 60_000 }, async (json) => {
    const { editable } = await show(json)
    expect(editable!.as).toBe('json')
    expect(bytesFromTyped({ ...editable!, text: editable!.text.replace('7', '8') })).toBe(
      Buffer.from(json.replace('7', '8')).toString('latin1'),
    )
  })

  it('broken JSON and a missing quote are refused', () => {
    expect(() => bytesFromTyped({ as: 'json', text: '{a}' })).toThrow('This is not JSON')
    for (const text of ['"a\\x00', 'a', '"a" "b"', ''])
      expect(() => bytesFromTyped({ as: 'exact', text })).toThrow('double quotes')
  })

  it('a text is editable up to 32 KB and 3,000 lines', async () => {
    for (const text of ['x'.repeat(32_768), '\n'.repeat(2999)])
      expect([(await show(text)).editable?.text === text, (await show(`${text}\n`)).isTooLongToEdit]).toEqual([
        true,
        true,
      ])
  })

  it('the parts of a long text join to the whole, and none is editable', async () => {
    const text = 'a键😀'.repeat(40_000).slice(1)
    const parts = await Promise.all([0, 1, 2].map((part) => show(text, 'auto', part)))
    expect(parts.map((each) => each.text).join('') === text).toBe(true)
    expect(parts.map(({ partCount, editable }) => [partCount, editable])).toEqual(Array(3).fill([3, undefined]))
  })
})
