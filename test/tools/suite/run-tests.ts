import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterRerun, failureLines, type FileResult, hasOnlyTimedOut, type RunResult } from './results.ts'

export const REPORTS = '.cache/suite'

export interface TestOutcome {
  /** For a file that ran twice, its second run. */
  readonly files: readonly FileResult[]
  /** The first runs of those. */
  readonly timedOut: readonly FileResult[]
  /** Failures that belong to no file. */
  readonly errors: readonly string[]
}

/** Runs these folders of `test` in one pool, so that no core idles between them. Files that only timed out run once more. */
export function runTests(stages: readonly string[], options: readonly string[] = []): TestOutcome {
  const folders = stages.map((stage) => `test/${stage}/`)
  const first = runVitest([...folders, ...options], stages.join('-'))
  const timedOut = first.files.filter(hasOnlyTimedOut)
  if (timedOut.length === 0) return { files: first.files, timedOut, errors: first.unhandledErrors }
  process.stdout.write(`\nTimed out, so these files run once more:\n  ${failureLines(timedOut).join('\n  ')}\n`)
  const names = timedOut.map(({ file }) => file)
  const projects = new Set(timedOut.map(({ project }) => `--project=${project}`))
  const second = runVitest(['--maxWorkers=2', ...projects, ...names], `${stages.join('-')}-again`)
  const files = first.files.map((result) => {
    const again = second.files.find(({ file, project }) => file === result.file && project === result.project)
    return again === undefined || !timedOut.includes(result) ? result : afterRerun(result, again)
  })
  return { files, timedOut, errors: [...first.unhandledErrors, ...second.unhandledErrors] }
}

function runVitest(args: readonly string[], name: string): RunResult {
  const report = join(REPORTS, `${name}.json`)
  const always = ['--allowOnly=false', '--reporter=default', '--reporter=./test/tools/suite/results-reporter.ts']
  const { status } = spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run', ...always, ...args], {
    stdio: 'inherit',
    env: { ...process.env, RESULTS_FILE: report },
  })
  const result: RunResult = existsSync(report)
    ? (JSON.parse(readFileSync(report, 'utf8')) as RunResult)
    : { files: [], unhandledErrors: [] }
  const isExplained = result.unhandledErrors.length > 0 || result.files.some(({ failures }) => failures.length > 0)
  return status === 0 || isExplained ? result : { ...result, unhandledErrors: [`Vitest ended with ${status}.`] }
}
