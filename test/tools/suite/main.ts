import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { type FailedTest, failedTests } from './run-report.ts'
import { SUITES } from './suites.ts'

/*
 * `node test/tools/suite/main.ts interop [FILTER...]`: runs one of the suites.
 *
 * Most work with real servers, sockets and clocks. A machine that stands still for seconds makes real clusters fail over in the midst of a test. So a file in which something failed runs
 * once more, alone, with the same draws: what fails twice is a failure, and what failed once is named at the end, so that nobody overlooks it. An
 * error that nobody caught is a failure at once. The reports stay in .cache/suite.
 */
const [suite = '', ...filters] = process.argv.slice(2)
const chosen = SUITES[suite]
if (chosen === undefined) {
  process.stderr.write(`Name a suite: node test/tools/suite/main.ts ${Object.keys(SUITES).join('|')} [FILTER...]\n`)
  process.exit(2)
}
const folder = join('.cache/suite', suite)
rmSync(folder, { recursive: true, force: true })
mkdirSync(folder, { recursive: true })
/** For tests that draw something new in each run. */
const seed = process.env['SLOTSCOPE_RUN_SEED'] ?? String(Math.floor(Math.random() * 1_000_000_000))

interface Outcome {
  readonly code: number
  readonly failed: readonly FailedTest[]
  readonly unhandled: readonly string[]
}

function runOnce(files: readonly string[], name: string): Outcome {
  const [report, errors] = [join(folder, `${name}.json`), join(folder, `${name}-unhandled.json`)]
  const args = [
    'run',
    ...chosen!.options,
    '--reporter=default',
    '--reporter=json',
    '--reporter=./test/tools/suite/unhandled-errors.ts',
    `--outputFile.json=${report}`,
    ...files,
  ]
  const { status } = spawnSync('vitest', args, {
    stdio: ['ignore', 'inherit', 'inherit'],
    env: { ...process.env, SLOTSCOPE_RUN_SEED: seed, UNHANDLED_ERRORS_FILE: errors },
  })
  return {
    code: status ?? 1,
    failed: failedTests(report),
    unhandled: existsSync(errors) ? (JSON.parse(readFileSync(errors, 'utf8')) as string[]) : [],
  }
}

function tell(title: string, lines: readonly string[]): void {
  process.stdout.write(`\n${title}\n${lines.map((line) => `  ${line}\n`).join('')}`)
}

const named = (tests: readonly FailedTest[]): string[] =>
  tests.map(({ file, name, reason }) => `${file} > ${name}\n      ${reason}`)

const first = runOnce(filters, 'first')
const files = [...new Set(first.failed.map(({ file }) => file))]
let { code } = first
if (code !== 0 && files.length > 0 && chosen.mayRunTwice) {
  tell(
    `${first.failed.length} failed; their files (${files.length}) run once more, with SLOTSCOPE_RUN_SEED=${seed}:`,
    named(first.failed),
  )
  const second = runOnce(files, 'second')
  code = second.code
  if (code === 0) tell('Failed once, and not again (look into them, they are unsteady):', named(first.failed))
  else tell('Failed twice:', named(second.failed))
}
if (first.unhandled.length > 0) {
  tell('Errors that nobody caught:', first.unhandled)
  code = 1
}
process.exit(code)
