import { join } from 'node:path'
import { countRun, failedTests } from './run-report.ts'
import { SUITES } from './suites.ts'

/* `node test/tools/suite/summary.ts`: what the suites ran the last time, what they skipped, and what they needed to run twice. */
const lines: string[] = []
const skipped: string[] = []
const unsteady: string[] = []
for (const suite of Object.keys(SUITES)) {
  const report = join('.cache/suite', suite, 'first.json')
  const { fileCount, testCount, seconds, skipped: its } = countRun(report)
  lines.push(fileCount === 0 ? `${suite}: not run` : `${suite}: ${testCount} tests in ${fileCount} files, ${seconds} s`)
  skipped.push(...its)
  unsteady.push(...failedTests(report).map(({ file, name }) => `${file} > ${name}`))
}
const told = (title: string, names: readonly string[]): string =>
  `${title}: ${names.length === 0 ? 'none' : names.length}\n${names.map((name) => `  ${name}\n`).join('')}`
process.stdout.write(
  `\n${told('Suites', lines)}${told('Skipped', skipped)}${told('Failed once, and not again', unsteady)}`,
)
