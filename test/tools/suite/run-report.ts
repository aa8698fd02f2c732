import { existsSync, readFileSync } from 'node:fs'
import { relative } from 'node:path'

export interface FailedTest {
  /** From the project's folder. */
  readonly file: string
  /** `(the file itself)` where it failed outside of its tests. */
  readonly name: string
  /** The first line of the error. */
  readonly reason: string
}

export interface RunCounts {
  readonly fileCount: number
  readonly testCount: number
  readonly seconds: number
  /** `file > name` of each. */
  readonly skipped: readonly string[]
}

interface Report {
  readonly startTime: number
  readonly testResults: readonly FileReport[]
}

interface FileReport {
  readonly name: string
  readonly status: string
  readonly message: string
  readonly endTime: number
  readonly assertionResults: readonly {
    readonly fullName: string
    readonly status: string
    readonly failureMessages: readonly string[] | null
  }[]
}

/** What failed, by a report of Vitest's `json` reporter; nothing where no report was written. */
export function failedTests(reportFile: string): FailedTest[] {
  return filesIn(reportFile)
    .filter(({ status }) => status === 'failed')
    .flatMap(({ name, message, assertionResults }) => {
      const file = relative(process.cwd(), name)
      const failed = assertionResults
        .filter(({ status }) => status === 'failed')
        .map((test) => ({ file, name: test.fullName, reason: firstLine(test.failureMessages?.[0] ?? '') }))
      return failed.length > 0 ? failed : [{ file, name: '(the file itself)', reason: firstLine(message) }]
    })
}

/** How much ran, by the same report, and what did not. */
export function countRun(reportFile: string): RunCounts {
  const files = filesIn(reportFile)
  const tests = files.flatMap(({ name, assertionResults }) =>
    assertionResults.map(({ fullName, status }) => ({
      name: `${relative(process.cwd(), name)} > ${fullName}`,
      hasRun: status === 'passed' || status === 'failed',
    })),
  )
  return {
    fileCount: files.length,
    testCount: tests.filter(({ hasRun }) => hasRun).length,
    seconds:
      files.length === 0
        ? 0
        : Math.round((Math.max(...files.map(({ endTime }) => endTime)) - read(reportFile).startTime) / 1000),
    skipped: tests.filter(({ hasRun }) => !hasRun).map(({ name }) => name),
  }
}

function filesIn(reportFile: string): readonly FileReport[] {
  return existsSync(reportFile) ? read(reportFile).testResults : []
}

function read(reportFile: string): Report {
  return JSON.parse(readFileSync(reportFile, 'utf8')) as Report
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0]!.slice(0, 300)
}
