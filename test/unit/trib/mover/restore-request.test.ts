import { expect, it } from 'vitest'
import { crc64 } from '../../../../src-main/engine/replication/rdb/crc64.ts'
import { type KeyCopy, restoreRequest } from '../../../../src-main/trib/mover/restore-request.ts'

const copy = (bytes: string, more: Partial<KeyCopy> = {}): KeyCopy => ({
  kind: 'text',
  bytes,
  endsAtMs: -1,
  endsThereAtMs: 0,
  ...more,
})

/** What DUMP gives for a string, as redis-server writes it with the length in so many bytes. */
function payload(length: readonly number[], value: string): Buffer {
  const body = Buffer.concat([Buffer.from([0, ...length]), Buffer.from(value, 'latin1'), Buffer.from([6, 0])])
  const checksum = Buffer.alloc(8)
  checksum.writeBigUInt64LE(crc64(body))
  return Buffer.concat([body, checksum])
}

it.each([
  ['nothing', '', [0]],
  ['63 bytes', 'a'.repeat(63), [63]],
  ['64 bytes', 'b'.repeat(64), [0x40, 64]],
  ['16383 bytes of any kind', '\xff\0\r\n'.repeat(4095) + 'abc', [0x7f, 0xff]],
  ['16384 bytes', 'c'.repeat(16384), [0x80, 0, 0, 0x40, 0]],
])('frames a string of %s as a payload of DUMP', (_, value, length) => {
  const dump = payload(length, value)
  expect(
    restoreRequest(new Map([['key', copy(value)]])).equals(
      Buffer.concat([
        Buffer.from(`*4\r\n$14\r\nRESTORE-ASKING\r\n$3\r\nkey\r\n$1\r\n0\r\n$${dump.length}\r\n`),
        dump,
        Buffer.from('\r\n'),
      ]),
    ),
  ).toBe(true)
})

it('passes payloads on as they are, and gives each key its own end', () => {
  const copies = new Map([
    ['a', copy('\x01dump', { kind: 'dump' })],
    ['b', copy('\x02dump', { kind: 'dump', endsAtMs: 5, endsThereAtMs: 1_700_000_000_000 })],
    ['c', copy('\x03dump', { kind: 'dump', endsAtMs: 5, endsThereAtMs: 99_999_999_999_999 })],
  ])
  expect(restoreRequest(copies).toString('latin1')).toBe(
    '*4\r\n$14\r\nRESTORE-ASKING\r\n$1\r\na\r\n$1\r\n0\r\n$5\r\n\x01dump\r\n*5\r\n$14\r\nRESTORE-ASKING\r\n$1\r\nb\r\n$13\r\n1700000000000\r\n$5\r\n\x02dump\r\n$6\r\nABSTTL\r\n' +
      '*5\r\n$14\r\nRESTORE-ASKING\r\n$1\r\nc\r\n$14\r\n99999999999999\r\n$5\r\n\x03dump\r\n$6\r\nABSTTL\r\n',
  )
})
