import type { Bytes } from '../../../../shared/bytes.ts'
import { LATEST_FIELD_EXPIRY_MS } from '../../../keyspace/types/hash-value.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { ExpiryUnit } from '../../arguments/expiry-time.ts'
import { readAtLeast, readInteger } from '../../arguments/integer.ts'
import { isKeyword } from '../../arguments/keyword.ts'
import type { CommandContext } from '../../context.ts'
import { invalidExpire } from '../../reply-errors.ts'

/** The options of HSETEX and HGETEX that a time follows. */
export const FIELD_EXPIRY_UNITS: ReadonlyMap<string, ExpiryUnit> = new Map([
  ['ex', { seconds: true, absolute: false }],
  ['px', { seconds: false, absolute: false }],
  ['exat', { seconds: true, absolute: true }],
  ['pxat', { seconds: false, absolute: true }],
])

/** Reads `FIELDS numfields field [field ...]`, which must start at `at` and end the request. @throws ReplyError */
export function readFields(
  args: readonly Bytes[],
  at: number,
  countRefusal = 'ERR Number of fields must be a positive integer',
): readonly Bytes[] {
  if (!isKeyword(args[at], 'fields'))
    throw new ReplyError('ERR Mandatory argument FIELDS is missing or not at the right position')
  const count = readAtLeast(args[at + 1] ?? '', 1, countRefusal)
  if (args.length !== at + 2 + count)
    throw new ReplyError('ERR The `numfields` parameter must match the number of arguments')
  return args.slice(at + 2)
}

/**
 * Reads the expiry of fields, in Unix milliseconds (parseExpireTime). A replica limits it to the latest time known here instead of
 * refusing it, because a Valkey primary may send later ones.
 */
export function readFieldDeadlineMs(
  { nowMs, db }: CommandContext,
  text: Bytes,
  { seconds, absolute }: ExpiryUnit,
  commandName: string,
): number {
  const value = readInteger(text)
  if (value < 0) throw new ReplyError('ERR invalid expire time, must be >= 0')
  const atMs = value * (seconds ? 1000 : 1) + (absolute ? 0 : nowMs)
  if (atMs > LATEST_FIELD_EXPIRY_MS && !db.isReplica) throw invalidExpire(commandName)
  return Math.min(atMs, LATEST_FIELD_EXPIRY_MS)
}
