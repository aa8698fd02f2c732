import { expect, it } from 'vitest'
import { greatest, least } from '../../../src-main/shared/extremes.ts'

it('finds extremes among more numbers than a stack holds', () => {
  const numbers = Array.from({ length: 1_000_000 }, (_, i) => (i * 7919) % 1_000_003)
  expect([least(numbers), greatest(numbers)]).toEqual([0, 1_000_002])
  expect([greatest([]), least([])]).toEqual([-Infinity, Infinity])
})
