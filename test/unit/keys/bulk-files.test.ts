import * as fc from 'fast-check'
import Papa from 'papaparse'
import { describe, expect, it } from 'vitest'
import { textFromBytes } from '../../../src-main/shared/text.ts'
import { csvLine, csvText } from '../../../src-main/shared/csv.ts'
import { bytesFromExact } from '../../../src-main/shared/quoting/exact-text.ts'
import { FLAWS } from '../../../src-main/keys/bulk/file-item.ts'
import { itemsOfFile } from '../../../src-main/keys/bulk/read-file.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { inEnglish } from '../../tools/support/in-english.ts'
import { SAVED_FORMS } from '../../tools/support/saved-forms.ts'

/** Each key as `line key=value`, each bad line as `line: reason`. @param chunkBytes of the chunks after the first, which has 100 */
async function read(file: string | Buffer, chunkBytes = 64 * 1024): Promise<string[]> {
  const bytes = Buffer.from(file)
  const chunks = bytes.length === 0 ? [] : [bytes.subarray(0, 100)]
  for (let at = 100; at < bytes.length; at += chunkBytes) chunks.push(bytes.subarray(at, at + chunkBytes))
  const said: string[] = []
  for await (const items of itemsOfFile(chunks)) {
    for (const item of items) {
      if ('piece' in item)
        said.push(
          textFromBytes(
            `${item.line} ${item.piece.key}=${'bytes' in item.piece.value ? item.piece.value.bytes : item.piece.value.form}`,
          ),
        )
      else if ('flaw' in item) said.push(inEnglish(item.flaw))
      else if ('line' in item) said.push(`${item.line}: ${'bad' in item ? inEnglish(item.bad) : 'header'}`)
    }
  }
  return said
}

describe('a cell of CSV', () => {
  it('gives back the same bytes, and has nothing at which a spreadsheet could begin a formula', async () => {
    const check = (bytes: string): void => {
      const [[cell, next], ...rest] = Papa.parse<string[]>(csvLine([{ bytes }, 'next']), {
        delimiter: ',',
        skipEmptyLines: true,
      }).data as [string[]]
      expect([bytesFromExact(cell!), next, rest]).toEqual([bytes, 'next', []])
      expect(cell).toMatch(/^[\p{L}_{["][^;\t\r\n]*$/u)
    }
    HOSTILE_CORPUS.forEach(check)
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 12 }), (bytes) => check(Buffer.from(bytes).toString('latin1'))),
    )
    await fc.assert(fc.property(fc.string({ unit: fc.constantFrom(...'a1=;,"\'\\ x') }), check))
  })

  it.each(['=1+1', '007', 'TRUE', 'Wahr', 'MARCH1', 'Mon 1/2/2024', 'R$ 5', '上午10:00'])(
    'puts %s in quotes',
    (text) => {
      expect(csvLine([text])).toBe(`"""${text}"""\r\n`)
    },
  )

  it('leaves ordinary names and numbers as they are', () => {
    expect(csvText([['user:1', '用户:1', 'market:7', -1.5, undefined, NaN, 'a b']])).toBe(
      '\ufeffuser:1,用户:1,market:7,-1.5,,,"a b"\r\n',
    )
  })
})

describe('a table to import', () => {
  it.each(SAVED_FORMS)('is read in $form, however it is cut into chunks', async ({ save }) => {
    const text =
      'Keys of the shop\n\nValue;KEY\n"a;""b""";用户:1\n\n;\n007;a longer name that goes beyond the first chunk of the file\n"""x""";"last"\n;empty'
    for (const chunkBytes of [1, 7, 1000])
      expect(await read(save(text), chunkBytes)).toEqual([
        '4 用户:1=a;"b"',
        '7 a longer name that goes beyond the first chunk of the file=007',
        '8 last="x"',
        '9 empty=',
      ])
  })

  it('may have tabs, spaces after commas, mixed line ends, and line ends in a value', async () => {
    expect(await read('key\tvalue\na\t1,5\r\nb\t"x\r\ny\r"\r\nc\t3"\r\n')).toEqual([
      '2 a=1,5',
      '3 b=x\r\ny\r',
      '6 c=3"',
    ])
    expect(await read('key, value\na, 1\n')).toEqual(['2 a=1'])
  })

  it('has no value cut at a separator in quotes that follow a space', async () => {
    for (const header of ['key, value, comment', 'key,value,comment']) {
      expect(await read(`${header}\na, "hello, world"\nb," ""open",\n`)).toEqual([
        expect.stringMatching(/^2: a space before an opening quote/),
        expect.stringMatching(/^3 b= ?"open$/),
      ])
    }
  })

  it('has each bad line named by its number', async () => {
    expect(
      await read(
        'key,type,ttl,value\na,,,1,2\n,,,x\nb\nc,,1.000,x\nd,hash,,{\ne,hash,,[1]\nf,Set,60,"[""m""]"\ng,,,"open\nh,,,1\n',
      ),
    ).toEqual([
      expect.stringMatching(/^2: it has more cells/),
      '3: it has no key',
      '4: it has no cell for the value',
      expect.stringMatching(/^5: its ttl/),
      expect.stringMatching(/^6: .*not JSON/),
      '7: its value does not have the form of a hash: [["field","value"]]',
      '8 f=set',
      '9: its quotes do not match, so nothing was read up to line 10',
    ])
  })

  it.each([
    ...[
      'ttl_ms',
      'seconds_left',
      'remaining_seconds',
      'duration_ms',
      'days left',
      '有効期限',
      'pttl',
      'TTL in seconds',
      'expires_at',
      'expireAt',
      'Expiration date',
      'keyTTL',
      'timeout',
      'Valid until',
      'Time to live',
      'seconds',
      'Duration',
      'time_left',
      'delete_at',
      '有效期',
    ].map((name) => [name, 'an expiry']),
    ...['field', 'Field name', 'hashKey', 'member', 'score', '字段'].map((name) => [name, 'a field']),
    ...['Data type', 'key_type', 'datatype', '数据类型'].map((name) => [name, 'a type']),
    ...['database', 'DB', 'db_index', 'dbNumber', '数据库'].map((name) => [name, 'a database']),
  ])('is refused for the column %s, which looks like %s', async (name, what) => {
    await expect(read(`key,${name},value\na,1,b\n`)).rejects.toThrow(`the column "${name}" looks like ${what}`)
  })

  it('may have other columns', async () => {
    expect(await read('key,value,Owner,description,settled,feedback,size,\na,1,b,c,d,e,f,\n')).toEqual(['2 a=1'])
  })

  it('has no Unix time taken for a TTL', async () => {
    expect(await read(`key,value,expiry\na,1,${Math.round(Date.now() / 1000)}\nb,2,31536000\n`)).toEqual([
      expect.stringMatching(/^2: its ttl looks like a Unix time/),
      '3 b=2',
    ])
  })

  it.each(['20270131', '2027-01-31', '202701311200', '1400000000', '2147483647'])(
    'does not take %s under "expires" for seconds',
    async (cell) => {
      expect(await read(`key,value,expires\na,1,${cell}\n`)).toEqual([expect.stringMatching(/^2: its (ttl|expiry) /)])
    },
  )

  it.each(['ttl', 'expires (s)', 'expiry_seconds'])('takes seconds that look like a date under "%s"', async (name) => {
    expect(await read(`key,value,${name}\na,1,20270131\n`)).toEqual(['2 a=1'])
  })

  it('keeps its quotes, unless it has the columns of an export', async () => {
    expect(await read('key,type,value\na,string,"""C:\\temp"""\n\'tis\',string,\'tis\'\n')).toEqual([
      '2 a="C:\\temp"',
      "3 'tis'='tis'",
    ])
    expect(await read('Node;Slot;Key;Type;TTL;Value\n;;"""=1""";string;;"""007"""\n')).toEqual(['2 =1=007'])
  })

  it('has a row that repeats the header counted', async () => {
    expect(await read('key,value\nkey,value\nb,2\n')).toEqual(['2: header', '3 b=2'])
  })

  it('has no key made of its row of totals', async () => {
    expect(await read('key,type,ttl,value,slot,node,note\nTotal,,60,,,,\n')).toEqual([
      '2: it looks like a row of totals',
    ])
    expect(await read('key,value,ttl\ntotal,5,60\nTotal,,60\n')).toEqual([
      '2 total=5',
      '3: it looks like a row of totals',
    ])
  })

  it('is noticed if an export wrote it and it is cut off', async () => {
    expect(await read('key,type,ttl,value,slot,node,note\r\na,string,,whole,1,n,\r\nb,string,,hal')).toEqual([
      '2 a=whole',
      '3: it is cut off',
      FLAWS.cut,
    ])
  })

  it.each([
    ['no header', 'a,1\nb,2\n'],
    ['same meaning', 'key,value,Value\n'],
    ['UTF-8', Buffer.from('key,value\nk,\xe9t\xe9\n', 'latin1')],
    ['DUMP payloads in hex', '61,00036f6e650c00cd2583b4a692df57,-1\n'],
    ['list of commands', 'SET a "b"\nHSET h f v\n'],
    ['--pipe', '*3\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\nb\r\n'],
    ['workbook', 'PK\x03\x04'],
    ['empty', ''],
    ['one JSON document', '[\n{"key":"a"}]'],
  ])('is refused with the cause: %s', async (cause, file) => {
    await expect(read(file)).rejects.toThrow(cause)
  })
})

describe('JSON Lines to import', () => {
  const HEAD = '{"format":"slotscope-keys","version":1}\n'
  const part = (number: number, more: boolean): string =>
    `{"key":"big","type":"string","part":${number},"more":${more},"value":"${number}"}\n`
  const end = (keyCount: number, isComplete = true): string =>
    `${JSON.stringify({ end: true, keyCount, isComplete })}\n`

  it.each(SAVED_FORMS)('are read in $form', async ({ save }) => {
    expect(
      await read(
        save(`${HEAD}{"key":"键","value":{"base64":"YQ=="}}\n\n${part(1, true)}${part(2, false)}${end(2)}`),
        1,
      ),
    ).toEqual(['2 键=a', '4 big=1', '4 big=2'])
  })

  it('show what is missing', async () => {
    const missing = '2: a part of its value is missing in the file'
    expect(await read(HEAD + part(1, true))).toEqual(['2 big=1', missing, FLAWS.cut])
    expect(await read(HEAD + part(1, true) + part(3, true) + part(4, false) + end(1))).toEqual(['2 big=1', missing])
    expect(await read(HEAD + end(1, false))).toEqual([FLAWS.incomplete, FLAWS.miscounted])
  })

  it('have no expiry in seconds taken for one that has passed, and no field with two values', async () => {
    expect(
      await read(
        '{"key":"a","value":"1","expiresAtMs":1900000000}\n{"key":"h","type":"hash","value":[["f","1",60]]}\n{"key":"h","type":"Hash","value":[["f","1"],["f","2"]]}\n',
      ),
    ).toEqual([
      expect.stringMatching(/^1: its expiry is not/),
      expect.stringMatching(/^2: its expiry is not/),
      expect.stringMatching(/^3: it has a field or member twice/),
    ])
  })

  it('have no field that is passed over in silence', async () => {
    expect(await read('{"key":"a","value":"1","ttl":5}\n{"key":"b","value":1}\n[1]\n')).toEqual([
      '1: its field "ttl" is missing, wrong or unknown',
      '2: its value does not have the form of a string: "text"',
      '3: it is not one JSON object',
    ])
  })
})
