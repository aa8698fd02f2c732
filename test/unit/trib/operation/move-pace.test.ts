import { describe, expect, it } from 'vitest'
import { moveMs, type MovePace } from '../../../../src-main/trib/operation/move-pace.ts'

/** Real runs on a quiet machine with two cores: slots, keys in all, bytes of a value, and how long the move took. */
const RUNS: readonly (readonly [
  servers: string,
  way: MovePace,
  slotCount: number,
  keyCount: number,
  valueBytes: number,
  tookMs: number,
])[] = [
  ['Redis 7.0', 'copied', 1500, 1_500, 100, 332],
  ['Redis 7.0', 'copied', 500, 200_000, 50, 791],
  ['Redis 7.0', 'copied', 100, 300_000, 300, 3273],
  ['Redis 8.0', 'copied', 1500, 1_500, 100, 536],
  ['Redis 8.0', 'copied', 500, 200_000, 50, 802],
  ['Redis 8.0', 'copied', 100, 300_000, 300, 3272],
  ['Valkey 8.1 with replicas', 'migrated', 500, 0, 0, 473],
  ['Valkey 8.1 with replicas', 'migrated', 1500, 1_500, 100, 1522],
  ['Valkey 8.1 with replicas', 'migrated', 500, 20_000, 100, 787],
  ['Valkey 8.1 with replicas', 'migrated', 20, 40_000, 100, 605],
  ['Valkey 8.1 with replicas', 'migrated', 500, 200_000, 50, 3151],
  ['Valkey 8.1 with replicas', 'migrated', 100, 300_000, 300, 4701],
  ['Valkey 9.1', 'atomic', 500, 200_000, 50, 385],
  ['Valkey 9.1', 'atomic', 100, 300_000, 300, 1129],
  ['embedded nodes', 'copied-by-ours', 500, 0, 0, 347],
  ['embedded nodes', 'copied-by-ours', 1500, 1_500, 100, 1983],
  ['embedded nodes', 'copied-by-ours', 500, 20_000, 100, 775],
  ['embedded nodes', 'copied-by-ours', 20, 40_000, 100, 331],
  ['embedded nodes', 'copied-by-ours', 500, 200_000, 50, 1872],
  ['embedded nodes', 'copied-by-ours', 100, 300_000, 300, 4838],
]
/** What MEMORY USAGE counts besides the value. */
const OVERHEAD_BYTES = 80

describe('how long a move will take', () => {
  it.each(RUNS)('%s, %s: %d slots with %d keys of %d bytes', (_, way, slotCount, keyCount, valueBytes, tookMs) => {
    const estimated = moveMs({ slotCount, keyCount, sizeBytes: keyCount * (valueBytes + OVERHEAD_BYTES) }, way)
    expect(estimated).toBeGreaterThan(tookMs / 2)
    expect(estimated).toBeLessThan(tookMs * 2)
  })
})
