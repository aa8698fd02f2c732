import type { Bytes } from '../../../../shared/bytes.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { KeySpec } from '../../any-command.ts'
import { readInteger } from '../../arguments/integer.ts'

const NUMKEYS_AT = 2
const FIRST_KEY_AT = 3

/**
 * The keys after `script numkeys`, for all forms of EVAL and FCALL. It can't be known what a script does with its
 * keys, so the flags cover everything it is allowed to do. With `isNoted`, a note says so.
 */
export function scriptKeys(access: 'read' | 'write', isNoted: boolean): readonly KeySpec[] {
  const flags = access === 'read' ? (['RO', 'access'] as const) : (['RW', 'access', 'update'] as const)
  const notes =
    access === 'read'
      ? 'What the script does with its keys is not known; it may read them all.'
      : 'What the script does with its keys is not known; it may read and change them all.'
  return [
    {
      ...(isNoted ? { notes } : {}),
      flags,
      begin: { index: NUMKEYS_AT },
      find: { keyNumIndex: 0, firstKey: 1, step: 1 },
    },
  ]
}

/** The positions of the keys; none if numkeys is invalid, which the command itself then refuses (evalGetKeys). */
export function findScriptKeys(args: readonly Bytes[]): number[] {
  const count = Number(args[NUMKEYS_AT])
  const isCount = Number.isInteger(count) && count > 0 && count <= args.length - FIRST_KEY_AT
  return isCount ? Array.from({ length: count }, (_, i) => FIRST_KEY_AT + i) : []
}

/** Splits the arguments after numkeys into keys and others. @throws ReplyError if numkeys is invalid */
export function splitScriptArguments(args: readonly Bytes[]): {
  readonly keys: readonly Bytes[]
  readonly argv: readonly Bytes[]
} {
  const count = readInteger(args[NUMKEYS_AT]!)
  if (count > args.length - FIRST_KEY_AT)
    throw new ReplyError("ERR Number of keys can't be greater than number of args")
  if (count < 0) throw new ReplyError("ERR Number of keys can't be negative")
  const argvAt = FIRST_KEY_AT + count
  return { keys: args.slice(FIRST_KEY_AT, argvAt), argv: args.slice(argvAt) }
}
