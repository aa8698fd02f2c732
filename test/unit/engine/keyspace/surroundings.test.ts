import { describe, expect, it, vi } from 'vitest'
import { Config } from '../../../../src-main/engine/config/config.ts'
import { DatasetClock } from '../../../../src-main/engine/keyspace/dataset-clock.ts'
import { followEncodingConfig } from '../../../../src-main/engine/keyspace/encoding-config.ts'
import { DEFAULT_ENCODING_LIMITS } from '../../../../src-main/engine/keyspace/encoding-limits.ts'
import type { Clock } from '../../../../src-main/engine/ports/clock.ts'

describe('the thresholds of compact encodings', () => {
  const noFiles = { readFile: () => '', stdin: () => '' }

  it('are those of the configuration, in every database, and follow CONFIG SET', () => {
    const databases = [1, 2].map(() => ({
      encodingLimits: {
        hashEntries: 0,
        hashValueBytes: 0,
        setIntegers: 0,
        sortedSetEntries: 0,
        sortedSetValueBytes: 0,
        streamNodeBytes: 0,
        streamNodeEntries: 0,
      },
    }))
    const config = Config.parse([], noFiles)
    followEncodingConfig(config, databases)
    expect(databases.map(({ encodingLimits }) => encodingLimits)).toEqual([
      DEFAULT_ENCODING_LIMITS,
      DEFAULT_ENCODING_LIMITS,
    ])
    config.set([
      ['hash-max-listpack-entries', '1'],
      ['hash-max-listpack-value', '2kb'],
      ['set-max-intset-entries', '3'],
      ['zset-max-listpack-entries', '4'],
      ['zset-max-listpack-value', '5'],
      ['stream-node-max-bytes', '6kb'],
      ['stream-node-max-entries', '7'],
      ['list-max-listpack-size', '8'],
      ['set-max-listpack-entries', '9'],
      ['set-max-listpack-value', '10'],
    ])
    const expected = {
      hashEntries: 1,
      hashValueBytes: 2048,
      setIntegers: 3,
      sortedSetEntries: 4,
      sortedSetValueBytes: 5,
      streamNodeBytes: 6144,
      streamNodeEntries: 7,
      listSize: 8,
      setEntries: 9,
      setValueBytes: 10,
    }
    expect(databases.map(({ encodingLimits }) => encodingLimits)).toEqual([expected, expected])
  })
})

describe('the time by which keys run out', () => {
  it('stands still while a script runs, and nothing else does', () => {
    let nowMs = 1000
    const cancel = (): void => undefined
    const clock = {
      nowMs: () => nowMs,
      monotonicMs: () => nowMs / 2,
      setTimeout: vi.fn(() => cancel),
      setInterval: vi.fn(() => cancel),
    } satisfies Clock
    const dataset = new DatasetClock(clock)
    expect(dataset.nowMs()).toBe(1000)
    dataset.hold(1001)
    nowMs = 5000
    expect([dataset.nowMs(), dataset.monotonicMs()]).toEqual([1001, 2500])
    dataset.release()
    expect(dataset.nowMs()).toBe(5000)
    expect([dataset.setTimeout(cancel, 7), dataset.setInterval(cancel, 8)]).toEqual([cancel, cancel])
    expect([clock.setTimeout.mock.calls, clock.setInterval.mock.calls]).toEqual([[[cancel, 7]], [[cancel, 8]]])
  })
})
