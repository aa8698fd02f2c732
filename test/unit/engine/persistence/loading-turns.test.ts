import { describe, expect, it } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { loadInTurns, type LoadTurnsDeps } from '../../../../src-main/engine/persistence/load-turns.ts'

interface Course {
  /** Steps done in each turn. */
  readonly turns: readonly number[]
  readonly pausesMs: readonly number[]
  readonly isWhole: boolean
  readonly isClosed: boolean
}

/** A load of so many steps, each of ten bytes, under these settings. */
async function load(
  count: number,
  settings: Readonly<Record<string, string>>,
  stopAfterTurns = Infinity,
): Promise<Course> {
  const [turns, pausesMs]: [number[], number[]] = [[], []]
  let done = 0
  let isClosed = false
  function* steps(): Generator<number, void> {
    try {
      for (; done < count; done++) yield (done + 1) * 10
    } finally {
      isClosed = true
    }
  }
  const endTurn = (run: () => void): void => {
    turns.push(done + 1 - turns.reduce((sum, steps) => sum + steps, 0))
    run()
  }
  const deps: LoadTurnsDeps = {
    config: Config.of(settings),
    progress: { startedAtMs: 0, totalBytes: count * 10, loadedBytes: 0 },
    clock: {
      nowMs: () => 0,
      monotonicMs: () => 0,
      setInterval: () => () => undefined,
      setTimeout(run, delayMs) {
        pausesMs.push(delayMs)
        endTurn(run)
        return () => undefined
      },
    },
    soon: endTurn,
    isStopped: () => turns.length >= stopAfterTurns,
  }
  const isWhole = await loadInTurns(steps(), deps)
  expect(deps.progress.loadedBytes).toBe(isWhole ? count * 10 : (done + 1) * 10)
  return { turns, pausesMs, isWhole, isClosed }
}

describe('a dataset is loaded', () => {
  it('at once when it is small', async () => {
    expect(await load(1999, {})).toEqual({ turns: [], pausesMs: [], isWhole: true, isClosed: true })
  })

  it('in turns of two thousand keys, so that others are answered', async () => {
    expect(await load(4500, {})).toMatchObject({ turns: [2000, 2000], pausesMs: [], isWhole: true })
  })

  it('in turns of as many bytes as loading-process-events-interval-bytes says', async () => {
    expect((await load(250, { 'loading-process-events-interval-bytes': '1024' })).turns).toEqual([103, 103])
  })

  it('as slowly as key-load-delay says, whatever the bytes', async () => {
    expect(await load(5, { 'key-load-delay': '500', 'loading-process-events-interval-bytes': '1024' })).toMatchObject({
      turns: [2, 2],
      pausesMs: [1, 1],
    })
    expect(await load(3, { 'key-load-delay': '2500' })).toMatchObject({ turns: [1, 1, 1], pausesMs: [2.5, 2.5, 2.5] })
  })

  it('no further once the node stops', async () => {
    expect(await load(9000, {}, 2)).toMatchObject({ turns: [2000, 2000], isWhole: false, isClosed: true })
  })
})
