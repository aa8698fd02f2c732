import type { Bytes } from '../../../../shared/bytes.ts'
import { ReplyError } from '../../../reply-error.ts'
import { readAtLeast } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'

/** Reads `FIELDS numfields field [field ...]`, which must start at `at` and end the request. @throws ReplyError with Redis 7.4's wording */
export function readFields(args: readonly Bytes[], at: number): readonly Bytes[] {
  if (!isKeyword(args[at], 'fields'))
    throw new ReplyError('ERR Mandatory argument FIELDS is missing or not at the right position')
  const count = readAtLeast(args[at + 1] ?? '', 1, 'ERR Parameter `numFields` should be greater than 0')
  if (args.length !== at + 2 + count)
    throw new ReplyError('ERR The `numfields` parameter must match the number of arguments')
  return args.slice(at + 2)
}
