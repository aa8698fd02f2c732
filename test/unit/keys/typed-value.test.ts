import { expect, it } from 'vitest'
import { bytesFromTyped } from '../../../src-main/keys/formats/typed-value.ts'
import { exactText, inQuotes } from '../../../src-main/shared/quoting/exact-text.ts'

it.each([
  [String.raw`"a\0b"`, String.raw`\0`],
  [String.raw`"\xff\x1"`, String.raw`\x`],
  [String.raw`"\\\u4e2d"`, String.raw`\u`],
])('exact bytes %s are refused, since redis-cli would drop a backslash', (text, escape) => {
  expect(() => bytesFromTyped({ as: 'exact', text })).toThrow(`${escape} is no escape`)
})

it('every byte is read back as it is shown', () => {
  const all = String.fromCharCode(...Array.from({ length: 256 }, (_, byte) => byte))
  expect(bytesFromTyped({ as: 'exact', text: exactText(all) })).toBe(all)
  expect(bytesFromTyped({ as: 'exact', text: inQuotes(String.raw`C:\0\u`) })).toBe(String.raw`C:\0\u`)
})
