import { type Bytes, LONGEST_VALUE_BYTES } from '../../../../shared/bytes.ts'
import type { Keyspace } from '../../../keyspace/keyspace.ts'
import { ReplyError } from '../../../reply-error.ts'
import type { CommandContext } from '../../context.ts'
import { wrongType } from '../../reply-errors.ts'

/** The lowest possible value of proto-max-bulk-len. Shorter strings needn't be checked. */
const NEVER_TOO_LONG = 1024 * 1024
const TOO_LONG = 'ERR string exceeds maximum allowed size (proto-max-bulk-len)'
const NOT_HOLDABLE = `ERR string exceeds the ${LONGEST_VALUE_BYTES} bytes that this node can hold`

export const KEEP_EXPIRY = { keepExpiry: true } as const

/** For commands that make a string's new value from the present one. */
export const CHANGE = { keepExpiry: true, isChange: true } as const

/** The string under a key; undefined if the key doesn't exist. @throws ReplyError WRONGTYPE */
export function existingString(db: Keyspace, key: Bytes): Bytes | undefined {
  const value = db.get(key)
  if (value === undefined || typeof value === 'string') return value
  throw wrongType()
}

/** Checks the size that a string is about to have. @throws ReplyError if it exceeds proto-max-bulk-len (t_string.c, checkStringLength) */
export function checkStringLength(ctx: CommandContext, sizeBytes: number): void {
  if (sizeBytes <= NEVER_TOO_LONG) return
  if (sizeBytes > Number(ctx.node.config.get('proto-max-bulk-len'))) throw new ReplyError(TOO_LONG)
  checkHoldable(sizeBytes)
}

/** Checks the size against the node's own limit, which the configuration can't raise. @throws ReplyError if it is exceeded */
export function checkHoldable(sizeBytes: number): void {
  if (sizeBytes > LONGEST_VALUE_BYTES) throw new ReplyError(NOT_HOLDABLE)
}

/** The string with `part` written over it at `offset`. A gap is filled with zero bytes. */
export function overwritten(text: Bytes, offset: number, part: Bytes): Bytes {
  if (offset >= text.length) return text + '\0'.repeat(offset - text.length) + part
  return text.slice(0, offset) + part + text.slice(offset + part.length)
}
