import { describe, expect, it } from 'vitest'
import {
  asciiLower,
  asciiTrim,
  asciiTrimEnd,
  asciiTrimStart,
  asciiUpper,
  isBlank,
} from '../../../src-main/shared/ascii.ts'

const EVERY_BYTE = Array.from({ length: 256 }, (_, byte) => String.fromCharCode(byte)).join('')
const BEYOND_ASCII = EVERY_BYTE.slice(128)

describe('letters and blanks of C', () => {
  it('change the case of the 26 letters, and of no other byte', () => {
    expect(asciiLower(EVERY_BYTE)).toBe(EVERY_BYTE.slice(0, 65) + 'abcdefghijklmnopqrstuvwxyz' + EVERY_BYTE.slice(91))
    expect(asciiUpper(EVERY_BYTE)).toBe(EVERY_BYTE.slice(0, 97) + 'ABCDEFGHIJKLMNOPQRSTUVWXYZ' + EVERY_BYTE.slice(123))
  })

  it('are six blanks', () => {
    expect([...EVERY_BYTE].filter(isBlank)).toEqual(['\t', '\n', '\v', '\f', '\r', ' '])
    expect(isBlank(undefined)).toBe(false)
  })

  it('leave a text whole that ends in half a character', () => {
    expect(asciiTrim(` \t${BEYOND_ASCII}\r\n`)).toBe(BEYOND_ASCII)
    expect(asciiTrimStart(' a ')).toBe('a ')
    expect(asciiTrimEnd(' a ')).toBe(' a')
    expect(asciiTrim('\v\f ')).toBe('')
  })

  it('take nothing for nothing', () => {
    expect([asciiLower(undefined), asciiUpper(undefined), asciiTrim(undefined)]).toEqual([
      undefined,
      undefined,
      undefined,
    ])
  })
})
