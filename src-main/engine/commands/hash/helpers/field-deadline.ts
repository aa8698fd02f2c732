import type { Bytes } from '../../../../shared/bytes.ts'
import { fitsInt64 } from '../../../keyspace/integer-text.ts'
import { LATEST_FIELD_EXPIRY_MS } from '../../../keyspace/types/hash-value.ts'
import type { ExpiryUnit } from '../../arguments/expiry-time.ts'
import { readWideInteger } from '../../arguments/integer.ts'
import { invalidExpire } from '../../reply-errors.ts'

/**
 * Reads the number after EX, PX, EXAT or PXAT of HSETEX and HGETEX. 0 is allowed, and is in the past.
 * Like Valkey, this accepts any time that fits into 64 bits, but limits it to Redis's latest possible time.
 * @returns the expiry of the fields in Unix milliseconds
 * @throws ReplyError if it is no integer, negative, or too large for 64 bits (convertExpireArgumentToUnixTime)
 */
export function readFieldDeadlineMs(text: Bytes, unit: ExpiryUnit, nowMs: number, commandName: string): number {
  const value = readWideInteger(text)
  if (value < 0) throw invalidExpire(commandName)
  const atMs = BigInt(value) * (unit.seconds ? 1000n : 1n) + BigInt(unit.absolute ? 0 : nowMs)
  if (!fitsInt64(atMs)) throw invalidExpire(commandName)
  return Math.min(Number(atMs), LATEST_FIELD_EXPIRY_MS)
}
