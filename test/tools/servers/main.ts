import { mapAtOnce } from '../support/at-once.ts'
import { isMixed, reversed, UPGRADES, type Versions } from '../support/kind-data.ts'
import { readScriptOptions, wholeNumber } from '../support/script-options.ts'
import { ALL_REAL_KINDS, isKindMissing, type ServerKind } from '../support/server-kinds.ts'
import { isBuildStale } from '../support/stale-build.ts'
import { tryVersions } from './kind-run.ts'
import { MIXED_OPERATIONS, OPERATIONS } from './operations/index.ts'
import { reportLines } from './report.ts'

/** The slowest first, so that those that run at once end together. */
const KINDS: readonly ServerKind[] = ['slotscope', ...ALL_REAL_KINDS]
const ALL: readonly Versions[] = [
  ...KINDS.map((kind) => ({ from: kind, to: kind })),
  ...UPGRADES.flatMap((upgrade) => [upgrade, reversed(upgrade)]),
]

const USAGE = `Usage: npm run servers -- [--only KIND|FROM:TO|single|mixed]... [--operation NAME]... [--jobs 6]

Does everything that trib can do to a cluster of each kind of server, and to clusters of two kinds, as a user would, and prints what came of it
as tables. An operation works, or is refused because a server can't load another's data and before anything has changed; all else is a failure.
--jobs says how many clusters run at once.
Kinds: ${ALL.map(optionText).join(', ')}
Operations: ${OPERATIONS.map(({ name }) => name).join(', ')}; the beginning of a name is enough.`

function optionText({ from, to }: Versions): string {
  return from === to ? from : `${from}:${to}`
}

function refuse(problem: string): never {
  process.stderr.write(`${problem}\n\n${USAGE}\n`)
  process.exit(2)
}

/** All of them unless some are named; a name that fits none is a mistake. */
function pick<T>(
  all: readonly T[],
  wanted: readonly string[] | undefined,
  fits: (one: T, name: string) => boolean,
): readonly T[] {
  if (wanted === undefined) return all
  const unknown = wanted.find((name) => !all.some((one) => fits(one, name)))
  return unknown === undefined
    ? all.filter((one) => wanted.some((name) => fits(one, name)))
    : refuse(`There is no ${unknown}.`)
}

for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => process.exit(1))
const options = readScriptOptions(USAGE, {
  only: { type: 'string', multiple: true },
  operation: { type: 'string', multiple: true },
  jobs: { type: 'string', default: '6' },
})
const jobs = wholeNumber(options.jobs, '--jobs', USAGE, 1)
const chosen = pick(
  ALL,
  options.only,
  (versions, name) => name === optionText(versions) || name === (isMixed(versions) ? 'mixed' : 'single'),
)
const names = pick(OPERATIONS, options.operation, (operation, name) => operation.name.startsWith(name)).map(
  ({ name }) => name,
)
if (isBuildStale()) refuse('The source is newer than the build: run `npm run build` first.')
const present = chosen.filter(({ from, to }) => ![from, to].some((kind) => isKindMissing(kind, 'the table of servers')))
const outcomes = (
  await mapAtOnce(present, jobs, (versions) =>
    tryVersions(
      versions,
      (isMixed(versions) ? MIXED_OPERATIONS : OPERATIONS).filter(({ name }) => names.includes(name)),
    ),
  )
).flat()
process.stdout.write(`${reportLines(chosen, outcomes).join('\n')}\n`)
process.exitCode = outcomes.some(({ complaints }) => complaints.length > 0) ? 1 : 0
