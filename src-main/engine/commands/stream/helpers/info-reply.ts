import type { WideInteger } from '../../../keyspace/wide-integer.ts'
import type { ReplyWriter } from '../../../../resp/reply-writer.ts'

/** Replies with a 64-bit counter as a signed integer, as Redis does, or with nil if it is unknown. */
export function replyIntegerOrNil(reply: ReplyWriter, value: WideInteger | undefined): void {
  if (value === undefined) reply.nil()
  else reply.integer(BigInt.asIntN(64, BigInt(value)))
}
