import { expect, it } from 'vitest'
import { unknownEscapeIn } from '../../../src-main/shared/quoting/inline.ts'

it.each([
  [String.raw`SET k "\u4e2d"`, String.raw`\u`],
  [String.raw`SET k "C:\new\dir"`, String.raw`\d`],
  [String.raw`SET 'it"s' a"\x4"`, String.raw`\x`],
])('finds the unknown escape in %j', (line, escape) => expect(unknownEscapeIn(line)).toBe(escape))

it.each([String.raw`SET k '{"a":"\u4e2d"}'`, String.raw`SET k C:\dir`, String.raw`SET k "\\u\x00\"\n"`])(
  'finds none in %j',
  (line) => expect(unknownEscapeIn(line)).toBeUndefined(),
)
