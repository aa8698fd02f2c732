import { once } from 'node:events'
import { type Command, Option } from 'commander'
import { DIFFERENCES_HEADER, differenceLine } from '../keys/compare/compare-csv.ts'
import type { CompareChoices, CompareReport, Difference } from '../keys/compare/compare-data.ts'
import { Comparison } from '../keys/compare/comparison.ts'
import type { Pair, Side } from '../keys/compare/sides.ts'
import { AppError } from '../shared/error.ts'
import { formatCount } from '../shared/format.ts'
import { english } from '../shared/message.ts'
import { exactText } from '../shared/quoting/exact-text.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { DEFAULT_COMPARE_CHOICES, MAX_WAIT_S } from '../shared/compare-defaults.ts'
import { bytesFromText } from '../shared/text.ts'
import type { ScanSpeed } from '../topology/connections/connections-data.ts'
import { BadTarget } from './access/bad-target.ts'
import { quietProgram, runProgram } from './arguments.ts'
import { openSide } from './compare-sides.ts'
import type { CliIo } from './io.ts'
import { ProgressLine } from './progress-line.ts'
import { untilSignalled } from './until-signalled.ts'
import { wholeNumber } from './whole-number.ts'
import { keepHeapSmall } from './heap-growth.ts'

interface CompareOptions {
  readonly counts?: boolean
  readonly sample?: number
  readonly match?: string
  readonly sourceDb?: number
  readonly targetDb?: number
  readonly functions: boolean
  readonly lag: number
  readonly expiryTolerance: number
  readonly speed: ScanSpeed
  readonly strict?: boolean
  readonly json?: boolean
  readonly csv?: boolean
  readonly allowForeignHosts?: boolean
}

const SIDE = 'HOST:PORT, a redis:// URL, a saved connection, an RDB file or the folder of a backup'
const KIND_COLUMNS = 10

/** `slotscope compare SOURCE TARGET` */
export async function compareCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 1
  const program: Command = compareProgram(io).action(
    async (source: string, target: string, options: CompareOptions) => {
      const cleanUp: (() => void)[] = []
      const { allowForeignHosts: allowsForeignHosts } = options
      try {
        const sides: Pair<Side> = [
          await openSide({ role: 'SOURCE', text: source, db: options.sourceDb, allowsForeignHosts }, cleanUp, io),
          await openSide({ role: 'TARGET', text: target, db: options.targetDb, allowsForeignHosts }, cleanUp, io),
        ]
        const { verdict } = await compare(sides, options, io)
        exitCode = Number(verdict !== 'equal' && (verdict !== 'unsettled' || options.strict === true))
      } catch (error) {
        if (error instanceof BadTarget) program.error(`error: ${error.message}`)
        if (!(error instanceof AppError)) throw error
        io.stderr.write(`${safeLine(error.message)}\n`)
      } finally {
        for (const close of cleanUp.reverse()) close()
      }
    },
  )
  return runProgram(program, argv, () => exitCode)
}

function compareProgram(io: CliIo): Command {
  const { lagMs, expiryToleranceMs } = DEFAULT_COMPARE_CHOICES
  const [db, seconds] = [wholeNumber(0, 999_999_999), wholeNumber(0, MAX_WAIT_S)]
  return quietProgram('slotscope compare', io)
    .description(
      'Compares keys by type, content and expiry, and function libraries, whatever the layouts, engines and encodings. It only reads. The exit code is 1 if anything is missing, extra or different, or could not be checked.',
    )
    .argument('<source>', `${SIDE}; its password may be in SLOTSCOPE_FROM_AUTH`)
    .argument('<target>', 'the same; its password may be in REDISCLI_AUTH')
    .addOption(new Option('--counts', 'compare only the number of keys in each database').conflicts('sample'))
    .option('--sample <n>', 'compare about one key in n, chosen at random', wholeNumber(1, 1_000_000))
    .option('--match <pattern>', 'only keys that match, as in SCAN')
    .option('--source-db <n>', 'only this database of the source (default: all)', db)
    .option('--target-db <n>', 'only this database of the target', db)
    .option('--no-functions', 'leave out function libraries')
    .option('--lag <seconds>', 'how long a difference must last to be reported', seconds, lagMs / 1000)
    .option(
      '--expiry-tolerance <seconds>',
      'how far apart expiries may be',
      wholeNumber(1, 1e9),
      expiryToleranceMs / 1000,
    )
    .addOption(
      new Option('--speed <speed>', "take up to 2, 10 or 50 % of each node's time")
        .choices(['gentle', 'normal', 'fast'])
        .default('normal'),
    )
    .option('--strict', 'also exit with 1 if keys kept changing')
    .option('--json', 'print JSON lines')
    .addOption(new Option('--csv', 'print the differences as CSV, and the rest to standard error').conflicts('json'))
    .option('--allow-foreign-hosts', 'connect to other machines that a node on this one names')
}

async function compare(sides: Pair<Side>, options: CompareOptions, io: CliIo): Promise<CompareReport> {
  keepHeapSmall()
  const lineOf = options.json ? jsonLine : options.csv ? differenceLine : textLine
  const comparison = new Comparison(sides, choicesOf(options), async (differences) => {
    progress.clear()
    if (!io.stdout.write(differences.map(lineOf).join(''))) await once(io.stdout, 'drain')
  })
  const progress = new ProgressLine(io, () => progressText(comparison.report))
  const { signalled, cancel } = untilSignalled()
  if (options.csv) io.stdout.write(DIFFERENCES_HEADER)
  await Promise.race([comparison.run(), signalled.then(() => comparison.stop())]).finally(() => {
    progress.end()
    cancel()
  })
  tellEnd(comparison.report, options, io)
  return comparison.report
}

function choicesOf(options: CompareOptions): CompareChoices {
  return {
    countsOnly: options.counts === true,
    oneIn: options.sample ?? 1,
    pattern: options.match ? exactText(bytesFromText(options.match)) : '',
    speed: options.speed,
    lagMs: options.lag * 1000,
    expiryToleranceMs: options.expiryTolerance * 1000,
    withFunctions: options.functions,
  }
}

function jsonLine(value: object): string {
  return `${JSON.stringify(value)}\n`
}

function textLine({ kind, of, db, name, detail }: Difference): string {
  const what = { key: db === 0 ? name : `db ${db}  ${name}`, library: `library ${name}`, database: `db ${db}` }[of]
  return `${kind.padEnd(KIND_COLUMNS)}${safeLine(`${what}  (${english(detail)})`)}\n`
}

function progressText({ doneShare, equalKeyCount, openCount, counts }: CompareReport): string {
  const listedCount = Object.values(counts).reduce((sum, count) => sum + count)
  return `${Math.floor(100 * doneShare)} %: ${formatCount(equalKeyCount)} equal, ${formatCount(listedCount)} listed, ${formatCount(openCount)} being read again`
}

function tellEnd(report: CompareReport, { json, csv }: CompareOptions, io: CliIo): void {
  const { doneShare: _, openCount: __, ...result } = report
  if (json) io.stdout.write(jsonLine({ kind: 'result', ...result }))
  if (json && report.state !== 'failed') return
  const lines = [...report.remarks, ...report.gaps, report.summary ?? ''].map((line) => `${safeLine(english(line))}\n`)
  ;(csv || report.state === 'failed' ? io.stderr : io.stdout).write(lines.join(''))
}
