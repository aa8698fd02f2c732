import { describe, expect, it } from 'vitest'
import { FaultyNetwork } from '../../../../src-main/engine/faults/faulty-network.ts'
import { Pause } from '../../../../src-main/engine/faults/pause.ts'
import type { FaultyLink } from '../../../../src-main/engine/faults/standing-faults.ts'
import type { Random } from '../../../../src-main/engine/ports/random.ts'
import { ManualTime } from '../replication/in-memory/manual-time.ts'

/** A lane from node 1 to node 2. `draws` are the percentiles that chance gives, in order. */
function setUp(draws: number[] = []) {
  const time = new ManualTime()
  const startMs = time.monotonicMs()
  const network = new FaultyNetwork(time, { below: () => draws.shift() ?? 99 } as unknown as Random)
  const lanes = network.lanes(1, 2)
  const arrived: string[] = []
  return {
    time,
    network,
    lanes,
    arrived,
    impose: (fault: Partial<FaultyLink>) =>
      network.impose([{ from: 1, to: 2, isCut: false, delayMs: 0, lossPercent: 0, ...fault }]),
    send: (name: string, lane = lanes.outward) =>
      lane.send(1, () => arrived.push(`${name} at ${time.monotonicMs() - startMs}`)),
  }
}

describe('a lane', () => {
  it('delays each parcel by itself, and only in its direction', () => {
    const { time, lanes, arrived, impose, send } = setUp()
    impose({ delayMs: 100 })
    send('a')
    time.pass(30)
    send('b')
    send('answer', lanes.inward)
    time.pass(500)
    expect(arrived).toEqual(['answer at 30', 'a at 100', 'b at 130'])
  })

  it('sends a lost parcel again after 200 and 400 ms, and lets nothing overtake it', () => {
    const { time, arrived, impose, send } = setUp([0, 49, 50])
    impose({ lossPercent: 50 })
    send('lost twice')
    send('never lost')
    time.pass(5000)
    expect(arrived).toEqual(['lost twice at 600', 'never lost at 600'])
  })

  it('holds all while it is cut, and keeps the order when it is healed', () => {
    const { time, network, arrived, impose, send } = setUp()
    impose({ isCut: true })
    send('a')
    time.pass(5000)
    network.impose([])
    send('b')
    time.pass(0)
    expect([arrived, network.busyLanes.size]).toEqual([['a at 5000', 'b at 5000'], 0])
  })

  it('forgets what was under way when it is closed', () => {
    const { time, network, lanes, arrived, impose, send } = setUp()
    impose({ delayMs: 100 })
    send('a')
    lanes.outward.close()
    time.pass(500)
    expect([arrived, network.busyLanes.size, lanes.outward.waitingBytes]).toEqual([[], 0, 0])
  })
})

it('after a pause, a repeating timer fires once for all it has missed, and one that was cancelled not at all', () => {
  const time = new ManualTime()
  const pause = new Pause()
  const clock = pause.clockOf(time)
  const fired: string[] = []
  clock.setInterval(() => fired.push('cron'), 100)
  const cancel = clock.setTimeout(() => fired.push('cancelled'), 50)
  pause.start()
  time.pass(1000)
  cancel()
  expect(fired).toEqual([])
  pause.end()
  time.pass(100)
  expect(fired).toEqual(['cron', 'cron'])
})
