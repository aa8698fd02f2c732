import type { Bytes } from '../../../../shared/bytes.ts'
import type { ExpiryUnit } from '../../arguments/expiry-time.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { syntaxError } from '../../reply-errors.ts'

/** The options that set an expiry, and how to read their number. */
const EXPIRY_WORDS: readonly (readonly [string, ExpiryUnit])[] = [
  ['ex', { seconds: true, absolute: false }],
  ['px', { seconds: false, absolute: false }],
  ['exat', { seconds: true, absolute: true }],
  ['pxat', { seconds: false, absolute: true }],
]

/** An option that sets an expiry, with the number after it. */
export interface ExpiryOption {
  readonly word: string
  readonly unit: ExpiryUnit
  readonly text: Bytes
}

export interface SetOptions {
  condition: 'nx' | 'xx' | 'ifeq' | undefined
  /** The value that the key must have for `ifeq`. */
  expected: Bytes | undefined
  get: boolean
  keepExpiry: boolean
  expiry: ExpiryOption | undefined
}

/** Reads the options of SET. Only one option about the expiry is allowed, but it may be repeated (parseExtendedStringArgumentsOrReply). */
export function readSetOptions(args: readonly Bytes[]): SetOptions {
  return readOptions(args, 3, true)
}

/** Reads the options of MSETEX from argument `start` on. GET and IFEQ aren't allowed, because they concern the value of a single key. */
export function readMultiSetOptions(args: readonly Bytes[], start: number): SetOptions {
  return readOptions(args, start, false)
}

function readOptions(args: readonly Bytes[], start: number, isOfOneKey: boolean): SetOptions {
  const options: SetOptions = {
    condition: undefined,
    expected: undefined,
    get: false,
    keepExpiry: false,
    expiry: undefined,
  }
  for (let at = start; at < args.length; at++) {
    if (isKeyword(args[at], 'nx') && (options.condition ?? 'nx') === 'nx') options.condition = 'nx'
    else if (isKeyword(args[at], 'xx') && (options.condition ?? 'xx') === 'xx') options.condition = 'xx'
    else if (isOfOneKey && isKeyword(args[at], 'ifeq') && options.condition === undefined && at + 1 < args.length) {
      options.condition = 'ifeq'
      options.expected = args[++at]
    } else if (isOfOneKey && isKeyword(args[at], 'get')) options.get = true
    else if (isKeyword(args[at], 'keepttl') && options.expiry === undefined) options.keepExpiry = true
    else {
      if (options.keepExpiry) throw syntaxError()
      options.expiry = readExpiryOption(args, at++, options.expiry)
    }
  }
  return options
}

/**
 * Reads the expiry option at `at` and its number. `earlier` is an expiry option that was already given, which must be the same.
 * @throws ReplyError syntax error
 */
export function readExpiryOption(args: readonly Bytes[], at: number, earlier: ExpiryOption | undefined): ExpiryOption {
  const found = EXPIRY_WORDS.find(([word]) => isKeyword(args[at], word))
  const text = args[at + 1]
  if (found === undefined || text === undefined) throw syntaxError()
  if (earlier !== undefined && earlier.word !== found[0]) throw syntaxError()
  return { word: found[0], unit: found[1], text }
}
