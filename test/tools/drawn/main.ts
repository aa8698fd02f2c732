import { mkdirSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { mapAtOnce } from '../support/at-once.ts'
import { readScriptOptions, wholeNumber } from '../support/script-options.ts'
import { isKindMissing } from '../support/server-kinds.ts'
import { type Draw, drawRun } from './draw.ts'
import { DRAWN_KINDS } from './drawn-hazards.ts'
import { type DrawnResult, runDrawn } from './drawn-run.ts'
import { drawLine, failureText, resultLine, summaryLines } from './report.ts'
import { isWell } from './verdict.ts'

const USAGE = `Usage: npm run drawn -- [--runs 10] [--seed N]... [--only WORDS] [--jobs 6]

Draws a cluster, its data, an operation of trib and what happens to it meanwhile, carries it out on real servers, and looks whether every
key that should live is there, once, with its value and expiry. Each run has a seed; --seed N begins with that one (alone, unless --runs
says more), else they are new ones. Of any ten seeds in a row, three draw Redis 8.6 or 8.8 and four draw two versions.
--only 'Redis 7.0.*reshard' passes over seeds that draw something else. --jobs says how many run at once. What is known of a failed run
is kept in .cache/drawn/SEED.txt.`

const FOLDER = resolve(import.meta.dirname, '../../../.cache/drawn')
const MAX_SEED = 1_000_000_000
const LINES_SHOWN = 8
const MAX_PASSED_OVER = 100_000

const values = readScriptOptions(USAGE, {
  runs: { type: 'string' },
  seed: { type: 'string', multiple: true },
  only: { type: 'string', default: '' },
  jobs: { type: 'string', default: '6' },
})
const runCount = wholeNumber(values.runs ?? (values.seed === undefined ? '10' : '1'), '--runs', USAGE, 1)
const jobs = wholeNumber(values.jobs, '--jobs', USAGE, 1)
const firstSeeds = values.seed?.map((seed) => wholeNumber(seed, '--seed', USAGE)) ?? [
  Math.floor(Math.random() * MAX_SEED),
]
if (DRAWN_KINDS.some((kind) => isKindMissing(kind, 'a seed draws from all kinds of servers'))) process.exit(1)

function drawsFrom(firstSeed: number): Draw[] {
  const wanted = new RegExp(values.only)
  const draws: Draw[] = []
  for (let seed = firstSeed; draws.length < runCount; seed++) {
    if (draws.length === 0 && seed > firstSeed + MAX_PASSED_OVER) throw new Error(`No seed draws ${values.only}.`)
    const draw = drawRun(seed)
    if (wanted.test(drawLine(draw))) draws.push(draw)
  }
  return draws
}

function keep(result: DrawnResult): void {
  mkdirSync(FOLDER, { recursive: true })
  const file = join(FOLDER, `${result.draw.seed}.txt`)
  const text = failureText(result)
  writeFileSync(file, `${resultLine(result)}\n${text}`)
  process.stdout.write(
    `${text
      .split('\n')
      .slice(0, LINES_SHOWN)
      .map((line) => `    ${line.slice(0, 300)}\n`)
      .join('')}    all of it: ${file}\n`,
  )
}

const results = await mapAtOnce(firstSeeds.flatMap(drawsFrom), jobs, async (draw) => {
  const result = await runDrawn(draw)
  process.stdout.write(`${resultLine(result)}\n`)
  if (!isWell(result)) keep(result)
  return result
})
process.stdout.write(`${summaryLines(results).join('\n')}\n`)
process.exitCode = results.every(isWell) ? 0 : 1
