import { expect, it } from 'vitest'
import { LaterWrites } from '../../../src-main/proxy/single/later-writes.ts'

const names = (prefix: string, count: number): string[] => Array.from({ length: count }, (_, at) => `${prefix}:${at}`)

it('never gives too early a time, however full it is', () => {
  const table = new LaterWrites(2000)
  const timeOf = (at: number): number => 1 + ((at * 7919) % 5000)
  names('key', 5000).forEach((key, at) => table.note(0, key, timeOf(at)))
  expect(names('key', 5000).filter((key, at) => table.lastArrivalMs(0, key) < timeOf(at))).toEqual([])
})

it('tells 400,000 later writes from other keys in 16 MB, beside any number of earlier ones', () => {
  const table = new LaterWrites(16 * 1024 ** 2)
  for (const key of names('session', 400_000)) table.note(0, key, 2000)
  for (const key of names('loaded', 1_000_000)) table.note(0, key, 1000)
  expect(names('user', 100_000).filter((key) => table.lastArrivalMs(0, key) > 1000).length).toBeLessThan(3)
})
