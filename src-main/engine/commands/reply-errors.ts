import { asciiUpper } from '../../shared/ascii.ts'
import type { Bytes } from '../../shared/bytes.ts'
import { ReplyError } from '../reply-error.ts'

/** Errors that many commands share, with Redis's wording (server.c, `shared`). */
export const wrongType = (): ReplyError =>
  new ReplyError('WRONGTYPE Operation against a key holding the wrong kind of value')
export const syntaxError = (): ReplyError => new ReplyError('ERR syntax error')
export const notAnInteger = (): ReplyError => new ReplyError('ERR value is not an integer or out of range')
export const notAFloat = (): ReplyError => new ReplyError('ERR value is not a valid float')
export const noSuchKey = (): ReplyError => new ReplyError('ERR no such key')
export const outOfRange = (): ReplyError => new ReplyError('ERR index out of range')
export const wrongArity = (fullName: string): ReplyError =>
  new ReplyError(`ERR wrong number of arguments for '${fullName}' command`)
export const invalidExpire = (fullName: string): ReplyError =>
  new ReplyError(`ERR invalid expire time in '${fullName}' command`)
/** The error above maxmemory for a command that may need more memory (shared.oomerr). */
export const OUT_OF_MEMORY = "OOM command not allowed when used memory > 'maxmemory'."
/** The error for a known subcommand with the wrong arguments (addReplySubcommandSyntaxError). */
export const subcommandSyntax = (args: readonly Bytes[]): ReplyError =>
  new ReplyError(
    `ERR unknown subcommand or wrong number of arguments for '${args[1]!.slice(0, 128)}'. Try ${asciiUpper(args[0]!)} HELP.`,
  )
