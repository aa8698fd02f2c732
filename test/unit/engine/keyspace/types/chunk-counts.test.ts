import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { ChunkCounts } from '../../../../../src-main/engine/keyspace/types/chunk-counts.ts'

function countsOf(sizes: readonly number[]): ChunkCounts {
  const counts = new ChunkCounts()
  counts.rebuild(sizes)
  return counts
}

/** What comes before each chunk, and where each rank is, by adding up. */
function expectSizes(counts: ChunkCounts, sizes: readonly number[]): void {
  const ranks = sizes.flatMap((size, chunk) => Array.from({ length: size }, (_, offset) => ({ chunk, offset })))
  expect(sizes.map((_, chunk) => counts.before(chunk))).toEqual(
    sizes.map((_, chunk) => sizes.slice(0, chunk).reduce((sum, size) => sum + size, 0)),
  )
  expect(ranks.map((_, rank) => counts.find(rank))).toEqual(ranks)
}

describe("the sizes of a sorted set's chunks", () => {
  it.each([
    [[5]],
    [[3, 4]],
    [[1, 1, 1]],
    [[2, 7, 1, 8]],
    [[1, 2, 3, 4, 5, 6, 7, 8, 9]],
    [Array.from({ length: 33 }, (_, index) => (index % 3) + 1)],
  ])('%j tell where a rank is', (sizes) => {
    expectSizes(countsOf(sizes), sizes)
  })

  it('follow each chunk that grows or shrinks', async () => {
    const changes = fc.array(fc.record({ chunk: fc.nat(8), by: fc.constantFrom(1, 1, 2, -1) }), { maxLength: 20 })
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 1, max: 5 }), { minLength: 9, maxLength: 9 }), changes, (first, steps) => {
        const [counts, sizes] = [countsOf(first), [...first]]
        for (const { chunk, by } of steps) {
          if (sizes[chunk]! + by < 1) continue
          sizes[chunk]! += by
          counts.change(chunk, by)
        }
        expectSizes(counts, sizes)
      }),
      { numRuns: 30 },
    )
  })

  it('are out of date once there are other chunks, until they are counted anew', () => {
    const counts = new ChunkCounts()
    expect(counts.isStale).toBe(true)
    counts.rebuild([2, 3])
    expect(counts.isStale).toBe(false)
    counts.invalidate()
    expect(counts.isStale).toBe(true)
    counts.change(0, 1)
    counts.rebuild([4, 3, 2])
    expect(counts.isStale).toBe(false)
    expectSizes(counts, [4, 3, 2])
  })
})
