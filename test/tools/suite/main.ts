import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { runChecks } from './run-checks.ts'
import { REPORTS, runTests } from './run-tests.ts'
import { hasPassed, summaryText } from './summary.ts'

/* `node test/tools/suite/main.ts [--full] [--part K/N] [STAGE...]`: runs these stages, or all of them, even if one fails. */
const STAGES = ['checks', 'unit', 'integration', 'e2e']

const { values, positionals } = parseArgs({
  options: { full: { type: 'boolean' }, part: { type: 'string', default: '1/1' } },
  allowPositionals: true,
})
if (positionals.some((stage) => !STAGES.includes(stage))) {
  process.stderr.write(`The stages are ${STAGES.join(', ')}. For single files, use: npx vitest run FILE\n`)
  process.exit(2)
}
const [part = 0, partCount = 0] = /^\d+\/\d+$/.test(values.part) ? values.part.split('/').map(Number) : []
if (part < 1 || part > partCount) {
  process.stderr.write('--part takes K/N, such as 2/4 for the second of four parts.\n')
  process.exit(2)
}
const shard = partCount === 1 ? [] : [`--shard=${values.part}`]
const stages = positionals.length === 0 ? STAGES : positionals

rmSync(REPORTS, { recursive: true, force: true })
mkdirSync(REPORTS, { recursive: true })
const lackingFile = resolve(join(REPORTS, 'lacking.txt'))
process.env['SLOTSCOPE_LACKING_FILE'] = lackingFile
if (values.full === true) process.env['SLOTSCOPE_FULL'] = '1'
// A file that runs again must get the same random draws.
process.env['SLOTSCOPE_RUN_SEED'] ??= String(Math.floor(Math.random() * 1_000_000_000))
process.stdout.write(`SLOTSCOPE_RUN_SEED=${process.env['SLOTSCOPE_RUN_SEED']}\n`)

const withServers = ['integration', 'e2e'].filter((stage) => stages.includes(stage))
const run = {
  checks: stages.includes('checks') && part === 1 ? await runChecks() : [],
  tests: [
    ...(stages.includes('unit') ? [runTests(['unit'], ['--maxWorkers=2', ...shard])] : []),
    ...(withServers.length > 0 ? [runTests(withServers, shard)] : []),
  ],
  lacking: existsSync(lackingFile) ? readFileSync(lackingFile, 'utf8').trimEnd().split('\n') : [],
  isFull: process.env['SLOTSCOPE_FULL'] === '1',
  seconds: performance.now() / 1000,
}
process.stdout.write(summaryText(run))
process.exitCode = hasPassed(run) ? 0 : 1
