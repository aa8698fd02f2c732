import { expect, it } from 'vitest'
import { requestBytes } from '../../../../src-main/resp/request-bytes.ts'
import { fingerprint, fingerprintOf } from '../../../../src-main/trib/mover/fingerprint.ts'
import type { KeyCopy } from '../../../../src-main/trib/mover/restore-request.ts'
import { bulksOf } from '../../../../src-main/trib/mover/slot-texts.ts'

/* The digests are what redis-server 7.0 answers to `redis.sha1hex(cmsgpack.pack({ keys, values, ends }))`. */

const COPIES = new Map<string, KeyCopy>([
  ['a', { kind: 'text', bytes: '1', endsAtMs: 1_800_000_000_000, endsThereAtMs: 0 }],
  ['\xff', { kind: 'text', bytes: '', endsAtMs: -1, endsThereAtMs: 0 }],
])

it('stands for names and values, and for expiry times if asked', () => {
  expect(fingerprintOf(COPIES, false)).toBe('fef7016c49e078365cb361937352122a93b2763f')
  expect(fingerprintOf(COPIES, true)).toBe('be34c814516eed655bb8147471c1a2a24910f6e9')
})

it.each([
  [0, 0, '623880264a85fa54acc9441b32c88f4a3b6f9e37'],
  [15, 31, '25dfd892cb059e5f42f2b7a1d8202c1208a72de7'],
  [16, 32, '6f175d4d67cfaa4356c933ac079144d391297b4a'],
  [1, 255, '02690a21c149f2c85a9f870fc95a8613c3b294cd'],
  [1, 256, '046bc775ee5c1233b395cd6e502ccc4693822ee8'],
  [1, 65_535, 'd5b87cc5d0ee6984a8bd7d7cbe7a3d9382fc5dec'],
  [16, 65_536, '3fb119e4dffc12df68fb55a843a43abd2a55765d'],
  [65_535, 0, '8a9ce68351c4660124eabc073783048172acda0f'],
  [65_536, 1, 'de639e5e5b0834f8f0610b752734121d245fdfe0'],
])('is the same as a script makes of %i values of %i bytes', (count, length, digest) => {
  const values = Array.from({ length: count }, () => 'x'.repeat(length))
  expect(fingerprint([], values, [])).toBe(digest)
  expect(fingerprint([], bulksOf(Buffer.from(requestBytes(values)))!, [])).toBe(digest)
})
