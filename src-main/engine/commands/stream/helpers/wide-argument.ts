import type { Bytes } from '../../../../shared/bytes.ts'
import { integerFromText } from '../../../keyspace/integer-text.ts'
import type { WideInteger } from '../../../keyspace/wide-integer.ts'
import { ReplyError } from '../../../reply-error.ts'

/** Reads an exact, signed 64-bit integer. @throws ReplyError with the message `refusal` */
export function readWideInteger(text: Bytes, refusal = 'ERR value is not an integer or out of range'): WideInteger {
  const value = integerFromText(text)
  if (value === undefined) throw new ReplyError(refusal)
  return value
}
