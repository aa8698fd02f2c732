import { expect, it } from 'vitest'
import { LineBuffer } from '../../../src-main/terminal/line-buffer.ts'

it.each([
  ['wordRight', 'set|  键 1', 'set  键| 1'],
  ['wordRight', 'set|  ', 'set  |'],
  ['wordLeft', 'set 键  |1', 'set |键  1'],
  ['killWordForward', 'set|  键 1', 'set| 1'],
  ['killWordBack', 'set 键  |1', 'set |1'],
] as const)('%s passes blanks first, and then one word: %s', (move, before, after) => {
  const line = new LineBuffer()
  line.set(before.replace('|', ''))
  line.cursor = before.indexOf('|')
  line[move]()
  expect(`${line.text.slice(0, line.cursor)}|${line.text.slice(line.cursor)}`).toBe(after)
})
