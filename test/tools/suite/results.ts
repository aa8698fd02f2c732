export interface Failure {
  /** The test's name, or `(the file itself)` for a failure in a hook or an import. */
  readonly name: string
  readonly message: string
}

export interface FileResult {
  /** From the project's folder. */
  readonly file: string
  /** Vitest's project. In the full tier some files run in one for each server kind. */
  readonly project: string
  readonly seconds: number
  readonly passedCount: number
  readonly skipped: readonly string[]
  readonly failures: readonly Failure[]
}

/** What one run of Vitest found. */
export interface RunResult {
  readonly files: readonly FileResult[]
  readonly unhandledErrors: readonly string[]
}

/** The timeouts of Vitest, of Playwright, of `until`, and of an `expect.poll` that got no answer. */
const TIMEOUT =
  /^(?:(?:Test|Hook) timed out in \d+ms|[\w.]+: Timeout \d+ms exceeded|Waited \d+ ms in vain|expect\.poll\(\) \w+ didn't resolve in time)/
/** An `until` whose last try failed an `expect`. */
const WRONG_AT_LAST = /; last: AssertionError/

/** A machine that stalls causes timeouts, so such a file may run again. A wrong value is a failure at once. */
export function hasOnlyTimedOut({ failures }: FileResult): boolean {
  return failures.length > 0 && failures.every(({ message }) => TIMEOUT.test(message) && !WRONG_AT_LAST.test(message))
}

/** The second run of a file. A test that had timed out must pass in it, and not be skipped. */
export function afterRerun(first: FileResult, second: FileResult): FileResult {
  const unproven = first.failures.filter(({ name }) => second.skipped.includes(name))
  return { ...second, failures: [...second.failures, ...unproven] }
}

export function failureLines(files: readonly FileResult[]): string[] {
  return files.flatMap(({ file, failures }) =>
    failures.map(({ name, message }) => [`${file} > ${name}`, ...excerpt(message)].join('\n      ')),
  )
}

/** A script's output begins with what went well, so the last lines count too. */
function excerpt(message: string): string[] {
  const [first = '', ...rest] = message.trimEnd().split('\n')
  return [first, ...rest.slice(-4)].map((line) => line.slice(0, 300))
}
