import type { Bytes } from '../../shared/bytes.ts'

/** Why a value is refused, in Redis's words. Configuration file errors and CONFIG SET each add their own text around it. */
export class DirectiveError extends Error {
  override readonly name = 'DirectiveError'
}

/** What a directive may need to know when it gets a new value. */
export interface ValueChange {
  /** The current value. */
  readonly previous: Bytes
  /** Read from a file or the command line, where several lines of one directive may add up (save). */
  readonly isFromFile: boolean
  /** The first line of this directive, so `previous` is the default. */
  readonly isFirstLine: boolean
}

/** A line that CONFIG REWRITE writes for a directive. Without `isForced`, it only replaces a line that the file already has. */
export interface RewrittenLine {
  readonly line: Bytes
  readonly isForced: boolean
}

/** How a directive may be changed and shown (config.h's *_CONFIG flags). */
export interface DirectiveTraits {
  /** An older name that still works. */
  readonly alias?: string
  /** Can only be set in a file or on the command line. */
  readonly immutable?: true
  /** CONFIG SET needs `enable-protected-configs`. */
  readonly protected?: true
  /** Its value is kept out of logs, SLOWLOG and MONITOR. */
  readonly sensitive?: true
  /** CONFIG GET only shows it by its exact name. */
  readonly hidden?: true
  /** Takes several words. */
  readonly multi?: true
  readonly deniedWhileLoading?: true
}

/** One directive: its names, its default, and how its value is read and written. */
export interface Directive extends DirectiveTraits {
  readonly name: string
  readonly defaultValue: Bytes
  /** Turns the given words into the canonical value. Throws {@link DirectiveError}. */
  readonly parse: (words: readonly Bytes[], change: ValueChange) => Bytes
  /** The value as a number: 0 or 1 for booleans, negative for percentages. Absent for other directives. */
  readonly toNumber?: (value: Bytes) => number
  /** What CONFIG GET shows, where that is less than the value. Absent for other directives. */
  readonly shown?: (value: Bytes) => Bytes
  /** The lines that CONFIG REWRITE writes for a value. No lines means that the directive is removed from the file. */
  readonly rewrite: (value: Bytes) => readonly RewrittenLine[]
}

/** The usual rewrite: one line, forced if the value differs from the default. */
export function rewriteOneLine(name: string, value: Bytes, text: Bytes, defaultValue: Bytes): readonly RewrittenLine[] {
  return [{ line: `${name} ${text}`, isForced: value !== defaultValue }]
}
