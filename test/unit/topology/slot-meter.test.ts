import { describe, expect, it } from 'vitest'
import type { SlotMetric } from '../../../src-main/topology/slots/slot-load-data.ts'
import { SlotMeter } from '../../../src-main/topology/slots/slot-meter.ts'
import type { SlotStat } from '../../../src-main/client/replies/slot-stats.ts'

const METRICS: readonly SlotMetric[] = ['keys', 'memory', 'cpu', 'traffic']
const stat = (slot: number, changes: Partial<SlotStat> = {}): SlotStat => ({
  slot,
  keyCount: undefined,
  memoryBytes: undefined,
  cpuUsec: undefined,
  networkBytes: undefined,
  ...changes,
})

/** What is known of a slot by each metric, and how often each metric has changed at all. */
const valuesOf = (meter: SlotMeter, slot: number): number[] =>
  METRICS.map((metric) => meter.gauge(metric).values[slot]!)
const versionsOf = (meter: SlotMeter): number[] => METRICS.map((metric) => meter.gauge(metric).version)

describe('the load of a slot', () => {
  it('has keys and memory at once, and work per second from the second reading on', () => {
    const meter = new SlotMeter()
    expect([meter.served, valuesOf(meter, 16_383)]).toEqual([[], [-1, -1, -1, -1]])
    meter.takeStats([stat(16_383, { keyCount: 3, memoryBytes: 500, cpuUsec: 1000, networkBytes: 70 })], 10_000)
    expect([meter.served, valuesOf(meter, 16_383)]).toEqual([METRICS, [3, 500, -1, -1]])
    meter.takeStats([stat(16_383, { keyCount: 0, memoryBytes: 500, cpuUsec: 1501, networkBytes: 70 })], 12_000)
    expect([valuesOf(meter, 16_383), valuesOf(meter, 0), versionsOf(meter)]).toEqual([
      [0, 500, 251, 0],
      [-1, -1, -1, -1],
      [2, 1, 1, 1],
    ])
  })

  it.each<[string, number, number]>([
    ['the counter began anew', 10, 12_000],
    ['no time has passed', 3000, 11_000],
    ['the clock was put back', 3000, 9000],
  ])('keeps its last rate where %s, and counts on from there', (_, count, atMs) => {
    const meter = new SlotMeter()
    const take = (cpuUsec: number, at: number): void => meter.takeStats([stat(5, { cpuUsec })], at)
    take(1000, 10_000)
    take(2000, 11_000)
    take(count, atMs)
    expect(valuesOf(meter, 5)[2]).toBe(1000)
    take(count + 600, atMs + 2000)
    expect([valuesOf(meter, 5), meter.served]).toEqual([[-1, -1, 300, -1], ['cpu']])
  })

  it('is unknown where nobody can be asked, and its work is then measured from the beginning', () => {
    const meter = new SlotMeter()
    const take = (count: number, atMs: number): void =>
      meter.takeStats([stat(5, { keyCount: 1, memoryBytes: 2, cpuUsec: count, networkBytes: count })], atMs)
    take(0, 1000)
    take(100, 2000)
    meter.forget(5)
    expect(valuesOf(meter, 5)).toEqual([-1, -1, -1, -1])
    take(200, 3000)
    expect(valuesOf(meter, 5)).toEqual([1, 2, -1, -1])
    take(250, 4000)
    expect(valuesOf(meter, 5)).toEqual([1, 2, 50, 50])
    expect(meter.served).toEqual(METRICS)
  })
})
