import type { FileTree } from '../file-tree.ts'
import type { BashSyntax } from './bash-syntax.ts'
import type { Scope } from './scope.ts'

/** Whether a command succeeds; undefined if reading can't tell. */
export type Status = boolean | undefined

export interface Stream {
  text: string
}

/** What a command is run with, apart from its words. */
export interface Context {
  /** undefined if nothing is piped in. */
  readonly input: Stream | undefined
  readonly output: Stream
  /** False under a condition that reading can't decide. */
  readonly isCertain: boolean
  /** The same for the conditions that were met since `output` was opened. */
  readonly isOutputCertain: boolean
  /** False if `output` only goes to a terminal or a log. */
  readonly isOutputUsed: boolean
  readonly isBackground: boolean
  /** Whether the script looks at its status, so that `set -e` does not apply. */
  readonly isTested: boolean
  /** Where the first command began, which for `docker exec` is not where this one runs. */
  readonly startedIn: System
}

export interface Call extends Context {
  /** The first word as it was written. */
  readonly program: string
  readonly args: readonly string[]
  readonly scope: Scope
  readonly files: FileTree
  /** How deeply it is nested in other commands. */
  readonly depth: number
}

export type Program = (call: Call) => Status

/** The container or machine on which a script would run. */
export interface System {
  readonly files: FileTree
  /** Whether the scripts are judged by their checksums. */
  readonly isExport: boolean
  /** Whether a command has failed for sure, so that `set -e` ends the script. Other failures may be misread, and only make it doubtful. */
  readonly hasSureFailure: boolean
  /** What stands for a program, if the review knows it. */
  program(name: string): Program | undefined
  /** For every other program. */
  readonly otherProgram: Program
  /** A script can't be followed to its end. */
  notFollowed(script: string, why: string): void
  /** A script won't do what it is meant to: its first line ends in CR, with which Linux finds no interpreter, or a command lacks its file. */
  mistake(code: 'crlf-script' | 'failing-command', detail: string): void
  /** A script is run by bash, which not every image has. */
  usesBash(): void
  /** A script that is run by sh may fail, or do something else than was read. */
  usesBashSyntax(script: string, syntax: readonly BashSyntax[]): void
  /** Whether the script gets beyond this point is not known. */
  mayStop(script: string): void
  /** The script doesn't end by itself. */
  keepsRunning(): void
  /** How many things it has found so far, and how often a server has been asked something. */
  readonly progress: { readonly found: number; readonly asked: number }
  /** Counts one command against the limit of the whole review. @throws NotFollowed */
  spend(steps: number): void
}

export function topContext(startedIn: System): Context {
  return {
    input: undefined,
    output: { text: '' },
    isCertain: true,
    isOutputCertain: true,
    isOutputUsed: false,
    isBackground: false,
    isTested: false,
    startedIn,
  }
}

export function not(status: Status): Status {
  return status === undefined ? undefined : !status
}

export function isNotZero(value: number): Status {
  return Number.isNaN(value) ? undefined : value !== 0
}

/** Options and operands of a tool. @param withValue the letters of the options that take a value */
export function optionsOf(
  args: readonly string[],
  withValue = '',
): { readonly options: Map<string, string[]>; readonly operands: string[] } {
  const options = new Map<string, string[]>()
  const operands: string[] = []
  const rest = args.toReversed()
  for (let arg = rest.pop(); arg !== undefined; arg = rest.pop()) {
    if (!/^-./.test(arg)) operands.push(arg)
    else if (arg.startsWith('--')) options.set(arg, [])
    else {
      for (const [at, letter] of [...arg.slice(1)].entries()) {
        options.set(
          letter,
          withValue.includes(letter) ? [...(options.get(letter) ?? []), arg.slice(at + 2) || (rest.pop() ?? '')] : [],
        )
        if (withValue.includes(letter)) break
      }
    }
  }
  return { options, operands }
}
