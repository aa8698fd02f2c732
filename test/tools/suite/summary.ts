import { failureLines, type FileResult } from './results.ts'
import type { CheckOutcome } from './run-checks.ts'
import type { TestOutcome } from './run-tests.ts'

/** How to get what a test lacks; the first pattern that fits its name counts. */
const SOURCES: readonly (readonly [RegExp, string])[] = [
  [/(redis-8|valkey-8|valkey-9)-(server|cli)$/, 'test/tools/support/newer-servers.sh (Debian, as root)'],
  [/(redis|valkey)-\d\.\d-(server|cli)$/, 'test/tools/support/conda-servers.sh (needs micromamba)'],
  [/kube|etcd/, 'test/tools/support/kubernetes.sh (needs micromamba)'],
  [/packaging tools/, 'npm ci --prefix packaging'],
  [/namespace|unshare|^root$/, 'run as root on Linux, with iproute2'],
  [/chrom/i, 'install Chromium or Chrome, or name it in SLOTSCOPE_CHROMIUM'],
  [/dist-packages\/redis|python/, 'install the package python3-redis'],
  [/^redis-/, 'install the packages redis-server and redis-tools'],
  [/packaged app/, 'npm run package, and name the program in SLOTSCOPE_PACKAGED'],
  [/electron/i, 'npx install-electron, and a display'],
  [/./, "install it from your system's packages"],
]

export interface Run {
  readonly checks: readonly CheckOutcome[]
  readonly tests: readonly TestOutcome[]
  /** The programs and rights for lack of which a test was skipped. */
  readonly lacking: readonly string[]
  readonly isFull: boolean
  readonly seconds: number
}

export function hasPassed({ checks, tests }: Run): boolean {
  const isClean = ({ files, errors }: TestOutcome) => errors.length === 0 && failureLines(files).length === 0
  return checks.every(({ isOk }) => isOk) && tests.every(isClean)
}

/** The last lines of `npm test`: what ran, what was skipped and how to get it, and what failed. */
export function summaryText(run: Run): string {
  const files = run.tests.flatMap((outcome) => outcome.files)
  const stages = [...Map.groupBy(files, ({ file }) => file.split('/')[1]!)].map(([name, its]) => stageLine(name, its))
  const checks = run.checks.map(({ name, isOk, seconds }) => `${name}: ${isOk ? 'ok' : 'FAILED'}, ${clock(seconds)}`)
  const hasSkipped = files.some(({ skipped }) => skipped.length > 0)
  const fullTier = hasSkipped && !run.isFull ? ['the long tests: npm run test:full'] : []
  return [
    section('Stages', [...checks, ...stages]),
    section('Skipped, and how to get it', [...sourceLines(run.lacking), ...fullTier]),
    section('Timed out, and ran again', failureLines(run.tests.flatMap(({ timedOut }) => timedOut))),
    section('Failed', [...failureLines(files), ...run.tests.flatMap(({ errors }) => errors)]),
    `\n${hasPassed(run) ? 'Passed' : 'FAILED'} in ${clock(run.seconds)}.\n`,
  ].join('')
}

function stageLine(name: string, files: readonly FileResult[]): string {
  const sum = (countOf: (file: FileResult) => number) => files.reduce((total, file) => total + countOf(file), 0)
  const failedCount = sum(({ failures }) => new Set(failures.map((failure) => failure.name)).size)
  const counts = `${sum(({ passedCount }) => passedCount)} passed, ${failedCount} failed`
  return `${name}: ${counts}, ${sum(({ skipped }) => skipped.length)} skipped, in ${files.length} files`
}

function sourceLines(lacking: readonly string[]): string[] {
  const bySource = Map.groupBy(new Set(lacking), (name) => SOURCES.find(([pattern]) => pattern.test(name))![1])
  const shortName = (name: string) => name.replace(/^\/.*\//, '')
  return [...bySource].map(([source, names]) => `${[...new Set(names.map(shortName))].sort().join(', ')}: ${source}`)
}

function section(title: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : `\n${title}:\n${lines.map((line) => `  ${line}\n`).join('')}`
}

function clock(seconds: number): string {
  return seconds < 100 ? `${Math.round(seconds)} s` : `${(seconds / 60).toFixed(1)} min`
}
