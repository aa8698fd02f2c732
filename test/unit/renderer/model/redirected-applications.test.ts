import { expect, it } from 'vitest'
import type { RedirectedApplication } from '../../../../src-main/contract/model.ts'
import { doesNotLearn } from '../../../../src-renderer/features/trace/redirected-applications.ts'

const asking = (moved: number, repeated: number, connections: number): boolean =>
  doesNotLearn({ moved, repeated, connections } as RedirectedApplication)

it('an application does not learn when most of many redirects repeat, more often than its connections account for', () => {
  expect(asking(30, 20, 5)).toBe(true)
})

it.each([
  ['few repeats', 19, 19, 1],
  ['repeats that are the smaller half', 40, 20, 1],
  ['a slot table on each connection', 30, 20, 10],
])('%s are the way of things', (_, moved, repeated, connections) => {
  expect(asking(moved, repeated, connections)).toBe(false)
})
