import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { ArrivingKeys } from '../../../../src-main/trib/operation/arriving-keys.ts'
import type { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

it('tells how many keys have come while slots go as a whole, and stops with the migration', async () => {
  let keysInSlot = 10
  const target = {
    sendAll: async (commands: readonly unknown[]) =>
      commands.map(() => ({ type: 'integer', value: BigInt(keysInSlot) })),
  }
  const nodes = {
    members: [{ nodeId: 'b', host: '127.0.0.1', port: 7001 }],
    get: async () => target,
  } as unknown as NodePool
  const progress = { slotsDone: 0, slotCount: 3, keysDone: 5, keyCount: 100, keysPerSecond: 0, leftMs: undefined }
  const told: TribEvent[] = []
  const arriving = new ArrivingKeys(nodes, { progress: () => progress }, (event) => void told.push(event))
  const migration = (state: string): TribEvent => ({
    kind: 'migration',
    source: '127.0.0.1:7000',
    target: '127.0.0.1:7001',
    ranges: [[0, 2]],
    state,
    message: '',
  })

  arriving.note(migration('snapshotting'))
  await vi.advanceTimersByTimeAsync(1000)
  keysInSlot = 40
  await vi.advanceTimersByTimeAsync(1000)
  expect(told).toEqual([
    { kind: 'progress', ...progress, keysDone: 35 },
    { kind: 'progress', ...progress, keysDone: 99 },
  ])

  arriving.note(migration('success'))
  await vi.advanceTimersByTimeAsync(5000)
  expect(told).toHaveLength(2)
  expect(vi.getTimerCount()).toBe(0)

  // A count that comes back after the operation's end is not told.
  arriving.note(migration('snapshotting'))
  vi.advanceTimersByTime(1000)
  arriving.stop()
  await vi.advanceTimersByTimeAsync(5000)
  expect(told).toHaveLength(2)
})
