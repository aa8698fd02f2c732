import { writeFileSync } from 'node:fs'
import type { Reporter, SerializedError, TestModule } from 'vitest/node'
import { failureLines, type FileResult, type RunResult } from './results.ts'

/** Writes a `RunResult` to RESULTS_FILE. Vitest's own JSON report lacks unhandled errors, and the messages of timeouts. */
export default class ResultsReporter implements Reporter {
  /** Vitest prints its messages only at the end, which in the full tier is hours later. */
  onTestModuleEnd(module: TestModule): void {
    for (const line of failureLines([fileResult(module)])) process.stdout.write(`  ${line}\n`)
  }

  onTestRunEnd(modules: readonly TestModule[], errors: readonly SerializedError[]): void {
    const result: RunResult = {
      files: modules.map(fileResult),
      unhandledErrors: errors.map(({ message, stack }) => stack ?? message),
    }
    writeFileSync(process.env['RESULTS_FILE']!, JSON.stringify(result))
  }
}

function fileResult(module: TestModule): FileResult {
  const outsideTests = [module, ...module.children.allSuites()].flatMap((suite) => suite.errors())
  const inTests = [...module.children.allTests('failed')].flatMap((test) =>
    (test.result().errors ?? []).map((error) => ({ name: test.fullName, message: error.message })),
  )
  return {
    file: module.relativeModuleId,
    project: module.project.name,
    seconds: module.diagnostic().duration / 1000,
    passedCount: [...module.children.allTests('passed')].length,
    skipped: [...module.children.allTests('skipped')].map(({ fullName }) => fullName),
    failures: [...outsideTests.map((error) => ({ name: '(the file itself)', message: error.message })), ...inTests],
  }
}
