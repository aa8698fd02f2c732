import type { Bytes } from '../../shared/bytes.ts'
import { HashValue } from '../keyspace/types/hash-value.ts'
import type { Value } from '../keyspace/value.ts'
import { fieldExpiryCommands } from './field-expiry-commands.ts'
import { encodeDumpPayload } from './rdb/dump-payload.ts'
import { RDB_VERSION } from './rdb/object-type.ts'
import { FOOTER_BYTES } from './rdb/payload-facts.ts'

const PAYLOAD_AT = 3

/** A RESTORE of this value in a form that every replica from Redis 7.0 on takes. They refuse a payload of a later version, and go on without the key. */
export function portableRestore(args: readonly Bytes[], value: Value): (readonly Bytes[])[] {
  const footer = Buffer.from(args[PAYLOAD_AT]!.slice(-FOOTER_BYTES), 'latin1')
  if (footer.readUInt16LE(0) <= RDB_VERSION) return [args]
  const restore = args.with(PAYLOAD_AT, encodeDumpPayload(value, { keepsFieldExpiries: false }).latin1Slice())
  return value instanceof HashValue && value.hasExpiringFields
    ? [restore, ...fieldExpiryCommands(args[1]!, value, value.expiringFields().keys())]
    : [restore]
}
