import { describe, expect, it } from 'vitest'
import { BatchSize } from '../../../../src-main/trib/mover/batch-size.ts'
import { chunksOf, ChunkSize } from '../../../../src-main/trib/mover/slot-chunks.ts'

/** Learns `turns` times that a batch takes `fixedMs` and so much for each key. */
function settle(fixedMs: number, keyMs: number, turns = 30): number {
  const batch = new BatchSize(undefined)
  for (let i = 0; i < turns; i++) batch.learn(batch.current, fixedMs + batch.current * keyMs)
  return batch.current
}

describe('the size of a batch', () => {
  it('grows to what takes about 15 ms', () => {
    expect(settle(0, 0.03)).toBeGreaterThan(450)
    expect(settle(0, 0.03)).toBeLessThanOrEqual(550)
    expect(settle(0, 0.001)).toBe(1000)
  })

  it('does not shrink because a busy machine makes every batch wait', () => {
    expect(settle(40, 0.005)).toBeGreaterThanOrEqual(100)
  })

  it('shrinks to single keys where values are large', () => {
    expect(settle(0, 200)).toBe(1)
  })

  it('follows keys that have become larger, not at once, for others may only have been busy', () => {
    const batch = new BatchSize(undefined)
    for (let i = 0; i < 4; i++) batch.learn(1000, 15)
    expect(batch.current).toBe(1000)
    batch.learn(1000, 100_000)
    expect(batch.current).toBe(909)
    for (let i = 0; i < 40; i++) batch.learn(1000, 100_000)
    expect(batch.current).toBeLessThan(25)
  })

  it.each([
    [10, 150, 100],
    [10, 151, 1],
    [0, 1000, 128],
  ])('after %i keys in %i ms is %i', (keyCount, tookMs, next) => {
    const batch = new BatchSize(undefined)
    batch.learn(keyCount, tookMs)
    expect(batch.current).toBe(next)
  })

  it('stays as it was asked for', () => {
    const batch = new BatchSize(10)
    batch.learn(10, 0.1)
    expect(batch.current).toBe(10)
  })
})

describe('chunks of slots', () => {
  const sizes = (counts: readonly number[]): number[] =>
    [
      ...chunksOf(
        counts.map((_, slot) => slot),
        counts,
        { current: 256 },
      ),
    ].map(({ slots }) => slots.length)

  it('take many empty slots and few full ones', () => {
    expect(sizes(new Array<number>(600).fill(0))).toEqual([256, 256, 88])
    expect(sizes([80_000, 48_000, 5])).toEqual([2, 1])
    expect(sizes([200_000, 1, 1])).toEqual([1, 2])
    expect(sizes([100_000, 100_000, 20_000])).toEqual([1, 2])
    expect(sizes([])).toEqual([])
  })

  it('grow while the nodes are quick, and shrink when they are busy for too long', () => {
    const size = new ChunkSize()
    for (let i = 0; i < 10; i++) size.learn(size.current, size.current * 0.1)
    expect(size.current).toBe(512)
    for (let i = 0; i < 10; i++) size.learn(size.current, size.current * 12)
    expect(size.current * 12 - 8 * 12).toBeLessThanOrEqual(250)
    expect(size.current).toBeGreaterThanOrEqual(20)
    size.learn(20, 60_000)
    expect(size.current).toBe(8)
  })

  it.each([240, 400, 3000])('grow when each takes %i ms for round trips, whatever its size', (fixedMs) => {
    const size = new ChunkSize()
    for (let i = 0; i < 20; i++) size.learn(size.current, fixedMs + size.current * 0.3)
    expect(size.current).toBe(512)
  })

  it('do not take one slow small chunk for the time of the round trips', () => {
    const size = new ChunkSize()
    size.learn(8, 5000)
    for (let i = 0; i < 20; i++) {
      expect(size.current * 12).toBeLessThan(500)
      size.learn(size.current, size.current * 12)
    }
  })

  it('measure the round trips again when a chunk takes far longer than they explain', () => {
    const size = new ChunkSize()
    size.learn(8, 10)
    size.learn(512, 600)
    expect(size.current).toBe(8)
  })

  it('say how many keys each slot has', () => {
    expect([...chunksOf([7, 8, 9], [1, 2, 3], { current: 2 })]).toEqual([
      { slots: [7, 8], counts: [1, 2] },
      { slots: [9], counts: [3] },
    ])
  })

  it('have the keys of one second at a low throttle, or one slot', () => {
    const chunks = chunksOf([1, 2, 3, 4], [20, 20, 400, 20], { current: 256 }, () => 50)
    expect([...chunks].map(({ slots }) => slots)).toEqual([[1, 2], [3], [4]])
  })

  it('lose no slot', () => {
    const counts = Array.from({ length: 1000 }, (_, i) => (i * 7919) % 3000)
    expect(sizes(counts).reduce((sum, size) => sum + size, 0)).toBe(1000)
  })
})
