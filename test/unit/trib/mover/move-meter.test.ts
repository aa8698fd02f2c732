import { describe, expect, it, vi } from 'vitest'
import type { TribEvent } from '../../../../src-main/trib/event.ts'
import { MoveMeter } from '../../../../src-main/trib/mover/move-meter.ts'
import { useStillTime } from '../../../tools/support/still-time.ts'

function start(keysPerSecond?: number): { readonly meter: MoveMeter; readonly events: TribEvent[] } {
  useStillTime({ stopsTimeouts: true })
  vi.advanceTimersByTime(5000)
  const events: TribEvent[] = []
  return { meter: new MoveMeter((event) => events.push(event), { keysPerSecond }), events }
}

it('sends no more keys at once than a throttle allows in a second', () => {
  expect([...start(2).meter.portions([1, 2, 3, 4, 5])]).toEqual([[1, 2], [3, 4], [5]])
})

describe('the progress of a move', () => {
  it('counts what several pairs do, against all that was foreseen', () => {
    const { meter } = start()
    meter.foresee(10, 1000)
    expect(meter.progress()).toMatchObject({ slotsDone: 0, slotCount: 10, keysDone: 0, keyCount: 1000 })
    meter.expect(4, 300)
    meter.expect(2, 100)
    expect(meter.progress()).toMatchObject({ slotCount: 10, keyCount: 1000 })
    meter.keysMoved(50)
    meter.keysMoved(150, 2)
    meter.slotMoved()
    vi.advanceTimersByTime(1000)
    expect(meter.progress()).toEqual({
      slotsDone: 3,
      slotCount: 10,
      keysDone: 200,
      keyCount: 1000,
      keysPerSecond: 200,
      leftMs: 4000,
    })
  })

  it('comes to more than was foreseen where clients have written meanwhile', () => {
    const { meter } = start()
    meter.foresee(1, 10)
    meter.expect(3, 40)
    meter.keysMoved(45)
    expect(meter.progress()).toMatchObject({ slotCount: 3, keysDone: 45, keyCount: 45 })
  })

  it('goes by slots where there are no keys', () => {
    const { meter } = start()
    meter.expect(8, 0)
    meter.slotMoved()
    meter.slotMoved()
    vi.advanceTimersByTime(3000)
    expect(meter.progress()).toMatchObject({ keysPerSecond: 0, leftMs: 9000 })
  })

  it.each([
    ['too soon', 5, 500],
    ['after too few keys', 1, 2000],
    ['before anything began', 0, 2000],
  ])('does not guess how long it takes %s', (_, keys, ms) => {
    const { meter } = start()
    meter.expect(1, 100)
    meter.keysMoved(keys)
    vi.advanceTimersByTime(ms)
    expect(meter.progress().leftMs).toBeUndefined()
  })

  it('has no speed in its first moment, and nothing left once all is done', () => {
    const { meter } = start()
    meter.expect(1, 100)
    meter.keysMoved(120)
    expect(meter.progress().keysPerSecond).toBe(0)
    vi.advanceTimersByTime(2000)
    expect(meter.progress()).toMatchObject({ keysPerSecond: 60, leftMs: 0 })
  })

  it('is told once a second', () => {
    const { meter, events } = start()
    meter.expect(5, 100)
    const tell = (ms: number): number => {
      vi.advanceTimersByTime(ms)
      meter.keysMoved(1)
      return events.length
    }
    expect([tell(999), tell(1), tell(999), tell(1)]).toEqual([0, 1, 1, 2])
    expect(events[0]).toMatchObject({ kind: 'progress', keysDone: 2, keyCount: 100 })
    meter.expect(5, 100)
    vi.advanceTimersByTime(1000)
    meter.slotMoved()
    expect(events).toHaveLength(3)
  })
})

describe('a throttle', () => {
  it('lets keys go at the speed that was asked for, all pairs together', async () => {
    const { meter } = start(100)
    const startedAt = performance.now()
    const passedMs: number[] = []
    for (const keys of [50, 10, 1]) {
      await meter.admit(keys)
      passedMs.push(performance.now() - startedAt)
    }
    expect(passedMs).toEqual([0, 500, 600])
    vi.advanceTimersByTime(10_000)
    await meter.admit(5)
    expect(performance.now() - startedAt).toBe(10_600)
  })

  it('may be changed while keys wait for it', async () => {
    useStillTime({ stopsTimeouts: true })
    const throttle = { keysPerSecond: 10 as number | undefined }
    const meter = new MoveMeter(() => undefined, throttle)
    const startedAt = performance.now()
    await meter.admit(1000)
    setTimeout(() => (throttle.keysPerSecond = 2000), 1000)
    await meter.admit(1)
    expect(performance.now() - startedAt).toBeLessThan(1600)
    throttle.keysPerSecond = undefined
    await meter.admit(1000)
    throttle.keysPerSecond = 1
    await meter.admit(1)
    expect(performance.now() - startedAt).toBeLessThan(1600)
  })

  it('holds nothing back unless asked for', async () => {
    const { meter } = start()
    for (const keys of [1000, 1000]) await meter.admit(keys)
    expect(performance.now()).toBe(5000)
  })
})

it('rate and time left follow a new throttle at once', () => {
  useStillTime({ ageMs: 5000 })
  const throttle = { keysPerSecond: 1000 }
  const events: TribEvent[] = []
  const meter = new MoveMeter((event) => events.push(event), throttle)
  meter.expect(0, 10_100)
  vi.advanceTimersByTime(10_000)
  throttle.keysPerSecond = 10
  meter.keysMoved(10_000)
  vi.advanceTimersByTime(2000)
  meter.keysMoved(20)
  expect(events).toMatchObject([{ keysDone: 10_020, keysPerSecond: 10, leftMs: 8000 }])
})

it('a throttle holds nobody back who has been stopped', async () => {
  const { meter } = start(1)
  await meter.admit(10)
  await meter.admit(10, AbortSignal.abort())
  expect(performance.now()).toBe(5000)
})

it('speed counts from the first work on, and from its first millisecond', () => {
  const { meter } = start()
  meter.expect(1, 100)
  vi.advanceTimersByTime(1)
  meter.expect(1, 100)
  meter.keysMoved(3)
  expect(meter.progress().keysPerSecond).toBe(3000)
})

it('a meter that begins again has counted nothing, and has the same throttle', async () => {
  const { meter } = start(10)
  meter.keysMoved(3)
  const next = meter.again()
  for (const keys of [10, 1]) await next.admit(keys)
  expect([next.progress().keysDone, performance.now()]).toEqual([0, 6000])
})

it('a throttle that is lifted lets waiting keys go at its next look, four times a second', async () => {
  useStillTime({ stopsTimeouts: true })
  const throttle = { keysPerSecond: 10 as number | undefined }
  const meter = new MoveMeter(() => undefined, throttle)
  await meter.admit(1000)
  setTimeout(() => (throttle.keysPerSecond = undefined), 300)
  await meter.admit(1)
  expect(performance.now()).toBe(500)
})

it('a throttle under which a move began does not make its speed count anew', () => {
  const { meter } = start(100)
  meter.expect(1, 100)
  vi.advanceTimersByTime(1000)
  meter.keysMoved(50)
  expect(meter.progress()).toMatchObject({ keysPerSecond: 50, leftMs: 1000 })
})
