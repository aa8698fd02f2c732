import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { BUS_REPORT_EVERY_MS, BusBatches } from '../../../src-main/engine/bus-batches.ts'
import type { BusReport } from '../../../src-main/engine/bus/bus-report.ts'
import { PACKETS_OF_A_TYPE } from '../../../src-main/engine/bus/bus-watch.ts'
import { scheduleOf } from '../../../src-main/gossip/plan.ts'
import { World } from '../../../src-main/simulator/world.ts'
import { sixNodes } from './played.ts'

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }))
afterEach(() => void vi.useRealTimers())

function tapped(): { world: World; batches: BusBatches; reports: BusReport[]; arrived: { count: number } } {
  const world = new World(scheduleOf(sixNodes([], { clients: 0 })))
  const reports: BusReport[] = []
  const arrived = { count: 0 }
  const batches = new BusBatches((report) => reports.push(report))
  world.observers.add({
    after: (node, input, { effects }) => {
      if (input.kind === 'packet') arrived.count++
      batches.tapFor(node.index)({ core: node.core, input, effects, clockMs: node.nowMs })
    },
  })
  world.form()
  return { world, batches, reports, arrived }
}

it('while the observer is busy it sends nothing, counts every packet and keeps only the newest', () => {
  const { world, batches, reports, arrived } = tapped()
  for (let round = 0; round < 3; round++) {
    vi.advanceTimersByTime(BUS_REPORT_EVERY_MS)
    world.run(20_000)
  }
  expect(reports).toHaveLength(1)
  batches.taken()
  vi.advanceTimersByTime(BUS_REPORT_EVERY_MS)
  expect(reports[1]!.packets.filter(({ type }) => type === 'ping')).toHaveLength(PACKETS_OF_A_TYPE)
  const counts = reports.flatMap(({ tallies }) => tallies).flatMap(({ byType }) => Object.values(byType))
  expect(counts.reduce((sum, { packets }) => sum + packets, 0)).toBe(arrived.count)
})

it('leaves no timer behind', () => {
  const { batches } = tapped()
  expect(vi.getTimerCount()).toBe(1)
  batches.stop()
  batches.taken()
  expect(vi.getTimerCount()).toBe(0)
})
