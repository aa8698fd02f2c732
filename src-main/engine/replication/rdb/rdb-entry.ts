import type { Bytes } from '../../../shared/bytes.ts'
import type { Value } from '../../keyspace/value.ts'
import type { WideInteger } from '../../keyspace/wide-integer.ts'

/** One key of a file. `expiresAtMs` is in Unix milliseconds, undefined for a key that never expires. */
export interface RdbEntry {
  readonly key: Bytes
  readonly value: Value
  readonly expiresAtMs: WideInteger | undefined
}
