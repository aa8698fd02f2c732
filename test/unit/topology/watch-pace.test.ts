import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import type { MemoryNodes } from '../client/memory-nodes.ts'
import { stopWatches, watchedNodes, watchOf } from './watched-nodes.ts'

const STEP_MS = 100
let looks: number[]
let epoch: number

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date'], now: 1_000_000 })
  looks = []
  epoch = 1
})
afterEach(() => {
  stopWatches()
  vi.useRealTimers()
})

/** Nodes that note at which time they were looked at, in ms from the beginning, and that tell the epoch of now. */
function lookedAt(count: number, silent?: string): MemoryNodes {
  return watchedNodes(count, (command, port) => {
    if (`${port} ${command}` === silent) return { wire: '' }
    if (command !== 'CLUSTER INFO') return undefined
    looks.push(Date.now() - 1_000_000)
    return `cluster_state:ok\r\ncluster_current_epoch:${epoch}\r\n`
  })
}

async function settled(): Promise<void> {
  vi.advanceTimersByTime(0)
  for (let turn = 0; turn < 12; turn++) await new Promise(setImmediate)
}
async function pass(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += STEP_MS) {
    vi.advanceTimersByTime(STEP_MS)
    await settled()
  }
}

describe('how often a cluster is looked at', () => {
  it('is every two seconds while nothing happens, and twice a second for five seconds after a change', async () => {
    await watchOf(lookedAt(2)).start()
    await pass(3900)
    epoch = 2
    await pass(8100)
    expect(looks).toEqual([0, 2000, 4000, 4500, 5000, 5500, 6000, 6500, 7000, 7500, 8000, 8500, 9000, 11_000])
  })

  it('is quicker for as long as anybody asks for that', async () => {
    const watch = watchOf(lookedAt(2))
    await watch.start()
    watch.hurry(1200)
    watch.hurry(200)
    await settled()
    await pass(4000)
    expect(looks).toEqual([0, 0, 500, 1000, 1500, 3500])
  })

  it('is not less after a change than somebody asked for', async () => {
    const watch = watchOf(lookedAt(2), { busyMs: 1000 })
    await watch.start()
    watch.hurry(8000)
    epoch = 2
    await settled()
    await pass(10_500)
    expect(looks).toEqual([0, 0, 1000, 2000, 3000, 4000, 5000, 6000, 7000, 8000, 10_000])
  })

  it('is soon again where a cluster is so large that its first picture came without asking each node', async () => {
    await watchOf(lookedAt(66)).start()
    await pass(600)
    expect(looks).toEqual([0, 500])
  })

  it('is not at all during a pause, and no more often after it was ended twice', async () => {
    const watch = watchOf(lookedAt(2), { calmMs: 1000 })
    await watch.start()
    watch.pause()
    await pass(3000)
    watch.resume()
    await pass(500)
    watch.resume()
    await pass(2000)
    expect(looks).toEqual([0, 4000, 5000])
    watch.stop()
    watch.resume()
    await pass(3000)
    expect(looks).toHaveLength(3)
  })
})

describe('a node that is slow to answer', () => {
  it('holds up no picture for longer than 0.7 s, is asked once at a time, and is given up after two seconds', async () => {
    const nodes = lookedAt(3, '2 INFO')
    const watch = watchOf(nodes, { calmMs: 500, busyMs: 500 })
    const first = watch.start()
    let isThere = false
    void first.then(() => (isThere = true))
    await settled()
    await pass(600)
    expect(isThere).toBe(false)
    await pass(100)
    expect((await first).nodes.map(({ health }) => health)).toEqual(['ok', 'unknown', 'ok'])
    await pass(1200)
    expect(nodes.heard.filter((heard) => heard === '2 INFO')).toHaveLength(1)
    await pass(1000)
    expect(watch.topology!.nodes[1]).toMatchObject({
      health: 'unreachable',
      trouble: { kind: 'timeout', detail: 'no reply within 2000 ms' },
    })
    expect(watch.views.silent).toEqual([
      { nodeId: expect.any(String), reason: expect.stringContaining('224.0.0.7:2 did not answer in time') },
    ])
  })
})
