import { Readable } from 'node:stream'
import { expect, it } from 'vitest'
import { Crc64 } from '../../../../src-main/engine/replication/rdb/crc64.ts'
import { DumpCutter, type DumpedKey } from '../../../../src-main/engine/replication/rdb/dump-cutter.ts'

const sealed = (bytes: string): string =>
  bytes + new Crc64().update(Buffer.from(bytes, 'latin1')).littleEndian().toString('latin1')
const [TEXT, TIME, ID] = ['\x02ab', 't'.repeat(8), 'i'.repeat(16)]

async function keysOf(file: string, chunkBytes = 1, cutter = new DumpCutter()): Promise<DumpedKey[]> {
  const chunks = (file.match(new RegExp(`[^]{1,${chunkBytes}}`, 'g')) ?? []).map((chunk) =>
    Buffer.from(chunk, 'latin1'),
  )
  return (await Readable.from(cutter.keysIn(Readable.from(chunks))).toArray()).flat()
}

const stream = (counters: number, groupCounters: number, times: string): string =>
  `\x01${TEXT}${TEXT}${'\x09'.repeat(counters)}\x01${TEXT}${'\x09'.repeat(groupCounters)}\x01${ID}${TIME}\x09\x01${TEXT}${times}\x01${ID}`

it.each([
  [0, '\xc0\x07'],
  [1, `\x02${TEXT}${TEXT}`],
  [3, `\x02${TEXT}\x031.5${TEXT}\xfd`],
  [4, `\x01${TEXT}${TEXT}`],
  [5, `\x01${TEXT}${TIME}`],
  [7, `\x09\x05${TEXT}\0`],
  [18, `\x01\x02${TEXT}`],
  [15, stream(3, 2, TIME)],
  [19, stream(8, 3, TIME)],
  [21, stream(8, 3, TIME + TIME)],
  [22, `\x01${TEXT}${TEXT}${TIME}`],
  [24, `${TIME}\x01\x09${TEXT}${TEXT}`],
  [25, TIME + TEXT],
])('a value of type %i becomes a payload as it is', async (type, value) => {
  const code = String.fromCharCode(type)
  expect(await keysOf(sealed(`VALKEY080${code}\x01k${value}\xff`))).toEqual([
    { database: 0, key: 'k', dump: sealed(`${code}${value}\x50\0`), expiresAtMs: undefined },
  ])
})

const PRODUCERS = `\x09\x09\x01${TEXT}\x02${TEXT}\x09\x09${TEXT}\x09\x09\x09\x09`

it.each([
  ['a stream with ids of producers', '\x1a', stream(8, 3, TIME + TIME) + PRODUCERS],
  ['a stream with released entries', '\x1b', `${stream(8, 3, TIME + TIME)}\x01${ID}${PRODUCERS}`],
  ['an array', '\x1c', `\x04\0\0\0${TEXT}\x01\x01${TIME}\x02\x02${TIME}\x03\x03${TEXT}`],
  ['an array with a position to insert at', '\x1c', `\x01\x01\x09\0\0${TEXT}`],
  ['a key with what a module has attached', `\xf3\x01meta\x05${TEXT}\0\0`, TEXT],
])('%s of Redis 8.8 becomes a payload as it is', async (_, head, value) => {
  expect(await keysOf(sealed(`REDIS0014${head}\x01k${value}\xff`))).toEqual([
    { database: 0, key: 'k', dump: sealed(`${head}${value}\x0e\0`), expiresAtMs: undefined },
  ])
})

const FILE = sealed(
  `REDIS0012\xfa\x05ctime\x012\xfa${TEXT}${TEXT}\xf5${TEXT}\xf7\x09\x02\x02\0\xf3${TEXT}\x01\x01\x02\xfe\x03\xfb\x09\x09\xf4\x09\x09\x09\xfc\x07\0\0\0\0\0\0\0\xf8\x09\0\x01a${TEXT}\xf9\xc8\0\x01b${TEXT}\xfd\x02\0\0\0\0\x01c${TEXT}\xff`,
)

it.each([1, 5, 1000])(
  'what stands between keys gives their database and expiry, in chunks of %i bytes',
  async (chunkBytes) => {
    const cutter = new DumpCutter()
    expect(
      (await keysOf(FILE, chunkBytes, cutter)).map(({ database, key, expiresAtMs }) => [database, key, expiresAtMs]),
    ).toEqual([
      [3, 'a', 7],
      [3, 'b', undefined],
      [3, 'c', 2000],
    ])
    expect([cutter.madeAtMs, cutter.libraries]).toEqual([2000, ['ab']])
  },
)

it('a file that is cut anywhere, changed or of another kind is refused', async () => {
  for (let size = 0; size < FILE.length; size++)
    await expect(keysOf(FILE.slice(0, size), 16)).rejects.toMatchObject({
      fault: 'truncated',
      message: 'it is cut short',
    })
  await expect(keysOf(FILE.replace('ab', 'xy'))).rejects.toThrow('Wrong RDB checksum')
  await expect(keysOf('REDIS0005\xff')).rejects.toThrow('cut short')
  await expect(keysOf('REDIS0099\x63\x01k')).rejects.toMatchObject({
    fault: 'unsupported',
    message: 'it has a value of the unknown type 99',
  })
  await expect(keysOf('REDIS0014\x1c\x01k\x01\0\0\x04')).rejects.toThrow('unknown array element 4')
  for (const start of ['xREDIS001', 'REDIS001x']) await expect(keysOf(start)).rejects.toThrow('it is no RDB file')
})

it('a file may have no checksum', async () => {
  for (const file of ['REDIS0004\xff', `REDIS0010\xff${'\0'.repeat(8)}`]) expect(await keysOf(file)).toEqual([])
})
