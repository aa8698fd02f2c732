import { writeFileSync } from 'node:fs'
import { adviceOf, junitXml } from '../drills/junit.ts'
import type { Run, RunEngine, RunSettings } from '../drills/drill-data.ts'
import { ownTheatre } from '../drills/own-theatre.ts'
import { hasPassed, playOf } from '../drills/plays.ts'
import { Rehearsal } from '../drills/rehearsal.ts'
import { rowsOf, sideBySide } from '../drills/report-rows.ts'
import { english } from '../shared/message.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { tableLines } from '../terminal/tables/text-table.ts'
import { launchOf } from './drill-application.ts'
import type { CliIo } from './io.ts'
import { untilSignalled } from './until-signalled.ts'
import { openGuard } from './user-command.ts'

type WithoutEngine<T> = T extends unknown ? Omit<T, 'engine'> : never
export type Rehearsed = WithoutEngine<RunSettings>

export interface RunOptions {
  readonly engine: readonly RunEngine[]
  readonly json: boolean
  /** A file for the results. */
  readonly junit?: string | undefined
  /** The user's application, and how it logs an error. */
  readonly command?: readonly string[] | undefined
  readonly errorText?: string | undefined
}

/** Runs the same on each engine, one after the other, and prints the results side by side. @returns the exit code @throws BadDrill */
export async function rehearse(
  rehearsed: Rehearsed,
  { engine: engines, json, junit, command, errorText }: RunOptions,
  io: CliIo,
): Promise<number> {
  const all = engines.map((engine): RunSettings => ({ ...rehearsed, engine }))
  all.forEach(playOf)
  // At once, so that a wrong path shows now, and no earlier result passes for this one.
  if (junit !== undefined) writeFileSync(junit, '')
  const guard = command && openGuard()
  const launch = command && launchOf(command, errorText, guard!, io)
  const { signalled, cancel } = untilSignalled()
  const runs: Run[] = []
  for (const settings of all) {
    const rehearsal = new Rehearsal(settings, { ...ownTheatre(), launch }, narrator(io))
    await Promise.race([rehearsal.finished, signalled])
    await rehearsal.end()
    runs.push(rehearsal.run)
    if (json) io.stdout.write(`${JSON.stringify(rehearsal.run)}\n`)
    if (rehearsal.run.status === 'cancelled') break
  }
  cancel()
  guard?.close()
  if (junit !== undefined) writeFileSync(junit, junitXml(runs))
  const reported = runs.filter(({ report }) => report !== undefined)
  if (!json && reported.length > 0)
    io.stdout.write(
      `${tableLines({ head: ['', ...reported.map(({ settings }) => settings.engine)], rows: sideBySide(reported.map(({ report }) => rowsOf(report!))) }).join('\n')}\n`,
    )
  if (!json) for (const advice of new Set(runs.flatMap(adviceOn))) io.stdout.write(`\n${advice}\n`)
  return Number(!runs.every(({ status, report }) => status === 'done' && hasPassed(report!)))
}

function adviceOn({ report }: Run): string[] {
  return report?.kind === 'drill' ? (report.application?.checks.flatMap((check) => adviceOf(check) ?? []) ?? []) : []
}

/** Says on standard error how far a run has come, each thing once. */
function narrator(io: CliIo): (run: Run) => void {
  const said = new Set<string>()
  return (run) => {
    for (const line of newsOf(run).filter((each) => !said.has(each))) {
      said.add(line)
      io.stderr.write(`${run.settings.engine}: ${safeLine(line)}\n`)
    }
  }
}

function newsOf({ status, reason, report }: Run): string[] {
  const steps =
    report?.kind === 'drill'
      ? report.steps
          .filter((step) => step.status !== 'ahead')
          .map(({ say, action }, index) => `${index + 1}. ${say?.en ?? action?.kind ?? 'checking'}`)
      : []
  const state = {
    starting: ['starting a cluster'],
    running: report?.kind === 'drill' ? [] : ['measuring'],
    done: [],
    cancelled: ['cancelled'],
    failed: [`failed: ${english(reason ?? '')}`],
  }[status]
  const { isAwaited, addresses = [] } = (report?.kind === 'drill' && report.application) || {}
  const waiting = isAwaited && addresses.length > 0 ? [`waiting for the application at ${addresses.join(',')}`] : []
  return [...waiting, ...steps, ...state]
}
