import type { Bytes } from '../../../../shared/bytes.ts'
import { CorruptHyperLogLog, HyperLogLog } from '../../../keyspace/hyperloglog/hyperloglog.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { CommandContext } from '../../context.ts'
import { existingString } from '../../string/helpers/string-key.ts'

/** The HyperLogLog under a key; undefined if the key doesn't exist. @throws ReplyError WRONGTYPE, also for a string that is no HyperLogLog */
export function existingHyperLogLog(ctx: CommandContext, key: Bytes): HyperLogLog | undefined {
  const text = existingString(ctx.db, key)
  if (text === undefined) return undefined
  const found = HyperLogLog.from(text)
  if (found === undefined) throw new ReplyError('WRONGTYPE Key is not a valid HyperLogLog string value.')
  return found
}

/** Runs `work`. @throws ReplyError INVALIDOBJ if the registers turn out to be corrupt */
export function refusingCorruption<T>(work: () => T): T {
  try {
    return work()
  } catch (error) {
    if (error instanceof CorruptHyperLogLog) throw new ReplyError('INVALIDOBJ Corrupted HLL object detected')
    throw error
  }
}

/** Stores a changed HyperLogLog under its key. */
export function storeHyperLogLog(ctx: CommandContext, key: Bytes, changed: HyperLogLog): void {
  ctx.db.setGrown(key, changed.toBytes())
}

/** The size beyond which a sparse HyperLogLog becomes dense. */
export function sparseLimitBytes(ctx: CommandContext): number {
  return Number(ctx.node.config.get('hll-sparse-max-bytes'))
}
