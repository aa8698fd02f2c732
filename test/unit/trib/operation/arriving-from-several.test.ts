import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { Progress, TribEvent } from '../../../../src-main/trib/event.ts'
import { ArrivingKeys } from '../../../../src-main/trib/operation/arriving-keys.ts'
import { NodePool } from '../../../../src-main/trib/operation/node-pool.ts'
import { PaperCluster } from './paper-cluster.ts'
import { stopTime } from './still-time.ts'

let cluster: PaperCluster
let nodes: NodePool
let progress: Progress
let told: number[]
let arriving: ArrivingKeys
beforeEach(() => {
  stopTime()
  cluster = new PaperCluster('abc')
  cluster.node('b').keys.set(1, 10).set(2, 5)
  cluster.node('c').keys.set(7, 100)
  nodes = new NodePool(cluster.planned(), cluster.access)
  progress = { slotsDone: 0, slotCount: 3, keysDone: 20, keyCount: 1000, keysPerSecond: 0, leftMs: undefined }
  told = []
  arriving = new ArrivingKeys(nodes, { progress: () => progress }, (event) =>
    told.push(event.kind === 'progress' ? event.keysDone : -1),
  )
})
afterEach(() => {
  arriving.stop()
  nodes.close()
  vi.useRealTimers()
})

const migration = (target: number, state: string): TribEvent => ({
  kind: 'migration',
  source: '127.0.0.1:7001',
  target: `127.0.0.1:${target}`,
  ranges: target === 7002 ? [[1, 2]] : [[7, 7]],
  state,
  message: '',
})

describe('keys of slots that are on their way to several nodes', () => {
  it('are told together once a second, until each has come', async () => {
    arriving.note(migration(7002, 'snapshotting'))
    arriving.note(migration(7003, 'snapshotting'))
    arriving.note(migration(7003, 'streaming'))
    await vi.advanceTimersByTimeAsync(999)
    expect(told).toEqual([])
    await vi.advanceTimersByTimeAsync(1001)
    expect(told).toEqual([135, 135])
    arriving.note(migration(7003, 'success'))
    await vi.advanceTimersByTimeAsync(1000)
    expect(told).toEqual([135, 135, 35])
  })

  it.each(['success', 'completed', 'failed', 'CANCELED'])('are on their way no more after "%s"', async (state) => {
    arriving.note(migration(7002, 'snapshotting'))
    arriving.note(migration(7002, state))
    await vi.advanceTimersByTimeAsync(3000)
    expect(told).toEqual([])
    expect(vi.getTimerCount()).toBe(0)
  })

  it('are none at a node that does not answer, or that nobody knows', async () => {
    cluster.node('b').isDown = true
    for (const target of [7002, 7003, 7009]) arriving.note(migration(target, 'snapshotting'))
    await vi.advanceTimersByTimeAsync(1000)
    expect(told).toEqual([120])
  })

  it('are not told where none has come yet', async () => {
    cluster.node('c').keys.clear()
    arriving.note(migration(7003, 'snapshotting'))
    arriving.note({ kind: 'note', text: 'snapshotting' })
    await vi.advanceTimersByTimeAsync(2000)
    expect(told).toEqual([])
  })

  it.each([
    ['ended', () => arriving.note(migration(7003, 'success')), []],
    [
      'ended while another began',
      () => {
        arriving.note(migration(7003, 'success'))
        arriving.note(migration(7002, 'snapshotting'))
      },
      [35],
    ],
    ['been joined by others', () => arriving.note(migration(7002, 'snapshotting')), [135]],
  ] as const)('are counted anew where the migration has %s meanwhile', async (_, change, expected) => {
    cluster.node('c').replies['CLUSTER COUNTKEYSINSLOT'] = () => {
      delete cluster.node('c').replies['CLUSTER COUNTKEYSINSLOT']
      change()
      return 100
    }
    arriving.note(migration(7003, 'snapshotting'))
    await vi.advanceTimersByTimeAsync(1000)
    expect(told).toEqual([])
    await vi.advanceTimersByTimeAsync(1000)
    expect(told).toEqual(expected)
    expect(vi.getTimerCount()).toBe(expected.length)
  })
})
