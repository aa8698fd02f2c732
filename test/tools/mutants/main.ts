import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { Stryker } from '@stryker-mutator/core'
import { Seeded } from '../fuzz/seeded.ts'
import { importsFinder } from './imports.ts'
import { readScriptOptions, wholeNumber } from '../support/script-options.ts'
import { drawPassages, type Passage, passagesOf } from './passages.ts'
import { FOLDERS } from './folders.ts'

const USAGE = `Usage: npm run mutants -- FOLDER [--lines 300] [--seed N] [--only FILE] [--workers 2]

Changes the source of a folder in one place after the other, and tells which changes the tests nearest to it don't notice. Functions are drawn
until they have as many lines as --lines says (0: the whole folder); --seed N draws the same ones again, and --only takes one file of the folder.
--workers says how many changes are tried at once.
What was found stays in .cache/mutants/FOLDER.txt.

Folders: ${Object.keys(FOLDERS).join(', ')}`

type Options = ConstructorParameters<typeof Stryker>[0]
type Change = Awaited<ReturnType<Stryker['runMutationTest']>>[number]

const REPORTS = resolve('.cache/mutants')
const NOTICED: readonly string[] = ['Killed', 'Timeout']
const MISSED: readonly string[] = ['Survived', 'NoCoverage']
const REMARKS: Readonly<Record<string, string>> = {
  NoCoverage: ', no test comes here',
  Timeout: ', noticed because a test never ended',
}

const folder = process.argv[2]?.startsWith('-') === false ? process.argv.splice(2, 1)[0]! : ''
const values = readScriptOptions(USAGE, {
  lines: { type: 'string', default: '300' },
  seed: { type: 'string' },
  only: { type: 'string', default: '' },
  workers: { type: 'string', default: '2' },
})
const tests = FOLDERS[folder]
if (tests === undefined) {
  process.stderr.write(`${folder === '' ? 'Name a folder.' : `There is no folder "${folder}".`}\n\n${USAGE}\n`)
  process.exit(2)
}
const seed =
  values.seed === undefined ? Math.floor(Math.random() * 1_000_000_000) : wholeNumber(values.seed, '--seed', USAGE)
const workers = wholeNumber(values.workers, '--workers', USAGE)
const lineCount = wholeNumber(values.lines, '--lines', USAGE)
const all = passagesOf(join('src-main', folder)).filter(({ file }) => file.includes(values.only))
const passages = drawPassages(all, lineCount === 0 ? Number.POSITIVE_INFINITY : lineCount, new Seeded(seed))
if (passages.length === 0) {
  process.stderr.write(`No file of ${folder} has "${values.only}" in its name.\n`)
  process.exit(2)
}

function optionsFor(drawn: readonly Passage[]): Options {
  return {
    testRunner: 'vitest',
    plugins: [fileURLToPath(import.meta.resolve('@stryker-mutator/vitest-runner'))],
    vitest: { configFile: 'test/tools/mutants/vitest.config.ts', related: false },
    mutate: drawn.map(({ file, firstLine, lastLine }) => `${file}:${firstLine}-${lastLine}`),
    // What is worked out once, when a module is loaded, would need all tests anew for each change.
    ignoreStatic: true,
    concurrency: workers,
    // A test that never ends counts as one that noticed, so a busy machine must not be enough for that.
    timeoutFactor: 5,
    timeoutMS: 10_000,
    // The first run, without a change, may come while the machine is busy.
    dryRunTimeoutMinutes: 60,
    tempDirName: '.cache/stryker',
    cleanTempDir: 'always',
    ignorePatterns: ['.cache', '.svelte-check', 'out', 'dist', 'coverage'],
    reporters: ['progress-append-only'],
    allowConsoleColors: false,
  }
}

function describe({ fileName, location, mutatorName, replacement, status }: Change): string {
  const by = (replacement ?? '').replaceAll(/\s+/g, ' ')
  return `${fileName.slice(resolve('.').length + 1)}:${location.start.line}:${location.start.column}  ${mutatorName}${REMARKS[status] ?? ''}  ${by.slice(0, 120)}`
}

/** Other processes don't have the change, and take long to start. */
const startsProcesses = importsFinder((name) => name === 'node:child_process')
const startsNodes = importsFinder((name) => name.endsWith('/engine/node.ts'))
const testFiles = tests
  .flatMap((name) => (name.endsWith('.ts') ? [name] : globSync(`${name}/**/*.test.ts`)))
  .filter((file) => !startsProcesses(file))
// Whole nodes take seconds, so they come last.
testFiles.sort((a, b) => Number(startsNodes(a)) - Number(startsNodes(b)))
process.env['MUTANTS_TESTS'] = testFiles.join(' ')
// Each change loads the same files again.
process.env['NODE_COMPILE_CACHE'] = mkdtempSync(join(tmpdir(), 'slotscope-mutants-'))
process.once('exit', () => rmSync(process.env['NODE_COMPILE_CACHE']!, { recursive: true, force: true }))
process.env['SLOTSCOPE_SERVERS'] ??= resolve('.cache/servers')
const results = await new Stryker(optionsFor(passages)).runMutationTest()
const noticed = results.filter(({ status }) => NOTICED.includes(status)).length
const missed = results.filter(({ status }) => MISSED.includes(status))
const share = Math.round((1000 * noticed) / Math.max(1, noticed + missed.length)) / 10
const endless = results.filter(({ status }) => status === 'Timeout')
const summary = `${folder}: ${noticed} of ${noticed + missed.length} changes noticed (${share} %, ${endless.length} because a test never ended), in ${passages.length} of ${all.length} functions, --seed ${seed}`
mkdirSync(REPORTS, { recursive: true })
const file = join(REPORTS, `${folder.replaceAll('/', '-')}.txt`)
// On a busy machine a test may end too late although it does not notice the change, so those stay to be looked at.
writeFileSync(file, `${summary}\n${[...missed, ...endless].map(describe).sort().join('\n')}\n`)
process.stdout.write(
  `${missed
    .map((change) => `  ${describe(change)}\n`)
    .sort()
    .join('')}${summary}\n`,
)
