import type {
  DrillStep,
  Run,
  RunReport,
  RunSettings,
  StopwatchMark,
  StopwatchReading,
} from '../../../src-main/contract/model.ts'

/* Runs of drills and experiments, as the page looks at them. */

export type RunKind = RunSettings['kind']
export type RunOf<K extends RunKind> = Run & {
  readonly settings: Extract<RunSettings, { kind: K }>
  readonly report: Extract<RunReport, { kind: K }> | undefined
}
export type StepAction = NonNullable<DrillStep['action']>

export const MARKS: readonly StopwatchMark[] = ['suspected', 'failed', 'asked', 'voted', 'promoted', 'written']
const ENGINE_ORDER = ['embedded', 'redis-server', 'valkey-server']
/** As many as the app keeps. */
const MAX_RUNS = 50

export function isOfKind<K extends RunKind>(run: Run | undefined, kind: K): run is RunOf<K> {
  return run?.settings.kind === kind
}

export function isGoing({ status }: Run): boolean {
  return status === 'starting' || status === 'running'
}

export function withRun(runs: readonly Run[], run: Run): readonly Run[] {
  return runs.some(({ runId }) => runId === run.runId)
    ? runs.map((each) => (each.runId === run.runId ? run : each))
    : [...runs, run].slice(-MAX_RUNS)
}

/** How far a run is, from 0 to 1; undefined where nobody can tell. */
export function progressOf({ report }: Run): number | undefined {
  if (report?.kind === 'drill')
    return report.steps.filter(({ status }) => status === 'done').length / report.steps.length
  if (report?.kind === 'stopwatch')
    return MARKS.filter((mark) => report.marksMs[mark] !== undefined).length / MARKS.length
  return report?.kind === 'resharding' ? report.slotsMoved / report.slotCount : undefined
}

/** The number, from 0, of the step that a drill is at; -1 unless it is running. */
export function presentStep(run: RunOf<'drill'>): number {
  return run.status === 'running' && !run.report?.application?.isAwaited
    ? (run.report?.steps.findIndex(({ status }) => status !== 'done') ?? -1)
    : -1
}

/** What a guided drill waits for. */
export function dueAction(run: Run | undefined): StepAction | undefined {
  const step = isOfKind(run, 'drill') ? run.report?.steps[presentStep(run)] : undefined
  return step?.status === 'due' ? step.action : undefined
}

/** Whether the user can do it in the graph. Operations are only done by the button. */
export function isFault(
  action: StepAction,
): action is Exclude<StepAction, { kind: 'reshard' | 'finish-reshard' | 'failover' | 'wait' }> {
  return !['reshard', 'finish-reshard', 'failover', 'wait'].includes(action.kind)
}

/** The nodes at which a step is done. */
export function portsOf(action: StepAction): readonly number[] {
  if (isFault(action)) return action.ports ?? []
  return action.kind === 'reshard' ? [action.from, action.to] : action.kind === 'failover' ? [action.port] : []
}

export interface ReadingRow {
  readonly run: RunOf<'drill'> | RunOf<'stopwatch'>
  /** A drill has one for each primary that it took away, and may have none. */
  readonly readings: readonly StopwatchReading[]
}

/** Finished drills and stopwatch runs. Runs of the same thing stand together, by engine; what ran last comes first. */
export function readingGroups(runs: readonly Run[]): ReadingRow[][] {
  const rows = runs.toReversed().flatMap((run): ReadingRow[] => {
    if (run.status !== 'done') return []
    if (isOfKind(run, 'drill') && run.report !== undefined) return [{ run, readings: run.report.stopwatches }]
    return isOfKind(run, 'stopwatch') && run.report !== undefined ? [{ run, readings: [run.report] }] : []
  })
  const groups = Map.groupBy(rows, ({ run: { settings } }) =>
    settings.kind === 'drill' ? settings.yaml : `${settings.fault} ${settings.nodeTimeoutMs}`,
  )
  return [...groups.values()].map((group) =>
    group.toSorted((a, b) => ENGINE_ORDER.indexOf(a.run.settings.engine) - ENGINE_ORDER.indexOf(b.run.settings.engine)),
  )
}

/** Where a mark lies beside its prediction. It may have been seen late by the time between two looks. */
export function verdictOf(
  { marksMs, predictedMs, resolutionMs }: StopwatchReading,
  mark: StopwatchMark,
): 'early' | 'within' | 'late' | undefined {
  const atMs = marksMs[mark]
  if (atMs === undefined) return undefined
  return atMs < predictedMs[mark].leastMs ? 'early' : atMs > predictedMs[mark].mostMs + resolutionMs ? 'late' : 'within'
}
