import { type Command, InvalidArgumentError, Option } from 'commander'
import { rdbCsv } from '../keys/rdb/rdb-csv.ts'
import type { RdbReport, RdbTable } from '../keys/rdb/rdb-data.ts'
import { surveyRdbFiles } from '../keys/rdb/rdb-survey.ts'
import { AppError } from '../shared/error.ts'
import { english } from '../shared/message.ts'
import { safeLine } from '../shared/quoting/screen-safety.ts'
import { MAX_PLANNED_SHARDS, RDB_TABLES } from '../shared/rdb-tables.ts'
import { quietProgram, runProgram } from './arguments.ts'
import type { CliIo } from './io.ts'
import { ProgressLine } from './progress-line.ts'
import { sizesText } from './sizes-text.ts'
import { wholeNumber } from './whole-number.ts'
import { keepYoungGenerationSmall } from './heap-growth.ts'

interface SizesOptions {
  readonly shards: number
  readonly separator: string
  readonly depth: number
  readonly top: number
  readonly json?: boolean
  readonly csv?: RdbTable
}

/** `slotscope sizes FILE...` */
export async function sizesCommand(argv: string[], io: CliIo): Promise<number> {
  let exitCode = 1
  const program: Command = sizesProgram(io).action(async (paths: string[], options: SizesOptions) => {
    keepYoungGenerationSmall()
    const { shards: shardCount, separator, depth } = options
    let doneShare = 0
    const progress = new ProgressLine(io, () => `${Math.floor(100 * doneShare)} % read`)
    try {
      const choices = { paths, shardCount, separator, depth }
      const listener = { onProgress: (share: number) => (doneShare = share) }
      print(await surveyRdbFiles(choices, listener).finally(() => progress.end()), options, io)
      exitCode = 0
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      io.stderr.write(`${safeLine(error.message)}\n`)
    }
  })
  return runProgram(program, argv, () => exitCode)
}

function sizesProgram(io: CliIo): Command {
  return quietProgram('slotscope sizes', io)
    .description(
      'Estimates the memory of the keys in RDB files by type, prefix, expiry and slot, and what each shard of a new cluster would hold. It needs no server. The exit code is 1 if a file is damaged.',
    )
    .argument('<files...>', 'RDB files, or folders with *.rdb files; one for each shard of a cluster')
    .option('--shards <n>', 'the planned number of shards', wholeNumber(1, MAX_PLANNED_SHARDS), 3)
    .option('--separator <text>', 'what ends a prefix', someText, ':')
    .option('--depth <n>', 'how many parts of a name make its prefix', wholeNumber(1, 8), 1)
    .option('--top <n>', 'rows of prefixes, slots and keys in the text', wholeNumber(1, 100), 10)
    .option('--json', 'print JSON')
    .addOption(new Option('--csv <table>', 'print one table as CSV').choices(RDB_TABLES).conflicts('json'))
}

function someText(text: string): string {
  if (text === '') throw new InvalidArgumentError('At least one character is needed.')
  return text
}

function print(report: RdbReport, { json, csv, top }: SizesOptions, io: CliIo): void {
  if (json) io.stdout.write(`${JSON.stringify(report)}\n`)
  else io.stdout.write(csv === undefined ? sizesText(report, top, io.stdout.columns) : rdbCsv(report, csv))
  for (const remark of report.remarks) io.stderr.write(`Warning: ${safeLine(english(remark))}\n`)
}
