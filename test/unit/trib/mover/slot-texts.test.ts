import { describe, expect, it } from 'vitest'
import { fingerprintOf } from '../../../../src-main/trib/mover/fingerprint.ts'
import { restoreRequest } from '../../../../src-main/trib/mover/restore-request.ts'
import { bulksOf, SlotTexts } from '../../../../src-main/trib/mover/slot-texts.ts'

const reply = (...items: readonly string[]): Buffer =>
  Buffer.from(`*${items.length}\r\n${items.map((item) => `$${item.length}\r\n${item}\r\n`).join('')}`, 'latin1')
const KEYS = ['a', '{b}:\r\n$1', '\xff\0'.repeat(40), 'd', 'e']
const VALUES = ['', '1', '\r\n*2\r\n', 'x'.repeat(70), 'y'.repeat(20_000)]

describe('the keys of a slot as they came over the wire', () => {
  it('are asked for, restored and compared as if a string had been made of each', () => {
    const texts = new SlotTexts(bulksOf(reply(...KEYS))!, bulksOf(reply(...VALUES))!)
    const copies = texts.copies()
    expect([...copies].map(([key, { bytes }]) => [key, bytes])).toEqual(KEYS.map((key, i) => [key, VALUES[i]]))
    expect(texts.restoreRequest().equals(restoreRequest(copies))).toBe(true)
    expect(texts.fingerprint()).toEqual(fingerprintOf(copies, false))
  })

  it.each([
    ['an error', '-ERR no\r\n'],
    ['a value that is no string', '*2\r\n$1\r\na\r\n$-1\r\n'],
    ['a number alone', ':0\r\n'],
    ['a number', '*1\r\n:1\r\n'],
  ])('are read in the general way after %s', (_, text) => expect(bulksOf(Buffer.from(text))).toBeUndefined())
})

it.each([
  ['long names', 'k'.repeat(500), ''],
  ['long values', '', 'v'.repeat(500)],
  ['next to nothing', '', ''],
])('nothing is cut off where keys have %s', (_, name, value) => {
  const keys = [...'abcdefghijklmnopqrstuvwxyz'].map((letter) => name + letter)
  const texts = new SlotTexts(bulksOf(reply(...keys))!, bulksOf(reply(...keys.map(() => value)))!)
  expect(texts.restoreRequest().equals(restoreRequest(texts.copies()))).toBe(true)
  expect(texts.fingerprint()).toEqual(fingerprintOf(texts.copies(), false))
})
