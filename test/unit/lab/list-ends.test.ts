import { expect, it } from 'vitest'
import { keysOfList } from '../../../src-main/lab/key-list.ts'

it.each([
  ['"a","b"\n"c",', ['a', 'b', 'c']],
  ['a\tb\nc\t', ['a', 'b', 'c']],
  ['key,ttl\na,1\nb,', ['a', 'b']],
  ['ttl;key\r\n1;a\r\n;', ['a']],
])('a table that ends with an empty cell, and no line end, has all its keys: %j', (text, keys) => {
  expect(keysOfList(text)).toEqual(keys)
  expect(keysOfList(`${text}\n`)).toEqual(keys)
})
