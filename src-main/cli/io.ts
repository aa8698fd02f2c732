import type { Readable, Writable } from 'node:stream'

/** The parts of the process that a subcommand may use. Tests pass their own streams. */
export interface CliIo {
  readonly stdin: Readable & { readonly isTTY?: boolean }
  readonly stdout: Writable & { readonly columns?: number }
  readonly stderr: Writable
  readonly env: Readonly<Record<string, string | undefined>>
  /** Standard output is a terminal. */
  readonly isTty: boolean
}

/** Runs one subcommand and returns its exit code: 0 done, 1 refused or failed, 2 wrong usage. */
export type CliCommand = (argv: string[], io: CliIo) => Promise<number>

/** The streams of this process. */
export function processIo(): CliIo {
  return {
    // Node opens it at the first use, which most commands can spare.
    get stdin() {
      return process.stdin
    },
    stdout: process.stdout,
    stderr: process.stderr,
    env: process.env,
    isTty: process.stdout.isTTY === true,
  }
}

/** Colours are used only on a terminal, and not if NO_COLOR is set (https://no-color.org). */
export function wantsColor(io: CliIo): boolean {
  return io.isTty && (io.env['NO_COLOR'] ?? '') === '' && io.env['TERM'] !== 'dumb'
}
