import { describe, expect, it } from 'vitest'
import { cutToWidth, displayWidth, nextBoundary, previousBoundary } from '../../../src-main/terminal/display-width.ts'

describe('how much room a text takes on a terminal', () => {
  it.each([
    ['plain', 5],
    ['été', 3],
    ['e\u0301', 1],
    ['한국어', 6],
    ['ᄒ', 2],
    ['忠', 2],
    ['ひらがな', 8],
    ['ＡＢ', 4],
    ['Россия', 6],
    ['😀', 2],
    ['a\u200bb', 2],
    ['', 0],
  ])('%j: %i columns', (text, columns) => expect(displayWidth(text)).toBe(columns))

  it('a text is cut before the character that does not fit', () => {
    expect([0, 1, 2, 3, 4].map((columns) => cutToWidth('a한b', columns))).toEqual(['', 'a', 'a', 'a한', 'a한b'])
  })

  it('the cursor goes over what a reader takes for one character', () => {
    const text = 'e\u0301👩‍🚀한'
    const ends: number[] = []
    for (let at = 0; at < text.length; at = nextBoundary(text, at)) ends.push(at)
    expect(ends).toEqual([0, 2, 7])
    expect(ends.map((end) => previousBoundary(text, nextBoundary(text, end)))).toEqual(ends)
  })
})
