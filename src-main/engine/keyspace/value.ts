import type { Bytes } from '../../shared/bytes.ts'
import type { EncodingLimits } from './encoding-limits.ts'
import { integerFromText } from './integer-text.ts'
import type { HashValue } from './types/hash-value.ts'
import type { ListValue } from './types/list-value.ts'
import type { SetValue } from './types/set-value.ts'
import { SortedSetValue } from './types/sorted-set-value.ts'
import type { StreamValue } from './types/stream-value.ts'

/** What a key holds. A string, the most common type, is kept as its bytes, without a wrapper. */
export type Value = Bytes | ListValue | HashValue | SetValue | SortedSetValue | StreamValue

export type TypeName = 'string' | 'list' | 'hash' | 'set' | 'zset' | 'stream'

/** The type of a value, as TYPE reports it. */
export function typeName(value: Value): TypeName {
  return typeof value === 'string' ? 'string' : value.type
}

/** The longest string that Redis allocates together with its header (object.c, OBJ_ENCODING_EMBSTR_SIZE_LIMIT). */
const LONGEST_EMBEDDED_STRING = 44

/** The encoding that OBJECT ENCODING reports for a string that was set as a whole (object.c, tryObjectEncoding). */
export function stringEncoding(text: Bytes): 'int' | 'embstr' | 'raw' {
  if (integerFromText(text) !== undefined) return 'int'
  return text.length <= LONGEST_EMBEDDED_STRING ? 'embstr' : 'raw'
}

/** Copies a value, so that changes to one don't affect the other. */
export function copyValue(value: Value, limits: Readonly<EncodingLimits>): Value {
  if (typeof value === 'string') return value
  if (value instanceof SortedSetValue) return new SortedSetValue(value.entries(), limits)
  return value.copy(limits)
}
