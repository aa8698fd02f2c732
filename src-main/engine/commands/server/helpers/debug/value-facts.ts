import type { Bytes } from '../../../../../shared/bytes.ts'
import { keySlot } from '../../../../../shared/key-slot.ts'
import { stringEncoding } from '../../../../keyspace/value.ts'
import { encodeDumpPayload } from '../../../../replication/rdb/dump-payload.ts'
import type { CommandContext } from '../../../context.ts'
import { noSuchKey } from '../../../reply-errors.ts'

/** The bytes of a DUMP payload besides the value: type, version and checksum. */
const PAYLOAD_FRAME_BYTES = 11

/** DEBUG OBJECT: shows the encoding and the serialized length of a value. Address and refcount are constants, because there are none here. */
export function describeValue(ctx: CommandContext, args: readonly Bytes[]): void {
  const key = args[2]!
  // An expired key is shown as long as it exists. On a replica, that is until the primary deletes it.
  const value = ctx.db.slots.get(keySlot(key), key)
  if (value === undefined) throw noSuchKey()
  const encoding =
    typeof value === 'string' ? (ctx.db.formOf(key) === 'grown' ? 'raw' : stringEncoding(value)) : value.encoding()
  const idleSeconds = ctx.db.uses.idleSeconds(key)
  const lru = (Math.floor(ctx.nowMs / 1000) - idleSeconds) & 0xffffff
  const length = encodeDumpPayload(value).length - PAYLOAD_FRAME_BYTES
  ctx.reply.simple(
    `Value at:0x0 refcount:1 encoding:${encoding} serializedlength:${length} lru:${lru} lru_seconds_idle:${idleSeconds}`,
  )
}
