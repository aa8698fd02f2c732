import type { Bytes } from '../../../../shared/bytes.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readInteger } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import { syntaxError } from '../../reply-errors.ts'
import { type ExpiryOption, readExpiryOption } from '../../string/helpers/set-options.ts'

/** The options before FIELDS of HSETEX, HGETEX and HGETDEL. Of options that exclude each other, only one may be given, but it may be repeated. */
export interface FieldOptions {
  /** Whether the key must not exist or must exist. */
  readonly key: 'nx' | 'xx' | undefined
  /** Whether none or all of the fields must exist. */
  readonly fields: 'fnx' | 'fxx' | undefined
  readonly expiry: ExpiryOption | 'keepttl' | 'persist' | undefined
}

/** The options that a command allows here, besides an expiry. */
type Word = 'nx' | 'xx' | 'fnx' | 'fxx' | 'keepttl' | 'persist'

/**
 * Reads `[option ...] FIELDS numfields …` from the second argument on. Each field takes `perField` arguments.
 * Errors have Valkey 9.1's wording. Redis 8.0 has several wordings for each, and accepts nothing that Valkey doesn't.
 */
export function readFieldRequest(
  args: readonly Bytes[],
  perField: 1 | 2,
  words: readonly Word[],
): { readonly options: FieldOptions; readonly operands: readonly Bytes[] } {
  const at = args.findIndex((arg, index) => index >= 2 && index < args.length - 1 && isKeyword(arg, 'fields'))
  if (at === -1) throw wrongCount()
  const options = readOptions(args.slice(0, at), words)
  const operands = args.slice(at + 2)
  const count = readInteger(args[at + 1]!)
  if (count < 1 || count * perField !== operands.length) throw wrongCount()
  return { options, operands }
}

function readOptions(args: readonly Bytes[], words: readonly Word[]): FieldOptions {
  const options: { -readonly [name in keyof FieldOptions]: FieldOptions[name] } = {
    key: undefined,
    fields: undefined,
    expiry: undefined,
  }
  for (let at = 2; at < args.length; at++) {
    const word = words.find((each) => isKeyword(args[at], each))
    if (word === 'nx' || word === 'xx') options.key = only(options.key, word)
    else if (word === 'fnx' || word === 'fxx') options.fields = only(options.fields, word)
    else if (word !== undefined) options.expiry = only(options.expiry, word)
    else if (typeof options.expiry === 'string') throw syntaxError()
    else options.expiry = readExpiryOption(args, at++, options.expiry)
  }
  return options
}

/** Returns `word`. @throws ReplyError if a different option was given before */
function only<T>(before: unknown, word: T): T {
  if (before !== undefined && before !== word) throw syntaxError()
  return word
}

const wrongCount = (): ReplyError =>
  new ReplyError('ERR numfields should be greater than 0 and match the provided number of fields')
