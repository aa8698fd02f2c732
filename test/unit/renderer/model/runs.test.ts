import { describe, expect, it } from 'vitest'
import type { DrillStep, Run, RunEngine, StopwatchReading } from '../../../../src-main/contract/model.ts'
import { expectationText, inLanguage, measuredText } from '../../../../src-renderer/features/drills/drill-words.ts'
import { en } from '../../../../src-renderer/i18n/en.ts'
import {
  dueAction,
  MARKS,
  portsOf,
  progressOf,
  readingGroups,
  verdictOf,
  withRun,
} from '../../../../src-renderer/features/drills/runs.ts'
import { barsPath, formatTick, rowsFor, ticksIn } from '../../../../src-renderer/features/metrics/time-chart.ts'

const READING: StopwatchReading = {
  nodeTimeoutMs: 1000,
  lostPort: 7000,
  successorPort: 7003,
  votes: 2,
  votesNeeded: 2,
  withoutServiceMs: undefined,
  resolutionMs: 20,
  marksMs: { suspected: 999, failed: 1520, asked: 1521 },
  predictedMs: Object.fromEntries(
    MARKS.map((mark) => [mark, { leastMs: 1000, mostMs: 1500 }]),
  ) as StopwatchReading['predictedMs'],
}
const base = { status: 'done', reason: undefined, sandboxId: undefined } as const
const timed = (runId: string, engine: RunEngine, nodeTimeoutMs = 1000): Run => ({
  ...base,
  runId,
  settings: { kind: 'stopwatch', engine, fault: 'kill', nodeTimeoutMs },
  report: { kind: 'stopwatch', ...READING },
})
const step = (status: DrillStep['status']): DrillStep => ({
  say: undefined,
  action: { kind: 'kill', ports: [7000] },
  status,
  checks: [],
})
const drill = (status: Run['status'], ...steps: DrillStep[]): Run => ({
  ...base,
  runId: 'drill',
  status,
  settings: { kind: 'drill', engine: 'embedded', yaml: '', isGuided: true },
  report: { kind: 'drill', title: { en: '' }, steps, metCount: 0, checkCount: 0, stopwatches: [] },
})

describe('runs', () => {
  it('keep their place when they change', () => {
    expect(
      withRun([timed('a', 'embedded'), timed('b', 'embedded')], timed('a', 'redis-server')).map(
        ({ settings }) => settings.engine,
      ),
    ).toEqual(['redis-server', 'embedded'])
  })

  it('of the same thing stand together, by engine, and only finished ones', () => {
    const runs = [
      timed('a', 'embedded'),
      timed('b', 'embedded', 2000),
      timed('c', 'redis-server'),
      { ...timed('d', 'embedded'), status: 'cancelled' as const },
      drill('done'),
    ]
    expect(readingGroups(runs).map((rows) => rows.map(({ run }) => run.runId))).toEqual([['drill'], ['a', 'c'], ['b']])
  })

  it('wait for the user only while they run', () => {
    const steps = [step('done'), step('due'), step('ahead'), step('ahead')]
    expect(portsOf(dueAction(drill('running', ...steps))!)).toEqual([7000])
    expect([dueAction(drill('cancelled', ...steps)), dueAction(drill('running', step('acting')))]).toEqual([
      undefined,
      undefined,
    ])
    expect([progressOf(drill('running', ...steps)), progressOf(timed('a', 'embedded'))]).toEqual([0.25, 0.5])
  })
})

it('a mark is late only if the time between two looks does not explain it', () => {
  expect(MARKS.slice(0, 4).map((mark) => verdictOf(READING, mark))).toEqual(['early', 'within', 'late', undefined])
})

it('a check says what it expects and what was measured', () => {
  const outage = { expectation: { kind: 'outage', atMostMs: 5000 }, status: 'missed', measured: 5012.4 } as const
  expect([expectationText(outage.expectation, en), measuredText(outage, en)]).toEqual([
    'No shard is without service for more than 5 s',
    'longest: 5,012 ms',
  ])
  expect([
    inLanguage({ en: 'a' }, 'zh-CN'),
    inLanguage({ en: 'a', zh: '甲' }, 'zh-CN'),
    inLanguage({ en: 'a', zh: '甲' }, 'en'),
  ]).toEqual(['a', '甲', 'a'])
})

describe('a chart over time', () => {
  it('has round ticks, also before the fault', () => {
    expect(ticksIn({ fromMs: -700, toMs: 1600 }, 6).map(formatTick)).toEqual(['−0.5 s', '0 s', '0.5 s', '1 s', '1.5 s'])
    expect(ticksIn({ fromMs: 0, toMs: 0 }, 0)).toEqual([0])
  })

  it('shows one among thousands, and nothing for none', () => {
    expect(barsPath([0, 1], [0, 100], 100, { fromMs: 0, toMs: 200 }, 5000)).toBe('M50.00 100V96.0H100.00V100z')
  })

  it('puts labels that would touch into different rows', () => {
    expect(
      rowsFor([
        { left: 0, width: 50 },
        { left: 40, width: 50 },
        { left: 45, width: 4 },
        { left: 60, width: 9 },
      ]),
    ).toEqual([0, 1, 2, 0])
  })
})
