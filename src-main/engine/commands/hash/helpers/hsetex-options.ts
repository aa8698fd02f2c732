import { asciiLower } from '../../../../shared/ascii.ts'
import type { Bytes } from '../../../../shared/bytes.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readAtLeast } from '../../arguments/integer.ts'
import type { CommandContext } from '../../context.ts'
import { syntaxError, wrongArity } from '../../reply-errors.ts'
import { FIELD_EXPIRY_UNITS, readFieldDeadlineMs } from './field-arguments.ts'

const MOST_FIELDS = 2 ** 31 - 1

export interface HsetexOptions {
  /** Whether the key must not exist or must exist. Valkey has these, Redis doesn't. */
  key?: 'nx' | 'xx'
  /** Whether none or all of the fields must exist. */
  fields?: 'fnx' | 'fxx'
  /** Unix milliseconds. */
  expiry?: number | 'keepttl'
}

/** Reads the options of HSETEX, and its pairs of field and value (hsetexParseArgs). @throws ReplyError */
export function readHsetex(
  ctx: CommandContext,
  args: readonly Bytes[],
): { options: HsetexOptions; pairs: readonly Bytes[] } {
  const options: HsetexOptions = {}
  for (let at = 2; at < args.length; at++) {
    const word = asciiLower(args[at]!)
    if (word === 'fields') return { options, pairs: readPairs(args, at) }
    if (word === 'keepttl' || FIELD_EXPIRY_UNITS.has(word)) {
      if (options.expiry !== undefined)
        throw new ReplyError('ERR Only one of EX, PX, EXAT, PXAT or KEEPTTL arguments can be specified')
      options.expiry = word === 'keepttl' ? word : readExpiry(ctx, word, args[++at])
    } else readCondition(options, args[at]!)
  }
  throw wrongArity('hsetex')
}

function readExpiry(ctx: CommandContext, word: string, text: Bytes | undefined): number {
  if (text === undefined) throw new ReplyError('ERR missing expire time')
  return readFieldDeadlineMs(ctx, text, FIELD_EXPIRY_UNITS.get(word)!, 'hsetex')
}

function readCondition(options: HsetexOptions, text: Bytes): void {
  const word = asciiLower(text)
  if (word === 'fnx' || word === 'fxx') {
    if (options.fields !== undefined) throw new ReplyError('ERR Only one of FXX or FNX arguments can be specified')
    options.fields = word
  } else if (word === 'nx' || word === 'xx') {
    if ((options.key ?? word) !== word) throw syntaxError()
    options.key = word
  } else throw new ReplyError(`ERR unknown argument: ${text}`)
}

function readPairs(args: readonly Bytes[], at: number): readonly Bytes[] {
  const pairs = args.slice(at + 2)
  if (pairs.length < 2) throw wrongArity('hsetex')
  const refusal = 'ERR invalid number of fields'
  const count = readAtLeast(args[at + 1]!, 1, refusal)
  if (count > MOST_FIELDS) throw new ReplyError(refusal)
  if (count * 2 !== pairs.length) throw wrongArity('hsetex')
  return pairs
}
