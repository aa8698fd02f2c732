import { describe, expect, it } from 'vitest'
import { bytesFromText } from '../../../src-main/shared/text.ts'
import { bytesFromExact, exactText } from '../../../src-main/shared/quoting/exact-text.ts'
import { safePayload } from '../../../src-main/services/safe-payload.ts'
import { HOSTILE_CORPUS } from '../../tools/support/hostile-corpus.ts'
import { anyBytes } from '../../tools/support/words.ts'

describe('exact text', () => {
  it.each([
    ['user:1', 'user:1'],
    ['用户 一', '用户 一'],
    ['a\\x00b', 'a\\x00b'],
    ['', '""'],
    ['blank ', '"blank "'],
    ['"a"', '"\\"a\\""'],
    ['用户\n', '"用户\\n"'],
    ['a\u00a0b', '"a\\xc2\\xa0b"'],
    ['键\u202enimda', '"键\\xe2\\x80\\xaenimda"'],
    ['a\u3164', '"a\\xe3\\x85\\xa4"'],
  ])('writes %j as %s', (text, exact) => {
    expect(exactText(bytesFromText(text))).toBe(exact)
  })

  it('reaches the page unchanged and comes back as the same bytes', async () => {
    const all = [
      ...HOSTILE_CORPUS,
      ...(await anyBytes(3, 5000)),
      ...Array.from({ length: 256 }, (_, byte) => String.fromCharCode(byte)),
      "'a'",
      ' "a"',
      'a"b',
      '\xef\xbf\xbd',
    ]
    expect(
      all.filter((bytes) => bytesFromExact(JSON.parse(JSON.stringify(safePayload(exactText(bytes))))) !== bytes),
    ).toEqual([])
  })
})
