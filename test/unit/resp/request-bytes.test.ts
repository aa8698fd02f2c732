import { expect, it } from 'vitest'
import { requestBytes } from '../../../src-main/resp/request-bytes.ts'

it.each([0, 1, 255, 256, 70_000])('an argument of %i bytes is sent with its length', (length) => {
  const value = '\xff'.repeat(length)
  expect(requestBytes(['SET', 'a\r\n', value])).toBe(`*3\r\n$3\r\nSET\r\n$3\r\na\r\n\r\n$${length}\r\n${value}\r\n`)
})

it('a request without arguments is an empty array', () => {
  expect(requestBytes([])).toBe('*0\r\n')
})
