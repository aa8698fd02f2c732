import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import {
  type DrillReport,
  type LossFault,
  type LossWindow,
  type RunEngine,
  STOPWATCH_MARKS,
  type StopwatchReading,
  type WriteLossOutcome,
} from '../../../src-main/drills/drill-data.ts'
import { BUILT_IN_DRILLS } from '../../../src-main/drills/drill/built-in-drills.ts'
import { rehearse } from '../support/rehearse.ts'
import { serverProgram } from '../support/server-kinds.ts'
import { median } from './redis-benchmark.ts'
import { keepTable } from './results.ts'

const NAMES: Readonly<Record<RunEngine, string>> = {
  embedded: 'built-in',
  'redis-server': 'Redis 7.0',
  'valkey-server': 'Valkey 9.1',
}
const NODE_TIMEOUT_MS = 2000
const READINGS = 5
const LOSS_FAULTS: readonly LossFault[] = ['kill', 'minority-cut', 'slow-replica']
const WINDOWS: readonly LossWindow[] = ['not-replicated', 'minority', 'stale-route', 'unexplained']
/** A run mostly waits for timeouts. */
const RUNS_AT_ONCE = 6

/** The scores of the built-in drills and the readings of the stopwatch, for each engine. All engines run at the same time. */
export async function drills(): Promise<void> {
  await withValkey(async (engines) => {
    const rows: string[][] = []
    for (const [name, yaml] of BUILT_IN_DRILLS) {
      const reports = await Promise.all(
        engines.map((engine) => rehearse({ kind: 'drill', engine, yaml, isGuided: false })),
      )
      rows.push([`${name}: score, writes lost`, ...reports.map(scoreOf), ''])
      if (reports.some(({ metCount, checkCount }) => metCount < checkCount)) process.exitCode = 1
    }
    for (const fault of ['kill', 'pause', 'cut'] as const) {
      const readings: StopwatchReading[][] = []
      for (let turn = 0; turn < READINGS; turn++)
        readings.push(
          await Promise.all(
            engines.map((engine) => rehearse({ kind: 'stopwatch', engine, fault, nodeTimeoutMs: NODE_TIMEOUT_MS })),
          ),
        )
      for (const mark of STOPWATCH_MARKS.filter((each) => fault === 'kill' || each === 'written')) {
        const { leastMs, mostMs } = readings[0]![0]!.predictedMs[mark]
        rows.push([
          `${fault}: ${mark}, ms`,
          ...engines.map((_, column) => String(median(readings.map((turn) => turn[column]!.marksMs[mark]!)))),
          `${leastMs} to ${mostMs}`,
        ])
      }
    }
    keepTable('drills', `scores, and the stopwatch at node-timeout ${NODE_TIMEOUT_MS} ms, median of ${READINGS}`, [
      ['what', ...engines.map((engine) => NAMES[engine]), 'expected of Redis'],
      ...rows,
    ])
  })
}

function scoreOf({ metCount, checkCount, steps }: DrillReport): string {
  return `${metCount} of ${checkCount}, ${steps.flatMap(({ checks }) => checks).findLast(({ expectation }) => expectation.kind === 'lost-writes')?.measured}`
}

/** So many runs of the write-loss experiment on built-in nodes, and as many on redis-server, with the windows of all lost writes. */
export async function writeLoss([runsText = '100']: readonly string[]): Promise<void> {
  const engines = ['embedded', 'redis-server'] as const
  const waiting = Array.from({ length: Number(runsText) }, (_, turn) =>
    engines.map((engine) => ({ engine, fault: LOSS_FAULTS[turn % LOSS_FAULTS.length]! })),
  ).flat()
  const ended: { engine: RunEngine; fault: LossFault; acknowledged: number; outcome: WriteLossOutcome }[] = []
  await Promise.all(
    Array.from({ length: RUNS_AT_ONCE }, async () => {
      for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
        const report = await rehearse({
          kind: 'write-loss',
          ...next,
          nodeTimeoutMs: 1000,
          waitReplicas: 0,
          minReplicasToWrite: 0,
        })
        ended.push({ ...next, acknowledged: report.acknowledged, outcome: report.outcome! })
        const isExplained = report.outcome!.windows.every(({ window }) => window !== 'unexplained')
        process.stderr.write(
          `${ended.length}: ${next.engine}, ${next.fault}: ${report.outcome!.lost} lost${isExplained ? '' : ` ${JSON.stringify([report.moments, report.outcome])}`}\n`,
        )
        if (!isExplained) process.exitCode = 1
      }
    }),
  )
  const rows = LOSS_FAULTS.flatMap((fault) =>
    engines.map((engine) => {
      const runs = ended.filter((run) => run.engine === engine && run.fault === fault)
      const lostIn = (window: LossWindow): number =>
        runs
          .flatMap(({ outcome }) => outcome.windows)
          .reduce((sum, each) => sum + (each.window === window ? each.lost : 0), 0)
      return [
        fault,
        NAMES[engine],
        runs.length,
        runs.reduce((sum, run) => sum + run.acknowledged, 0),
        ...WINDOWS.map(lostIn),
      ].map(String)
    }),
  )
  keepTable(
    'write-loss',
    `acknowledged writes that were lost, by window; node-timeout 1000 ms, ${RUNS_AT_ONCE} runs at a time`,
    [['fault', 'nodes', 'runs', 'acknowledged', ...WINDOWS], ...rows],
  )
}

/** Puts Valkey 9.1 on PATH, where it has been unpacked. */
async function withValkey(act: (engines: readonly RunEngine[]) => Promise<void>): Promise<void> {
  if (!existsSync(serverProgram('valkey-9'))) return act(['embedded', 'redis-server'])
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-valkey-'))
  symlinkSync(serverProgram('valkey-9'), join(folder, 'valkey-server'))
  process.env['PATH'] = `${folder}${delimiter}${process.env['PATH']}`
  await act(['embedded', 'redis-server', 'valkey-server']).finally(() => rmSync(folder, { recursive: true }))
}
