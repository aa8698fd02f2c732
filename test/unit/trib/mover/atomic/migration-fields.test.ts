import { expect, it } from 'vitest'
import { readRanges } from '../../../../../src-main/trib/mover/atomic/migration-fields.ts'

it('reads ranges and single slots, and no range in an empty field', () => {
  expect(readRanges('0-10 20')).toEqual([
    [0, 10],
    [20, 20],
  ])
  expect(readRanges('')).toEqual([])
})
