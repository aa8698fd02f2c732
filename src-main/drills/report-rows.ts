import type { Fault } from '../sandbox/faults/fault-data.ts'
import { english } from '../shared/message.ts'
import {
  type ApplicationReport,
  type Check,
  type DrillReport,
  type Expectation,
  type Operation,
  type ReshardingReport,
  type RunReport,
  STOPWATCH_MARKS,
  type StopwatchReading,
  type WriteLossReport,
} from './drill-data.ts'

/** What was measured, and the result. Runs of the same drill have the same names, whatever their ports, so they can stand side by side. */
export type Row = readonly [name: string, value: string]

const MARK_WORDS = {
  suspected: 'suspected (PFAIL)',
  failed: 'failed (FAIL)',
  asked: 'votes asked for',
  voted: 'votes of a majority',
  promoted: 'promoted',
  written: 'first write',
} as const
const PHASE_WORDS = { before: 'before', moving: 'while moving', after: 'after' } as const

export function rowsOf(report: RunReport): Row[] {
  switch (report.kind) {
    case 'drill':
      return drillRows(report)
    case 'stopwatch':
      return stopwatchRows(report)
    case 'write-loss':
      return writeLossRows(report)
    case 'resharding':
      return reshardingRows(report)
  }
}

function drillRows({ steps, metCount, checkCount, stopwatches, application }: DrillReport): Row[] {
  return [
    ...stepRows(steps),
    ...stopwatches.flatMap((reading, index) =>
      stopwatchRows(reading).map(([name, value]): Row => [`failover ${index + 1}: ${name}`, value]),
    ),
    ...(application === undefined ? [] : applicationRows(application)),
    ['score', `${metCount} of ${checkCount}`],
  ]
}

/** One for each of the steps' checks, in their order. */
export function stepRows(steps: DrillReport['steps']): Row[] {
  return steps.flatMap(({ action, checks }, index) =>
    checks.map((check, place): Row => [
      `${index + 1}.${place + 1} ${nameOf(action)}: ${expectationInWords(check.expectation)}`,
      resultOf(check),
    ]),
  )
}

function applicationRows({ counts, checks }: ApplicationReport): Row[] {
  return [
    ['application: commands answered', `${counts.answered} (${counts.writesAcknowledged} writes)`],
    ['application: redirects, connections', `${counts.redirects}, ${counts.connections}`],
    ...checks.map(({ text, status, result }, index): Row => [
      `application ${index + 1}: ${english(text)}`,
      `${status === 'met' ? 'ok' : 'MISSED'}: ${english(result)}`,
    ]),
  ]
}

function nameOf(action: Fault | Operation | undefined): string {
  return action?.kind ?? 'then'
}

function expectationInWords(expectation: Expectation): string {
  switch (expectation.kind) {
    case 'lost-writes':
      return `at most ${expectation.atMost} writes lost`
    case 'outage':
      return `no outage over ${expectation.atMostMs} ms`
    default:
      return `${expectation.kind === 'role' ? expectation.role : expectation.kind} within ${expectation.withinMs} ms`
  }
}

function resultOf({ expectation, status, measured }: Check): string {
  if (status !== 'met' && status !== 'missed') return 'not reached'
  const amount = measured === undefined ? '' : ` ${measured}${expectation.kind === 'lost-writes' ? '' : ' ms'}`
  return `${status === 'met' ? 'ok' : 'MISSED'}${amount}`
}

function stopwatchRows({
  marksMs,
  predictedMs,
  votes,
  votesNeeded,
  withoutServiceMs,
  resolutionMs,
}: StopwatchReading): Row[] {
  const inMs = (ms: number | undefined): string => (ms === undefined ? 'not seen' : `${ms} ms`)
  return [
    ...STOPWATCH_MARKS.map((mark): Row => [
      MARK_WORDS[mark],
      `${inMs(marksMs[mark])} (expected ${predictedMs[mark].leastMs}-${predictedMs[mark].mostMs})`,
    ]),
    ['votes', `${votes} (needed ${votesNeeded})`],
    ['without service', inMs(withoutServiceMs)],
    ['longest time between looks', inMs(resolutionMs)],
  ]
}

function writeLossRows({ acknowledged, failed, moments, outcome }: WriteLossReport): Row[] {
  return [
    ...moments.filter(({ what }) => what !== 'fault').map(({ what, atMs }): Row => [what, `${atMs} ms`]),
    ['writes acknowledged', String(acknowledged)],
    ['writes failed', `${failed}${outcome === undefined ? '' : ` (${outcome.failedButKept} are there anyway)`}`],
    ['acknowledged and lost', String(outcome?.lost ?? 'unknown')],
    ...(outcome?.windows ?? []).map(({ window, fromMs, toMs, lost }): Row => [
      `  ${window}`,
      `${lost} (${fromMs} to ${toMs} ms)`,
    ]),
  ]
}

function reshardingRows({ phases, slotsMoved, errorKinds, wrongKeys }: ReshardingReport): Row[] {
  return [
    ...Object.entries(phases).flatMap(
      ([phase, { operations, durationMs, errors, moved, ask, p50Ms, p99Ms, mostMs }]): Row[] => {
        const when = PHASE_WORDS[phase as keyof typeof PHASE_WORDS]
        return [
          [`${when}: operations`, `${operations} in ${durationMs} ms`],
          [`${when}: MOVED, ASK, errors`, `${moved}, ${ask}, ${errors}`],
          [`${when}: median, p99, most`, `${p50Ms}, ${p99Ms}, ${mostMs} ms`],
        ]
      },
    ),
    ...Object.entries(errorKinds).map(([word, count]): Row => [`errors ${word}`, String(count)]),
    ['slots moved', String(slotsMoved)],
    ['keys with a wrong value', String(wrongKeys ?? 'unknown')],
  ]
}

/** One table of several runs: a row for each name, a column for each run. A name that only a later run has stands after the one before it there. */
export function sideBySide(runs: readonly (readonly Row[])[]): string[][] {
  const names: string[] = []
  for (const rows of runs)
    rows.forEach(
      ([name], index) => names.includes(name) || names.splice(names.indexOf(rows[index - 1]?.[0] ?? '') + 1, 0, name),
    )
  return names.map((name) => [name, ...runs.map((rows) => rows.find(([each]) => each === name)?.[1] ?? '-')])
}
