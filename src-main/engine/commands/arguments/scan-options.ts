import { integerFromText } from '../../keyspace/integer-text.ts'
import { asciiLower, asciiUpper } from '../../../shared/ascii.ts'
import type { Bytes } from '../../../shared/bytes.ts'
import { ReplyError } from '../../reply-error.ts'
import { syntaxError } from '../reply-errors.ts'
import { GlobPattern } from './glob-pattern.ts'
import { readInteger } from './integer.ts'
import { isKeyword } from './keyword.ts'

const DEFAULT_COUNT = 10
const LARGEST_UINT64 = 18446744073709551615n

export interface ScanOptions {
  readonly count: number
  /** Undefined if every element matches. */
  readonly pattern: GlobPattern | undefined
  /** The type after TYPE, in lower case. Only for SCAN. */
  readonly typeWord: Bytes | undefined
  /** Whether to return only names, without values or scores (NOVALUES, NOSCORES). */
  readonly isNamesOnly: boolean
}

/** The command whose options are read. Some options belong to only one of them. */
export type ScanName = 'SCAN' | 'HSCAN' | 'SSCAN' | 'ZSCAN'

const NAMES_ONLY = [
  ['novalues', 'HSCAN'],
  ['noscores', 'ZSCAN'],
] as const

/**
 * Reads a SCAN cursor. A cursor that no scan can have returned counts as the end.
 * @throws ReplyError if it is no unsigned 64-bit integer (parseScanCursorOrReply)
 */
export function readScanCursor(text: Bytes): number {
  const digits = /^[ \t-\r]*([+-]?)(\d+)$/.exec(text)
  if (digits === null || BigInt(digits[2]!) > LARGEST_UINT64 || (integerFromText(text) ?? 0) < 0)
    throw new ReplyError('ERR invalid cursor')
  const cursor = Number(text)
  return cursor >= 0 && Number.isSafeInteger(cursor) ? cursor : Number.MAX_SAFE_INTEGER
}

/** Reads the options of SCAN, HSCAN, SSCAN or ZSCAN from argument `start` on (scanGenericCommand). */
export function readScanOptions(args: readonly Bytes[], start: number, name: ScanName): ScanOptions {
  let count = DEFAULT_COUNT
  let pattern: GlobPattern | undefined
  let typeWord: Bytes | undefined
  let isNamesOnly = false
  for (let at = start; at < args.length; at += 2) {
    if (asksForNames(args[at]!, name)) {
      isNamesOnly = true
      at--
      continue
    }
    const operand = args[at + 1]
    if (operand === undefined) throw syntaxError()
    if (isKeyword(args[at], 'count')) count = readCount(operand)
    else if (isKeyword(args[at], 'match')) pattern = new GlobPattern(operand)
    else if (name === 'SCAN' && isKeyword(args[at], 'type')) typeWord = asciiLower(operand)
    else throw syntaxError()
  }
  return { count, pattern: pattern?.matchesAll ? undefined : pattern, typeWord, isNamesOnly }
}

/** Whether the argument is NOVALUES or NOSCORES. @throws ReplyError if it belongs to another command (Redis 7.4, Valkey 8.1) */
function asksForNames(arg: Bytes, name: ScanName): boolean {
  const found = NAMES_ONLY.find(([word]) => isKeyword(arg, word))
  if (found === undefined) return false
  if (found[1] !== name) throw new ReplyError(`ERR ${asciiUpper(found[0])} option can only be used in ${found[1]}`)
  return true
}

function readCount(text: Bytes): number {
  const count = readInteger(text)
  if (count < 1) throw syntaxError()
  return count
}
