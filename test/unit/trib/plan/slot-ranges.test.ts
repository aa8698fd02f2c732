import { expect, it } from 'vitest'
import { moveSteps } from '../../../../src-main/trib/plan/move-steps.ts'
import { normalRanges, countSlots, rangesOf, slotsOf } from '../../../../src-main/shared/slots.ts'

const SLOTS = [0, 1, 2, 5, 7, 8, 16383]
const RANGES = [
  [0, 2],
  [5, 5],
  [7, 8],
  [16383, 16383],
] as const

it('slots are told as ranges, and back', () => {
  expect(rangesOf(SLOTS)).toEqual(RANGES)
  expect(slotsOf(RANGES)).toEqual(SLOTS)
  expect(countSlots(RANGES)).toBe(7)
  expect(countSlots([])).toBe(0)
})

it('ranges that overlap or come in any order name each slot once', () => {
  expect(
    normalRanges([
      [7, 8],
      [16383, 16383],
      [1, 2],
      [0, 1],
      [5, 5],
      [8, 8],
    ]),
  ).toEqual(RANGES)
})

it('moves become steps, but for those without slots', () => {
  expect(
    moveSteps([
      { sourceId: 'a', targetId: 'b', slots: SLOTS },
      { sourceId: 'c', targetId: 'b', slots: [] },
    ]),
  ).toEqual([{ do: 'move-slots', sourceId: 'a', targetId: 'b', ranges: RANGES }])
})
